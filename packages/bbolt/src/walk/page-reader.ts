import { allocateOwned, type DiskFile, free, knob, type OwnedBytes } from '@quorate/ports';
import { allEnded } from '../all-ended.ts';
import { DatabaseError } from '../database-error.ts';
import { branchFlag } from '../format/layout.ts';
import { endsWithin, Page, type PageReference, pageLength } from '../pages/page.ts';
import type { PageCache } from '../pages/page-cache.ts';

/** Bytes per read: few enough that several threads share a fetch. */
const readBytesMax = 1024 * 1024;
/** Small reads share blocks of memory of this many bytes. */
const blockBytesMin = 256 * 1024;
/**
 * Reads in progress at once. Each takes a turn of the event loop, which lasts milliseconds on a busy member, and after
 * many updates hardly any two leaves are neighbours in the file.
 */
const readsMax = 64;
/** On a slow disk, more would leave none of the pool's four threads to commits and the reads of clients. */
const slowReadsMax = 3;
/** Maximum gap of unneeded pages that is read along to save a call. */
export const gapPagesMax = 16;

/** Bytes of ordinary reads in one fetch, and again of pages that need a read of their own. */
const fetchBytesMax = 4 * 1024 * 1024;
/** Pages worth asking for in one fetch. It limits how long processing them blocks the event loop. */
const fetchedPages = knob('fetchedPages', 256, 2);

/** One read of the file: nearby pages in ascending order, and the bytes from the first to the end of the last. */
interface Read {
  readonly pages: PageReference[];
  bytes: number;
}

/**
 * Reuses the memory of earlier reads. With new allocations for a whole database, garbage collection would cost more
 * than reading, since it runs after every few dozen megabytes. Disposing of it frees all that was read into it, so no
 * fetch may be under way.
 */
export class ReadMemory {
  readonly #unused: OwnedBytes[] = [];
  /** Blocks of the latest fetch with leaves, which are still in use during the next one. */
  #previous: OwnedBytes[] = [];
  #earlier: OwnedBytes[] = [];
  #current: OwnedBytes[] = [];
  #usedBytes = 0;

  beginFetch(): void {
    this.#unused.push(...this.#earlier.splice(0));
  }

  take(bytes: number): Uint8Array<ArrayBuffer> {
    let block = this.#current.at(-1);
    if (block === undefined || this.#usedBytes + bytes > block.byteLength) {
      // If no block is large enough, a new one replaces one that is too small.
      const [unused] = this.#unused.splice(
        this.#unused.findLastIndex(({ byteLength }) => byteLength >= bytes),
        1,
      );
      const blockBytes = Math.ceil(bytes / blockBytesMin) * blockBytesMin;
      block = unused && unused.byteLength >= bytes ? unused : allocateOwned(blockBytes);
      if (unused && unused !== block) free(unused);
      this.#current.push(block);
      this.#usedBytes = 0;
    }
    this.#usedBytes += bytes;
    return new Uint8Array(block.buffer, this.#usedBytes - bytes, bytes);
  }

