import { type Clock, knob, type Timer } from '@quorate/ports';
import { DueQueue } from './due-queue.ts';
import type { Lease } from './lease.ts';
import { leaseSliceItems } from './sort-slices.ts';

/** Shortest time between two rounds, and the maximum number of leases that expire per round. The numbers are etcd's. */
const roundIntervalMs = 500;
const expiriesPerRound = knob('expiriesPerRound', 500, 1);
/** A lease whose revocation was not applied is reported again after this time: etcd's request timeout. */
const retryMs = 7_000;
/** If a timer fires this late, the whole process was paused. */
const stallMs = 1_000;

/** Finds expired leases. No timer fires before the first one is due. */
export class Expiry {
  readonly #clock: Clock;
  readonly #graceMs: number;
  readonly #onExpired: (leaseIds: readonly bigint[]) => void;
  readonly #queue = new DueQueue<Lease>({
    get: (lease) => lease.expiryPosition,
    set: (lease, position) => {
      lease.expiryPosition = position;
    },
  });
  /** When the last pause ended. */
  #resumedMs = Number.NEGATIVE_INFINITY;
  #timer: Timer | undefined;
  #timerDueMs = Number.POSITIVE_INFINITY;
  #nextRoundMs = 0;

  /** After a pause, leases get `graceMs` more time, so that renewals that arrived during the pause can be processed. */
  constructor(clock: Clock, graceMs: number, onExpired: (leaseIds: readonly bigint[]) => void) {
    this.#clock = clock;
    this.#graceMs = graceMs;
    this.#onExpired = onExpired;
  }

  /** Watches a lease until its deadline, or updates that deadline. */
  watch(lease: Lease): void {
    lease.isExpired = false;
    this.#queue.set(lease, lease.deadlineMs);
    this.#arm();
  }

  forget(lease: Lease): void {
    this.#queue.delete(lease);
  }

  stop(): void {
    this.#queue.clear();
    this.#disarm();
  }

  #arm(): void {
    const dueMs = Math.max(this.#queue.nextDueMs, this.#nextRoundMs);
    if (dueMs >= this.#timerDueMs || dueMs === Number.POSITIVE_INFINITY) return;
    this.#disarm();
    this.#timerDueMs = dueMs;
    this.#timer = this.#clock.setTimer(dueMs - this.#clock.monotonicMs(), () => this.#round(dueMs));
  }

  #disarm(): void {
    this.#timer?.cancel();
    this.#timer = undefined;
    this.#timerDueMs = Number.POSITIVE_INFINITY;
  }

  #round(dueMs: number): void {
    this.#disarm();
    const nowMs = this.#clock.monotonicMs();
    if (nowMs - dueMs > stallMs) this.#resumedMs = nowMs;
    if (!this.#grantGrace()) {
      this.#nextRoundMs = nowMs;
      this.#arm();
      return;
    }
    const expired: bigint[] = [];
    while (expired.length < expiriesPerRound.max) {
      const lease = this.#queue.takeDue(nowMs);
      if (lease === undefined) break;
      lease.isExpired = true;
      expired.push(lease.id);
      this.#queue.set(lease, nowMs + retryMs);
    }
    this.#nextRoundMs = nowMs + roundIntervalMs;
    this.#arm();
    if (expired.length > 0) this.#onExpired(expired);
  }

  /** Puts off a slice of the leases that ran out during the last pause. Returns whether none is left. */
  #grantGrace(): boolean {
    const untilMs = this.#resumedMs + Math.max(1, this.#graceMs);
    for (let count = 0; count < leaseSliceItems.max; count++) {
      const lease = this.#queue.takeDue(this.#resumedMs);
      if (lease === undefined) return true;
      lease.deadlineMs = Math.max(lease.deadlineMs, untilMs);
      this.#queue.set(lease, untilMs);
    }
    return false;
  }
}

/** Number of leases that a primary plans to revoke per second: three quarters of its capacity. */
const expiriesPerSecond = knob('expiriesPerSecond', 750, 1);

/**
 * Spreads out deadlines if too many leases would expire in the same second, because a change of leader extended all of
 * them at once. Returns a function that takes the deadlines in order, and returns each one or a later one.
 */
export function deadlineSpreader(): (deadlineMs: number) => number {
  let windowMs = Number.NEGATIVE_INFINITY;
  let nextWindowMs = Number.NEGATIVE_INFINITY;
  let inWindow = 0;
  return (deadlineMs) => {
    // A lease that changes during the sorting disturbs the order. Short leases must not get the window of long ones.
    if (deadlineMs < windowMs) return deadlineMs;
    if (deadlineMs > nextWindowMs) {
      windowMs = deadlineMs;
      nextWindowMs = windowMs + 1000;
      inWindow = 1;
      return deadlineMs;
    }
    inWindow++;
    if (inWindow <= expiriesPerSecond.max) return deadlineMs;
    const delayMs = (1000 * inWindow) / expiriesPerSecond.max - (deadlineMs - windowMs);
    nextWindowMs = windowMs + delayMs;
    return deadlineMs + Math.max(0, delayMs);
  };
}
