import { setTimeout as wait } from 'node:timers/promises';
import { type ClientOptions, EtcdClient } from '@quorate/client';

/** Pause between two writes, in milliseconds. */
const pauseMs = 20;

/** A client in the cluster that writes all the time. Nothing that it was told is written may be missing later. */
export class Writer {
  readonly #client: EtcdClient;
  readonly #loop: Promise<void>;
  #stopped = false;
  #written = 0;
  #lastMs = performance.now();
  #longestMs = 0;

  constructor(options: ClientOptions) {
    this.#client = new EtcdClient(options);
    this.#loop = this.#write();
  }

  /** The longest time between two successful writes since the last call, in milliseconds. */
  takeLongestMs(): number {
    const longestMs = this.#longestMs;
    this.#longestMs = 0;
    return Math.round(longestMs);
  }

  /** Checks that a write has succeeded after a time of `performance.now()`, unless the writer was stopped. */
  expectWriteAfter(timeMs: number): void {
    if (!this.#stopped && this.#lastMs <= timeMs) throw new Error('no write succeeds');
  }

  /** Checks that a listing with one key on each line has all that were acknowledged before it began. */
  async expectAll(listKeys: () => Promise<string>): Promise<void> {
    const written = Array.from({ length: this.#written }, (_, at) => `written/${at}`);
    const stored = new Set((await listKeys()).split('\n'));
    const lost = written.filter((key) => !stored.has(key));
    if (written.length === 0 || lost.length > 0) throw new Error(`${lost.length} of ${written.length} keys are lost`);
  }

  async stop(): Promise<void> {
    this.#stopped = true;
    await this.#loop;
    await this.#client.close();
  }

  async #write(): Promise<void> {
    while (!this.#stopped) {
      try {
        await this.#client.kv.put(`written/${this.#written}`, 'x');
        this.#written++;
        this.#longestMs = Math.max(this.#longestMs, performance.now() - this.#lastMs);
        this.#lastMs = performance.now();
      } catch (error) {
        // The same key is written again, so it does not matter whether this write took effect.
        console.log(`       ${String(error)}`);
      }
      await wait(pauseMs);
    }
  }
}
