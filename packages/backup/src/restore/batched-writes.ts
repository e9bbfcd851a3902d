import type { Database, WriteBucket, WriteTransaction } from '@quorate/bbolt';
import { assert, knob } from '@quorate/ports';
import type { Pace } from '@quorate/scheduler';

/** Records are added in order, so that their pages can be filled. The number is etcd's. */
const fillPercent = 0.9;

/** A transaction is committed after this many changes, or after work on this many bytes. */
const changesMax = knob('replayedChanges', 2000, 10);
const bytesMax = 4 * 1024 * 1024;
/** On a member, also after this many slow reads, because a commit may read a neighbour of each page that has shrunk. */
const slowReadsMax = 8;
/** The clock is read after this many steps, or after one that has read a page. */
const stepsPerPoll = knob('replayStepsPerPoll', 8, 1);

/** Gathers the steps of a replay into transactions. A commit for each of a day's segments would take hours. */
export class BatchedWrites implements Disposable {
  readonly #database: Database;
  readonly #pace: Pace | undefined;
  #transaction: WriteTransaction | undefined;
  #keys: WriteBucket | undefined;
  #bytes = 0;
  #slowReadsBefore = 0;

  constructor(database: Database, pace: Pace | undefined) {
    this.#database = database;
    this.#pace = pace;
  }

  /** For the steps of `run`. Each may get another one. */
  get transaction(): WriteTransaction {
    assert(this.#transaction !== undefined, 'only a step uses the transaction');
    return this.#transaction;
  }

  get keys(): WriteBucket {
    this.#keys ??= this.transaction.createBucketIfMissing('key');
    return this.#keys;
  }

  /** Runs one step that changes about `bytes` at most. */
  async write(bytes: number, step: (transaction: WriteTransaction) => void): Promise<void> {
    await this.#resume();
    step(this.transaction);
    this.#bytes += bytes;
  }

  /** The same for work whose length the data chooses. It yields after each record, and may be paused there. */
  async run(bytes: number, steps: Iterable<void>): Promise<void> {
    await this.#resume();
    let [count, pageReads] = [0, this.#database.pageReads];
    for (const _ of steps) {
      if (++count % stepsPerPoll.max > 0 && pageReads === this.#database.pageReads) continue;
      pageReads = this.#database.pageReads;
      if (this.#pace?.isOver) await this.#resume();
    }
    this.#bytes += bytes;
  }

  /** Resolves when all steps are durable. */
  async flush(): Promise<void> {
    this.#commit();
    await this.#database.flushed();
  }

  [Symbol.dispose](): void {
    this.#transaction?.rollback();
  }

  async #resume(): Promise<void> {
    const database = this.#database;
    await this.#pace?.pause();
    const isFull = this.#bytes >= bytesMax || (this.#transaction?.changes ?? 0) >= changesMax.max;
    if (isFull || (this.#pace && database.slowReads - this.#slowReadsBefore >= slowReadsMax)) this.#commit();
    if (this.#transaction !== undefined) return;
    await database.commitCapacity();
    this.#transaction = database.beginWrite();
    this.#slowReadsBefore = database.slowReads;
    this.keys.fillPercent = fillPercent;
  }

  #commit(): void {
    // Commits become durable in order, and one that fails also fails all later ones.
    this.#transaction?.commit().catch(() => {});
    [this.#transaction, this.#keys] = [undefined, undefined];
    this.#bytes = 0;
  }
}
