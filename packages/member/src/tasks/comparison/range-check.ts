import type { Logger } from '@quorate/ports';
import type { ClusterMember } from '@quorate/snapshot/cluster';
import type { RangeQuestion } from '../../replica/peers/agreement.ts';
import type { Replica } from '../../replica/replica.ts';
import type { MemberHash } from '../../state/hash-comparison.ts';
import { type Comparison, differenceFields } from './comparison.ts';
import type { Disputes, Range } from './disputes.ts';

/** Time between two rounds, in milliseconds. */
export const roundMs = 5_000;

/** A pass over the old data takes about 11 hours at most. What is written meanwhile is read by the next one. */
const roundsPerPass = (11 * 3_600_000) / roundMs;

/** Work for old data in a round, in bytes. A copy does more, because it counts for no majority until then. */
const oldBytesMin = 2 ** 19;
const copyBytesMin = 3 * 2 ** 20;

/** Work for new writes in a round, in bytes: more than a member can write in that time, unless the values are huge. */
const newBytesMax = 128 * 2 ** 20;

/** This many revisions before a start count as new writes. */
const recentRevisions = 10_000;

export interface RangeCheckOptions {
  /** Whether a member is reachable, and has announced that it hashes ranges. No other member is asked. */
  readonly canRespond: (memberId: bigint) => boolean;
  readonly hashOf: (urls: readonly string[], question: RangeQuestion, timeoutMs?: number) => Promise<MemberHash>;
}

/** The revisions for which something has been shown: all up to `upTo`, and the latest unbroken run after a gap. */
class Coverage {
  upTo = 0;
  #run: Range = { from: 0, to: 0 };

  add({ from, to }: Range): void {
    if (from <= this.upTo) this.upTo = Math.max(this.upTo, to);
    else if (to > this.#run.to) this.#run = { from: from <= this.#run.to ? Math.min(from, this.#run.from) : from, to };
    if (this.#run.from <= this.upTo) this.upTo = Math.max(this.upTo, this.#run.to);
  }

  forgetAfter(revision: number): void {
    this.upTo = Math.min(this.upTo, revision);
    this.#run = { from: 0, to: 0 };
  }
}

/**
 * The comparison that always runs. In each round, a member compares the writes since the last one, and a slice of the
 * older data. It raises no alarm. One instance is for one database.
 */
export class RangeCheck {
  readonly backend: object;
  readonly #member: Replica;
  readonly #comparison: Comparison;
  readonly #options: RangeCheckOptions;
  readonly #logger: Logger;
  /** Where all members have the same keys, and where this member's keys are confirmed if they are a copy. */
  readonly #agreed = new Coverage();
  readonly #confirmed = new Coverage();
  readonly #firstRevision: number;
  /** New writes have been compared up to this revision. */
  #newest: number;
  /** What is left of the current pass over the old data. */
  #pass: Range = { from: 0, to: 0 };
  readonly #disputes: Disputes;
  #wasUnanimous = true;
  #otherIds: readonly bigint[] = [];

  constructor(member: Replica, comparison: Comparison, options: RangeCheckOptions, logger: Logger) {
    const { store } = member.state;
    this.backend = store.backend;
    this.#member = member;
    this.#comparison = comparison;
    this.#options = options;
    this.#logger = logger;
    this.#firstRevision = store.revision;
    this.#newest = Math.max(0, store.revision - recentRevisions);
    this.#disputes = comparison.disputes;
    member.agreement.revision = 0;
  }

  async round(): Promise<void> {
    const { id, state, agreement, databaseNotes } = this.#member;
    const { copy } = databaseNotes;
    const others = state.membership.list().filter((member) => member.id !== id);
    // Nothing is known about a member that has just been added.
    if (others.some((other) => !this.#otherIds.includes(other.id))) this.#agreed.forgetAfter(0);
    this.#otherIds = others.map((other) => other.id);
    agreement.revision = others.length === 0 ? state.store.revision : this.#agreed.upTo;
    await this.#disputes.publish();
    if (others.length === 0) return databaseNotes.confirm(copy);
    if (!others.some((other) => this.#options.canRespond(other.id))) return;
    const { doubted } = agreement;
    agreement.doubted = undefined;
    for (const range of this.#disputes.ranges) await this.#compare(range, newBytesMax);
    if (doubted) await this.#compare(doubted, newBytesMax);
    const written = { from: this.#newest, to: state.store.revision };
    if (written.from !== written.to) this.#newest = await this.#compare(written, newBytesMax);
    await this.#compareOld(copy !== undefined);
    if (this.#confirmed.upTo >= this.#firstRevision) await this.#comparison.confirm('keys', copy);
  }

  /** Closes the first gap in what all members agree on, if they all respond. Otherwise continues the pass. */
  async #compareOld(isCopy: boolean): Promise<void> {
    const bytes = Math.max(isCopy ? copyBytesMin : oldBytesMin, this.#member.state.store.hashCostBytes / roundsPerPass);
    if (this.#wasUnanimous && this.#disputes.ranges.length === 0 && this.#agreed.upTo < this.#newest) {
      await this.#compare({ from: this.#agreed.upTo, to: this.#newest }, bytes);
      return;
    }
    if (this.#pass.from >= this.#pass.to) this.#pass = { from: 0, to: this.#newest };
    this.#pass = { ...this.#pass, from: await this.#compare(this.#pass, bytes) };
  }

  /** Compares the beginning of a range. Resolves with the revision after which to continue. */
  async #compare(wanted: Range, costBytesMax: number, floorMin = 0): Promise<number> {
    const { id, state, agreement } = this.#member;
    const { canRespond, hashOf } = this.#options;
    const { store } = state;
    const { index } = state.consistentIndex;
    const { revision } = store;
    const floor = Math.max(floorMin, store.compactRevision);
    const to = Math.min(wanted.to, revision);
    const range = await store.hashRange({ from: Math.min(wanted.from, to), to, floor }, costBytesMax);
    const ask = async (peer: ClusterMember) => {
      if (!canRespond(peer.id)) throw new Error('it is not reachable, or runs etcd');
      return hashOf(peer.peerUrls, { ...range, index, revision });
    };
    if (store.backend !== this.backend) throw new Error('the database was replaced during the comparison');
    const own = Promise.resolve({ ...range, hashRevision: range.to });
    const compared = await this.#comparison.of(wanted, { own, ask });
    const { comparedIds, differingIds, isUnanimous } = compared;
    if (comparedIds.length === 1 && floorMin === 0 && agreement.askedFloor > floor) {
      return this.#compare(wanted, costBytesMax, agreement.askedFloor);
    }
    this.#wasUnanimous = isUnanimous;
    if (isUnanimous) this.#agreed.add(range);
    if (compared.independentIds.includes(id)) this.#confirmed.add(range);
    if (differingIds.length > 0) this.#agreed.forgetAfter(range.from);
    if (differingIds.some((other) => !agreement.differingIds.includes(other))) {
      this.#logger.error('members have different keys', {
        ...differenceFields(compared),
        'after-revision': range.from,
      });
    }
    agreement.revision = this.#agreed.upTo;
    await this.#disputes.record(wanted, compared, range);
    // If nobody has responded, as while a compaction is being applied, the range is asked for again.
    return comparedIds.length > 1 ? range.to : range.from;
  }
}
