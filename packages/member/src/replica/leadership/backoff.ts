import { exponentialBackoffMs } from '@quorate/ports';

/** A pause that doubles each time it begins, and is short again after a calm spell. In monotonic milliseconds. */
export class Backoff {
  readonly #firstMs: number;
  readonly #longestMs: number;
  #pauses = 0;
  #untilMs = Number.NEGATIVE_INFINITY;

  constructor(firstMs: number, longestMs: number) {
    this.#firstMs = firstMs;
    this.#longestMs = longestMs;
  }

  isActive(nowMs: number): boolean {
    return nowMs < this.#untilMs;
  }

  begin(nowMs: number): void {
    const wasCalm = nowMs - this.#untilMs > this.#longestMs;
    this.#pauses = wasCalm ? 1 : this.#pauses + 1;
    this.#untilMs = nowMs + exponentialBackoffMs(this.#pauses, this.#firstMs, this.#longestMs);
  }

  /** Ends the pause early. The next one is longer all the same. */
  end(nowMs: number): void {
    this.#untilMs = Math.min(this.#untilMs, nowMs);
  }
}
