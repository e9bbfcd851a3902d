import {
  type BackupStatus,
  type BackupTarget,
  BackupVerifier,
  BackupWriter,
  DatabaseSource,
  lastCheck,
  openTarget,
  PastMoments,
  reachableSpans,
  readCatalogs,
  type VerifierStatus,
} from '@quorate/backup';
import { readKeyFile } from '@quorate/backup/internal';
import type { Member } from '@quorate/member';
import { NodeDisk, NodeRandom } from '@quorate/node-ports';
import type { Clock } from '@quorate/ports';
import { BackupStatusResponse, hex16 } from '@quorate/protocol';
import type { BackupSettings } from '../config/server-config.ts';
import type { RootLogger } from '../logging/root-logger.ts';
import { reportNewFolder } from './report-new-folder.ts';
import { spaceCheck } from './require-space.ts';

/** How long a member that stops waits for the target, in milliseconds. Containers usually get ten seconds to stop. */
const flushMsMax = 5000;

export interface MemberBackupsOptions {
  readonly settings: BackupSettings;
  readonly dataDir: string;
  readonly member: Member;
  /** Whether another member is reachable. */
  readonly isReachable: (memberId: bigint) => boolean;
  readonly clock: Clock;
  readonly log: RootLogger;
}

interface Parts {
  readonly url: string;
  readonly target: BackupTarget;
  readonly clusterId: string;
  readonly clock: Clock;
  readonly writer: BackupWriter;
  readonly verifier: BackupVerifier;
  /** 0 if the verifier is switched off. */
  readonly verifyEveryMs: number;
  readonly moments: PastMoments;
}

/**
 * The continuous backups of a member's cluster (`--backup-to`). The leader writes them, another member verifies them
 * from time to time, and every member can read them.
 */
export class MemberBackups {
  readonly moments: PastMoments;
  readonly #parts: Parts;
  readonly #openedMs: number;

  private constructor(parts: Parts) {
    this.#parts = parts;
    this.#openedMs = parts.clock.monotonicMs();
    this.moments = parts.moments;
  }

  /** Rejects if the target or the key is not usable as written. Whether the target responds is found out later. */
  static async open(options: MemberBackupsOptions): Promise<MemberBackups> {
    const { settings, dataDir, member, isReachable, clock, log } = options;
    const { to: url, keepMs, verifyEveryMs, keyFile, sizeBytesMax } = settings;
    const disk = new NodeDisk();
    const target = await openTarget(url, { disk, loadS3: () => import('@quorate/backup-s3') });
    // Not awaited: a mount that does not respond must not keep the member from starting.
    void reportNewFolder(url, dataDir, log.named('backup/report-new-folder.ts')).catch(() => undefined);
    const key = await readKeyFile('--backup-key-file', keyFile);
    const clusterId = hex16(member.clusterId);
    const { store, damage } = member.state;
    const source = new DatabaseSource({ clusterId, store, log: member, requireIntact: () => damage.requireNone() });
    const writer = new BackupWriter({
      target,
      clock,
      keepMs,
      sizeBytesMax,
      key,
      random: new NodeRandom(),
      logger: log.named('backup/backup-writer.ts'),
      source,
      // Unless its keys differ from the others', a damaged member still has the right changes, or fails to read them.
      isResponsible: () => member.leadership.isLeader && !damage.found?.trustedIds,
      memory: { disk, path: `${dataDir}/backup-place` },
    });
    const restoring = { target, clusterId, key, disk, clock, source, requireSpace: spaceCheck(dataDir) };
    const verifier = new BackupVerifier({
      ...restoring,
      folder: `${dataDir}/verified-backup`,
      store,
      everyMs: verifyEveryMs,
      logger: log.named('backup/backup-verifier.ts'),
      isResponsible: () => !damage.found && verifies(member, isReachable),
    });
    const moments = new PastMoments({ ...restoring, sharing: store.sharing, folder: `${dataDir}/restored-moment` });
    return new MemberBackups({
      url,
      target,
      clusterId,
      clock,
      writer,
      verifier,
      verifyEveryMs,
      moments,
    });
  }

  get status(): Required<BackupStatus> {
    return this.#parts.writer.status;
  }

  get verification(): VerifierStatus {
    return this.#parts.verifier.status;
  }

  /** Age of the oldest change that cannot be restored, in seconds; 0 if there is none. */
  get missingSeconds(): number {
    return Math.round(this.status.missingMs) / 1000;
  }

  /** Time since a backup was verified, or since the member started, in seconds; 0 if none is to be verified. */
  get unverifiedSeconds(): number {
    const { clock, verifyEveryMs } = this.#parts;
    if (verifyEveryMs === 0) return 0;
    return Math.round(this.verification.ageMs ?? clock.monotonicMs() - this.#openedMs) / 1000;
  }

  get verifyEverySeconds(): number {
    return this.#parts.verifyEveryMs / 1000;
  }

  /** For `/debug/vars`, where the command line looks for the target. */
  get description(): Readonly<Record<string, unknown>> {
    const { isWriting, savedRevision, problem } = this.status;
    const { verifiedMs, verifiedRevision, problem: verificationProblem } = this.verification;
    return {
      to: this.#parts.url,
      isWriting,
      savedRevision,
      missingSeconds: this.missingSeconds,
      problem,
      verifiedMs,
      verifiedRevision,
      verificationProblem,
    };
  }

  /** Which times of this cluster can be restored, and how the backups are. */
  async describe(): Promise<BackupStatusResponse> {
    const { url, target, clusterId, clock } = this.#parts;
    const catalogs = await readCatalogs(target, clusterId, clock);
    const spans = catalogs.toReversed().flatMap(reachableSpans);
    const { atMs: verifiedMs = 0, revision: verifiedRevision = 0 } = lastCheck(catalogs) ?? {};
    const problem = this.status.problem ?? this.verification.problem ?? '';
    return BackupStatusResponse.create({ to: url, spans, verifiedMs, verifiedRevision, problem });
  }

  start(): void {
    this.#parts.writer.start();
    if (this.#parts.verifyEveryMs > 0) this.#parts.verifier.start();
  }

  /** Stores the last changes, if this member leads or has just led. */
  async flush(): Promise<void> {
    await this.#parts.writer.flush(flushMsMax);
  }

  stop(): void {
    this.#parts.writer.stop();
    this.#parts.verifier.stop();
    void this.moments.stop();
  }
}

/** Whether this member verifies the backups: the first that is reachable and does not lead, or else the leader. */
function verifies(member: Member, isReachable: (memberId: bigint) => boolean): boolean {
  const { leaderId } = member.status();
  const [first = leaderId] = member.state.membership
    .list()
    .filter(({ id, isLearner }) => id !== leaderId && !isLearner && (id === member.id || isReachable(id)))
    .map(({ id }) => id)
    .sort((a, b) => (a < b ? -1 : 1));
  return leaderId !== 0n && first === member.id;
}
