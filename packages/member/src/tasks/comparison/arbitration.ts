import type { Clock } from '@quorate/ports';
import { exponentialBackoffMs } from '@quorate/ports';
import type { Replica } from '../../replica/replica.ts';
import type { Comparison } from './comparison.ts';

/** Pauses between two attempts with the same members, in milliseconds. Each has their whole databases read. */
const pauseMsMin = 10_000;
const pauseMsMax = 3_600_000;

export interface ArbitrationOptions {
  readonly clock: Clock;
  readonly isReachable: (memberId: bigint) => boolean;
  readonly hashesRanges: (memberId: bigint) => boolean;
  readonly includesEtcd: () => boolean;
  readonly timeoutMs: () => number;
}

/**
 * Compares all keys for a dispute that the comparison of ranges cannot end: its revision is unknown, or a voter hashes
 * no ranges. Otherwise two members would refuse their clients for ever, although a member of etcd knows who is right.
 */
export class Arbitration {
  readonly #member: Replica;
  readonly #comparison: Comparison;
  readonly #options: ArbitrationOptions;
  #askedIds: readonly bigint[] = [];
  #attempts = 0;
  #dueMs = 0;

  constructor(member: Replica, comparison: Comparison, options: ArbitrationOptions) {
    this.#member = member;
    this.#comparison = comparison;
    this.#options = options;
  }

  async round(): Promise<void> {
    const { clock, includesEtcd, timeoutMs } = this.#options;
    const reachableIds = this.#reachableIds();
    // A member that returns may decide, so it is asked at once.
    if (reachableIds.some((id) => !this.#askedIds.includes(id))) [this.#attempts, this.#dueMs] = [0, 0];
    this.#askedIds = this.#isNeeded() ? reachableIds : [];
    if (this.#askedIds.length === 0 || clock.monotonicMs() < this.#dueMs) return;
    await this.#member.linearizableBarrier();
    try {
      const options = { timeoutMs: timeoutMs(), endsDispute: true };
      await this.#comparison.ofAllKeys(options);
      // A hash stalls etcd, but it covers earlier versions, and needs no right to read at its client port.
      if (this.#isNeeded() && includesEtcd()) await this.#comparison.ofAllKeys({ ...options, hashesEtcd: true });
    } finally {
      this.#dueMs = clock.monotonicMs() + exponentialBackoffMs(++this.#attempts, pauseMsMin, pauseMsMax);
    }
  }

  #isNeeded(): boolean {
    const { state } = this.#member;
    if (state.damage.isOutvoted) return false;
    const needsAll = (id: bigint) => !state.membership.get(id)?.isLearner && !this.#options.hashesRanges(id);
    return this.#comparison.disputes.undecided.some(
      ({ part }) => part === 'keys' || (!part && this.#reachableIds().some(needsAll)),
    );
  }

  #reachableIds(): bigint[] {
    const { id, state } = this.#member;
    return state.membership
      .list()
      .flatMap((peer) => (peer.id !== id && this.#options.isReachable(peer.id) ? peer.id : []));
  }
}
