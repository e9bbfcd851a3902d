import type { DiskFile } from '@quorate/ports';
import { DatabaseError } from '../database-error.ts';
import { branchFlag } from '../format/layout.ts';
import { Page } from '../pages/page.ts';
import type { PageCache } from '../pages/page-cache.ts';

/** Bytes per read: few enough that the next read can run while these pages are processed. */
const readBytesMax = 256 * 1024;
/** Maximum gap of unneeded pages that is read along to save a call. */
export const gapPagesMax = 16;

/** Neighbouring pages that one call reads: `count` pages from `first` on, for the sake of those in `ids`. */
interface PageRun {
  readonly first: number;
  count: number;
  readonly ids: number[];
}

/**
 * Reuses the memory of earlier reads. With new allocations for a whole database, garbage collection would cost more
 * than reading, since it runs after every few dozen megabytes.
 */
class ReadMemory {
  readonly #free: Buffer<ArrayBuffer>[] = [];
  /** Buffers by fetch. The pages of the previous fetch are still in use during the next one. */
  readonly #held: Buffer<ArrayBuffer>[][] = [];

  /** The buffers of this fetch. The last one is taken up to `#takenBytes`. */
  #used: Buffer<ArrayBuffer>[] = [];
  #takenBytes = 0;

  beginFetch(): void {
    while (this.#held.length > 1) this.#free.push(...(this.#held.shift() as Buffer<ArrayBuffer>[]));
  }

  take(bytes: number): Buffer<ArrayBuffer> {
    if (bytes > readBytesMax) return Buffer.allocUnsafeSlow(bytes);
    let buffer = this.#used.at(-1);
    if (buffer === undefined || this.#takenBytes + bytes > readBytesMax) {
      buffer = this.#free.pop() ?? Buffer.allocUnsafeSlow(readBytesMax);
      this.#used.push(buffer);
      this.#takenBytes = 0;
    }
    this.#takenBytes += bytes;
    return buffer.subarray(this.#takenBytes - bytes, this.#takenBytes);
  }

  endFetch(isLookedAt: boolean): void {
    if (isLookedAt) this.#held.push(this.#used);
    else this.#free.push(...this.#used);
    this.#used = [];
  }
}

/**
 * Reads many pages with few calls. Bypasses the cache, because a walk over the whole file must not evict pages in use.
 * Leaves are valid until the second fetch of leaves after theirs; branches stay valid.
 */
export class PageReader {
  readonly #cache: PageCache;
  readonly #file: DiskFile | undefined;
  readonly #highWater: number;
  readonly #fromFile: boolean;
  readonly #readsMax: number;
  readonly #memory = new ReadMemory();

  /**
   * `fromFile`: read cached pages from the file too. All of them must already be written. `readsMax`: reads in progress
   * at once while the disk is fast.
   */
  constructor(cache: PageCache, file: DiskFile | undefined, highWater: number, fromFile = false, readsMax = 2) {
    this.#cache = cache;
    this.#fromFile = fromFile;
    this.#readsMax = readsMax;
    this.#file = file;
    this.#highWater = highWater;
  }

  /** The pages with these ids, in the same order. For a damaged page, the error that describes the damage. */
  async fetch(ids: readonly number[]): Promise<(Page | DatabaseError)[]> {
    const found = new Map<number, Page | DatabaseError>();
    const missing: number[] = [];
    for (const id of ids) {
      const cached = this.#fromFile ? undefined : this.#cache.peek(id);
      if (cached !== undefined) {
        found.set(id, cached);
      } else if (id < 2 || id >= this.#highWater || this.#file === undefined) {
        found.set(id, new DatabaseError('corrupt', `page ${id} is outside of the ${this.#highWater} pages`));
      } else {
        missing.push(id);
      }
    }
    missing.sort((left, right) => left - right);
    this.#memory.beginFetch();
    const runs = this.#runsOf(missing).values();
    let hasLeaves = false;
    const readRuns = async () => {
      for (const { first, count, ids: wanted } of runs) {
        const content = await this.#read(first, count * this.#cache.pageSize);
        for (const id of wanted) {
          const begun = this.#pageIn(content, id, first);
          const page = typeof begun === 'number' ? await this.#readLarge(id, begun) : begun;
          hasLeaves ||= page instanceof Page && page.isLeaf;
          found.set(id, page);
        }
      }
    };
    // On a slow disk, many reads would keep the log waiting for a thread.
    const readers = Math.min(missing.length, this.#file?.isSlow ? 1 : this.#readsMax);
    const results = await Promise.allSettled(Array.from({ length: readers }, readRuns));
    this.#memory.endFetch(hasLeaves);
    for (const result of results) if (result.status === 'rejected') throw result.reason;
    return ids.map((id) => found.get(id) as Page | DatabaseError);
  }

  /** Groups sorted ids. */
  #runsOf(ids: readonly number[]): PageRun[] {
    const runs: PageRun[] = [];
    for (const id of ids) {
      const run = runs.at(-1);
      const count = id + 1 - (run?.first ?? 0);
      if (run !== undefined && count - run.count <= gapPagesMax && count * this.#cache.pageSize <= readBytesMax) {
        run.count = count;
        run.ids.push(id);
      } else runs.push({ first: id, count: 1, ids: [id] });
    }
    return runs;
  }

  /** Returns fewer bytes if the file ends earlier. */
  async #read(first: number, bytes: number): Promise<Uint8Array<ArrayBuffer>> {
    const memory = this.#memory.take(bytes);
    return memory.subarray(0, await (this.#file as DiskFile).read(memory, first * this.#cache.pageSize));
  }

  /** The page with this id; its length if `bytes`, which begin with page `firstId`, do not contain all of it. */
  #pageIn(bytes: Uint8Array<ArrayBuffer>, id: number, firstId: number): Page | DatabaseError | number {
    const { pageSize } = this.#cache;
    const start = (id - firstId) * pageSize;
    if (start + pageSize > bytes.length) return endsWithin(id);
    const overflow = new Uint32Array(bytes.buffer, bytes.byteOffset + start + 12, 1)[0] as number;
    if (id + overflow >= this.#highWater) {
      return new DatabaseError(
        'corrupt',
        `page ${id} is damaged: ${overflow} overflow pages, of ${this.#highWater} in all`,
      );
    }
    const length = (overflow + 1) * pageSize;
    return start + length > bytes.length ? length : this.#validPage(bytes.subarray(start, start + length), id);
  }

  async #readLarge(id: number, length: number): Promise<Page | DatabaseError> {
    const bytes = await this.#read(id, length);
    return bytes.length < length ? endsWithin(id) : this.#validPage(bytes, id);
  }

  #validPage(bytes: Uint8Array<ArrayBuffer>, id: number): Page | DatabaseError {
    const isBranch = ((bytes[8] as number) & branchFlag) !== 0;
    const page = new Page(isBranch ? new Uint8Array(bytes) : bytes, bytes.length / this.#cache.pageSize, 0);
    try {
      page.validate(id, this.#highWater);
    } catch (error) {
      return error as DatabaseError;
    }
    return page;
  }
}

function endsWithin(id: number): DatabaseError {
  return new DatabaseError('corrupt', `the file ends within page ${id}`);
}
