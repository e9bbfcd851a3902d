import { mark } from '@quorate/ports';
import type { MemoryStorage, RawNode } from '@quorate/raft';
import { limits, type MemoryLimit } from '@quorate/scheduler';
import { defaultSegmentBytes, type Wal } from '@quorate/wal';
import { type MemberState, spareDiskBytesMin } from '../../state/member-state.ts';
import type { MemberOptions } from '../member-options.ts';

import type { LaggingMembers } from './lagging-members.ts';
import type { SnapshotExchange } from './snapshot-exchange.ts';

/**
 * Segments kept while a member lags, since the entries that it needs may not fit into memory: more than 512 MiB. A
 * large database takes longer to send, so one more is kept for each of this many bytes, about a quarter of its size.
 */
const laggingSegmentsMin = 10;
const bytesPerLaggingSegment = 256 * 1024 ** 2;
/**
 * A member that repairs a large database is away for minutes, and should not need a second one when it returns. Fewer
 * are kept for it, since it may never return, and a start reads them all.
 */
const bytesPerAbsentSegment = 1024 ** 3;

export interface LogSnapshotsOptions
  extends Pick<
    MemberOptions,
    | 'logger'
    | 'snapshotEntries'
    | 'catchUpEntries'
    | 'walSegmentsMax'
    | 'freeLogBytes'
    | 'walDirectory'
    | 'snapshotFilesMax'
    | 'failpoints'
  > {
  readonly storage: MemoryStorage;
  readonly wal: Wal;
  /** Index of the snapshot that the member started from. */
  readonly snapshotIndex: number;
  readonly state: MemberState;
  readonly node: RawNode;
  readonly exchange: SnapshotExchange;
  readonly lagging: LaggingMembers;
  /** Creating a snapshot failed, so the member cannot continue. */
  readonly onFailure: (error: unknown) => void;
}

/**
 * Keeps the log short: regularly records that the database includes the log up to an index, then drops older entries
 * and their segments.
 */
export class LogSnapshots {
  readonly #options: LogSnapshotsOptions;
  #snapshotIndex: number;
  /** An entry that the next snapshot must include, however short the log is. */
  #wantedIndex = 0;
  /** Resolves with false if the current snapshot failed. */
  #running: Promise<boolean> | undefined;

  constructor(options: LogSnapshotsOptions) {
    this.#options = options;
    this.#snapshotIndex = options.snapshotIndex;
  }

  /** Index of the last recorded snapshot. */
  get snapshotIndex(): number {
    return this.#snapshotIndex;
  }

