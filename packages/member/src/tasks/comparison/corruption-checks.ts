import { adviceOf } from '@quorate/diagnosis/conditions';
import type { CompactionHash } from '@quorate/mvcc-store';
import { exponentialBackoffMs, Periodic, pause } from '@quorate/ports';
import { AlarmAction, AlarmRequest, AlarmType } from '@quorate/protocol';
import { hexId, patientHashMs } from '@quorate/protocol/conventions';
import type { ClusterMember } from '@quorate/snapshot/cluster';
import type { Replica } from '../../replica/replica.ts';
import type { Compared, Provenance } from '../../state/hash-comparison.ts';
import { FatalMemberError } from '../../state/member-error.ts';
import { Arbitration } from './arbitration.ts';
import { Comparison, type ComparisonOptions, differenceFields, hashMsMax, hashMsMin } from './comparison.ts';
import { RangeCheck, type RangeCheckOptions, roundMs } from './range-check.ts';
import { StateComparison, type StateComparisonOptions, stateRoundMs } from './state-comparison.ts';

/** Comparisons of all keys for the initial check, an alarm and a backup. Each makes all members read their database. */
const initialAttemptsMax = 10;
const alarmAttemptsMax = 5;
const confirmAttemptsMax = 3;

/**
 * How long a start waits for another member, in milliseconds: for its running sum, and for the hash of its database.
 * The latter gets etcd's time, and what a fast disk needs to read the file. Slower members are compared later.
 */
const sumMsMax = 2_000;
const startHashBytesPerMs = 500_000;

/** Pauses in milliseconds: before each attempt to finish the initial check, and between polls of the alarm. */
const initialPauseMs = 5_000;
const alarmPauseMs = 2_000;

/**
 * Time from a compaction until its hashes are compared, in milliseconds. A member that has not finished it by then must
 * read its whole database to respond.
 */
const compactionDelayMs = 60_000;

/** Least time between two of these beside etcd, all of whose keys are read for it, in milliseconds. */
const etcdRestMs = 3_600_000;

/** For how long after its start a repaired member disarms the alarm, in milliseconds. A later one has another cause. */
const disarmsForMs = 600_000;

/** Pauses between the attempts to confirm a copied database with the hash of all keys, in milliseconds. */
const copyPauseMsMin = 10_000;
const copyPauseMsMax = 3_600_000;

export interface CorruptionChecksOptions extends ComparisonOptions {
  /** How to reach the members with which this one is compared all the time. */
  readonly ranges: RangeCheckOptions;
  /** The same for the comparison of members, users and leases. */
  readonly states: StateComparisonOptions;
  /** Whether a connected member runs etcd. */
  readonly includesEtcd?: (() => boolean) | undefined;
  /**
   * `--corrupt-check-time`: time between two comparisons of all members by the leader, in milliseconds; never if
   * absent.
   */
  readonly periodicMs?: number;
  /** `--compact-hash-check-time`, with the gate CompactHashCheck: the same for the hashes recorded by compactions. */
  readonly compactionMs?: number;
  /**
   * `--auto-replace`: the member repairs itself if a majority has other keys, so it also compares itself with etcd
   * members, and disarms the alarm afterwards. It needs the option `repair`.
   */
  readonly repairsDivergence?: boolean;
}

/** Decides when the members' data is compared, and raises and disarms the alarm CORRUPT. */
export class CorruptionChecks {
  readonly #member: Replica;
  readonly #options: CorruptionChecksOptions;
  readonly #comparison: Comparison;
  readonly #periodic: Periodic;
  #isInitialCheckOpen = false;
  /** Running sums miss what happened to a file after it was read, so they must not overrule a hash of it. */
  #maySum = true;

  constructor(member: Replica, options: CorruptionChecksOptions) {
    this.#periodic = new Periodic(options.clock);
    this.#member = member;
    this.#options = options;
    this.#comparison = new Comparison(member, options);
  }

