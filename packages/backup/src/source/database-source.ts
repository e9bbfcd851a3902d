import { createHash } from 'node:crypto';
import type { ReadTransaction } from '@quorate/bbolt';
import type { Store } from '@quorate/mvcc-store';
import type { Clock } from '@quorate/ports';
import { mainOf, revisionKey } from '@quorate/protocol';
import { limits, type Pace, type Slices } from '@quorate/sharing';
import { BackupError } from '../backup-error.ts';
import { type EntryBlocks, entryKind } from '../piece/entry.ts';
import type { BackupSource, SourceCopy, SourceView } from './backup-source.ts';
import { type RecentGroup, RecentRecords } from './recent-records.ts';
import { StateChanges, sliceEntries } from './state-changes.ts';

/**
 * How much the database may grow while it is copied, in bytes. Until the copy is complete, the database cannot use the
 * space of replaced pages again, so a slow target would fill the disk.
 */
const growthBytesMax = 1024 * 1024 * 1024;

const scheduledCompaction = new TextEncoder().encode('scheduledCompactRev');

/** Backs up a member beside its normal work: the newest records as they are written, and others from its database. */
export class DatabaseSource implements BackupSource {
  readonly clusterId: string;
  readonly #store: Store;
  readonly #state = new StateChanges();
  #recent: RecentRecords;

  /** `clock` is not used any more. */
  constructor(options: { readonly clusterId: string; readonly store: Store; readonly clock?: Clock }) {
    this.clusterId = options.clusterId;
    this.#store = options.store;
    this.#recent = this.#follow();
    this.#store.onRestore(() => {
      this.#recent = this.#follow();
    });
  }

  get revision(): number {
    return this.#store.revision;
  }

  get compactRevision(): number {
    return Math.max(0, this.#store.compactRevision);
  }

  isPieceFull(after: number): boolean {
    return this.#recent.fullTo > after;
  }

  release(to: number): void {
    this.#recent.forget(to);
  }

  async open(after?: number): Promise<SourceView> {
    this.#state.follow();
    const store = this.#store;
    // A change that takes several turns has only some of its records yet.
    while (store.backend.unfinishedChange !== undefined) await store.backend.unfinishedChange;
    const recent = after === undefined ? undefined : this.#recent.following(after);
    const revision = recent === undefined ? store.revision : this.#recent.fullTo;
    return new DatabaseView({ store, revision, recent, state: this.#state, records: this.#recent });
  }

  async copy(): Promise<SourceCopy> {
    const { revision, backend } = this.#store;
    await backend.forceCommit();
    const { database } = backend;
    const copy = await database.copy();
    const sizeBytesMax = copy.sizeBytes + growthBytesMax;
    async function* chunks(): AsyncGenerator<Uint8Array> {
      const hash = createHash('sha256');
      for await (const chunk of copy.chunks()) {
        hash.update(chunk);
        if (database.sizeBytes() > sizeBytesMax) {
          throw new BackupError('target', 'the target is too slow: the database grew by 1 GiB while it was copied');
        }
        yield chunk;
      }
      yield hash.digest();
    }
    return { revision, chunks: chunks() };
  }

  /** Follows the current database. A leader's snapshot may have replaced the one before. */
  #follow(): RecentRecords {
    const { backend, sharing } = this.#store;
    const recent = new RecentRecords(sharing.bytesMax(limits.backups));
    this.#state.forget();
    backend.stateListener = (bucket, key, value) => this.#state.add(bucket, key, value);
    backend.recordListener = (key, value) => recent.add(key, value);
    return recent;
  }
}

interface DatabaseViewOptions {
  readonly store: Store;
  readonly revision: number;
  readonly state: StateChanges;
  readonly records: RecentRecords;
  /** The records to store next, if they are in memory. */
  readonly recent: RecentGroup | undefined;
}

class DatabaseView implements SourceView {
  readonly revision: number;
  readonly #options: DatabaseViewOptions;
  readonly #pace: Pace;
  /** Opened when it is needed, because that takes a commit. */
  #transaction: ReadTransaction | undefined;

  constructor(options: DatabaseViewOptions) {
    this.revision = options.revision;
    this.#options = options;
    this.#pace = options.store.sharing.turns.pace();
  }

  async contains(key: Uint8Array, value: Uint8Array): Promise<boolean> {
    const stored = (await this.#begin()).get('key', key);
    if (stored !== undefined) return Buffer.compare(stored, value) === 0;
    // It may have been compacted since.
    return this.#options.records.contains(key, value);
  }

  async addRecords(entries: EntryBlocks, after: number): Promise<number | undefined> {
    const { recent } = this.#options;
    if (recent !== undefined) {
      entries.append(recent.blocks);
      return recent.to;
    }
    if (after >= this.revision) return after;
    const transaction = await this.#begin();
    const compacted = transaction.get('meta', scheduledCompaction);
    if (compacted !== undefined && mainOf(compacted) > after) return undefined;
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
      if (revision > reached && entries.isFull) return reached;
      reached = revision;
      entries.add(entryKind.record, key, value ?? new Uint8Array(0));
      if (++added % sliceEntries === 0) yield this.#options.store.fetchHistory(revision);
    }
    return this.revision;
  }

  async addNewest(entries: EntryBlocks): Promise<void> {
    const cursor = (await this.#begin()).bucket('key')?.cursor();
    if (cursor?.last()) entries.add(entryKind.record, cursor.key, cursor.value ?? new Uint8Array(0));
  }

  async addState(entries: EntryBlocks, isWhole: boolean): Promise<void> {
    const { state } = this.#options;
    const transaction = isWhole || state.needsWhole ? await this.#begin() : undefined;
    await this.#pace.run(state.addTo(entries, transaction));
  }

  close(): void {
    this.#transaction?.close();
  }

  async #begin(): Promise<ReadTransaction> {
    this.#transaction ??= await this.#options.store.backend.beginRead();
    return this.#transaction;
  }
}
