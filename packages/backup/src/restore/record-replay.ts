import type { WriteBucket } from '@quorate/bbolt';
import { keyOf } from '@quorate/mvcc-store/structures';
import { isTombstoneKey, mainOf, revisionKey, subOf } from '@quorate/protocol/conventions';
import type { Computation } from '@quorate/scheduler';
import { BackupError } from '../backup-error.ts';
import type { RecordBatch } from './base-records.ts';
import type { BatchedWrites } from './batched-writes.ts';
import { LatestRecords, type RecordId } from './latest-records.ts';

/**
 * Adds records to a database and compacts it on the way: a record goes as soon as one that replaces it arrives. The
 * file therefore needs no more room than the cluster's did, however much was written, and what remains in it does not
 * depend on the base backup.
 */
export class RecordReplay {
  /** Bytes of the records that were removed. */
  removedBytes = 0;
  /** Bytes of all live keys, without their values. */
  keyBytes = 0;
  readonly latest: LatestRecords = new LatestRecords();
  readonly #compactRevision: number;
  /** The last record so far. */
  #last: RecordId;

  /** The base backup must have all records of `baseRevision`. */
  constructor(baseRevision: number, compactRevision: number) {
    this.#last = { main: baseRevision, sub: Number.POSITIVE_INFINITY };
    this.#compactRevision = compactRevision;
  }

  get revision(): number {
    return this.#last.main;
  }

  /** Visits the next records of the base backup, and drops those after its revision. */
  *visitBase(writes: BatchedWrites, { records }: RecordBatch): Computation<void> {
    for (const [record, key] of records) {
      if (mainOf(record) > this.#last.main) writes.keys.delete(record);
      else this.#supersede(writes.keys, record, key);
      yield;
    }
  }

  /** Adds a record if it is the next one. Segments overlap, and format 1 has single records ahead of their turn. */
  add(keys: WriteBucket, record: Uint8Array, value: Uint8Array): void {
    const id = { main: mainOf(record), sub: subOf(record) };
    const { main, sub } = this.#last;
    if ((id.main === main && id.sub === sub + 1) || (id.main === main + 1 && id.sub === 0)) {
      this.#last = id;
      keys.put(record, value);
      this.#supersede(keys, record, keyOf(value));
      return;
    }
    const stored = keys.get(record);
    if (stored === undefined || Buffer.compare(stored, value) === 0) return;
    // A watch does not report the bytes of a deletion.
    if (isTombstoneKey(record) && Buffer.compare(keyOf(stored), keyOf(value)) === 0) return;
    throw new BackupError(
      'damaged',
      `the timeline has two different records at revision ${id.main}: two clusters wrote to it`,
    );
  }

  #supersede(keys: WriteBucket, record: Uint8Array, key: Uint8Array): void {
    const id = { main: mainOf(record), sub: subOf(record) };
    const isTombstone = isTombstoneKey(record);
    let beforeBytes = 0;
    const before = this.latest.replace(key, isTombstone ? undefined : id, ({ main, sub }) => {
      const stored = keys.get(revisionKey(main, sub));
      beforeBytes = stored?.length ?? 0;
      return stored !== undefined && Buffer.compare(keyOf(stored), key) === 0;
    });
    this.keyBytes += key.length * (Number(!isTombstone) - Number(before !== undefined));
    if (id.main > this.#compactRevision) return;
    if (before !== undefined) keys.delete(revisionKey(before.main, before.sub));
    if (before !== undefined) this.removedBytes += beforeBytes;
    // As in etcd, a deletion exactly at the compaction's revision stays.
    if (isTombstone && id.main < this.#compactRevision) keys.delete(record);
  }
}
