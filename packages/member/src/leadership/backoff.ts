/** A pause that doubles each time it begins, and is short again after a calm spell. In monotonic milliseconds. */
export class Backoff {
  readonly #firstMs: number;
  readonly #longestMs: number;
  #lastMs = 0;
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
    this.#lastMs = wasCalm ? this.#firstMs : Math.min(2 * this.#lastMs, this.#longestMs);
    this.#untilMs = nowMs + this.#lastMs;
  }

  /** Ends the pause early. The next one is longer all the same. */
  end(nowMs: number): void {
    this.#untilMs = Math.min(this.#untilMs, nowMs);
  }
}
