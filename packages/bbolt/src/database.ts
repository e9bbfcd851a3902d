import type { Clock, Disk } from '@quorate/ports';
import type {
  CheckOptions,
  DatabaseOptions,
  DefragmentOptions,
  DefragmentResult,
  MemoryDatabaseOptions,
  OpeningScan,
  OpenReport,
  ScrubOptions,
  WriteAhead,
} from './api/options.ts';
import type { ReadTransaction, WriteTransaction } from './api/transaction.ts';
import { type CopyOptions, type DatabaseCopy, openCopy } from './copy.ts';
import { DatabaseError } from './database-error.ts';
import { type DefragmentHost, defragment } from './defragment/defragment.ts';
import { RetiredFiles } from './defragment/retired-files.ts';
import { pageSizeDefault } from './format/layout.ts';
import type { PageBitmap } from './pages/page-bitmap.ts';
import { freeInSteps } from './storage/free-in-steps.ts';
import { openStore, requirePageSize, scanAhead } from './storage/open-store.ts';
import { PageStore } from './storage/page-store.ts';
import { Reader } from './transaction/reader.ts';
import { Writer } from './transaction/writer.ts';
import { checkDatabase } from './walk/check.ts';
import { type FetchOptions, PageLoader } from './walk/page-loader.ts';
import { scrub } from './walk/scrub.ts';

/** A bbolt database in a file or in memory, with one writer and any number of readers. Each reader sees a snapshot. */
export class Database {
  /** How many commits may be waiting for the disk at once; see `WriteTransaction.commit`. */
  static readonly commitsInFlightMax = 8;

  /** The file; undefined for a database in memory. */
  readonly path: string | undefined;
  readonly openReport: OpenReport;
  readonly #options: DatabaseOptions | undefined;
  readonly #loader = new PageLoader();
  #store: PageStore;
  #writer: Writer | undefined;
  #openReadTransactions = 0;
  #isClosed = false;
  #hasReleasedPath = false;
  #defragmentation: Promise<DefragmentResult> | undefined;
  readonly #retired = new RetiredFiles();
  /** Called when the open write transaction ends. */
  #writerWatch: ((pagesWritten: number) => void) | undefined;

  private constructor(store: PageStore, openReport: OpenReport, options?: DatabaseOptions) {
    this.#store = store;
    this.openReport = openReport;
    this.path = options?.path;
    this.#options = options;
    store.cache.onDamage = options?.onDamage;
    store.commits.failpoints = options?.failpoints;
  }

  /**
   * Opens or creates a database file and locks it. Rejects with DatabaseError `locked`, `not-a-database`, `corrupt`, or
   * with the disk's own error.
   */
  static async open(options: DatabaseOptions, scan?: OpeningScan): Promise<Database> {
    const { store, report } = await openStore(options, scan);
    return new Database(store, report, options);
  }

  /**
   * Checks every page of a file and runs `scan`, as `open` does, but leaves the file unlocked and unchanged. If the
   * result is passed to `open` in place of `scan`, the pages are not read again. The file may be renamed in between,
   * but must not be changed. Rejects like `open`.
   */
  static scanAhead(disk: Disk, path: string, scan: OpeningScan): Promise<OpeningScan> {
    return scanAhead(disk, path, scan);
  }

  /** An empty database in memory, with the same data structures. A commit is complete when `commit` returns. */
  static inMemory(options: MemoryDatabaseOptions = {}): Database {
    const store = PageStore.inMemory(requirePageSize(options.pageSize ?? pageSizeDefault));
    return new Database(store, { created: true, freelistWasSynced: false });
  }

  get pageSize(): number {
    return this.#store.pageSize;
  }

  /** Number of open read transactions, including copies that are being read. */
  get openReadTransactions(): number {
    return this.#openReadTransactions;
  }

  /** Commits that are not durable yet. */
  get commitsInFlight(): number {
    return this.#store.commits.inFlight;
  }

  /** Whether `commit` would succeed now. */
  get canCommit(): boolean {
    return this.commitsInFlight < Database.commitsInFlightMax;
  }

  /** Number of the latest commit, durable or not. */
  get transactionId(): number {
    return this.#store.latest.transactionId;
  }

