import type { Leaf, OpeningScan } from '@quorate/bbolt';
import { crc32c } from '@quorate/crc32c';
import { recoveryAdvice } from '@quorate/ports';
import { isRevisionKey, mainOf, revisionKeyBytes, startRevisionMax, subOf } from '@quorate/protocol/conventions';
import type { Pace } from '@quorate/scheduler';
import type { Backend } from '../backend/backend.ts';
import { RecordCounts } from '../history/record-counts.ts';
import { RecordReader, undecodable } from '../history/record-reader.ts';
import { StoreError } from '../store-error.ts';
import { IndexBuilder } from '../tree-index/index-builder.ts';
import { keyText } from '../tree-index/key-text.ts';
import type { TreeIndex } from '../tree-index/tree-index.ts';
import { ShardedMap } from './sharded-map.ts';

/**
 * What the store keeps in memory of the records in its database. Pass it to `Database.open` as `scan`, and then to the
 * store, so that the database is read only once.
 */
export class RestoredKeys implements OpeningScan {
  readonly bucket = 'key';
  /** The newest revision; 1 if there are no records. */
  revision = 1;
  /** From this revision on, no record is missing. Compactions and other tools leave gaps. */
  gaplessFrom = 2;
  readonly recordCounts: RecordCounts = new RecordCounts();
  recordSum = 0;
  #sub = -1;
  readonly #leaseByKey = new ShardedMap<string, bigint>();
  readonly #reader = new RecordReader();
  readonly #builder = new IndexBuilder();

  /** Reads a database that is already open. Other work goes on meanwhile. */
  static async scan(backend: Backend, pace: Pace): Promise<RestoredKeys> {
    const restored = new RestoredKeys();
    using transaction = await backend.beginRead();
    for await (const leaves of transaction.scan(restored.bucket)) {
      for (const leaf of leaves) {
        restored.onLeaf(leaf);
        if (pace.isOver) await pace.pause();
      }
    }
    return restored;
  }

  /** Lease ids by key, for the live keys that have been read. Each access makes a copy. */
  get leases(): Map<string, bigint> {
    return new Map(this.leasedKeys());
  }

  /** The same without a copy. */
  leasedKeys(): Iterable<[string, bigint]> {
    return this.#leaseByKey.entries();
  }

  onLeaf(leaf: Leaf): void {
    const { bytes, count } = leaf;
    for (let index = 0; index < count; index++) {
      this.#add(bytes, leaf.keyStart(index), leaf.valueStart(index), leaf.valueEnd(index));
    }
  }

  /** Returns the index of all keys, which takes many turns. Call it once, when everything has been read. */
  buildIndex(pace: Pace): Promise<TreeIndex> {
    return pace.run(this.#builder.build());
  }

  /** Adds a record. Its revision extends from `start` to `kvStart`, and its encoded KeyValue from there to `end`. */
  #add(bytes: Uint8Array, start: number, kvStart: number, end: number): void {
    if (!isRevisionKey(bytes, start, kvStart)) {
      const shown = Buffer.from(bytes.subarray(start, kvStart)).toString('hex');
      throw new StoreError('corrupt', `the bucket "key" holds the key ${shown}, which is not a revision`);
    }
    const main = mainOf(bytes, start);
    const sub = subOf(bytes, start);
    if (sub !== (main === this.revision ? this.#sub + 1 : 0)) this.gaplessFrom = main + 1;
    else if (main > this.revision + 1) this.gaplessFrom = main;
    if (main > this.revision) this.revision = main;
    this.#sub = sub;
    this.recordCounts.set(main, sub + 1);
    this.recordSum = (this.recordSum + crc32c(bytes, 0, start, end)) | 0;
    const reader = this.#reader;
    try {
      reader.read(bytes, kvStart, end);
    } catch (error) {
      // A sound record cannot be decoded either if its revision is too high.
      checkRevision(main);
      throw new StoreError('corrupt', `${undecodable(error, main, sub)}; ${recoveryAdvice}`);
    }
    const { keyStart, keyEnd, lease } = reader;
    const isTombstone = kvStart - start > revisionKeyBytes;
    const { createRevision, version } = reader;
    this.#builder.add(bytes, keyStart, keyEnd, main, sub, isTombstone, createRevision, version, end - kvStart);
    if (lease !== 0n && !isTombstone) this.#leaseByKey.set(keyText(bytes.subarray(keyStart, keyEnd)), lease);
    else if (this.#leaseByKey.size > 0) this.#leaseByKey.delete(keyText(bytes.subarray(keyStart, keyEnd)));
  }
}

/** This is no damage, so the error must not lead to a repair. */
export function checkRevision(revision: number): void {
  if (revision <= startRevisionMax) return;
  throw new RangeError(
    `the database has a revision of about ${revision}, and Quorate supports at most ${startRevisionMax}. ` +
      'Keep running etcd on it, or restore an older snapshot with a smaller --bump-revision, such as 1000000000',
  );
}
