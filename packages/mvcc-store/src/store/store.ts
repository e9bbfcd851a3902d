import { Listeners } from '@quorate/ports';
import type { DeleteRangeRequest, PutRequest, RangeRequest, RequestOp, TxnRequest } from '@quorate/protocol';
import { revisionKey } from '@quorate/protocol/conventions';
import { type Account, type HeldBytes, Sharing, type Slices } from '@quorate/scheduler';
import type { Backend } from '../backend/backend.ts';
import type { Compactor } from '../compaction/compactor.ts';
import type { CompactionHash } from '../compaction/past-compactions.ts';
import type { DatabaseHash } from '../hash/hash-database.ts';
import { type RangeHash, type RevisionRange, recordCostBytes } from '../hash/range-hashes.ts';
import { StoreHashes } from '../hash/store-hashes.ts';
import { rangeInSlices, rangeNow, scanOrStream } from '../range/range.ts';
import { scanInSlices } from '../range/scan-in-slices.ts';
import type { StreamContext } from '../range/streamed-response.ts';
import { RestoredKeys } from '../restore/restored-keys.ts';
import type { ReplyHeader } from '../result/encode-response.ts';
import type {
  DeleteRangeResult,
  HashKvResult,
  PutResult,
  RangeResult,
  StreamedResult,
  TxnResult,
} from '../result/results.ts';
import type { StoreState } from '../state/store-state.ts';
import { StoreError } from '../store-error.ts';
import type { TreeIndex } from '../tree-index/tree-index.ts';
import { runReadTxn, type TxnHost } from '../txn/run-read-txn.ts';
import { fetchFor } from '../txn/stored-records.ts';
import { type CountedUsage, countLatestUsage, type UsageQuery } from '../usage/count-usage.ts';
import { checkWrite } from '../write/check-write.ts';
import { writeEmptyRecord } from '../write/empty-record.ts';
import type { ChangeListener } from '../write/writing.ts';
import { loadIndex, loadState } from './load-state.ts';
import { CountingStoreCounters, type StoreCounters } from './store-counters.ts';
import { type JointSwitch, noLeases, type StoreOptions } from './store-options.ts';
import { StoreWrites } from './store-writes.ts';

/** Who reads, and in what form. */
export interface ReadOptions {
  /** The read rejects with `closed` once this returns true. */
  readonly isAbandoned?: (() => boolean) | undefined;
  /** Whom the time and memory are charged to. */
  readonly account?: Account | undefined;
  /** See {@link RangeResult.packed}. Without it, memory is set aside for a second copy of the result. */
  readonly packs?: boolean;
}

export interface StreamOptions extends ReadOptions {
  /**
   * With a header, results are packed, and a large one is only measured. The result is then the encoded response, which
   * the caller reads in chunks and must close.
   */
  readonly header: ReplyHeader | undefined;
}

type Streamable<Result> = Result | StreamedResult | Promise<Result | StreamedResult>;

/**
 * The versioned key-value store, with the same revisions and history as etcd's. Writes run in log order. A put is
 * synchronous. The other writes may touch any number of keys, so they return slices, and happen only as those are run.
 *
 * The caller validates requests as etcd's API layer does (no empty keys, no duplicate keys in a txn, …). Conditions
 * that depend on the state are checked here, and throw a {@link StoreError} before anything changes.
 */
export class Store {
  /** What the store shares with the rest of the member. */
  readonly sharing: Sharing;
  readonly #options: StoreOptions;
  readonly #counters = new CountingStoreCounters();
  readonly #restoreListeners = new Listeners<() => void>();
  readonly #hashes: StoreHashes;
  readonly #txnHost: TxnHost;
  readonly #writes: StoreWrites;
  #state: StoreState;
  #compactor: Compactor;
  #isClosed = false;

