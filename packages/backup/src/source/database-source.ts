import { createHash } from 'node:crypto';
import zlib from 'node:zlib';
import { Backend, type Store } from '@quorate/mvcc-store';
import type { Clock } from '@quorate/ports';
import { mainOf, scheduledCompactionKey } from '@quorate/protocol/conventions';
import { limits } from '@quorate/scheduler';
import { BackupError } from '../backup-error.ts';
import type { Position } from '../catalog/position.ts';
import type { EntryBlocks } from '../object/entry.ts';
import type { Compaction, LogStamp, Stamps } from '../object/segment.ts';
import type { BackupSource, SourceCopy, SourceView } from './backup-source.ts';
import { DatabaseView } from './database-view.ts';
import { RecentRecords } from './recent-records.ts';
import { StateJournal } from './state-journal.ts';

/**
 * How much the database may grow while it is copied, in bytes. Until the copy is complete, the database cannot use the
 * space of replaced pages again, so a slow target would fill the disk.
 */
const growthBytesMax = 1024 * 1024 * 1024;

/** How many of the newest log entries are searched for a request. Elections and changes of members add others. */
const stampEntriesMax = 32;

/** What backups need to know of the member's raft log. */
export interface AppliedLog {
  /** The index of the last entry that was applied to the store. */
  readonly appliedIndex: number;
  /** The index of the last entry that is on disk. */
  readonly syncedIndex?: number;
  /** Identifies the data that the cluster was restored from; undefined if it began empty, or that is not known. */
  readonly origin?: string | undefined;
  /** The same on all members, and another one after each founding or restore; undefined if it is not known. */
  readonly originId?: string | undefined;
  /** The request in an applied entry: empty if it has none, undefined if the log no longer has the entry. */
  requestAt(index: number): Uint8Array | undefined;
  /** Resolves when everything that is committed now has been applied. */
  linearizableBarrier(): Promise<void>;
}

export interface DatabaseSourceOptions {
  readonly clusterId: string;
  readonly store: Store;
  readonly clock?: Clock;
  /** Required if several members take turns in writing. Without it, steps are counted from the time of the start. */
  readonly log?: AppliedLog;
  /** Throws if the database is known to be damaged, so that no base backup is taken of it. */
  readonly requireIntact?: () => void;
  /** Without it, base backups are not compared with other members. */
  readonly peers?: Peers;
}

/** How the member's data compares with that of the others. `BackupSource` explains the functions. */
export type Peers = Required<Pick<BackupSource, 'memberId' | 'memberIds' | 'suspects' | 'confirm'>> &
  Pick<BackupSource, 'othersStamps'>;

/** Backs up a member beside its normal work: the newest changes as they are made, and others from its database. */
export class DatabaseSource implements BackupSource {
  readonly clusterId: string;
  replacements = 0;
  readonly #store: Store;
  readonly #log: AppliedLog | undefined;
  readonly #requireIntact: (() => void) | undefined;
  readonly #peers: Peers | undefined;
  #countedStep: number;
  #followed: { readonly records: RecentRecords; readonly journal: StateJournal; isFollowing(): boolean };
  /** The newest record's revision, and the index that was applied before its entry. */
  #recordRevision = 0;
  #recordAppliedIndex = -1;

