/** Lets callers in one process take turns, in the order in which they ask. */
export class LocalQueue {
  #isTaken = false;
  #arrivals = 0;
  /** Those who wait, each with the number of its arrival. */
  readonly #waiting = new Map<PromiseWithResolvers<void>, number>();

  get isTaken(): boolean {
    return this.#isTaken;
  }

  /** How many have come to wait so far. */
  get arrivals(): number {
    return this.#arrivals;
  }

  /** Takes the turn if nobody has it. */
  tryEnter(): boolean {
    if (this.#isTaken) return false;
    this.#isTaken = true;
    return true;
  }

  /** Waits for the turn, or rejects with the signal's reason or the error of `fail`. */
  async enter(signal: AbortSignal): Promise<void> {
    signal.throwIfAborted();
    if (this.tryEnter()) return;
    const turn = Promise.withResolvers<void>();
    const onAbort = () => {
      if (this.#waiting.delete(turn)) turn.reject(signal.reason);
    };
    signal.addEventListener('abort', onAbort);
    this.#waiting.set(turn, ++this.#arrivals);
    await turn.promise.finally(() => signal.removeEventListener('abort', onAbort));
  }

  /** Rejects those of the first `arrivals` who still wait. The turn stays taken. */
  fail(error: unknown, arrivals: number): void {
    for (const [turn, arrival] of this.#waiting) {
      if (arrival > arrivals) return;
      this.#waiting.delete(turn);
      turn.reject(error);
    }
  }

  /** Passes the turn on. */
  leave(): void {
    const [next] = this.#waiting.keys();
    this.#isTaken = next !== undefined;
    if (next === undefined) return;
    this.#waiting.delete(next);
    next.resolve();
  }
}
