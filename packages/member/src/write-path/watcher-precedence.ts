import type { Clock, Timer } from '@quorate/ports';

/** A watcher may be behind for this many milliseconds before writes wait for it. */
const toleratedLagMs = 50;

/** The longest that writes wait, in milliseconds. */
const heldMsMax = 250;

/** How often the watchers are looked at meanwhile, in milliseconds. */
const pollMs = 2;

/**
 * Holds back new writes while a watcher that reads promptly is catching up. Its client cannot act on a write before it
 * has the event, so more writes would only add to the delay. A slow or stalled reader holds back nothing.
 */
export class WatcherPrecedence {
  readonly #clock: Clock;
  readonly #lagMs: () => number;
  readonly #lookAgain: () => void;
  #heldSinceMs: number | undefined;
  #timer: Timer | undefined;

  /** `lagMs` tells for how long a prompt watcher has been behind. */
  constructor(clock: Clock, lagMs: () => number, lookAgain: () => void) {
    this.#clock = clock;
    this.#lagMs = lagMs;
    this.#lookAgain = lookAgain;
  }

  /** Whether the queued writes have to wait. If so, `lookAgain` is called soon. */
  holdsWrites(): boolean {
    if (this.#lagMs() > toleratedLagMs) {
      const nowMs = this.#clock.monotonicMs();
      this.#heldSinceMs ??= nowMs;
      if (nowMs - this.#heldSinceMs < heldMsMax) {
        this.#timer ??= this.#clock.setTimer(pollMs, this.#poll);
        return true;
      }
    }
    this.#heldSinceMs = undefined;
    return false;
  }

  readonly #poll = (): void => {
    this.#timer = undefined;
    this.#lookAgain();
  };
}
