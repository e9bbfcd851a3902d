import type { Database, WriteBucket, WriteTransaction } from '@quorate/bbolt';
import { mainOf, revisionKey } from '@quorate/protocol';
import type { Changes } from '../catalog/catalog.ts';
import { type Entry, entryKind, readEntries } from '../piece/entry.ts';
import { decodePiece } from '../piece/piece.ts';
import type { BackupTarget } from '../target/backup-target.ts';
import type { ReadFormat } from './moment.ts';
import { StateReplay } from './state-replay.ts';
import { readNumber } from './stored-marks.ts';

const scheduledCompaction = new TextEncoder().encode('scheduledCompactRev');
/** Records are added in order, so that their pages can be filled. The number is etcd's. */
const fillPercent = 0.9;

export interface ChangesToApply {
  readonly changes: readonly Changes[];
  readonly revision: number;
  /** Whether to leave out the compactions of that time. */
  readonly keepsHistory: boolean;
}

/**
 * Adds changes to the database of a copy, up to a revision, and removes what is newer. Compactions of that time are
 * repeated when a member opens the database. `onProgress` gets the bytes of the pieces read so far.
 */
export async function applyChanges(
  database: Database,
  { changes, revision, keepsHistory }: ChangesToApply,
  target: BackupTarget,
  format: ReadFormat,
  onProgress: (doneBytes: number) => void,
): Promise<void> {
  const replay = new Replay(revision, keepsHistory);
  let doneBytes = 0;
  for (const { name, sizeBytes } of changes) {
    for await (const block of decodePiece(await target.get(name), format, name)) {
      await inTransaction(database, (transaction) => replay.apply(transaction, block));
    }
    doneBytes += sizeBytes;
    onProgress(doneBytes);
  }
  await (await inTransaction(database, (transaction) => replay.finish(transaction))).durable;
}

/** Commits become durable in order, so only the last one needs to be awaited. */
async function inTransaction(
  database: Database,
  work: (transaction: WriteTransaction) => void,
): Promise<{ readonly durable: Promise<void> }> {
  await database.commitCapacity();
  using transaction = database.beginWrite();
  work(transaction);
  const durable = transaction.commit();
  durable.catch(() => {});
  return { durable };
}

class Replay {
  readonly #revision: number;
  readonly #keepsHistory: boolean;
  readonly #state = new StateReplay();
  #compactRevision = 0;
  #isOver = false;

  constructor(revision: number, keepsHistory: boolean) {
    this.#revision = revision;
    this.#keepsHistory = keepsHistory;
  }

  apply(transaction: WriteTransaction, block: Uint8Array): void {
    const keys = transaction.createBucketIfMissing('key');
    keys.fillPercent = fillPercent;
    for (const entry of readEntries(block)) {
      if (this.#isOver) return;
      if (entry.kind === entryKind.record) this.#put(keys, entry);
      else if (entry.kind === entryKind.mark) this.#passMark(entry);
      else if (entry.kind === entryKind.end) this.#state.complete(transaction);
      else this.#state.apply(transaction, entry);
    }
  }

  finish(transaction: WriteTransaction): void {
    if (!this.#isOver) this.#state.complete(transaction);
    const keys = transaction.createBucketIfMissing('key');
    const cursor = keys.cursor();
    while (cursor.last() && mainOf(cursor.key) > this.#revision) keys.delete(cursor.key);
    const meta = transaction.createBucketIfMissing('meta');
    const scheduled = meta.get(scheduledCompaction);
    if (this.#compactRevision > (scheduled === undefined ? 0 : mainOf(scheduled))) {
      meta.put(scheduledCompaction, revisionKey(this.#compactRevision, 0));
    }
  }

  #put(keys: WriteBucket, { key, value }: Entry): void {
    if (mainOf(key) > this.#revision) this.#isOver = true;
    else keys.put(key, value);
  }

  #passMark({ value }: Entry): void {
    if (!this.#keepsHistory && readNumber(value, 0) <= this.#revision) this.#compactRevision = readNumber(value, 8);
  }
}
