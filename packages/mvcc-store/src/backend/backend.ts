import type { Database, FetchOptions, ReadTransaction, WriteBucket } from '@quorate/bbolt';
import { type Clock, type Failpoints, knob, mark, type Timer } from '@quorate/ports';
import { RequestError } from '@quorate/protocol';
import { RecordArena } from './record-arena.ts';

/** The top-level buckets of etcd's database. */
export const bucketNames = [
  'alarm',
  'auth',
  'authRoles',
  'authUsers',
  'cluster',
  'key',
  'lease',
  'members',
  'members_removed',
  'meta',
] as const;

export type BackendBucket = (typeof bucketNames)[number];

/** Longest time between commits while there are changes, in milliseconds. The number is etcd's. */
const batchIntervalMsDefault = 100;
/** Number of puts and deletes that triggers a commit. The number is etcd's. */
const batchOperationsMaxDefault = 10_000;
/**
 * A commit is also due after this many bytes. A commit copies them all, and more would block the event loop for longer
 * than a few milliseconds.
 */
const commitBytes = knob('commitBytes', 4 * 1024 * 1024, 2048);

/** Reading and checking a page takes about ten times as long as finding a key in one that is cached. */
const slicePageReads = knob('slicePageReads', 32, 1);

/**
 * While the disk accepts no commit, the open transaction should not grow beyond this many bytes, or this many times the
 * usual number of changes. It is held in memory, as are the commits already waiting for the disk.
 */
const transactionBytesMax = 16 * 1024 * 1024;
const transactionBatchesMax = 16;
/**
 * The `key` bucket only grows at its end, so its pages can be packed more tightly than others. The number is etcd's.
 */
const keyFillPercent = 0.9;

/** Called for a change in a bucket other than `key` and `meta`. `value` is undefined if the key was deleted. */
export type StateListener = (bucket: BackendBucket, key: Uint8Array, value: Uint8Array | undefined) => void;

export interface BackendOptions {
  readonly database: Database;
  readonly clock: Clock;
  /** Longest time a change waits for its commit, in milliseconds. Default: 100. */
  readonly batchIntervalMs?: number;
  /** Number of puts and deletes that triggers a commit at once. Default: 10,000. */
  readonly batchOperationsMax?: number;
  /**
   * Called before each commit that has changes, to write the index of the last applied entry in the same transaction.
   */
  readonly preCommit?: (backend: Backend) => void;
  /** Called when a commit fails. Later changes may not be durable either, so the member must stop. */
  readonly onFailure: (error: unknown) => void;
  /** Called when a commit is durable, with the time it took in milliseconds. */
  readonly onCommit?: (durationMs: number) => void;
  /** Failpoints around `preCommit` and between two transactions, for fault tests. */
  readonly failpoints?: Failpoints;
}

/**
 * The database with a write transaction that is always open. Reads see changes at once; commits batch them, every 100
 * ms, 10,000 operations or 4 MiB. A batch is never committed in the middle of a turn of the event loop, or of a change
 * that takes several, so all changes of one entry are committed together, with the index written by `preCommit`.
 */
