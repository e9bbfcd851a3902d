import { type Http2Clock, type Http2Timer, systemClock } from '@quorate/http2';

/**
 * How late a call may be ended after its deadline, in milliseconds. Precise enough for a network, while needing few
 * timers.
 */
const tickMs = 10;

/** Something with a deadline. */
export interface Expiring {
  expire(): void;
}

/** The slot that holds a deadline. To cancel the deadline, delete it from the slot. */
export type DeadlineSlot = Set<Expiring>;

/**
 * The deadlines of all calls, grouped into slots of a few milliseconds. Adding or removing one costs a set operation
 * and no timer of its own. A single timer runs while there are any deadlines.
 */
export class DeadlineWheel {
  readonly #slots = new Map<number, DeadlineSlot>();
  #earliestTick = Number.POSITIVE_INFINITY;
  readonly #clock: Http2Clock;
  #timer: Http2Timer | undefined;

  constructor(clock: Http2Clock = systemClock) {
    this.#clock = clock;
  }

  /** Calls `expire` at `deadlineMs` (on the wheel's clock) or shortly after. */
  add(expiring: Expiring, deadlineMs: number): DeadlineSlot {
    const tick = Math.ceil(deadlineMs / tickMs);
    let slot = this.#slots.get(tick);
    if (slot === undefined) {
      slot = new Set();
      this.#slots.set(tick, slot);
      if (tick < this.#earliestTick) this.#schedule(tick);
    }
    slot.add(expiring);
    return slot;
  }

  #schedule(tick: number): void {
    this.#timer?.cancel();
    this.#earliestTick = tick;
    const delayMs = Math.max(0, tick * tickMs - this.#clock.monotonicMs());
    this.#timer = this.#clock.setTimer(delayMs, () => this.#turn());
  }

  #turn(): void {
    const nowTick = Math.floor(this.#clock.monotonicMs() / tickMs);
    let next = Number.POSITIVE_INFINITY;
    for (const [tick, slot] of this.#slots) {
      if (tick > nowTick) {
        if (slot.size === 0) this.#slots.delete(tick);
        else next = Math.min(next, tick);
        continue;
      }
      this.#slots.delete(tick);
      for (const expiring of slot) expiring.expire();
    }
    this.#earliestTick = Number.POSITIVE_INFINITY;
    if (next !== Number.POSITIVE_INFINITY) this.#schedule(next);
  }
}