  constructor(options: DatabaseSourceOptions) {
    this.clusterId = options.clusterId;
    this.#store = options.store;
    this.#log = options.log;
    this.#requireIntact = options.requireIntact;
    this.#peers = options.peers;
    this.#countedStep = Math.trunc(options.clock?.wallMs() ?? Date.now());
    this.#followed = this.#follow();
    this.#store.onRestore(() => {
      this.replacements++;
      this.#followed = this.#follow();
    });
  }

  get revision(): number {
    return this.#store.revision;
  }

  get step(): number {
    return this.#log?.appliedIndex ?? this.#countedStep;
  }

  get syncedStep(): number {
    return this.#log?.syncedIndex ?? 0;
  }

  get compactRevision(): number {
    return Math.max(0, this.#store.compactRevision);
  }

  get sizeBytes(): number {
    return this.#store.backend.database.sizeBytes();
  }

  get origin(): string | undefined {
    return this.#log?.origin;
  }

  get originId(): string | undefined {
    return this.#log?.originId;
  }

  get memberId(): string | undefined {
    return this.#peers?.memberId;
  }

  memberIds(): readonly string[] | undefined {
    return this.#peers?.memberIds();
  }

  suspects(): readonly string[] {
    return this.#peers?.suspects() ?? [];
  }

  async confirm(revision: number): Promise<boolean> {
    return (await this.#peers?.confirm(revision)) ?? true;
  }

  isPieceFull(after: number): boolean {
    return this.#followed.records.fullTo > after;
  }

  release(to: number): void {
    this.#followed.records.forget(to);
    this.#followed.journal.forget(to);
  }

  async open(after?: number): Promise<SourceView> {
    const store = this.#store;
    // A change that takes several turns has only some of its records yet.
    while (store.backend.unfinishedChange !== undefined) await store.backend.unfinishedChange;
    store.backend.requireRunning();
    return this.#view(after);
  }

  openWithState(after?: number): Promise<SourceView> {
    return this.#atCommit(async () => {
      const view = this.#view(after);
      await view.begin();
      return view;
    });
  }

  hasStateAfter(position: Position): boolean {
    return this.#followed.isFollowing() && this.#followed.journal.hasAllAfter(position);
  }

  addStateChanges(entries: EntryBlocks, after: Position, to: Position): readonly Compaction[] {
    return this.#followed.journal.addTo(entries, after, to);
  }

  stamp(): LogStamp | undefined {
    const appliedIndex = this.#log?.appliedIndex ?? 0;
    for (let index = appliedIndex; index > Math.max(0, appliedIndex - stampEntriesMax); index--) {
      const request = this.#log?.requestAt(index);
      if (request !== undefined && request.length > 0)
        return { index, crc: zlib.crc32(request), origin: this.origin, originId: this.originId };
    }
    return undefined;
  }

  hasApplied({ index, crc, origin, originId }: LogStamp): boolean | undefined {
    if (this.#log === undefined) return undefined;
    if (index > this.#log.appliedIndex) return false;
    const request = this.#log.requestAt(index);
    if (request !== undefined) return request.length > 0 && zlib.crc32(request) === crc;
    // A restored cluster has the last record of the one that it comes from, so that record must not decide.
    // So may one that began empty, if its clients do the same.
    const isSame = originId && this.originId ? originId === this.originId : origin === this.origin;
    return isSame ? undefined : false;
  }

  async othersStamps(): Promise<readonly (Stamps | undefined)[]> {
    return (await this.#peers?.othersStamps?.()) ?? [];
  }

  async catchUp(): Promise<void> {
    await this.#log?.linearizableBarrier();
  }

  copy(): Promise<SourceCopy> {
    return this.#atCommit(async (backend) => {
      this.#requireIntact?.();
      const { revision, step } = this;
      const { database } = backend;
      const committed = backend.forceCommit();
      committed.catch(() => {});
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
        // If the commit has failed, the copy is older than `revision`.
        await committed;
        yield hash.digest();
      }
      return { revision, step, chunks: chunks() };
    });
  }

  #atCommit<Result>(work: (backend: Backend) => Promise<Result>): Promise<Result> {
    return Backend.atCommit(() => this.#store.backend, work);
  }

  #view(after: number | undefined): DatabaseView {
    const { records } = this.#followed;
    const recent = after === undefined ? undefined : records.following(after);
    const position = { revision: this.revision, step: this.step };
    return new DatabaseView({ store: this.#store, position, records, recent });
  }

  /** The position of a change that is being applied. One that comes with records, as a revocation does, is theirs. */
  #positionOfChange(): Position {
    const revision = Math.max(this.revision, this.#recordRevision);
    if (this.#log === undefined) return { revision, step: ++this.#countedStep };
    const { appliedIndex } = this.#log;
    return { revision, step: appliedIndex === this.#recordAppliedIndex ? 0 : appliedIndex + 1 };
  }

  /** Follows the current database. A leader's snapshot may have replaced the one before. */
  #follow() {
    const { backend, sharing } = this.#store;
    const bytesMax = sharing.bytesMax(limits.backups);
    const records = new RecentRecords(bytesMax);
    const journal = new StateJournal({ revision: this.revision, step: this.step }, bytesMax / 4);
    const recordListener = (key: Uint8Array, value: Uint8Array): void => {
      records.add(key, value);
      this.#recordRevision = mainOf(key);
      this.#recordAppliedIndex = this.#log?.appliedIndex ?? -1;
    };
    backend.recordListener = recordListener;
    backend.stateListener = (bucket, key, value) => {
      if (StateJournal.isState(bucket)) journal.add(this.#positionOfChange(), bucket, key, value);
    };
    backend.metaListener = (key, value) => {
      if (Buffer.compare(key, scheduledCompactionKey) !== 0) return;
      journal.addCompaction({ ...this.#positionOfChange(), compactRevision: mainOf(value) });
    };
    return { records, journal, isFollowing: () => backend.recordListener === recordListener };
  }
}
