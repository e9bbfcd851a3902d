import { crc32c } from '@quorate/crc32c';
import { isTombstoneKey, mainOf, subOf } from '@quorate/protocol/conventions';

const bucketName = new TextEncoder().encode('key');

export interface HashedRange {
  /**
   * The revision to which the store is compacted; -1 if it never was. Up to there, only records that a compaction keeps
   * are hashed.
   */
  readonly compactRevision: number;
  /** The last revision to hash. */
  readonly revision: number;
  /**
   * Whether a compaction at `revision` keeps a record. For a compaction's hash, that includes a tombstone exactly at
   * `revision`, for a HashKV call it does not. Undefined if it keeps none: then no record is skipped.
   */
  readonly isKept: ((main: number, sub: number, kv: Uint8Array) => boolean) | undefined;
}

/**
 * etcd's HashKV: CRC-32C over the bucket's name, then the keys and values of its records in order. Records that a
 * compaction removes are skipped, so members compacted to the same revision have the same hash, even if some are still
 * removing records.
 */
export class KvHasher {
  readonly #range: HashedRange;
  #hash = crc32c(bucketName);

  constructor(range: HashedRange) {
    this.#range = range;
  }

  get hash(): number {
    return this.#hash;
  }

  add(key: Uint8Array, kv: Uint8Array): void {
    const { compactRevision, revision, isKept } = this.#range;
    const main = mainOf(key);
    if (main > revision) return;
    if (main <= compactRevision && isKept !== undefined && !isKept(main, subOf(key), kv)) return;
    // etcd before 3.5.16 deletes this tombstone; later versions keep it.
    if (main === compactRevision && isTombstoneKey(key)) return;
    this.#hash = crc32c(kv, crc32c(key, this.#hash));
  }
}