export class Backend {
  readonly database: Database;
  /** The memory of the records that the store writes to the bucket `key`. */
  readonly records: RecordArena = new RecordArena(() => this.#operations > 0);
  /** Follows what is stored besides keys: leases, users, alarms, members. */
  stateListener: StateListener | undefined;
  /** Called when a record is missing or has the wrong size, although its page is intact. */
  damageListener: ((error: Error) => void) | undefined;
  /** Called with each record of a key as it is written: the record's key and value. It only borrows them. */
  recordListener: ((key: Uint8Array, value: Uint8Array) => void) | undefined;
  /** Called with each value that is written to the bucket `meta`, such as the revision of a compaction. */
  metaListener: ((key: Uint8Array, value: Uint8Array) => void) | undefined;
  readonly #options: BackendOptions;
  readonly #clock: Clock;
  readonly #batchIntervalMs: number;
  readonly #batchOperationsMax: number;
  readonly #buckets = new Map<BackendBucket, WriteBucket>();
  #transaction;
  #operations = 0;
  #bytes = 0;
  #timer: Timer | undefined;
  #commitIsDue = false;
  #isWaiting = false;
  /** Set while a change is made over several turns. Resolves when it is complete. */
  #unfinished: PromiseWithResolvers<void> | undefined;
  /** Resolves at the next commit. Set while a caller waits for room. */
  #room: PromiseWithResolvers<void> | undefined;
  #commitsUnderWay = 0;
  /** When a commit last became durable, or began after none was under way. */
  #progressMs = 0;
  #isClosed = false;
  #isHalted = false;

  /** Opens the write transaction and creates missing buckets. */
  constructor(options: BackendOptions) {
    this.#options = options;
    this.database = options.database;
    this.#clock = options.clock;
    this.#batchIntervalMs = options.batchIntervalMs ?? batchIntervalMsDefault;
    this.#batchOperationsMax = options.batchOperationsMax ?? batchOperationsMaxDefault;
    this.#transaction = this.database.beginWrite();
    for (const name of bucketNames) {
      if (this.#transaction.bucket(name) === undefined) {
        this.#transaction.createBucketIfMissing(name);
        this.#noteOperation();
      }
    }
  }

  /** Puts and deletes that no commit includes yet. After a crash they would be replayed from the log. */
  get pendingOperations(): number {
    return this.#operations;
  }

  /** For how long commits have been under way without one becoming durable, in milliseconds. */
  get stalledMs(): number {
    return this.#commitsUnderWay === 0 ? 0 : this.#clock.monotonicMs() - this.#progressMs;
  }

  /**
   * Backpressure. Returns undefined while there is room for changes. If the disk is so far behind that they would pile
   * up in memory, returns a promise that resolves when it is time to check again. Changes are accepted either way, so
   * waiting is up to the caller.
   */
  room(): Promise<void> | undefined {
    const isFull =
      this.#bytes >= transactionBytesMax || this.#operations >= transactionBatchesMax * this.#batchOperationsMax;
    // The next commit waits for an unfinished change, so that must not wait for the commit.
    if (!isFull || this.#unfinished || this.#isClosed || this.#isHalted) return undefined;
    this.#room ??= Promise.withResolvers();
    return this.#room.promise;
  }

  /** Undefined if a commit can begin now; otherwise resolves when to check again. */
  readyToCommit(): Promise<void> | undefined {
    if (this.#unfinished) return this.#unfinished.promise;
    return this.database.canCommit ? undefined : this.database.commitCapacity();
  }

  /**
   * Runs `work` as soon as a commit can begin, so that nothing is applied between what it reads and its commit.
   * `current` is asked after each wait, in which a snapshot may replace the database. Rejects after {@link halt}.
   */
  static async atCommit<Result>(current: () => Backend, work: (backend: Backend) => Promise<Result>): Promise<Result> {
    if (!current().database.canCommit) mark('a forced commit waits for the disk');
    for (let wait = current().readyToCommit(); wait; wait = current().readyToCommit()) await wait;
    current().requireRunning();
    return await work(current());
  }

  /**
   * Begins a change that takes several turns. There are no commits until the returned function is called. If the
   * backend is closed before that, it drops all uncommitted changes.
   */
  beginChange(): () => void {
    const unfinished = Promise.withResolvers<void>();
    this.#unfinished = unfinished;
    return () => {
      this.#unfinished = undefined;
      unfinished.resolve();
    };
  }

  /** Resolves when the change that takes several turns is complete; undefined if there is none. */
  get unfinishedChange(): Promise<void> | undefined {
    return this.#unfinished?.promise;
  }

  /**
   * A bucket for reading, including uncommitted changes. Get it again in each turn, because a commit invalidates the
   * object, and the {@link records} that were not kept. Write with {@link put} and {@link delete}.
   */
  bucket(name: BackendBucket): WriteBucket {
    const known = this.#buckets.get(name);
    if (known !== undefined) return known;
    const bucket = this.#transaction.createBucketIfMissing(name);
    if (name === 'key') bucket.fillPercent = keyFillPercent;
    this.#buckets.set(name, bucket);
    return bucket;
  }

  get(name: BackendBucket, key: Uint8Array): Uint8Array | undefined {
    const value = this.bucket(name).get(key);
    if (name === 'key' && value !== undefined) this.records.keep(value);
    return value;
  }

  /** Whether reading a record that is not in memory makes everything else wait for the disk. See {@link fetch}. */
  get isSlow(): boolean {
    return this.database.isSlow;
  }

  /** How many pages have been read while that was so. */
  get slowReads(): number {
    return this.database.slowReads;
  }

  /** Returns a function that says when a slice that begins now has read enough pages, or found the disk slow. */
  beginSlice(): () => boolean {
    const { database } = this;
    const { slowReads, pageReads } = database;
    return () => database.slowReads > slowReads || database.pageReads - pageReads >= slicePageReads.max;
  }

  /** Brings records into memory while everything else goes on. Returns undefined if they are there already. */
  fetch(name: BackendBucket, options: FetchOptions): Promise<void> | undefined {
    return this.database.fetch(name, options);
  }

  /** Key and value are kept by reference until the next commit: do not modify them. */
  put(name: BackendBucket, key: Uint8Array, value: Uint8Array): void {
    this.bucket(name).put(key, value);
    this.#bytes += key.length + value.length;
    if (name === 'key') this.recordListener?.(key, value);
    else if (name === 'meta') this.metaListener?.(key, value);
    else this.stateListener?.(name, key, value);
    this.#noteOperation();
  }

  /** Removes a key. Returns false if it did not exist. */
  delete(name: BackendBucket, key: Uint8Array): boolean {
    const wasThere = this.bucket(name).delete(key);
    if (!wasThere) return false;
    if (name !== 'key' && name !== 'meta') this.stateListener?.(name, key, undefined);
    this.#noteOperation();
    return true;
  }

  /** Removes records of keys, best in ascending order. */
  deleteRecords(keys: readonly Uint8Array[]): void {
    for (let count = this.bucket('key').deleteAll(keys); count > 0; count--) this.#noteOperation();
  }

  /**
   * Commits all changes so far. Resolves when they are durable; rejects if the disk fails. Never call it between
   * changes of the same entry.
   */
  forceCommit(): Promise<void> {
    return Backend.atCommit(
      () => this,
      () => this.#commit(),
    );
  }

  /**
   * Commits all changes so far and opens a read transaction on the result, without waiting until it is durable. As with
   * {@link forceCommit}, never call it between changes of the same entry. The caller closes the transaction.
   */
  beginRead(): Promise<ReadTransaction> {
    return Backend.atCommit(
      () => this,
      () => this.#beginRead(),
    );
  }

  async #beginRead(): Promise<ReadTransaction> {
    const open = this.#transaction;
    const durable = this.#commit();
    durable.catch(() => {});
    // The commit has not even begun, so a reader would lack the latest changes.
    if (this.#transaction === open) await durable;
    return this.database.beginRead();
  }

  /**
   * Stops all commits, for an owner that failed in the middle of a change. Reads still see uncommitted changes until
   * `close` drops them, as a crash would.
   */
  halt(): void {
    this.#isHalted = true;
    this.#timer?.cancel();
    this.#letGo();
  }

  /** Throws after {@link halt}, when an entry may be half applied and the last commit lacks the latest ones. */
  requireRunning(): void {
    if (!this.#isHalted) return;
    throw new RequestError('stopped', 'stopped', 'the database accepts no more commits, because its member has failed');
  }

  /**
   * Makes a final commit, unless halted or in the middle of a change, and ends the write transaction. The database
   * stays open; its owner closes it.
   */
  async close(): Promise<void> {
    if (this.#isClosed) return;
    if (this.#unfinished) this.halt();
    if (!this.#isHalted) await this.forceCommit();
    this.#isClosed = true;
    this.#timer?.cancel();
    this.#transaction.rollback();
  }

  /** Drops uncommitted changes, as a crash would. Used when a snapshot from another member replaces the database. */
  abandon(): void {
    this.#isClosed = true;
    this.#letGo();
    this.#timer?.cancel();
    this.#transaction.rollback();
  }

  /** Lets all who wait continue, and find out that there are no more commits. */
  #letGo(): void {
    this.#unfinished?.resolve();
    this.#unfinished = undefined;
    this.#makeRoom();
  }

  #makeRoom(): void {
    this.#room?.resolve();
    this.#room = undefined;
  }

  #noteOperation(): void {
    this.#operations++;
    if (this.#operations === 1) {
      this.#timer = this.#clock.setTimer(this.#batchIntervalMs, () => this.#commitWhenPossible());
    }
    const isFull = this.#operations >= this.#batchOperationsMax || this.#bytes >= commitBytes.max;
    if (isFull && !this.#commitIsDue) {
      this.#commitIsDue = true;
      this.#clock.nextTurn(() => this.#commitWhenPossible());
    }
  }

  /** While the disk is behind, the batch grows until the next commit is accepted. */
  #commitWhenPossible(): void {
    if (this.#isClosed || this.#isHalted || this.#operations === 0 || this.#isWaiting) return;
    const wait = this.readyToCommit();
    if (wait === undefined) {
      this.#commit().catch(() => {});
      return;
    }
    this.#isWaiting = true;
    wait.then(
      () => {
        this.#isWaiting = false;
        this.#commitWhenPossible();
      },
      (error) => this.#options.onFailure(error),
    );
  }

  async #commit(): Promise<void> {
    if (this.#isClosed) return;
    const startedMs = this.#clock.monotonicMs();
    const hadChanges = this.#operations > 0;
    const { preCommit, failpoints } = this.#options;
    if (this.#commitsUnderWay++ === 0) this.#progressMs = startedMs;
    try {
      failpoints?.passes?.('commitBeforePreCommitHook');
      // Inside the `try`, because it can run into a damaged page, as the commit can.
      if (hadChanges) preCommit?.(this);
      failpoints?.passes?.('commitAfterPreCommitHook');
      this.#timer?.cancel();
      this.#timer = undefined;
      this.#operations = 0;
      this.#bytes = 0;
      this.#commitIsDue = false;
      const durable = this.#transaction.commit();
      // If the commit fails, `beginWrite` may throw before `durable` is awaited, which would leave its rejection
      // unhandled.
      durable.catch(() => {});
      this.#buckets.clear();
      failpoints?.passes?.('beforeStartDBTxn');
      this.#transaction = this.database.beginWrite();
      // Only now is it certain that the transaction has ended. One that cannot commit still serves reads.
      this.records.committed();
      failpoints?.passes?.('afterStartDBTxn');
      this.#makeRoom();
      await durable;
    } catch (error) {
      this.#options.onFailure(error);
      throw error;
    } finally {
      this.#commitsUnderWay--;
      this.#progressMs = this.#clock.monotonicMs();
    }
    if (hadChanges) this.#options.onCommit?.(this.#progressMs - startedMs);
  }
}
