import { assert, type DiskFile } from '@quorate/ports';
import type { Meta } from '../format/meta.ts';
import { type FreedPage, FreePages } from '../pages/free-pages.ts';
import type { Page } from '../pages/page.ts';
import { PageCache } from '../pages/page-cache.ts';
import { type CommitQueue, FileCommits, MemoryCommits } from './commit-queue.ts';
import { emptyRoot, firstMeta } from './create-file.ts';

export interface FileStoreOptions {
  readonly file: DiskFile;
  readonly fileBytes: number;
  readonly cacheBytes: number;
  readonly noSync: boolean;
}

/** Maximum page id, so that 32-bit arithmetic is enough. Allows 16 TiB with pages of 4 KiB. */
const pageIdMax = 2 ** 32 - 1;

/** A database file, or a database in memory, with everything that its transactions share. */
export class PageStore {
  readonly pageSize: number;
  readonly cache: PageCache;
  readonly free: FreePages;
  readonly commits: CommitQueue;
  /** Errors name its path, which follows a rename. */
  readonly file: (DiskFile & { path: string }) | undefined;
  /** Whether `free` is filled. For a file opened for reading only, the tree is not walked to find the free pages. */
  knowsFreePages = true;
  /** Number of pages taken by the list of free pages that the file contained when it was opened. */
  freelistSpan = 0;
  /** While the file lacks checksums: `checksumForParent` of the pages that it had when it was opened, by their ids. */
  knownChecksums: Uint32Array | undefined;
  /** Holds back acknowledgements until the file has replaced the old one. */
  #gate: PromiseWithResolvers<void> | undefined;
  #latest: Meta;
  /** Number of readers of each commit. */
  readonly #readers = new Map<number, number>();
  #readersVersion = 0;
  #readerCount = 0;
  #closed: Promise<void> | undefined;

  constructor(meta: Meta, options?: FileStoreOptions) {
    this.#latest = meta;
    this.pageSize = meta.pageSize;
    this.file = options?.file;
    this.cache = new PageCache(meta.pageSize, options?.file, options?.cacheBytes ?? Number.POSITIVE_INFINITY);
    this.cache.highWater = meta.highWater;
    this.free = new FreePages((id) => this.cache.drop(id));
    this.commits =
      options === undefined
        ? new MemoryCommits()
        : new FileCommits({
            file: options.file,
            fileBytes: options.fileBytes,
            pageSize: meta.pageSize,
            noSync: options.noSync,
            onWritten: (page) => this.cache.written(page),
          });
  }

  /** A new database in memory, with an empty root leaf. */
  static inMemory(pageSize: number): PageStore {
    const root = emptyRoot(pageSize);
    const store = new PageStore({ ...firstMeta(pageSize, root), freelist: undefined });
    store.free.addFree(2);
    store.cache.install(root);
    return store;
  }

  /** The latest commit, durable or not. */
  get latest(): Meta {
    return this.#latest;
  }

  get readerCount(): number {
    return this.#readerCount;
  }

  claimLatest(): Meta {
    const { transactionId } = this.#latest;
    this.#readers.set(transactionId, (this.#readers.get(transactionId) ?? 0) + 1);
    this.#readerCount++;
    return this.#latest;
  }

  releaseClaim(meta: Meta): void {
    const count = this.#readers.get(meta.transactionId) ?? 0;
    assert(count > 0, 'a reader is released once');
    this.#readerCount--;
    if (count > 1) {
      this.#readers.set(meta.transactionId, count - 1);
    } else {
      this.#readers.delete(meta.transactionId);
      this.#readersVersion++;
    }
  }

  /** Closes the file after the commits in flight. Open readers can then only read cached pages. */
  close(): Promise<void> {
    this.#closed ??= this.commits
      .flushed()
      .catch(() => undefined)
      .then(() => this.file?.close());
    return this.#closed;
  }

  /** Frees the pages that no reader can see any more. */
  reclaim(): void {
    this.free.release(
      [...this.#readers.keys()].sort((left, right) => left - right),
      this.#readersVersion,
    );
  }

  /** Accepts a commit, which new transactions see from here on. The promise resolves when it is durable. */
  accept(meta: Meta, pages: readonly Page[], freed: FreedPage[]): Promise<void> {
    assert(meta.transactionId > this.#latest.transactionId, 'commits have ascending numbers');
    assert(meta.highWater <= pageIdMax, 'page ids stay below 2^32');
    this.free.addPending(meta.transactionId, freed);
    this.#latest = meta;
    if (meta.rootChecksum !== 0) this.knownChecksums = undefined;
    if (this.knownChecksums) for (const { id } of pages) this.knownChecksums.fill(0, id, id + 1);
    return this.#behindGate(this.commits.enqueue({ pages, meta }));
  }

  /** Resolves when everything so far is durable. */
  flushed(): Promise<void> {
    return this.#behindGate(this.commits.flushed());
  }

  /**
   * Starts syncing commits, but acknowledges them only when the gate opens, because the file has not replaced the old
   * one yet.
   */
  closeGate(): void {
    this.commits.startSyncing();
    this.#gate = Promise.withResolvers();
    this.#gate.promise.catch(() => undefined);
  }

  /** Acknowledges the commits that were held back. If an error is given, these and all later commits fail instead. */
  openGate(error?: unknown): void {
    if (error === undefined) {
      this.#gate?.resolve();
      this.#gate = undefined;
    } else {
      this.commits.fail(error);
      this.#gate?.reject(this.commits.failure);
    }
  }

  async #behindGate(durable: Promise<void>): Promise<void> {
    const gate = this.#gate;
    await durable;
    await gate?.promise;
  }
}