  endFetch(hasLeaves: boolean): void {
    if (hasLeaves) [this.#earlier, this.#previous] = [this.#previous, this.#current];
    else this.#unused.push(...this.#current);
    this.#current = [];
  }

  [Symbol.dispose](): void {
    for (const blocks of [this.#unused, this.#earlier, this.#previous, this.#current]) blocks.splice(0).forEach(free);
  }
}

/**
 * Reads many pages with few calls, a few megabytes at a time. Bypasses the cache, because a walk over the whole file
 * must not evict pages in use. Leaves are valid until the second fetch of leaves after theirs; branches stay valid.
 */
export class PageReader {
  /** How many pages the next fetch will probably return, judged by the size of the last ones. */
  batchPages: number = fetchedPages.max;
  readonly #cache: PageCache;
  readonly #file: DiskFile | undefined;
  readonly #highWater: number;
  readonly #fromFile: boolean;
  readonly #memory: ReadMemory;

  /**
   * `fromFile`: read cached pages from the file too. All of them must already be written. `memory` can be that of an
   * earlier reader, whose leaves are no longer used.
   */
  constructor(
    cache: PageCache,
    file: DiskFile | undefined,
    highWater: number,
    fromFile = false,
    memory = new ReadMemory(),
  ) {
    this.#memory = memory;
    this.#cache = cache;
    this.#fromFile = fromFile;
    this.#file = file;
    this.#highWater = highWater;
  }

  /**
   * The first of these pages, in the same order: as many as fit into a few megabytes. For a damaged page,
   * the error that describes the damage. Readers that run at the same time can share an `allowance` for large pages.
   * Without one, the result has at least one page.
   */
  async fetch(all: readonly PageReference[], allowance = { bytes: fetchBytesMax }): Promise<(Page | DatabaseError)[]> {
    const found = new Map<number, Page | DatabaseError | number>();
    let wanted = all;
    let reads = this.#plan(wanted, found);
    while (reads.reduce((sum, { bytes }) => sum + bytes, 0) > fetchBytesMax) {
      wanted = wanted.slice(0, Math.ceil(wanted.length / 2));
      reads = this.#plan(wanted, found);
    }
    this.#memory.beginFetch();
    await this.#forEach(reads, async ({ pages: nearby, bytes }) => {
      const first = (nearby[0] as PageReference).id;
      const content = await this.#read(first, bytes);
      for (const page of nearby)
        found.set(page.id, this.#pageAt(content.subarray((page.id - first) * this.#cache.pageSize), page));
    });
    const large: { readonly page: PageReference; readonly length: number }[] = [];
    let count = 0;
    for (const page of wanted) {
      const length = found.get(page.id);
      if (typeof length === 'number') {
        if (allowance.bytes <= 0) break;
        allowance.bytes -= length;
        large.push({ page, length });
      }
      count++;
    }
    await this.#forEach(large, async ({ page, length }) => {
      const whole = this.#pageAt(await this.#read(page.id, length), page);
      found.set(page.id, typeof whole === 'number' ? endsWithin(page.id) : whole);
    });
    const pages = wanted.slice(0, count).map(({ id }) => found.get(id) as Page | DatabaseError);
    this.#memory.endFetch(reads.length > 0 && pages.some((page) => page instanceof Page && page.isLeaf));
    const pagesNext = pages.length < all.length ? pages.length : this.batchPages + Math.ceil(this.batchPages / 4);
    this.batchPages = Math.min(fetchedPages.max, Math.max(1, pagesNext));
    return pages;
  }

  /** Adds the pages that need no read to `found`, and groups the others. */
  #plan(wanted: readonly PageReference[], found: Map<number, Page | DatabaseError | number>): Read[] {
    const missing: PageReference[] = [];
    for (const page of wanted) {
      const { id } = page;
      const cached = this.#fromFile ? undefined : this.#cache.peek(id);
      if (cached !== undefined) {
        found.set(id, cached);
      } else if (id < 2 || id >= this.#highWater || this.#file === undefined) {
        found.set(id, new DatabaseError('corrupt', `page ${id} is outside of the ${this.#highWater} pages`));
      } else {
        missing.push(page);
      }
    }
    const { pageSize } = this.#cache;
    const { span } = this.#cache.guess;
    const reads: Read[] = [];
    for (const page of missing.sort((left, right) => left.id - right.id)) {
      const { id } = page;
      const last = reads.at(-1);
      const end = Math.min(this.#highWater, id + span);
      const bytes = (end - (last?.pages[0]?.id ?? id)) * pageSize;
      if (
        last === undefined ||
        id - (last.pages.at(-1) as PageReference).id >= span + gapPagesMax ||
        bytes > readBytesMax
      ) {
        reads.push({ pages: [page], bytes: (end - id) * pageSize });
      } else {
        last.pages.push(page);
        last.bytes = bytes;
      }
    }
    return reads;
  }

  /** Runs a few reads at once. If one fails, waits for the others before it rejects. */
  async #forEach<Item>(items: readonly Item[], read: (item: Item) => Promise<void>): Promise<void> {
    const rest = items.values();
    const readRest = async () => {
      for (const item of rest) await read(item);
    };
    const readers = Math.min(items.length, this.#file?.isSlow ? slowReadsMax : readsMax);
    await allEnded(Array.from({ length: readers }, readRest));
  }

  /** Returns fewer bytes if the file ends earlier. */
  async #read(first: number, bytes: number): Promise<Uint8Array<ArrayBuffer>> {
    const memory = this.#memory.take(bytes);
    return memory.subarray(0, await (this.#file as DiskFile).read(memory, first * this.#cache.pageSize));
  }

  /** The page at the start of `bytes`; its length if they do not contain all of it. */
  #pageAt(bytes: Uint8Array<ArrayBuffer>, { id, checksum }: PageReference): Page | DatabaseError | number {
    const { pageSize, guess } = this.#cache;
    try {
      const length = pageLength(bytes, id, pageSize, this.#highWater);
      if (length > bytes.length) return length;
      const isBranch = ((bytes[8] as number) & branchFlag) !== 0;
      const page = new Page(isBranch ? bytes.slice(0, length) : bytes.subarray(0, length), length / pageSize, 0);
      page.validate(id, this.#highWater, checksum);
      guess.note(page);
      return page;
    } catch (error) {
      if (error instanceof DatabaseError) return error;
      throw error;
    }
  }
}
