import {
  type BackupStatus,
  type BackupTarget,
  BackupWriter,
  type Compression,
  DatabaseSource,
  type EncryptionKey,
  reachableSpans,
  readCatalogs,
  type TargetReport,
  zstd,
} from '@quorate/backup';
import { backedUpRevision, lastCheck } from '@quorate/backup/catalog';
import { BackupVerifier, PastPoints, type VerifierStatus } from '@quorate/backup/recover';
import { adviceOf } from '@quorate/diagnosis/conditions';
import type { Logger } from '@quorate/ports';
import { AlarmType, BackupStatusResponse } from '@quorate/protocol';
import { hex16 } from '@quorate/protocol/conventions';
import type { MemberOptions } from '../replica/member-options.ts';
import type { Replica } from '../replica/replica.ts';

/** How long a member that stops waits for the target, in milliseconds. Containers usually get ten seconds to stop. */
const flushMsMax = 5000;
/** How long it waits for another member, in milliseconds. */
const peerMsMax = 2000;

/** Where and how the cluster is backed up. */
export interface BackupSettings {
  readonly to: string;
  readonly keepMs: number;
  /** The most that the backups may take, in bytes; no limit if undefined. */
  readonly sizeBytesMax?: number | undefined;
  /** Time between two checks of the newest backup; 0 for none. */
  readonly verifyEveryMs: number;
  /** Empty if the backups are not encrypted. */
  readonly keyFile: string;
  /** Longest time between two base backups, in milliseconds; a day by default. For tests. */
  readonly copyEveryMs?: number;
}

/** What backups need from outside the member. */
export interface BackupStorage {
  readonly target: BackupTarget;
  readonly key?: EncryptionKey | undefined;
  readonly compression?: Compression;
  /** Where the member runs, for the choices that a restore offers. */
  readonly host?: string;
  /** Throws if the member's disk has too little space for a restored copy. */
  readonly requireSpace: () => void;
}

export interface MemberBackupsOptions extends Pick<MemberOptions, 'clock' | 'random' | 'disk'> {
  readonly settings: BackupSettings;
  readonly storage: BackupStorage;
  readonly dataDir: string;
  readonly member: Replica;
  /** Whether another member is reachable. */
  readonly isReachable: (memberId: bigint) => boolean;
  /** Whether a majority has this member's keys at a revision. Rejects if that is not known. */
  readonly confirmKeys: (revision: number) => Promise<boolean>;
  readonly stampsOf: (urls: readonly string[], timeoutMs: number) => Promise<BackupWriter['stamps']>;
  readonly targetOf: (urls: readonly string[], probe: string, timeoutMs: number) => Promise<TargetReport>;
  readonly log: { named(caller: string): Logger };
}

/**
 * The continuous backups of a member's cluster (`--backup-to`). The leader writes them, another member verifies them
 * from time to time, and every member can read them.
 */
export class MemberBackups {
  readonly points: PastPoints;
  readonly #options: MemberBackupsOptions;
  readonly #writer: BackupWriter;
  readonly #verifier: BackupVerifier;
  readonly #openedMs: number;
  #isStarted = false;

