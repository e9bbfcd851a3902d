import type { BucketName, ReadBucket, WriteBucket } from './bucket.ts';

/** Consecutive entries of a bucket. As with `ReadBucket.get`, keys and values are views. */
export interface Leaf {
  readonly count: number;
  key(index: number): Uint8Array;
  value(index: number): Uint8Array;
  /**
   * The memory of all keys and values. With it, many entries can be read without an array for each key and value. A key
   * ends where its value begins.
   */
  readonly bytes: Uint8Array;
  keyStart(index: number): number;
  valueStart(index: number): number;
  valueEnd(index: number): number;
}

/**
 * A snapshot of the database as of the last commit before the transaction began. Opening one is cheap, but the pages it
 * can see are not reused until it is closed. Everything except `scan` is synchronous.
 */
export interface ReadTransaction extends Disposable {
  /** The number of the commit it sees. */
  readonly transactionId: number;
  /** The database's size at this moment in bytes: highest page in use × page size (bbolt's `Tx.Size`). */
  readonly sizeBytes: number;
  /** The top-level bucket of that name; undefined if there is none. Keep the object for repeated use. */
  bucket(name: BucketName): ReadBucket | undefined;
  /** The value of a key in a top-level bucket; undefined if either is missing. */
  get(bucket: BucketName, key: Uint8Array): Uint8Array | undefined;
  /**
   * All entries of a top-level bucket that has no nested buckets, in order, several leaves at a time. Use it to read
   * everything once: it reads far ahead and bypasses the cache. Yields nothing if the bucket does not exist. Leaves,
   * and views of them, are valid until the next ones are requested or the loop is left. With `from`, it begins with the
   * leaf where that key belongs. From the `'end'`, the leaves come in descending order. With `endsSoon`, it reads ahead
   * only in proportion to what it has yielded. Scans with the same `owner` read into the same memory, so they must not
   * overlap.
   */
  scan(
    bucket: BucketName,
    from?: Uint8Array | 'end',
    endsSoon?: boolean,
    owner?: object,
  ): AsyncGenerator<readonly Leaf[]>;
  /** The names of the top-level buckets, in order. */
  bucketNames(): Uint8Array[];
  /** Ends the transaction. May be called twice. */
  close(): void;
}

/**
 * The write transaction, of which only one can be open. It sees its own changes at once; others see them after
 * `commit`.
 */
export interface WriteTransaction extends Disposable {
  /** The number its commit will have. */
  readonly transactionId: number;
  /** Number of puts, deletes and bucket changes. Two puts of the same key count as two. */
  readonly changes: number;
  bucket(name: BucketName): WriteBucket | undefined;
  createBucketIfMissing(name: BucketName): WriteBucket;
  /** Removes a top-level bucket with everything in it. Returns false if there is none. */
  deleteBucket(name: BucketName): boolean;
  get(bucket: BucketName, key: Uint8Array): Uint8Array | undefined;
  bucketNames(): Uint8Array[];
  /**
   * Commits the changes and ends the transaction. The changed pages are encoded synchronously and are visible to new
   * transactions at once, and the next `beginWrite` may follow immediately. The promise resolves when the commit is
   * durable; commits become durable in order. Without changes nothing is written, and the promise resolves once earlier
   * commits are durable.
   *
   * @throws DatabaseError `commit-queue-full`, synchronously, if `Database.commitsInFlightMax` commits are not durable
   * yet. The transaction then stays open unchanged. To avoid this, see `Database.canCommit` and
   * `Database.commitCapacity`. The promise rejects with `write-failed` if the disk fails, and so does every later
   * commit.
   */
  commit(): Promise<void>;
  /** Drops the changes and ends the transaction. May be called twice, or after `commit`. Disposing does the same. */
  rollback(): void;
}
