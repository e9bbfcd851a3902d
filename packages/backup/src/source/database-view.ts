import type { ReadTransaction } from '@quorate/bbolt';
import type { Store } from '@quorate/mvcc-store';
import { mainOf, readCompactMarks, revisionKey } from '@quorate/protocol/conventions';
import type { Pace, Slices } from '@quorate/scheduler';
import type { Position } from '../catalog/position.ts';
import { type EntryBlocks, entryKind } from '../object/entry.ts';
import type { SourceView } from './backup-source.ts';
import type { RecentGroup, RecentRecords } from './recent-records.ts';
import { addWholeState, sliceEntries } from './state-journal.ts';

export interface DatabaseViewOptions {
  readonly store: Store;
  readonly position: Position;
  readonly records: RecentRecords;
  /** The records to store next, if they are in memory. */
  readonly recent: RecentGroup | undefined;
}

/** A member's data up to a position. */
export class DatabaseView implements SourceView {
  readonly revision: number;
  readonly step: number;
  readonly compactRevision: number;
  readonly #options: DatabaseViewOptions;
  readonly #pace: Pace;
  #transaction: ReadTransaction | undefined;

  constructor(options: DatabaseViewOptions) {
    this.revision = options.position.revision;
    this.step = options.position.step;
    this.compactRevision = Math.max(0, options.store.compactRevision);
    this.#options = options;
    this.#pace = options.store.sharing.turns.pace();
  }

  /** Opens the transaction. That takes a commit, so it is put off until something needs it. */
  async begin(): Promise<ReadTransaction> {
    this.#transaction ??= await this.#options.store.backend.beginRead();
    return this.#transaction;
  }

  async contains(key: Uint8Array, value: Uint8Array): Promise<boolean> {
    const stored = (await this.begin()).get('key', key);
    if (stored !== undefined) return Buffer.compare(stored, value) === 0;
    // It may have been compacted since.
    const { store, records } = this.#options;
    while (store.backend.unfinishedChange !== undefined) await store.backend.unfinishedChange;
    return records.contains(key, value);
  }

  async addRecords(entries: EntryBlocks, after: number): Promise<number | undefined> {
    const { recent } = this.#options;
    if (after >= this.revision) return after;
    if (recent !== undefined) {
      entries.append(recent.blocks);
      return Math.min(recent.to, this.revision);
    }
    const transaction = await this.begin();
    if ((readCompactMarks(transaction).scheduled ?? 0) > after) return undefined;
    return this.#pace.run(this.#addRecords(transaction, entries, after));
  }

  *#addRecords(transaction: ReadTransaction, entries: EntryBlocks, after: number): Slices<number> {
    let added = 0;
    const cursor = transaction.bucket('key')?.cursor();
    let reached = after;
    for (let isThere = cursor?.seek(revisionKey(after + 1, 0)); cursor && isThere; isThere = cursor.next()) {
      const { key, value } = cursor;
      const revision = mainOf(key);
      if (revision > this.revision) break;
      if (revision > reached && reached > after && entries.isFull) return reached;
      reached = revision;
      entries.add(entryKind.record, key, value ?? new Uint8Array(0));
      if (++added % sliceEntries.max === 0) yield this.#options.store.fetchHistory(revision);
    }
    return this.revision;
  }

  async addNewest(entries: EntryBlocks): Promise<void> {
    const cursor = (await this.begin()).bucket('key')?.cursor();
    const isThere = cursor?.seek(revisionKey(this.revision + 1, 0)) ? cursor.prev() : cursor?.last();
    if (cursor && isThere) entries.add(entryKind.record, cursor.key, cursor.value ?? new Uint8Array(0));
  }

  async addState(entries: EntryBlocks): Promise<void> {
    await this.#pace.run(addWholeState(entries, await this.begin()));
  }

  close(): void {
    this.#transaction?.close();
  }
}