  constructor(options: MemberBackupsOptions) {
    const { settings, storage, dataDir, member, isReachable, confirmKeys, clock, random, disk, log } = options;
    const { keepMs, verifyEveryMs, sizeBytesMax, copyEveryMs } = settings;
    const clusterId = hex16(member.clusterId);
    const { store, damage } = member.state;
    const others = () => member.state.membership.list().filter(({ id }) => id !== member.id);
    const peers = {
      memberId: hex16(member.id),
      memberIds: () => member.state.membership.list().map(({ id }) => hex16(id)),
      suspects: () => suspectsOf(member).map(hex16),
      confirm: confirmKeys,
      othersStamps() {
        const asked = others().map(({ peerUrls }) => options.stampsOf(peerUrls, peerMsMax));
        return Promise.all(asked.map((response) => response.catch(() => undefined)));
      },
    };
    const requireIntact = () => damage.requireNone();
    const source = new DatabaseSource({ clusterId, store, log: member, peers, requireIntact });
    this.#writer = new BackupWriter({
      ...storage,
      ...(copyEveryMs ? { copyEveryMs } : {}),
      clock,
      keepMs,
      sizeBytesMax,
      random,
      adviceOf,
      logger: log.named('writer/backup-writer.ts'),
      source,
      // Unless its keys differ from the others', a damaged member still has the right changes, or fails to read them.
      isResponsible: () => member.leadership.isLeader && !damage.isOutvoted,
      memory: { disk, path: `${dataDir}/backup-place`, memberFolder: `${dataDir}/member` },
      async askOthers(probe) {
        const asked = others().map(async ({ id, peerUrls }) => {
          const report = await options.targetOf(peerUrls, probe, peerMsMax).catch(() => undefined);
          return [hex16(id), report] as const;
        });
        return new Map(await Promise.all(asked));
      },
    });
    const restoring = { ...storage, clusterId, disk, clock, source };
    this.#verifier = new BackupVerifier({
      ...restoring,
      folder: `${dataDir}/verified-backup`,
      store,
      everyMs: verifyEveryMs,
      logger: log.named('verify/backup-verifier.ts'),
      isResponsible: () => !damage.found && verifies(member, isReachable),
    });
    this.points = new PastPoints({ ...restoring, sharing: store.sharing, folder: `${dataDir}/restored-moment` });
    this.#options = options;
    this.#openedMs = clock.monotonicMs();
  }

  get status(): Required<BackupStatus> {
    return this.#writer.status;
  }

  /** For the other members, so that the next leader can prove which timeline is the cluster's. */
  get stamps(): BackupWriter['stamps'] {
    return this.#writer.stamps;
  }

  /** Tells another member whether this one sees its target. */
  report(probe: string): Promise<TargetReport> {
    return this.#writer.report(probe);
  }

  get verification(): VerifierStatus {
    return this.#verifier.status;
  }

  /** Age of the oldest change that cannot be restored, in seconds; 0 if there is none. */
  get missingSeconds(): number {
    return Math.round(this.status.missingMs) / 1000;
  }

  /** Time since a backup was verified, or since the member started, in seconds; 0 if none is to be verified. */
  get unverifiedSeconds(): number {
    const { clock, settings } = this.#options;
    if (settings.verifyEveryMs === 0) return 0;
    return Math.round(this.verification.ageMs ?? clock.monotonicMs() - this.#openedMs) / 1000;
  }

  get verifyEverySeconds(): number {
    return this.#options.settings.verifyEveryMs / 1000;
  }

  /** For `/debug/vars`, where the command line looks for the target. */
  get description(): Readonly<Record<string, unknown>> {
    const { settings, member } = this.#options;
    const { isWriting, savedRevision, problem } = this.status;
    const { verifiedMs, verifiedRevision, problem: verificationProblem } = this.verification;
    return {
      to: settings.to,
      // A cluster that began empty may be the one that lacks the data, so no command prefers it to another.
      restoredClusterId: member.origin === undefined ? undefined : hex16(member.clusterId),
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
    const { settings, storage, member, clock } = this.#options;
    const catalogs = await readCatalogs(storage.target, hex16(member.clusterId), clock);
    const spans = catalogs.toReversed().flatMap(reachableSpans);
    const { atMs: verifiedMs = 0, revision: verifiedRevision = 0 } = lastCheck(catalogs) ?? {};
    const unshared = this.status.unsharedMembers.map((id) => `member ${id} does not see this target`).join(', ');
    const problem = this.status.problem ?? this.verification.problem ?? unshared;
    return BackupStatusResponse.create({ to: settings.to, spans, verifiedMs, verifiedRevision, problem });
  }

  /** The newest revision that the target has of this member's data; 0 if it has none. */
  newestRevision(): Promise<number> {
    const { storage, member, clock } = this.#options;
    const { target, key, compression = zstd, host } = storage;
    return backedUpRevision(
      { target, format: { key, compression } },
      { clusterId: hex16(member.clusterId), host },
      clock,
    );
  }

  start(): void {
    this.#isStarted = true;
    this.#writer.start();
    if (this.#options.settings.verifyEveryMs > 0) this.#verifier.start();
  }

  /** Stores the last changes, if this member leads or has just led. */
  async flush(): Promise<void> {
    if (this.#isStarted) await this.#writer.flush(flushMsMax);
  }

  stop(): void {
    this.#writer.stop();
    this.#verifier.stop();
    void this.points.stop();
  }
}

/**
 * A member that was outvoted speaks for itself. It may be down or removed, so the others name it too. The leader adds
 * those that an alarm names.
 */
function suspectsOf({ id, leadership, agreement, state: { alarms, damage } }: Replica): readonly bigint[] {
  const named = leadership.isLeader ? alarms.list(AlarmType.Corrupt).map(({ memberId }) => memberId) : [];
  return damage.isOutvoted ? [id] : [...named, ...agreement.overruledIds];
}

/** Whether this member verifies the backups: the first that is reachable and does not lead, or else the leader. */
function verifies(member: Replica, isReachable: (memberId: bigint) => boolean): boolean {
  const { leaderId } = member.status();
  const [first = leaderId] = member.state.membership
    .list()
    .filter(({ id, isLearner }) => id !== leaderId && !isLearner && (id === member.id || isReachable(id)))
    .map(({ id }) => id)
    .sort((a, b) => (a < b ? -1 : 1));
  return leaderId !== 0n && first === member.id;
}
