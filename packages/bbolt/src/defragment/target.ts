import { assert, type Disk, knob } from '@quorate/ports';
import type { Meta } from '../format/meta.ts';
import { createFile } from '../storage/create-file.ts';
import { PageStore } from '../storage/page-store.ts';
import { rereading } from '../storage/rereading.ts';
import type { WritableBucket } from '../transaction/writable-bucket.ts';
import { Writer } from '../transaction/writer.ts';
import type { BucketPath, DifferenceTarget } from './difference.ts';

/**
 * Size in bytes at which a write transaction of the target is committed. Each commit takes several turns of the event
 * loop, which last milliseconds on a busy member, and blocks one of them for about half a millisecond.
 */
const defragmentCommitBytes = knob('defragmentCommitBytes', 2 * 1024 * 1024, 4096);
const commitsInFlightMax = 2;
/** The file is synced after this many commits. One sync of all of it would hold up the log, which shares the disk. */
const defragmentCommitsPerSync = knob('defragmentCommitsPerSync', 16, 1);
/** The target's cache while it is being filled. Only the right edge of its tree is read again. */
const fillingCacheBytes = 16 * 1024 * 1024;
/** For the changes that follow the first copy. Most are appended. */
const fillPercent = 0.9;

/**
 * The database being filled: in memory, or in a new file whose commits are not durable until it replaces the old one.
 */
export class Target implements DifferenceTarget {
  readonly store: PageStore;
  #writer: Writer | undefined;
  #commits = 0;
  /** The latest sync beside the copying. Its failure is recorded in `store.commits.failure`. */
  #syncing: Promise<void> | undefined;
  readonly #buckets = new Map<string, WritableBucket>();

  private constructor(store: PageStore) {
    this.store = store;
  }

  static inMemory(pageSize: number): Target {
    return new Target(PageStore.inMemory(pageSize));
  }

  static async inFile(disk: Disk, path: string, pageSize: number): Promise<Target> {
    if ((await disk.kind(path)) === 'file') {
      await disk.remove(path);
    }
    const file = rereading(await disk.open(path, 'create-new'));
    try {
      await file.lock();
      const meta = await createFile(disk, file, pageSize);
      const fileBytes = await file.size();
      const store = new PageStore(meta, { file, fileBytes, cacheBytes: fillingCacheBytes, noSync: true });
      store.freelistSpan = 1;
      return new Target(store);
    } catch (error) {
      await file.close();
      await disk.remove(path).catch(() => undefined);
      throw error;
    }
  }

  bucketAt(path: BucketPath): WritableBucket {
    const text = path.map((name) => `${name.length}:${Buffer.from(name).toString('latin1')}`).join('/');
    let bucket = this.#buckets.get(text);
    if (bucket === undefined) {
      bucket =
        path.length === 0
          ? this.#openWriter().root
          : this.bucketAt(path.slice(0, -1)).createBucketIfMissing(path.at(-1) as Uint8Array);
      bucket.fillPercent = fillPercent;
      this.#buckets.set(text, bucket);
    }
    return bucket;
  }

  /** Whether to call `commit` now. Check it after every page. */
  get isCommitDue(): boolean {
    return this.#writer !== undefined && this.#writer.changedBytes >= defragmentCommitBytes.max;
  }

  /** Commits the changes so far. Resolves when there is room for another commit. */
  async commit(): Promise<void> {
    void this.commitNow();
    if (++this.#commits % defragmentCommitsPerSync.max === 0) {
      await this.#syncing;
      this.#syncing = this.sync().catch(() => undefined);
    }
    await this.store.commits.below(commitsInFlightMax);
    if (this.store.commits.failure !== undefined) {
      throw this.store.commits.failure;
    }
  }

  /** Resolves when all commits are written and no sync is in progress. Rejects with `store.commits.failure`. */
  async flushed(): Promise<void> {
    await this.#syncing;
    await this.store.commits.flushed();
  }

  /** Syncs what has been written. Rejects with `store.commits.failure`. */
  async sync(): Promise<void> {
    const { file, commits } = this.store;
    await file?.sync().catch((cause) => {
      commits.fail(cause);
      throw commits.failure;
    });
  }

  /** Commits the changes so far without waiting. Errors are recorded in `store.commits.failure`. */
  commitNow(): void {
    this.#buckets.clear();
    this.#writer?.commit().catch(() => undefined);
    this.#writer = undefined;
  }

  /**
   * Gives the latest commit a number of at least `transactionId`, so that numbers do not decrease when the files are
   * swapped.
   */
  renumber(transactionId: number): Meta {
    assert(this.#writer === undefined, 'everything is committed before the swap');
    const { latest } = this.store;
    const number = Math.max(transactionId, latest.transactionId + 1);
    this.store.accept({ ...latest, transactionId: number }, [], []).catch(() => undefined);
    return this.store.latest;
  }

  async discard(disk: Disk | undefined, path: string): Promise<void> {
    this.#writer?.rollback();
    if (this.store.file !== undefined) {
      await this.flushed().catch(() => undefined);
      await this.store.file.close();
      await disk?.remove(path);
    }
  }

  #openWriter(): Writer {
    this.#writer ??= new Writer(this.store, Number.POSITIVE_INFINITY, () => undefined);
    return this.#writer;
  }
}
