import type { Clock, Logger } from '@quorate/ports';
import { AlarmAction, AlarmRequest, AlarmType } from '@quorate/protocol';
import type { Member } from '../member.ts';
import { backgroundHashMsMax, CorruptionChecker, type CorruptionCheckerOptions } from './corruption-checker.ts';
import { DivergenceCheck } from './divergence-check.ts';
import type { MemberHash } from './hash-comparison.ts';
import { confirmKeys, type MajorityCheckOptions } from './majority-check.ts';
import { RepeatedCheck } from './repeated-check.ts';

/** Pause before each attempt to finish the initial check, in milliseconds. */
const initialPauseMs = 5_000;

/** Attempts to finish the initial check. Each makes all members read their whole database. */
const initialAttemptsMax = 10;

/** How often a member that repairs itself looks for a reason to compare its keys, in milliseconds. */
const divergenceMs = 2_000;

export interface CorruptionChecksOptions {
  readonly clock: Clock;
  readonly logger: Logger;
  /**
   * Gets another member's hash of its keys at a revision, through its peer URLs. Rejects if it refuses or does not
   * answer in time: within `timeoutMs` if that is given.
   */
  readonly hashOf: (urls: readonly string[], revision: number, timeoutMs?: number) => Promise<MemberHash>;
  /**
   * `--corrupt-check-time`: time between two comparisons of all members by the leader, in milliseconds; never if
   * absent.
   */
  readonly periodicMs?: number;
  /** `--compact-hash-check-time`, with the gate CompactHashCheck: the same for the hashes recorded by compactions. */
  readonly compactionMs?: number;
  /**
   * `--auto-replace`: if this member's keys differ from those of a majority that agrees, its database counts as
   * damaged. The member needs the option `repair`.
   */
  readonly repairsDivergence?: boolean;
}

/** Compares the members' data: on request before this member starts, and regularly while it leads. */
export class CorruptionChecks {
  readonly #member: Member;
  readonly #clock: Clock;
  readonly #logger: Logger;
  readonly #checker: CorruptionChecker;
  readonly #majority: MajorityCheckOptions;
  readonly #repeated: RepeatedCheck[] = [];

  constructor(member: Member, options: CorruptionChecksOptions) {
    const { clock, logger, hashOf, periodicMs, compactionMs } = options;
    this.#member = member;
    this.#clock = clock;
    this.#logger = logger;
    const askPeers = (revision: number) => this.#checker.askPeers(revision, backgroundHashMsMax);
    const divergence = options.repairsDivergence ? new DivergenceCheck({ member, clock, logger, askPeers }) : undefined;
    const checking: CorruptionCheckerOptions = {
      memberId: member.id,
      store: member.state.store,
      membership: member.state.membership,
      hashOf,
      logger,
      isCopy: () => member.databaseNotes.copy !== undefined,
      confirm: () => member.linearizableBarrier(),
      raiseAlarm: (memberId) => this.#raiseAlarm(memberId),
      repairIfOutvoted: (own, peers) => divergence?.reportIfOutvoted(own, peers, own.hashRevision) ?? false,
    };
    this.#checker = new CorruptionChecker(checking);
    this.#majority = { ...checking, clock };
    if (divergence) {
      const check = () => divergence.check();
      this.#repeated.push(new RepeatedCheck({ clock, logger, intervalMs: divergenceMs, isDue: () => true, check }));
    }
    const isDue = () => member.leadership.isLeader;
    const repeat = (intervalMs: number | undefined, check: () => Promise<void>) => {
      if (intervalMs !== undefined) this.#repeated.push(new RepeatedCheck({ clock, logger, intervalMs, isDue, check }));
    };
    repeat(periodicMs, () => this.#checker.checkPeriodically());
    repeat(compactionMs, () => this.#checker.checkCompaction());
  }

  /**
   * `InitialCorruptCheck`: compares this member's keys with those of the running members. Call it before the member
   * starts. Rejects with a FatalMemberError if they differ; the member must not start then. If no member can be
   * compared, the check continues after {@link start}.
   */
  async compareWithPeers(): Promise<void> {
    if (!(await this.#checker.checkInitially())) this.#repeated.push(this.#restOfInitialCheck());
  }

  /**
   * Resolves with true if a majority of the voters has this member's keys at a revision, and with false if a majority
   * agrees on others. Rejects if neither is found. All voters read their whole database for it.
   */
  confirmKeys(revision: number): Promise<boolean> {
    return confirmKeys(this.#majority, revision);
  }

  start(): void {
    for (const check of this.#repeated) check.start();
  }

  stop(): void {
    for (const check of this.#repeated) check.stop();
  }

  #restOfInitialCheck(): RepeatedCheck {
    let attempts = 0;
    const rest: RepeatedCheck = new RepeatedCheck({
      clock: this.#clock,
      logger: this.#logger,
      intervalMs: initialPauseMs,
      // Every member runs its own, as soon as the cluster works.
      isDue: () => this.#member.leadership.leaderId !== 0n,
      check: async () => {
        await this.#member.linearizableBarrier();
        const isLast = ++attempts === initialAttemptsMax;
        if (isLast) rest.stop();
        const isFinished = await this.#checker.finishInitialCheck(isLast);
        if (isFinished) rest.stop();
        else if (isLast) {
          this.#logger.warn('initial corruption check gave up; no other member could be compared', {
            'what-to-do': 'compare the members with `etcdctl endpoint hashkv --cluster`',
          });
        }
      },
    });
    return rest;
  }

  #raiseAlarm(memberId: bigint): void {
    if (this.#member.state.alarms.isRaised(memberId, AlarmType.Corrupt)) return;
    const request = AlarmRequest.create({ action: AlarmAction.Activate, memberId, alarm: AlarmType.Corrupt });
    this.#member.propose('alarm', request, AlarmRequest.encode(request)).catch((error: unknown) => {
      // The next check raises it again.
      this.#logger.warn('failed to raise the alarm CORRUPT', { error: String(error) });
    });
  }
}