  /** Called when everything up to this entry is applied. Creates a snapshot if one is due. */
  applied(index: number): void {
    const { storage, snapshotEntries, catchUpEntries, lagging } = this.#options;
    lagging.applied(index - catchUpEntries);
    if (this.#running) return;
    const bytes = storage.bytesAfter(this.#snapshotIndex) - storage.bytesAfter(index);
    const isLong = index - this.#snapshotIndex > snapshotEntries || bytes > this.#bytesMax(limits.logBetweenSnapshots);
    if (!isLong && this.#wantedIndex <= this.#snapshotIndex) return;
    // The database that replaces a damaged one must reach the log, so the log must not move on while it is fetched.
    if (this.#options.state.damage.found && bytes <= this.#bytesMax(limits.retainedLogForSnapshot)) return;
    void this.#start();
  }

  /**
   * Creates a snapshot now. Resolves with true when a snapshot covers everything applied so far, or false if that
   * failed.
   */
  async force(): Promise<boolean> {
    while (this.#running) await this.#running;
    return this.#start();
  }

  /**
   * Drops the entries up to `index` from memory, so that a member that lacks them gets the database. Does
   * nothing while they are not applied, or a snapshot is being created.
   */
  async dropThrough(index: number): Promise<void> {
    const { storage, state } = this.#options;
    if (this.#running || state.consistentIndex.index < index) return;
    await this.#start();
    if (index >= storage.firstIndex() && index <= storage.snapshot().metadata.index) storage.compact(index);
  }

  /** Makes a snapshot due that includes the entry which is being applied. */
  coverCurrentEntry(): void {
    this.#wantedIndex = this.#options.state.consistentIndex.index + 1;
  }

  /** Called when a leader's snapshot was installed at this index. */
  installed(index: number): void {
    this.#snapshotIndex = Math.max(index, this.#snapshotIndex);
  }

  /** Resolves when no snapshot is being created. */
  async idle(): Promise<void> {
    while (this.#running) await this.#running;
  }

  #start(): Promise<boolean> {
    const running = this.#make()
      .then(
        () => true,
        (error) => {
          this.#options.onFailure(error);
          return false;
        },
      )
      .finally(() => {
        this.#running = undefined;
      });
    this.#running = running;
    return running;
  }

  async #make(): Promise<void> {
    const { storage, wal, logger, node, state, exchange } = this.#options;
    // A leader's snapshot is already recorded, and the members are not yet those of its index.
    if (state.isReplacing) return;
    // The database must be durable up to the entry that the snapshot names.
    const { index, term, confState = node.status().confState, known } = await state.flush();
    if (index <= this.#snapshotIndex) return;
    mark('a snapshot begins');
    await exchange.writeSnapFile({ index, term, confState }, known);
    await this.#options.failpoints?.hit('raftBeforeWALSaveSnaphot');
    await wal.saveSnapshot({ index, term, confState });
    mark('a snapshot is recorded');
    // A leader's snapshot may have arrived while this one was written.
    if (index <= this.#snapshotIndex) return;
    this.#snapshotIndex = index;
    if (index > storage.snapshot().metadata.index) storage.createSnapshot(index, confState, new Uint8Array(0));
    logger.info('saved snapshot to disk', { 'snapshot-index': index });
    await this.#compact(index);
  }

  async #compact(index: number): Promise<void> {
    const { storage, wal, logger, walSegmentsMax, exchange, snapshotFilesMax } = this.#options;
    await exchange.purgeSnapFiles(snapshotFilesMax);
    const compactIndex = this.#compactableTo(index);
    if (compactIndex >= storage.firstIndex()) {
      storage.compact(compactIndex);
      logger.info('compacted Raft logs', { 'compact-index': compactIndex });
    }
    wal.releaseTo(index);
    if (walSegmentsMax > 0) await wal.purge(Math.max(walSegmentsMax, await this.#segmentsForOthers()));
  }

  /**
   * Segments to keep for members that are behind. Those for a large database leave as much space as they take. An
   * absence may last, so its segments also leave room for a copy of the database.
   */
  async #segmentsForOthers(): Promise<number> {
    const { storage, state, node, lagging, freeLogBytes, walDirectory } = this.#options;
    const isAway =
      this.#isOneAbsent() || node.status().progress.some(({ matchIndex }) => matchIndex + 1 < storage.firstIndex());
    if (lagging.isEmpty && !isAway) return 0;
    const [least, bytesPerSegment, reservedBytes] = lagging.isEmpty
      ? [0, bytesPerAbsentSegment, walDirectory ? 0 : state.sizeBytes + spareDiskBytesMin]
      : [laggingSegmentsMin, bytesPerLaggingSegment, 0];
    const freeBytes = await freeLogBytes().catch(() => 0);
    const usableBytes = Math.max(0, freeBytes - reservedBytes);
    return least + Math.floor(Math.min(state.sizeBytes / bytesPerSegment, usableBytes / defaultSegmentBytes));
  }

  #isOneAbsent(): boolean {
    const { state, lagging } = this.#options;
    return lagging.includeAbsent(state.membership.list().map(({ id }) => id));
  }

  /** Returns the index up to which the log may be dropped after a snapshot at `index`. */
  #compactableTo(index: number): number {
    const { storage, state, node, catchUpEntries, lagging } = this.#options;
    // Nobody can ask a single member for entries, and a member that is added later starts with a snapshot.
    if (state.membership.list().length === 1) return index;
    const keeping = (limit: MemoryLimit) => storage.indexToKeep(this.#bytesMax(limit));
    // A follower does not know how far the others are, and may be the leader when one that is absent returns.
    const matched = this.#isOneAbsent() ? [0] : node.status().progress.map(({ matchIndex }) => matchIndex);
    const needed = Math.min(keeping(limits.retainedLog), ...matched);
    const wanted = Math.max(index - catchUpEntries, needed, keeping(limits.retainedLogForFollower));
    return Math.min(index, Math.max(lagging.compactableTo(wanted), keeping(limits.retainedLogForSnapshot)));
  }

  /** Entries are held in memory, so they are limited in bytes as well as in number. */
  #bytesMax(limit: MemoryLimit): number {
    return this.#options.state.store.sharing.bytesMax(limit);
  }
}
