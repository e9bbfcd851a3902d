import type { WatchBatch } from './watch-options.ts';

/** Batches waiting for a reader that takes them one at a time. */
export class BatchQueue {
  readonly #batches: WatchBatch[] = [];
  /** Number of events waiting. */
  events = 0;
  #isEnded = false;
  #failure: Error | undefined;
  #waiting: PromiseWithResolvers<void> | undefined;

  get isEmpty(): boolean {
    return this.#batches.length === 0;
  }

  push(batch: WatchBatch): void {
    this.#batches.push(batch);
    this.events += batch.events.length;
    this.#wake();
  }

  /** Marks the end of the queue. Once a reader has taken all batches, it gets `failure`, if given. */
  end(failure?: Error): void {
    this.#isEnded = true;
    this.#failure = failure;
    this.#wake();
  }

  /** The next batch, or `undefined` if none is waiting. */
  shift(): WatchBatch | undefined {
    const batch = this.#batches.shift();
    this.events -= batch?.events.length ?? 0;
    return batch;
  }

  /** Waits for the next batch; `undefined` at the end. */
  async next(): Promise<WatchBatch | undefined> {
    for (;;) {
      const batch = this.shift();
      if (batch !== undefined) return batch;
      if (this.#failure !== undefined) throw this.#failure;
      if (this.#isEnded) return undefined;
      this.#waiting ??= Promise.withResolvers();
      await this.#waiting.promise;
    }
  }

  #wake(): void {
    this.#waiting?.resolve();
    this.#waiting = undefined;
  }
}
