import type { Database, WriteTransaction } from '@quorate/bbolt';
import type { Pace } from '@quorate/sharing';

/** Records are added in order, so that their pages can be filled. The number is etcd's. */
const fillPercent = 0.9;

/** A transaction is committed after this many changes, or after work on this many bytes. */
const changesMax = 2000;
const bytesMax = 4 * 1024 * 1024;

/** Gathers the steps of a replay into transactions. A commit for each of a day's segments would take hours. */
export class BatchedWrites implements Disposable {
  readonly #database: Database;
  readonly #pace: Pace | undefined;
  #transaction: WriteTransaction | undefined;
  #bytes = 0;

  constructor(database: Database, pace: Pace | undefined) {
    this.#database = database;
    this.#pace = pace;
  }

  /** Runs a step that changes about `bytes` at most. */
  async write(bytes: number, step: (transaction: WriteTransaction) => void): Promise<void> {
    await this.#pace?.pause();
    if (this.#transaction === undefined) {
      await this.#database.commitCapacity();
      this.#transaction = this.#database.beginWrite();
      this.#transaction.createBucketIfMissing('key').fillPercent = fillPercent;
    }
    step(this.#transaction);
    this.#bytes += bytes;
    if (this.#bytes >= bytesMax || this.#transaction.changes >= changesMax) this.#commit();
  }

  /** Resolves when all steps are durable. */
  async flush(): Promise<void> {
    this.#commit();
    await this.#database.flushed();
  }

  [Symbol.dispose](): void {
    this.#transaction?.rollback();
  }

  #commit(): void {
    // Commits become durable in order, and one that fails also fails all later ones.
    this.#transaction?.commit().catch(() => {});
    this.#transaction = undefined;
    this.#bytes = 0;
  }
}
