import { ShardedMap } from '@quorate/mvcc-store/structures';
import { type Clock, knob, type Timer } from '@quorate/ports';
import { DueQueue } from './due-queue.ts';
import type { Lease } from './lease.ts';
import type { Checkpoint, LessorOptions } from './lessor-options.ts';

/** Shortest time between two rounds, and the maximum number of checkpoints per request. The numbers are etcd's. */
const roundIntervalMs = 500;
const checkpointsPerRequest = knob('checkpointsPerRequest', 1_000, 1);

/** Leases that a round looks at, in a few milliseconds. The others wait for the next one. */
const leasesPerRoundMax = 5_000;

/** Regularly reports the remaining time of long leases, so that they do not start over with a new leader. */
export class Checkpoints {
  readonly #clock: Clock;
  readonly #intervalSeconds: number;
  readonly #report: ((checkpoints: readonly Checkpoint[]) => Promise<unknown>) | undefined;
  readonly #queue = new DueQueue<Lease>({
    get: (lease) => lease.checkpointPosition,
    set: (lease, position) => {
      lease.checkpointPosition = position;
    },
  });
  /** The leases that have a checkpoint. Every round looks whether they must be cancelled. */
  readonly #standing = new ShardedMap<bigint, Lease>();
  #timer: Timer | undefined;
  #timerDueMs = 0;
  #nextRoundMs = 0;
  readonly areUsed: () => boolean;

  constructor(intervalSeconds: number, { clock, onCheckpoint: report, usesCheckpoints = () => true }: LessorOptions) {
    this.#clock = clock;
    this.#intervalSeconds = intervalSeconds;
    this.areUsed = usesCheckpoints;
    this.#report = report && (async (checkpoints) => report(checkpoints));
  }

  /** Schedules the next checkpoint of a lease, if the lease lasts that long. */
  plan(lease: Lease): void {
    if (this.#report === undefined) return;
    if (lease.checkpointedTtl > 0) this.#standing.set(lease.id, lease);
    else this.#standing.delete(lease.id);
    if (lease.remainingTtl > this.#intervalSeconds) {
      this.#queue.set(lease, this.#clock.monotonicMs() + this.#intervalSeconds * 1000);
    }
    this.#arm();
  }

  /** Whether a renewal of the lease has to wait for the log. */
  mustCancel(lease: Lease): boolean {
    return this.#report !== undefined && (lease.checkpointedTtl !== 0 || lease.isCheckpointSent);
  }

  /**
   * Cancels all earlier checkpoints of a renewed lease, whether applied or still in the log, because it has its full
   * time again. Returns undefined if there are none. Otherwise the renewal may be confirmed to the client only once the
   * promise resolves.
   */
  cancelSent(lease: Lease): Promise<void> | undefined {
    if (this.#report === undefined || !this.mustCancel(lease)) return undefined;
    if (lease.cancellation) return lease.cancellation;
    const cancellation = this.#report([{ id: lease.id, remainingTtl: 0 }])
      .then(() => {
        // Only if no other checkpoint has been sent since.
        if (lease.cancellation === cancellation) lease.isCheckpointSent = false;
      })
      .finally(() => {
        if (lease.cancellation === cancellation) lease.cancellation = undefined;
      });
    lease.cancellation = cancellation;
    return cancellation;
  }

  forget(lease: Lease): void {
    this.#queue.delete(lease);
    this.#standing.delete(lease.id);
  }

  stop(): void {
    this.#queue.clear();
    this.#standing.clear();
    this.#timer?.cancel();
    this.#timer = undefined;
  }

  #arm(): void {
    if (this.#queue.size === 0 && this.#standing.size === 0) return;
    const dueMs = Math.max(this.#standing.size > 0 ? 0 : this.#queue.nextDueMs, this.#nextRoundMs);
    if (this.#timer !== undefined && this.#timerDueMs <= dueMs) return;
    this.#timer?.cancel();
    this.#timerDueMs = dueMs;
    this.#timer = this.#clock.setTimer(Math.max(0, dueMs - this.#clock.monotonicMs()), () => this.#round());
  }

  #round(): void {
    this.#timer = undefined;
    const nowMs = this.#clock.monotonicMs();
    this.#nextRoundMs = nowMs + roundIntervalMs;
    const checkpoints = this.areUsed() ? this.#takeDue(nowMs) : this.#cancellations(nowMs);
    this.#arm();
    // A lost checkpoint only means that a new primary gives the lease more time. A cancellation is sent again.
    if (checkpoints.length > 0) this.#report?.(checkpoints).catch(() => {});
  }

  #takeDue(nowMs: number): Checkpoint[] {
    const checkpoints: Checkpoint[] = [];
    for (let seen = 0; seen < leasesPerRoundMax && checkpoints.length < checkpointsPerRequest.max; seen++) {
      const lease = this.#queue.takeDue(nowMs);
      if (lease === undefined) break;
      const remainingTtl = Math.ceil((lease.deadlineMs - nowMs) / 1000);
      if (remainingTtl <= 0 || remainingTtl >= lease.ttl) continue;
      lease.isCheckpointSent = true;
      lease.cancellation = undefined;
      checkpoints.push({ id: lease.id, remainingTtl });
    }
    return checkpoints;
  }

  /** Also puts off the checkpoints that are due, in case they count again later. */
  #cancellations(nowMs: number): Checkpoint[] {
    for (let seen = 0; seen < leasesPerRoundMax; seen++) {
      const lease = this.#queue.takeDue(nowMs);
      if (lease === undefined) break;
      this.#queue.set(lease, nowMs + this.#intervalSeconds * 1000);
    }
    const cancellations: Checkpoint[] = [];
    for (const id of this.#standing.keys()) {
      if (cancellations.push({ id, remainingTtl: 0 }) === checkpointsPerRequest.max) break;
    }
    return cancellations;
  }
}
