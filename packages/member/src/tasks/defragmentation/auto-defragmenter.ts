import { isCompacting } from '@quorate/mvcc-store';
import { Periodic } from '@quorate/ports';
import { AlarmAction, AlarmRequest, AlarmType } from '@quorate/protocol';
import type { MemberOptions } from '../../replica/member-options.ts';
import type { Replica } from '../../replica/replica.ts';
import { defragmentationVerdict, hasFreedEnough, noSpaceForCopy, turnMsOf } from './defragmentation-verdict.ts';
import type { Defragmenter } from './defragmenter.ts';

/** How often per turn a member checks whether it should start. */
const looksPerTurn = 8;

/** It checks at least this often, in milliseconds, because writes may be waiting for it. */
const lookMsMax = 10_000;

/** A large write raises the alarm before the file has reached the quota. */
const fullShare = 0.9;

/** The share of the quota that writes must be able to take before the alarm is disarmed. */
const roomShareMin = 0.05;

export interface AutoDefragmenterOptions extends Pick<MemberOptions, 'clock' | 'logger' | 'quotaBytes'> {
  /** `--auto-defrag-ratio`; never if 0. */
  readonly ratio: number;
  readonly gainBytesMin: number | undefined;
  readonly member: Replica;
  readonly defragmenter: Defragmenter;
  readonly isReachable: (memberId: bigint) => boolean;
  /** The free space on the disk of the database. */
  readonly freeBytes: () => Promise<number>;
}

/**
 * Defragments a member's database when little of the file is in use or it nears the quota, and disarms the member's
 * NOSPACE alarm once it has room (`--auto-defrag-ratio`).
 */
export class AutoDefragmenter {
  readonly #options: AutoDefragmenterOptions;
  #lastMs: number | undefined;
  readonly #periodic: Periodic;
  #lastVerdict = '';
  /** An alarm that somebody has raised by hand, to stop writes to a small database, stays. */
  #wasFull = false;

  constructor(options: AutoDefragmenterOptions) {
    this.#periodic = new Periodic(options.clock);
    this.#options = options;
  }

  start(): void {
    const { logger, quotaBytes, ratio } = this.#options;
    if (ratio === 0) return;
    const onError = (error: unknown) => logger.warn('automatic defragmentation failed', { error });
    this.#periodic.every(Math.min(turnMsOf(quotaBytes) / looksPerTurn, lookMsMax), () => this.#consider(), onError);
  }

  stop(): void {
    this.#periodic.stop();
  }

  async #consider(): Promise<void> {
    const { clock, logger, quotaBytes, freeBytes, defragmenter } = this.#options;
    const known = this.#outlook(await freeBytes());
    if (!this.#periodic.isStopped) await this.#disarmIfFreed();
    const msSinceLast = this.#lastMs === undefined ? undefined : clock.monotonicMs() - this.#lastMs;
    const verdict = defragmentationVerdict({ ...known, quotaBytes, wallMs: clock.wallMs(), msSinceLast });
    if (this.#periodic.isStopped) return;
    if (verdict !== 'go') {
      const level = verdict === noSpaceForCopy ? 'warn' : 'debug';
      if (verdict !== this.#lastVerdict)
        logger[level]('not defragmenting automatically', { reason: verdict, ...known });
      this.#lastVerdict = verdict;
      return;
    }
    // Set before the attempt, so that a failed one is followed by the same pause as a successful one.
    this.#lastMs = clock.monotonicMs();
    const { sizeBytes, bytesInUse, ratio } = known;
    const reason = bytesInUse < ratio * sizeBytes ? 'little of it is in use' : 'it nears the quota';
    logger.info(`defragmenting the database, because ${reason}`, {
      'current-db-size-bytes': sizeBytes,
      'current-db-size-in-use-bytes': bytesInUse,
      'auto-defrag-ratio': ratio,
    });
    await defragmenter.defragment();
  }

  #outlook(freeDiskBytes: number) {
    const { member, isReachable, ratio, gainBytesMin } = this.#options;
    const { membership, alarms, backend, sizeBytes, sizeInUseBytes: bytesInUse } = member.state;
    const memberIds = membership.list().map(({ id }) => id);
    const isWhole = memberIds.every((id) => id === member.id || isReachable(id));
    const isClusterHealthy = member.leadership.hasLeader && !alarms.isActive(AlarmType.Corrupt) && isWhole;
    const database = { gainBytesMin, sizeBytes, bytesInUse, isCompacting: isCompacting(backend) };
    return { ratio, memberId: member.id, memberIds, freeDiskBytes, ...database, isClusterHealthy };
  }

  async #disarmIfFreed(): Promise<void> {
    const { member, logger, quotaBytes, gainBytesMin } = this.#options;
    const { alarms, sizeBytes, sizeInUseBytes: bytesInUse } = member.state;
    const isRaised = alarms.isRaised(member.id, AlarmType.Nospace);
    // A defragmentation may have shrunk the file since. After a restart, only its size tells.
    const isOwn = member.takeAskedForAlarm() || sizeBytes > quotaBytes * fullShare;
    this.#wasFull = isRaised && (this.#wasFull || isOwn);
    if (!this.#wasFull || !hasFreedEnough({ bytesInUse, quotaBytes, gainBytesMin })) return;
    if (!member.hasRoomFor(quotaBytes * roomShareMin)) return;
    const request = AlarmRequest.create({
      action: AlarmAction.Deactivate,
      memberId: member.id,
      alarm: AlarmType.Nospace,
    });
    await member.propose('alarm', request, AlarmRequest.encode(request));
    this.#wasFull = false;
    logger.info('disarmed the NOSPACE alarm, because the database has room again', {
      'current-db-size-in-use-bytes': bytesInUse,
      'quota-size-bytes': quotaBytes,
    });
  }
}
