/** Use is counted within periods of this length, in milliseconds, so that a burst is soon forgiven. */
export const periodMs = 10_000;

/** An account that used more than this many milliseconds within a period waits behind lighter ones. */
const heavyMs = 20;

/**
 * What one client uses. A connection, its calls and everything that runs for them share one account, so that it does
 * not matter which part of the work is expensive.
 */
export class Account {
  /** Ends the client's connection. Called when memory is short and nobody holds more of `what`. */
  drop: (what: string) => void;
  /** The user of the client's latest call, for the log. */
  user: string | undefined = undefined;
  /** What the client held when it was dropped, and what all may hold, in bytes; for the log. */
  dropped: { readonly bytes: number; readonly bytesMax: number } | undefined = undefined;
  /** Whether bytes wait for the client, and it read none of them between the last two checks. */
  isStalled = false;
  /** Told about all time that the client uses, for statistics. */
  meter: { addTime(ms: number): void } | undefined = undefined;
  #usedMs = 0;
  #sinceMs = 0;

  constructor(drop: (what: string) => void = () => {}) {
    this.drop = drop;
  }

  /** Time used within the current period, in milliseconds. */
  get usedMs(): number {
    return this.#usedMs;
  }

  /** Whether the account has used so much time that lighter ones go first, or will have after `expectedMs` more. */
  isHeavy(nowMs: number, expectedMs = 0): boolean {
    const usedMs = nowMs - this.#sinceMs > periodMs ? 0 : this.#usedMs;
    return usedMs + expectedMs > heavyMs;
  }

  charge(ms: number, nowMs: number): void {
    if (nowMs - this.#sinceMs > periodMs) {
      this.#sinceMs = nowMs;
      this.#usedMs = 0;
    }
    this.#usedMs += ms;
    this.meter?.addTime(ms);
  }
}