  /**
   * `InitialCorruptCheck`: compares this member's keys with those of the running members. Call it before the member
   * starts. Rejects with a FatalMemberError if they differ and this member may be the wrong one; it must not start
   * then. If no member can be compared, or a copy stands in the way of a verdict, the check continues after
   * {@link start}. `isRewritten` says that the file is no longer the one that was read at the start.
   */
  async compareWithPeers(isRewritten = false): Promise<void> {
    const { id, state } = this.#member;
    const { logger, repairsDivergence } = this.#options;
    const local = { 'local-member-id': hexId(id) };
    logger.info('starting initial corruption check', local);
    if (state.membership.list().every((member) => member.id === id)) {
      return logger.info('initial corruption check skipped; there is no other member', local);
    }
    this.#maySum = !isRewritten;
    const compared = await this.#compareAll(hashMsMin + this.#member.state.sizeBytes / startHashBytesPerMs);
    const { suspectIds, differingIds, opinions, revision } = compared;
    for (const error of compared.errors) logger.warn('cannot fetch hash from remote peer', { ...local, error });
    if (opinions.length === 1) {
      this.#isInitialCheckOpen = true;
      return logger.warn('initial corruption check compared nothing; it continues in the background', local);
    }
    if (suspectIds.length === 0) return this.#reportPassed(compared);
    logger.warn('found different hash values from remote peer', { ...local, ...differenceFields(compared) });
    this.#maySum = false;
    const isUndecided = suspectIds.includes(0n);
    // The only correct member must not be turned away by a wrong one and its copy.
    this.#isInitialCheckOpen = isUndecided && opinions.some(({ isCopy, isOutvoted }) => isCopy || isOutvoted);
    if (isUndecided ? this.#isInitialCheckOpen : !suspectIds.includes(id) || repairsDivergence) return;
    const advice = isUndecided
      ? `No majority says which data is right. ${adviceOf('members-differ/undecided')}`
      : `They are a majority. ${adviceOf('database-damaged/outvoted')}`;
    throw new FatalMemberError(
      `${hexId(id)} found data inconsistency with peers: at revision ${revision} the keys of ` +
        `${differingIds.map(hexId).join(' and ')} have a different hash. ${advice}`,
    );
  }

  /**
   * Resolves with true if a majority of the voters has this member's keys at a revision, and with false if a majority
   * agrees on others. Rejects if neither is found. All members read their whole database for it.
   */
  async confirmKeys(revision: number): Promise<boolean> {
    const { id, state } = this.#member;
    if (state.membership.voters().every((voter) => voter.id === id)) return true;
    const { backend } = state.store;
    for (let attempt = 1; ; attempt++) {
      const options = { revision, timeoutMs: this.#backgroundMsMax, needsOnlyMajority: true };
      const compared = await this.#comparison.ofAllKeys(options);
      // The caller has copied the database that was there at the beginning.
      if (backend !== state.store.backend) throw new Error('the database was replaced during the comparison');
      if (compared.majorityIds.length > 0) return compared.majorityIds.includes(id);
      if (attempt === confirmAttemptsMax) {
        const hash = compared.opinions.find(({ memberId }) => memberId === id)?.hash;
        const found = [...differenceFields(compared).hashes, ...compared.errors].join('; ');
        const error = new Error(`no majority confirms the hash ${hash} of revision ${revision} (${found})`);
        throw Object.assign(error, { isDisputed: compared.differingIds.length > 0 });
      }
      await pause(this.#options.clock, alarmPauseMs);
    }
  }

  start(): void {
    const { ranges, states, periodicMs, compactionMs, repairsDivergence, includesEtcd } = this.#options;
    this.#compareRanges(ranges);
    const check = new StateComparison(this.#member, this.#comparison, states, (peer) => this.#provenanceOf(peer));
    this.#repeat(this.#staggered(stateRoundMs), () => check.round());
    const arbitration = new Arbitration(this.#member, this.#comparison, {
      clock: this.#options.clock,
      isReachable: (id) => states.isReachable(id),
      hashesRanges: (id) => ranges.canRespond(id),
      includesEtcd: () => includesEtcd?.() ?? false,
      timeoutMs: () => this.#backgroundMsMax,
    });
    this.#repeat(alarmPauseMs, () => arbitration.round());
    if (this.#isInitialCheckOpen) this.#finishInitialCheck();
    if (periodicMs !== undefined) this.#comparePeriodically(periodicMs);
    if (compactionMs !== undefined) this.#compareCompactionsAsLeader(compactionMs);
    if (repairsDivergence || (periodicMs ?? compactionMs) !== undefined) this.#confirmCopies(() => true);
    // Members that run etcd are not compared before one of them gives its database.
    else if (includesEtcd) this.#confirmCopies(() => this.#member.recentRepairs > 0 && includesEtcd());
    if (!repairsDivergence) return;
    this.#compareOwnCompactions();
    this.#settleAlarms();
  }

  stop(): void {
    this.#periodic.stop();
  }

  get #backgroundMsMax(): number {
    return hashMsMax(this.#member.state.sizeBytes, patientHashMs);
  }

  async #compareAll(timeoutMs: number): Promise<Compared> {
    const { ranges } = this.#options;
    const summed = this.#maySum && (await this.#comparison.ofSums((...asked) => ranges.hashOf(...asked, sumMsMax)));
    return summed || this.#comparison.ofAllKeys({ timeoutMs: Math.floor(timeoutMs) });
  }

  /** Every release that tells its users and leases says with each hash where its database is from. */
  async #provenanceOf({ peerUrls }: ClusterMember): Promise<Provenance> {
    const { ranges } = this.#options;
    const floor = Math.max(0, this.#member.state.store.compactRevision);
    const nothing = { from: 0, to: 0, floor, hash: 0, index: 0, revision: 0 };
    const { isCopy = false, isOutvoted = false } = await ranges.hashOf(peerUrls, nothing);
    return { isCopy, isOutvoted };
  }

  #compareRanges(ranges: RangeCheckOptions): void {
    const create = () => new RangeCheck(this.#member, this.#comparison, ranges, this.#options.logger);
    let check = create();
    this.#repeat(this.#staggered(roundMs), () => {
      if (check.backend !== this.#member.state.store.backend) {
        this.#comparison.disputes.reload();
        check = create();
      }
      return check.round();
    });
  }

  /** A difference raises the alarm: if the member exited instead, it would serve the same data after each restart. */
  #finishInitialCheck(): void {
    let attempts = 0;
    this.#repeat(initialPauseMs, async () => {
      if (attempts >= initialAttemptsMax || this.#member.leadership.leaderId === 0n) return;
      await this.#member.linearizableBarrier();
      attempts++;
      const compared = await this.#compareAll(this.#backgroundMsMax);
      this.#raiseAlarms('initial corruption check found different hashes', compared);
      if (compared.comparedIds.length > 1) {
        attempts = initialAttemptsMax;
        if (compared.suspectIds.length === 0) this.#reportPassed(compared);
      } else if (attempts === initialAttemptsMax) {
        this.#options.logger.warn('initial corruption check gave up; no other member could be compared', {
          errors: compared.errors,
          'what-to-do': adviceOf('members-differ/compare'),
        });
      }
    });
  }

  #comparePeriodically(intervalMs: number): void {
    this.#repeat(intervalMs, async () => {
      if (!this.#member.leadership.isLeader) return;
      const timeoutMs = hashMsMax(this.#member.state.sizeBytes);
      const compared = await this.#comparison.ofAllKeys({ isLeader: true, timeoutMs, hashesEtcd: true });
      this.#raiseAlarms('same compact revision then hashes must match', compared);
      this.#options.logger.info('finished peer corruption check', peersChecked(compared));
    });
  }

  /** Compares the hashes of the latest compaction for which another member has a hash too. */
  #compareCompactionsAsLeader(intervalMs: number): void {
    let agreedRevision = 0;
    this.#repeat(intervalMs, async () => {
      for (const own of this.#member.leadership.isLeader ? this.#member.state.store.compactionHashes() : []) {
        if (own.hashRevision <= agreedRevision) return;
        const compared = await this.#comparison.ofCompaction(own, { hashesEtcd: true });
        const { revision, comparedIds, isUnanimous } = compared;
        this.#raiseAlarms('Detected compaction hash mismatch', compared);
        if (isUnanimous) agreedRevision = revision;
        if (comparedIds.length < 2) continue;
        return this.#options.logger.info('finished compaction hash check', { revision, ...peersChecked(compared) });
      }
    });
  }

  /** Finds a difference from members that hash no ranges. */
  #compareOwnCompactions(): void {
    const { clock } = this.#options;
    let waiting: { readonly own: CompactionHash; dueMs: number } | undefined;
    let restUntilMs = 0;
    this.#repeat(alarmPauseMs, async () => {
      const hashes = this.#member.state.store.compactionHashes();
      if (waiting && Number.isFinite(waiting.dueMs)) {
        if (clock.monotonicMs() < waiting.dueMs) return;
        waiting.dueMs = Number.POSITIVE_INFINITY;
        // The hash of a database that has been replaced since says nothing about this one.
        const startMs = clock.monotonicMs();
        if (hashes.length > 0 && startMs >= restUntilMs && this.#needsHashKv()) {
          if (this.#options.includesEtcd?.()) restUntilMs = startMs + etcdRestMs;
          const options = { timeoutMs: this.#backgroundMsMax };
          const { suspectIds } = await this.#comparison.ofCompaction(waiting.own, options);
          // Only a difference in what is left after the compaction is worth a dispute.
          if (suspectIds.includes(0n)) await this.#comparison.ofAllKeys(options);
        }
      }
      const [own] = hashes;
      if (own && own !== waiting?.own) waiting = { own, dueMs: clock.monotonicMs() + compactionDelayMs };
    });
  }

  /** Lets members that hash no ranges confirm a copied database. */
  #confirmCopies(isWanted: () => boolean): void {
    const { clock, logger } = this.#options;
    const { databaseNotes } = this.#member;
    const isOpen = () => databaseNotes.copy !== undefined && databaseNotes.copy !== this.#comparison.confirmed.keys;
    let [attempts, dueMs] = [0, 0];
    this.#repeat(alarmPauseMs, async () => {
      if (!isOpen()) attempts = 0;
      else if (clock.monotonicMs() >= dueMs && isWanted() && this.#needsHashKv()) {
        dueMs = clock.monotonicMs() + exponentialBackoffMs(++attempts, copyPauseMsMin, copyPauseMsMax);
        await this.#member.linearizableBarrier();
        const compared = await this.#comparison.ofAllKeys({ timeoutMs: this.#backgroundMsMax });
        const { suspectIds, errors } = compared;
        if (suspectIds.length > 0) logger.error('members have different keys', differenceFields(compared));
        else if (isOpen()) logger.warn('the copied database is not confirmed yet', { errors });
      }
    });
  }

  #needsHashKv(): boolean {
    const { id, state } = this.#member;
    return state.membership.voters().some((voter) => voter.id !== id && !this.#options.ranges.canRespond(voter.id));
  }

  /**
   * Compares all keys while the alarm is raised, which alone proves nothing: an etcd leader with wrong data blames the
   * others. After a repair, disarms the alarms of a majority that has the same data.
   */
  #settleAlarms(): void {
    const { clock, logger } = this.#options;
    const member = this.#member;
    const { alarms, damage } = member.state;
    const disarmsUntilMs = clock.monotonicMs() + disarmsForMs;
    let attempts = 0;
    this.#repeat(alarmPauseMs, async () => {
      if (!alarms.isActive(AlarmType.Corrupt)) attempts = 0;
      if (!alarms.isActive(AlarmType.Corrupt) || damage.found || attempts >= alarmAttemptsMax) return;
      await member.linearizableBarrier();
      const { majorityIds, isUnanimous } = await this.#comparison.ofAllKeys({ timeoutMs: this.#backgroundMsMax });
      const mayDisarm = member.recentRepairs > 0 && clock.monotonicMs() < disarmsUntilMs;
      const ids = mayDisarm && majorityIds.includes(member.id) ? [...majorityIds, ...(isUnanimous ? [0n] : [])] : [];
      for (const memberId of ids.filter((id) => alarms.isRaised(id, AlarmType.Corrupt))) {
        logger.info('the repaired member has the same data as the others', { 'alarm-of': hexId(memberId) });
        await this.#propose(AlarmAction.Deactivate, memberId);
      }
      attempts = isUnanimous ? alarmAttemptsMax : attempts + 1;
    });
  }

  /** The id 0 stands for the whole cluster. */
  #raiseAlarms(message: string, compared: Compared): void {
    const { logger } = this.#options;
    if (compared.suspectIds.length > 0) logger.error(message, differenceFields(compared));
    for (const memberId of compared.suspectIds) {
      if (this.#member.state.alarms.isRaised(memberId, AlarmType.Corrupt)) continue;
      // The next check raises it again.
      this.#propose(AlarmAction.Activate, memberId).catch((error) =>
        logger.warn('failed to raise the alarm CORRUPT', { error: String(error) }),
      );
    }
  }

  #propose(action: AlarmAction, memberId: bigint): Promise<unknown> {
    const request = AlarmRequest.create({ action, memberId, alarm: AlarmType.Corrupt });
    return this.#member.propose('alarm', request, AlarmRequest.encode(request));
  }

  #reportPassed(compared: Compared): void {
    const fields = { 'local-member-id': hexId(this.#member.id), ...peersChecked(compared) };
    this.#options.logger.info('initial corruption checking passed; no corruption', fields);
  }

  /** Up to a tenth shorter, or else members that have started together would all be busy at the same time. */
  #staggered(pauseMs: number): number {
    return pauseMs - (pauseMs / 1000) * Number(this.#member.id % 100n);
  }

  /** Runs a check again and again, with a pause before each. A failure is logged, and does not stop the next one. */
  #repeat(pauseMs: number, check: () => Promise<void>): void {
    const { logger } = this.#options;
    this.#periodic.every(pauseMs, check, (error) => logger.warn('failed to check hash KV', { error: String(error) }));
  }
}

function peersChecked({ comparedIds }: Compared) {
  return { 'number-of-peers-checked': comparedIds.length - 1 };
}
