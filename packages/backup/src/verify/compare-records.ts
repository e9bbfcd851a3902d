import type { Cursor, Database, ReadTransaction } from '@quorate/bbolt';
import type { Store } from '@quorate/mvcc-store';
import { keyOf, keyText } from '@quorate/mvcc-store/structures';
import { knob } from '@quorate/ports';
import { KeyValue } from '@quorate/protocol';
import { mainOf, readCompactMarks, revisionKey } from '@quorate/protocol/conventions';
import type { Pace } from '@quorate/scheduler';
import { BackupError } from '../backup-error.ts';

/** Records compared with one view of the running store. While it is open, the database cannot use free space again. */
const recordsPerView = knob('comparedRecordsPerView', 10_000, 2);

/**
 * Compares a restored database with a running store, record by record, up to a revision. It needs no memory for the
 * keys. Either may have compacted more than the other. Rejects with BackupError `different`.
 */
export async function compareRecords(restored: Database, store: Store, revision: number): Promise<void> {
  const pace = store.sharing.turns.pace();
  using backup = restored.beginRead();
  for (let from: Uint8Array | undefined = revisionKey(0, 0); from !== undefined;) {
    using live = await store.backend.beginRead();
    from = await compareSome(backup, live, from, { store, revision, pace });
  }
}

/** Compares records from `from` on, and returns where to go on; undefined at the end. */
async function compareSome(
  backup: ReadTransaction,
  live: ReadTransaction,
  from: Uint8Array,
  { store, revision, pace }: { store: Store; revision: number; pace: Pace },
): Promise<Uint8Array | undefined> {
  const compacted = Math.max(readCompactMarks(backup).scheduled ?? 0, readCompactMarks(live).scheduled ?? 0);
  const [saved, current] = [new Records(backup, from, revision), new Records(live, from, revision)];
  for (let count = 0; count < recordsPerView.max; count++) {
    const [savedKey, currentKey] = [saved.key, current.key];
    if (savedKey === undefined && currentKey === undefined) return undefined;
    const order = savedKey === undefined ? 1 : currentKey === undefined ? -1 : Buffer.compare(savedKey, currentKey);
    const key = (order <= 0 ? savedKey : currentKey) as Uint8Array;
    const isSame = order === 0 && Buffer.compare(saved.value, current.value) === 0;
    const mayDiffer = order !== 0 && mainOf(key) <= compacted;
    // A current value must be there, however old it is.
    if (!isSame && !(mayDiffer && (order < 0 || !isNeeded(store, key, current.value, compacted)))) {
      const what = order === 0 ? 'another record' : order < 0 ? 'a record that the cluster lacks' : 'no record';
      throw new BackupError('different', `the backup has ${what} at revision ${mainOf(key)}`);
    }
    if (order <= 0) saved.next();
    if (order >= 0) current.next();
    // Any record may have had to wait for a slow disk.
    if (pace.isOver) await pace.pause();
  }
  const [next] = [saved.key, current.key].filter((key) => key !== undefined).sort(Buffer.compare);
  return next && Uint8Array.from(next);
}

/** Whether a record still counts after a compaction: whether it is what its key had at that revision. */
function isNeeded(store: Store, key: Uint8Array, value: Uint8Array, compacted: number): boolean {
  const kept = store.keyAt(keyText(keyOf(value)), Math.max(compacted, store.compactRevision));
  return kept !== undefined && KeyValue.decode(kept).modRevision === mainOf(key);
}

/** The records of a database from a key on, up to a revision. */
class Records {
  readonly #cursor: Cursor | undefined;
  readonly #revision: number;
  /** Undefined at the end. */
  key: Uint8Array | undefined;

  constructor(transaction: ReadTransaction, from: Uint8Array, revision: number) {
    this.#cursor = transaction.bucket('key')?.cursor();
    this.#revision = revision;
    this.#take(this.#cursor?.seek(from));
  }

  get value(): Uint8Array {
    return this.#cursor?.value ?? new Uint8Array(0);
  }

  next(): void {
    this.#take(this.#cursor?.next());
  }

  #take(isThere = false): void {
    const key = isThere ? this.#cursor?.key : undefined;
    this.key = key !== undefined && mainOf(key) <= this.#revision ? key : undefined;
  }
}
