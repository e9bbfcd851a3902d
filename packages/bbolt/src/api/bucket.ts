/**
 * A position in a bucket. Moves return whether there is an entry at the new position. `key` and `value` create their
 * views on access, so skipping allocates nothing. In a write transaction a cursor remains valid across puts and deletes
 * and continues from its key.
 */
export interface Cursor {
  /** Moves to the first key. */
  first(): boolean;
  /** Moves to the last key. */
  last(): boolean;
  /** Moves to the first key that is greater than or equal to the one given. */
  seek(key: Uint8Array): boolean;
  /** Moves to the next key. Returns false past the end, or before any positioning move. */
  next(): boolean;
  /** Moves to the previous key. */
  prev(): boolean;
  /** The key under the cursor. Throws DatabaseError `cursor-unpositioned` if the last move returned false. */
  readonly key: Uint8Array;
  /** The value under the cursor; undefined for a nested bucket. As with `get`, a view that must not be modified. */
  readonly value: Uint8Array | undefined;
  /** Whether this key is the name of a nested bucket. */
  readonly isBucket: boolean;
}

/** A bucket's name: bytes, or text to be encoded as UTF-8. At least one byte. */
export type BucketName = Uint8Array | string;

/**
 * A bucket as one transaction sees it: a sorted map from keys to values, and from names to nested buckets, in one key
 * space. Keys are ordered bytewise. A bucket object is valid until its transaction ends.
 */
export interface ReadBucket {
  /**
   * The value of a key; undefined if there is none, or if it is the name of a nested bucket. The bytes are a view of a
   * page that never changes, not even after the transaction ends, but they keep the whole page in memory. Do not modify
   * them, and copy what you want to keep.
   *
   * With `isTransient`, the bytes are valid only until the next read of the database or `await`. That is much faster
   * for reading many scattered or large values once, and leaves the cache to others.
   *
   * @throws DatabaseError `transaction-closed`; `corrupt` if a page on the way is damaged; or the disk's own error.
   */
  get(key: Uint8Array, isTransient?: boolean): Uint8Array | undefined;
  /**
   * A cursor without a position; move it with `first`, `last` or `seek`. With `isTransient`, its bytes are valid only
   * until it moves. After an `await` or the move of another such cursor, it must be positioned again.
   */
  cursor(isTransient?: boolean): Cursor;
  /**
   * Calls `callback` for every key in ascending order. `value` is undefined for a nested bucket. As with `get`, the
   * arrays are views.
   */
  forEach(callback: (key: Uint8Array, value: Uint8Array | undefined) => void): void;
  /** The nested bucket of that name; undefined if there is none. */
  bucket(name: BucketName): ReadBucket | undefined;
  /** The number stored with the bucket (bbolt's `Sequence`); 0 in a new one. */
  readonly sequence: number;
}

/** A bucket in the write transaction. All objects of the same transaction see its changes at once. */
export interface WriteBucket extends ReadBucket {
  bucket(name: BucketName): WriteBucket | undefined;
  /**
   * Sets a key, replacing the value it had. **Key and value are kept by reference until `commit` returns**: do not
   * modify them until then. Keys greater than all others are faster to put; see also `fillPercent`.
   *
   * @throws DatabaseError `key-required`, `key-too-large` (over 32,768 bytes), `value-too-large` (over 2 GiB − 2),
   * `incompatible-value` if a nested bucket has that name.
   */
  put(key: Uint8Array, value: Uint8Array): void;
  /**
   * Removes a key. Returns false if it did not exist. Throws `incompatible-value` for a nested bucket: use
   * `deleteBucket`.
   */
  delete(key: Uint8Array): boolean;
  /**
   * Like `delete` for each key, and returns how many existed. With ascending keys it leaves the cache to others, and
   * needs memory only for what remains of their pages.
   */
  deleteAll(keys: readonly Uint8Array[]): number;
  /** Throws DatabaseError `incompatible-value` if a key with a value has that name. */
  createBucketIfMissing(name: BucketName): WriteBucket;
  /**
   * Removes a nested bucket with everything in it. Returns false if there is none. Do not use its bucket objects
   * afterwards.
   */
  deleteBucket(name: BucketName): boolean;
  /** Like `ReadBucket.sequence`, but writable. Setting it counts as a change, like a put. */
  sequence: number;
  /**
   * How full a page remains when it is split, from 0.1 to 1. Default: 0.5. Use 0.9 for a bucket whose keys only grow,
   * as etcd does for `key`, or 1 for one that is filled once, in key order. The setting is not stored and ends with the
   * transaction.
   */
  fillPercent: number;
}
