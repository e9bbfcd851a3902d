import type { Pace } from '@quorate/scheduler';
import type { Page } from '../pages/page.ts';
import { PageBitmap } from '../pages/page-bitmap.ts';
import type { Reader } from '../transaction/reader.ts';
import { Tree, type TreeContext, topRoot } from '../tree/tree.ts';
import { applyDifference, type BucketVersion } from './difference.ts';
import type { Target } from './target.ts';

/** Progress is reported whenever this many pages have been read. */
const progressPages = 1000;

export interface CatchUpHooks {
  /** Called after every step. Throws to stop the work. */
  readonly onStep?: () => void;
  readonly onProgress: (readBytes: number) => void;
}

/** Applies the commits of a database to its copy. */
export class CatchUp {
  readonly target: Target;
  readonly #pages = new PageBitmap();
  /** A reader of the commit that the target has reached. */
  #at: Reader | undefined;
  readonly #hooks: CatchUpHooks;
  #readPages = 0;
  #reportedPages = 0;

  constructor(target: Target, hooks: CatchUpHooks) {
    this.target = target;
    this.#hooks = hooks;
  }

  get transactionId(): number {
    return this.#at?.transactionId ?? 0;
  }

  /**
   * Brings the target up to the commit that `to` sees, in steps. The reader stays open until the target has reached
   * the next one.
   */
  async follow(to: Reader, pace: Pace): Promise<void> {
    for (const pages of this.#step(to)) {
      this.#hooks.onStep?.();
      this.#readPages += pages;
      if (this.#readPages >= this.#reportedPages + progressPages) {
        this.#reportedPages = this.#readPages;
        this.#hooks.onProgress(this.#readPages * to.store.pageSize);
      }
      if (this.target.isCommitDue) {
        await this.target.commit();
      }
      if (pace.isOver) await pace.pause();
    }
    await this.target.commit();
  }

  /** The same, synchronously. */
  followNow(to: Reader): void {
    for (const _ of this.#step(to)) {
      // Each step has already applied its page.
    }
    this.target.commitNow();
  }

  close(): void {
    this.#at?.close();
    this.#at = undefined;
  }

  *#step(to: Reader): Generator<number> {
    const from = this.#at;
    this.#at = to;
    try {
      yield* applyDifference(from && versionOf(from), versionOf(to), this.#pages, this.target);
    } finally {
      from?.close();
    }
  }
}

/** Bypasses the cache, so that reading the whole file does not evict pages in use. */
function versionOf(reader: Reader): BucketVersion {
  const { cache, pageSize } = reader.store;
  const context: TreeContext = {
    pages: { page: (id: number, checksum: number): Page => cache.readPast(id, checksum) },
    pageSize,
    isOpen: true,
  };
  return { tree: new Tree(context, topRoot(reader.meta)), sequence: reader.meta.rootSequence };
}
