import type { Database } from '@quorate/bbolt';
import { keyOf } from '@quorate/mvcc-store/structures';
import { knob } from '@quorate/ports';

/**
 * One transaction ends when it has read this share of the file, or at least this many bytes, or when the file has grown
 * by as much: the pages that are freed meanwhile can be reused only after it.
 */
const transactionShare = 1 / 64;
const transactionBytesMin = 1024 * 1024;

/** A batch ends with the leaf that has this many records. */
const baseBatchRecords = knob('baseBatchRecords', 2000, 1);

export interface RecordBatch {
  /** The name of each record in the bucket, and the key of which it is a version. */
  readonly records: [record: Uint8Array, key: Uint8Array][];
  /** Of their values. */
  bytes: number;
}

/** All records of a database in order, read far ahead. The caller may delete those that it has been given. */
export async function* baseRecords(database: Database): AsyncGenerator<RecordBatch> {
  const transactionBytesMax = Math.max(transactionBytesMin, database.sizeBytes() * transactionShare);
  let last: Uint8Array | undefined;
  for (let isCut = true; isCut;) {
    using transaction = database.beginRead();
    let readBytes = 0;
    isCut = false;
    for await (const leaves of transaction.scan('key', last)) {
      let batch: RecordBatch = { records: [], bytes: 0 };
      for (const leaf of leaves) {
        for (let index = 0; index < leaf.count; index++) {
          // A transaction begins with a whole leaf, which may have records that the one before it read.
          if (readBytes === 0 && last !== undefined && Buffer.compare(leaf.key(index), last) <= 0) continue;
          const value = leaf.value(index);
          last = new Uint8Array(leaf.key(index));
          batch.records.push([last, new Uint8Array(keyOf(value))]);
          batch.bytes += value.length;
          readBytes += last.length + value.length;
        }
        if (batch.records.length < baseBatchRecords.max) continue;
        yield batch;
        batch = { records: [], bytes: 0 };
      }
      yield batch;
      isCut = Math.max(readBytes, database.sizeBytes() - transaction.sizeBytes) >= transactionBytesMax;
      if (isCut) break;
    }
  }
}
