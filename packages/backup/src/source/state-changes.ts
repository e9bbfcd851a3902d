import type { ReadTransaction } from '@quorate/bbolt';
import type { BackendBucket } from '@quorate/mvcc-store';
import type { Slices } from '@quorate/sharing';
import { type EntryBlocks, entryKind } from '../piece/entry.ts';

/** The buckets that a backup contains besides the keys. A restore makes the others anew. */
export const stateBuckets = ['alarm', 'auth', 'authRoles', 'authUsers', 'lease'] as const;

const names = new Map(stateBuckets.map((name) => [name as BackendBucket, new TextEncoder().encode(name)]));
const none = new Uint8Array(0);
const changesOnly = Uint8Array.of(0);
const wholeBucket = Uint8Array.of(1);

/** Entries added in a slice, which takes less than a millisecond. */
export const sliceEntries = 250;

/** Above this number of changes, it is cheaper to store everything again. */
const changesMax = 50_000;

/** Collects changes of leases, users and alarms until the next piece. */
export class StateChanges {
  /** Undefined while nobody needs them. */
  #changes: { bucket: BackendBucket; key: Uint8Array; value: Uint8Array | undefined }[] | undefined;
  #needsWhole = true;

  add(bucket: BackendBucket, key: Uint8Array, value: Uint8Array | undefined): void {
    if (this.#changes === undefined || !names.has(bucket)) return;
    if (this.#changes.length < changesMax) this.#changes.push({ bucket, key, value });
    else this.forget();
  }

  /** Whether the next call of {@link addTo} needs a transaction. */
  get needsWhole(): boolean {
    return this.#needsWhole;
  }

  /** Called before a transaction is opened for {@link addTo}. */
  follow(): void {
    this.#changes ??= [];
  }

  /** Called if changes were missed. */
  forget(): void {
    this.#changes = undefined;
    this.#needsWhole = true;
  }

  /**
   * Adds the changes since the last call. With a transaction, adds everything in it first: the changes include all that
   * came later.
   */
  *addTo(entries: EntryBlocks, transaction: ReadTransaction | undefined): Slices<void> {
    const changes = this.#changes ?? [];
    this.#changes = [];
    if (transaction !== undefined) {
      this.#needsWhole = false;
      yield* addWhole(entries, transaction);
    }
    let selected: BackendBucket | undefined;
    for (const [index, { bucket, key, value }] of changes.entries()) {
      if (bucket !== selected) entries.add(entryKind.bucket, names.get(bucket) ?? none, changesOnly);
      selected = bucket;
      if (value === undefined) entries.add(entryKind.delete, key, none);
      else entries.add(entryKind.put, key, value);
      if (index % sliceEntries === sliceEntries - 1) yield;
    }
  }
}

function* addWhole(entries: EntryBlocks, transaction: ReadTransaction): Slices<void> {
  let added = 0;
  for (const [bucket, name] of names) {
    entries.add(entryKind.bucket, name, wholeBucket);
    const cursor = transaction.bucket(bucket)?.cursor();
    for (let isThere = cursor?.first(); cursor && isThere; isThere = cursor.next()) {
      entries.add(entryKind.put, cursor.key, cursor.value ?? none);
      if (++added % sliceEntries === 0) yield;
    }
  }
}