  private constructor(options: StoreOptions, sharing: Sharing, restored: RestoredKeys, index: TreeIndex) {
    this.#options = options;
    this.sharing = sharing;
    [this.#state, this.#compactor] = loadState(options, sharing.turns, this.#counters, restored, index);
    this.#txnHost = { state: () => this.#state, leases: options.leases ?? noLeases, counters: this.#counters };
    this.#writes = new StoreWrites(this.#txnHost, options);
    this.#hashes = new StoreHashes(options.clock, sharing.turns, this.#counters, () => {
      this.#requireWanted();
      return this.#state;
    });
  }

  /**
   * Opens the store and resumes a compaction that was interrupted. Reads the index from the database, in slices, unless
   * `restored` was filled when the database was opened.
   */
  static async open(options: StoreOptions, restored?: RestoredKeys): Promise<Store> {
    const { backend, clock, sharing = new Sharing({ clock }) } = options;
    const pace = sharing.turns.pace();
    const keys = restored ?? (await RestoredKeys.scan(backend, pace));
    return new Store(options, sharing, keys, await loadIndex(options, keys, pace));
  }

  get backend(): Backend {
    return this.#state.backend;
  }

  /** The current revision; 1 in an empty store. */
  get revision(): number {
    return this.#state.revision;
  }

  /** The revision up to which history was removed; -1 if it never was. */
  get compactRevision(): number {
    return this.#state.compactRevision;
  }

  /** Number of live keys. */
  get keyCount(): number {
    return this.#state.index.live;
  }

  get counters(): StoreCounters {
    return this.#counters;
  }

  /**
   * Reads a range synchronously, whatever its size. Use it for ranges known to be small.
   *
   * @throws StoreError `compacted`, `future-revision`, `invalid-sort-option`
   */
  range(request: RangeRequest): RangeResult {
    this.#counters.ranges++;
    return rangeNow(this.#state, request, this.#state.revision);
  }

  /** Reads a range at one revision without blocking the event loop, in slices over many turns if it is large. */
  rangeSliced(request: RangeRequest, options: StreamOptions): Streamable<RangeResult>;
  rangeSliced(request: RangeRequest, options?: ReadOptions): RangeResult | Promise<RangeResult>;
  rangeSliced(request: RangeRequest, options: Partial<StreamOptions> = {}): Streamable<RangeResult> {
    this.#counters.ranges++;
    const { isAbandoned, account, packs = false, header } = options;
    const requireWanted = () => this.#requireWanted(isAbandoned);
    return rangeInSlices(this.#state, request, this.sharing.reads, account, requireWanted, (scan, held, state) =>
      header
        ? scanOrStream(state, scan, held, this.#streamContext(header, held.account))
        : scanInSlices(scan, held, { packs, isCopied: !packs }),
    );
  }

  #streamContext(header: ReplyHeader, account: Account): StreamContext {
    const currentState = () => (this.#isClosed ? undefined : this.#state);
    return { header, account, sharing: this.sharing, clock: this.#options.clock, currentState };
  }

  /** @throws StoreError `lease-not-found`, `key-not-found` (ignore_value or ignore_lease for a missing key) */
  put(request: PutRequest): PutResult {
    return this.#writes.put(request);
  }

  /**
   * Deletes a range in slices; the generator returns the result. Until then readers see none of it, nothing else may be
   * written, and there are no commits.
   */
  deleteRangeSliced(request: DeleteRangeRequest): Slices<DeleteRangeResult> {
    return this.#writes.deleteRange(request);
  }

  /**
   * Runs a txn with the conditions of {@link deleteRangeSliced}. Throws the same errors as its operations, before
   * anything changes. Unless `isAwaited`, nobody wants the result: the revisions of its ranges are checked, but their
   * results are empty.
   */
  writeTxnSliced(request: TxnRequest, { isAwaited = true }: { readonly isAwaited?: boolean } = {}): Slices<TxnResult> {
    return this.#writes.txn(request, isAwaited);
  }

  /**
   * Runs a txn that only reads, like {@link rangeSliced}. Throws or rejects with the same errors as its operations, or
   * `too-many-operations` if its comparisons need too many keys.
   */
  readTxnSliced(request: TxnRequest, options: StreamOptions): Streamable<TxnResult>;
  readTxnSliced(request: TxnRequest, options?: ReadOptions): TxnResult | Promise<TxnResult>;
  readTxnSliced(request: TxnRequest, options: Partial<StreamOptions> = {}): Streamable<TxnResult> {
    const { isAbandoned, account, header, packs = header !== undefined } = options;
    const read = (held: HeldBytes) =>
      runReadTxn(this.#txnHost, request, held, packs, header && this.#streamContext(header, held.account));
    return this.sharing.reads.run(read, account, () => this.#requireWanted(isAbandoned));
  }

  /**
   * Checks a txn that writes, or a deletion, before it enters the log, since all other writes wait while it is applied.
   * Returns the time that its reads take, or the share of memory of its response, as a number of keys. Only a long
   * check returns a promise, and is charged to `account`.
   *
   * @throws StoreError `too-many-operations`, `answer-too-large`, `answer-beyond-memory`, `deletion-beyond-memory`
   */
  checkWrite(request: RequestOp['request'], account?: Account): number | Promise<number> {
    const slices = checkWrite(this.#state, request, this.sharing);
    const { done, value } = slices.next();
    const requireWanted = () => this.#requireWanted();
    return done ? value : this.sharing.reads.run(() => slices, account, requireWanted);
  }

  /**
   * Deletes a revoked lease's keys in one revision, and returns it, with the conditions of {@link deleteRangeSliced}.
   * Keys have one character for each byte.
   */
  deleteKeysSliced(keys: readonly string[]): Slices<number> {
    return this.#writes.deleteKeys(keys);
  }

  /**
   * Compacts the history: revisions below `revision` can no longer be read. Once the decision is durable, their records
   * are removed in the background. `done` resolves when the removal is committed (etcd's `physical`), and rejects with
   * `closed` if the store is closed first.
   *
   * @throws StoreError `compacted`, `future-revision`
   */
  compact(revision: number): { readonly done: Promise<void> } {
    if (revision <= this.#state.compactRevision) throw new StoreError('compacted');
    if (revision > this.#state.revision) throw new StoreError('future-revision');
    const done = this.#compactor.schedule(revision);
    done.catch(() => {});
    return { done };
  }

  /**
   * Moves on to a higher revision and compacts the history there, as a restore with `--bump-revision` and
   * `--mark-compacted` does. For listeners it is a switch to another database.
   */
  raise(revision: number): void {
    writeEmptyRecord(this.#state, revision);
    this.compact(revision);
    for (const listener of this.#restoreListeners.all) listener();
  }

  /** Adds up what keys take in the database at the current revision, in slices. */
  usage(query: UsageQuery = {}, { isAbandoned, account }: ReadOptions = {}): CountedUsage | Promise<CountedUsage> {
    const requireWanted = () => this.#requireWanted(isAbandoned);
    return this.sharing.reads.run(() => countLatestUsage(this.#state, query), account, requireWanted);
  }

  /** What the keys with each of the `meteredPrefixes` take in the database, with their history. */
  get meteredBytes(): readonly number[] {
    return this.#state.index.meters?.bytes ?? [];
  }

  /** The size of a key's encoded latest version; 0 if the key does not exist. Reads nothing from the database. */
  latestBytesOf(key: Uint8Array): number {
    return this.#state.index.latestBytesOf(key);
  }

  /** Hash of all keys at a revision (0: the current one), in slices. Rejects with `compacted`, `future-revision`. */
  async hashKv(revision: number): Promise<HashKvResult> {
    const known = this.#compactor.hashes.of(revision);
    if (known !== undefined) return { ...known, revision: this.#state.revision };
    return this.#hashes.ofRevision(revision);
  }

  /** Hash of a range of revisions, or of as much as `costBytesMax` allows. Rejects with `compacted` past its floor. */
  hashRange({ from, to, floor, summed }: RevisionRange, costBytesMax: number = Infinity): Promise<RangeHash> {
    if (summed) return this.#hashes.ranges.sumUpTo(to);
    return this.#hashes.ranges.of({ from, to, floor }, costBytesMax);
  }

  /** About the work for {@link hashRange} of all revisions, in the unit of `costBytesMax`. */
  get hashCostBytes(): number {
    const records = this.keyCount + this.revision - this.compactRevision;
    return this.backend.database.sizeInUseBytes() + records * recordCostBytes;
  }

  /** Hashes computed by the latest compactions, newest first, for comparing members. */
  compactionHashes(): readonly CompactionHash[] {
    return this.#compactor.hashes.all;
  }

  /** CRC-32C of the whole database as etcd's Hash call computes it, in slices. */
  hash(): Promise<DatabaseHash> {
    return this.#hashes.ofDatabase();
  }

  /**
   * Switches to another database, such as a snapshot from the leader. Without `joint`, the {@link LeaseKeeper} must
   * have switched already. The old database serves reads until the new one is loaded, and watchers continue where they
   * were. Resolves when the old database is no longer in use.
   */
  async restore(backend: Backend, restored?: RestoredKeys, joint?: JointSwitch): Promise<void> {
    const pace = this.sharing.turns.pace();
    const keys = restored ?? (await RestoredKeys.scan(backend, pace));
    const index = await loadIndex(this.#options, keys, pace, joint?.leases);
    joint?.onSwitch();
    const [oldState, oldCompactor] = [this.#state, this.#compactor];
    const options = { ...this.#options, backend };
    [this.#state, this.#compactor] = loadState(options, this.sharing.turns, this.#counters, keys, index);
    for (const listener of this.#restoreListeners.all) listener();
    await Promise.all([oldCompactor.stop(), oldState.pins.noneBelow(Number.POSITIVE_INFINITY)]);
  }

  /** Adds a listener for changes. The returned function removes it. */
  onChange(listener: ChangeListener): () => void {
    return this.#writes.listeners.add(listener);
  }

  /** Adds a listener that is called after a switch to another database. The returned function removes it. */
  onRestore(listener: () => void): () => void {
    return this.#restoreListeners.add(listener);
  }

  /** The encoded KeyValue of a key at a revision; undefined if the key did not exist or the revision is compacted. */
  keyAt(key: string, revision: number): Uint8Array | undefined {
    return this.#state.readKeyAt(key, revision);
  }

  /**
   * If the disk is slow, brings the records that these operations read into memory. `withPrevious`: including the
   * versions that they replace. Returns undefined if nothing has to wait.
   */
  fetchFor(
    operations: readonly RequestOp[],
    { withPrevious }: { readonly withPrevious: boolean },
  ): Promise<void> | undefined {
    return fetchFor(this.#state, operations, withPrevious);
  }

  /** Call it before {@link visitHistory}. If the disk is slow, the promise resolves when some records are in memory. */
  fetchHistory(revision: number): Promise<void> | undefined {
    return this.#state.fetchRecords(revisionKey(revision, 0));
  }

  /**
   * Calls `visit` with each record from `revision` on, in order and as stored in the database, until it returns false.
   * Used to catch watchers up. The first `firstSub` records of that revision are left out. With `isTransient`,
   * `visit` must not keep the bytes, and may read the database only by key.
   */
  visitHistory(
    revision: number,
    visit: (recordKey: Uint8Array, kv: Uint8Array) => boolean,
    { firstSub = 0, isTransient = false }: { readonly firstSub?: number; readonly isTransient?: boolean } = {},
  ): void {
    this.#state.visitRecords(revision, visit, firstSub, isTransient);
  }

  /** Stops background work. The backend stays open; its owner closes it. */
  async close(): Promise<void> {
    this.#isClosed = true;
    await Promise.all([this.#compactor.stop(), this.#state.pins.noneBelow(Number.POSITIVE_INFINITY)]);
  }

  #requireWanted(isAbandoned = neverAbandoned): void {
    if (this.#isClosed || isAbandoned()) throw new StoreError('closed');
  }
}

const neverAbandoned = () => false;