  /** Begins a read transaction on the latest commit, durable or not. */
  beginRead(): ReadTransaction {
    this.#requireUsable();
    this.#openReadTransactions++;
    return this.#beginReader(this.#store, () => {
      this.#openReadTransactions--;
    });
  }

  /**
   * Begins the write transaction. Throws DatabaseError `write-in-progress` if one is already open, `read-only`,
   * `closed` or `write-failed`.
   */
  beginWrite(): WriteTransaction {
    this.#requireUsable();
    if (this.#options?.readOnly) {
      throw new DatabaseError('read-only', `${this.path} was opened read-only`);
    }
    if (this.#writer !== undefined) {
      throw new DatabaseError('write-in-progress', 'a write transaction is open: commit or roll it back first');
    }
    const onEnd = (pagesWritten: number) => {
      this.#writer = undefined;
      this.#tellWriterWatch(pagesWritten);
    };
    this.#writer = new Writer(this.#store, Database.commitsInFlightMax, onEnd, this.#options?.commitMeasures);
    return this.#writer;
  }

  /** Whether reading a page that is not in memory makes everything else wait for the disk. See {@link fetch}. */
  get isSlow(): boolean {
    return this.#store.file?.isSlow === true;
  }

  /** How many pages have been read while that was so. */
  get slowReads(): number {
    return this.#store.cache.slowReads;
  }

  /** How often a page that was not cached has been read without leaving the event loop, however quickly. */
  get pageReads(): number {
    return this.#store.cache.reads;
  }

  /**
   * Brings pages of a top-level bucket into memory while everything else goes on. Returns undefined if they are there
   * already.
   */
  fetch(bucket: string, options: FetchOptions): Promise<void> | undefined {
    if (this.#isClosed) return undefined;
    return this.#loader.fetch(this.#beginReader(this.#store), bucket, options);
  }

  /**
   * No commit survives a crash before `writeAhead`, called after it, has resolved. If it rejects, the database fails
   * (`write-failed`).
   */
  setWriteAhead(writeAhead: WriteAhead): void {
    this.#store.commits.writeAhead = writeAhead;
  }

  /** Resolves when `canCommit` is true. */
  commitCapacity(): Promise<void> {
    return this.#store.commits.below(Database.commitsInFlightMax);
  }

  /** Resolves when every commit so far is durable. */
  flushed(): Promise<void> {
    return this.#store.flushed();
  }

  /** Highest page in use × page size: etcd's `dbSize`. The file itself may be larger, because it grows in steps. */
  sizeBytes(): number {
    return this.#store.latest.highWater * this.pageSize;
  }

  /**
   * `sizeBytes` minus the pages that can be reused now: etcd's `dbSizeInUse`. Equal to `sizeBytes` if the file is open
   * for reading only and contains no list of free pages.
   */
  sizeInUseBytes(): number {
    return this.sizeBytes() - this.#store.free.freeCount * this.pageSize;
  }

  /**
   * A copy of the latest commit. Resolves once that commit is durable and its pages have been checked. Writes may
   * continue while the copy is read. `onClose` is called when reading it has ended.
   */
  async copy(onClose?: () => void, options?: CopyOptions): Promise<DatabaseCopy> {
    this.#requireUsable();
    this.#openReadTransactions++;
    const reader = this.#beginReader(this.#store, () => {
      this.#openReadTransactions--;
      onClose?.();
    });
    return openCopy(reader, this.#unusedPages(), options);
  }

  /**
   * Checks the latest commit, as `bbolt check` does: every page must be either free or reached exactly once, and its
   * contents valid and in order. Yields every problem as a sentence. The check covers the commit that is the latest
   * when iteration starts; writes may continue.
   */
  async *check(options: CheckOptions = {}): AsyncGenerator<string, void> {
    this.#requireUsable();
    yield* checkDatabase(this.#beginReader(this.#store), this.#unusedPages(), options);
  }

  /**
   * Reads every page of the top-level buckets from the file and checks it, one step for each iteration. Yields the
   * bytes that a step has read. The caller may wait as long as it likes between steps. Throws DatabaseError `corrupt`,
   * `closed`, or the disk's error.
   */
  scrub(options: ScrubOptions = {}): AsyncGenerator<number, void> {
    return scrub(() => {
      this.#requireUsable();
      return this.#beginReader(this.#store);
    }, options);
  }

  /**
   * Whether every page in use has a checksum, so that any change to one is detected. Not so after bbolt or an earlier
   * release has written to the file. Each commit then adds those for some 50 MiB.
   */
  get isChecksummed(): boolean {
    return this.#store.latest.rootChecksum !== 0;
  }

  /** Has the open write transaction add checksums when it commits, even if nothing else changes. */
  addChecksums(): void {
    if (!this.isChecksummed) this.#writer?.root.touch();
  }

  /**
   * Rewrites the file without its free pages, in slices, while reads and writes continue. The leaves are packed into
   * as few pages as possible. If the copy is larger nevertheless, the file stays, and its free pages are overwritten.
   * The database switches to the new file when a write transaction ends, or at once if none with changes is open. An
   * open transaction with changes can therefore delay it indefinitely. Commits made after the switch become durable
   * once the new file has replaced the old one. Read transactions that began earlier remain valid.
   *
   * Rejects with DatabaseError `defragment-in-progress`, `read-only` or `defragment-failed`, or with the error that
   * stopped it. In that case the temporary file is removed and the database is unchanged. The exception is an error
   * while replacing the old file, after which the database has failed (`write-failed`).
   */
  async defragment(options: DefragmentOptions): Promise<DefragmentResult> {
    this.#requireUsable();
    this.#requirePath();
    if (this.#options?.readOnly) {
      throw new DatabaseError('read-only', `${this.path} was opened read-only`);
    }
    if (this.#defragmentation !== undefined) {
      throw new DatabaseError('defragment-in-progress', 'the database is already being defragmented');
    }
    const old = this.#store;
    this.#defragmentation = defragment(this.#defragmentHost(), options);
    try {
      const result = await this.#defragmentation;
      if (this.#store !== old) this.#retired.replaced(old, options.clock);
      return result;
    } finally {
      this.#defragmentation = undefined;
    }
  }

  /** While this is so, no page that a commit replaces can be reused, so work that can wait should. */
  get isDefragmenting(): boolean {
    return this.#defragmentation !== undefined;
  }

  /** Resolves when the replaced files that nobody reads have been freed. `close` frees them at once. */
  freed(): Promise<void> {
    return this.#retired.freed();
  }

  /**
   * Call this before placing another file at this database's path. It prevents a defragmentation from overwriting that
   * file: a running one is stopped, or completes first if it is too late to stop, and no other can begin. The database
   * remains usable.
   */
  async releasePath(): Promise<void> {
    this.#hasReleasedPath = true;
    // Stops a defragmentation that waits for the end of a write transaction, which may be far off.
    this.#tellWriterWatch(0);
    await this.#defragmentation?.catch(() => undefined);
  }

  /** Waits for the commits in flight, unlocks and closes the file. An open write transaction is rolled back. */
  async close(): Promise<void> {
    if (this.#isClosed) {
      return;
    }
    this.#isClosed = true;
    this.#writer?.rollback();
    await this.#defragmentation?.catch(() => undefined);
    try {
      await this.#store.flushed();
    } finally {
      await this.#retired.close();
      await this.#store.close();
    }
  }

  /**
   * Closes a temporary database whose file has been removed and has no readers. Its space is freed in steps, which do
   * not hold up other users of the disk, and at once when `isUrgent`.
   */
  async discard(clock: Clock, isUrgent?: () => boolean): Promise<void> {
    // Closing frees the space too.
    if (!this.#isClosed) await freeInSteps(this.#store, clock, { isUrgent }).catch(() => {});
    await this.close();
  }

  /** The pages that the latest commit does not reach: free, about to be, or taken by the open write transaction. */
  #unusedPages(): PageBitmap {
    const unused = this.#store.free.copyUnused();
    for (const id of this.#writer?.takenIds() ?? []) unused.add(id);
    return unused;
  }

  #tellWriterWatch(pagesWritten: number): void {
    const watch = this.#writerWatch;
    this.#writerWatch = undefined;
    watch?.(pagesWritten);
  }

  #requirePath(): void {
    if (this.#hasReleasedPath) {
      throw new DatabaseError('closed', `${this.path}: its defragmented copy is about to replace it`);
    }
  }

  /** Begins a read transaction. A store that has been replaced is closed when its last reader ends. */
  #beginReader(store: PageStore, onClose?: () => void): Reader {
    return new Reader(store, () => {
      onClose?.();
      if (store !== this.#store) this.#retired.freeIfUnused(store);
    });
  }

  #defragmentHost(): DefragmentHost {
    const db = this;
    return {
      disk: this.#options?.disk,
      failpoints: this.#options?.failpoints,
      path: this.path,
      get store() {
        return db.#store;
      },
      get isWriting() {
        return db.#writer !== undefined && db.#writer.changes > 0;
      },
      requireUsable: () => {
        this.#requireUsable();
        this.#requirePath();
      },
      beginReader: () => this.#beginReader(this.#store),
      onWriterEnd: (callback) => {
        this.#writerWatch = callback;
      },
      switchTo: (store) => this.#switchTo(store),
      wipeFreePages: () => this.#wipeFreePages(),
    };
  }

  #wipeFreePages(): void {
    const wiper = new Writer(this.#store, Number.POSITIVE_INFINITY, () => undefined);
    wiper.wipeFreePages();
    // A failure is recorded in the store.
    wiper.commit().catch(() => undefined);
    this.#writer?.rebase(this.#store);
    this.#store.reclaim();
  }

  #switchTo(store: PageStore): void {
    const old = this.#store;
    store.cache.bytesMax = old.cache.bytesMax;
    store.cache.onDamage = old.cache.onDamage;
    store.commits.failpoints = old.commits.failpoints;
    // This also holds back the commit that the new file waits for before it replaces the old one.
    store.commits.writeAhead = old.commits.writeAhead;
    this.#store = store;
    this.#writer?.rebase(store);
    this.#retired.add(old);
  }

  #requireUsable(): void {
    if (this.#isClosed) {
      throw new DatabaseError('closed', `the database${this.path === undefined ? '' : ` ${this.path}`} was closed`);
    }
    if (this.#store.commits.failure !== undefined) {
      throw this.#store.commits.failure;
    }
  }
}
