import type { DiskFile } from '@quorate/ports';
import { DatabaseError } from '../database-error.ts';
import { branchFlag } from '../format/layout.ts';
import { Page } from '../pages/page.ts';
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
/** Maximum gap of unneeded pages that is read along to save a call. */
export const gapPagesMax = 16;

/** Bytes of ordinary reads in one fetch, and again of pages that need a read of their own. */
const fetchBytesMax = 4 * 1024 * 1024;
/** Pages worth asking for in one fetch. It limits how long processing them blocks the event loop. */
const fetchPagesMax = 256;

/** One read of the file: nearby pages in ascending order, and the bytes from the first to the end of the last. */
interface Read {
  readonly ids: number[];
  bytes: number;
}

/**
 * Reuses the memory of earlier reads. With new allocations for a whole database, garbage collection would cost more
 * than reading, since it runs after every few dozen megabytes.
 */
class ReadMemory {
  readonly #free: ArrayBuffer[] = [];
  /** Blocks of the latest fetch with leaves, which are still in use during the next one. */
  #previous: ArrayBuffer[] = [];
  #earlier: ArrayBuffer[] = [];
  #current: ArrayBuffer[] = [];
  #usedBytes = 0;

  beginFetch(): void {
    this.#free.push(...this.#earlier.splice(0));
  }

  take(bytes: number): Uint8Array<ArrayBuffer> {
    let block = this.#current.at(-1);
    if (block === undefined || this.#usedBytes + bytes > block.byteLength) {
      // If no block is large enough, a new one replaces one that is too small.
      const [free] = this.#free.splice(
        this.#free.findLastIndex(({ byteLength }) => byteLength >= bytes),
        1,
      );
      const blockBytes = Math.ceil(bytes / blockBytesMin) * blockBytesMin;
      block = free && free.byteLength >= bytes ? free : Buffer.allocUnsafeSlow(blockBytes).buffer;
      this.#current.push(block);
      this.#usedBytes = 0;
    }
    this.#usedBytes += bytes;
    return new Uint8Array(block, this.#usedBytes - bytes, bytes);
  }

  endFetch(hasLeaves: boolean): void {
    if (hasLeaves) [this.#earlier, this.#previous] = [this.#previous, this.#current];
    else this.#free.push(...this.#current);
    this.#current = [];
  }
}

/**
 * Reads many pages with few calls, a few megabytes at a time. Bypasses the cache, because a walk over the whole file
 * must not evict pages in use. Leaves are valid until the second fetch of leaves after theirs; branches stay valid.
 */
export class PageReader {
  /** How many pages the next fetch will probably return, judged by the size of the last ones. */
  batchPages: number = fetchPagesMax;
  readonly #cache: PageCache;
  readonly #file: DiskFile | undefined;
  readonly #highWater: number;
  readonly #fromFile: boolean;
  readonly #memory = new ReadMemory();
  /** How many pages of the file to read for a page of unknown length. A longer one needs a second read. */
  #span = 1;

  /** `fromFile`: read cached pages from the file too. All of them must already be written. */
  constructor(cache: PageCache, file: DiskFile | undefined, highWater: number, fromFile = false) {
    this.#cache = cache;
    this.#fromFile = fromFile;
    this.#file = file;
    this.#highWater = highWater;
  }

  /**
   * The pages with the first of these ids, in the same order: as many as fit into a few megabytes. For a damaged page,
   * the error that describes the damage. Readers that run at the same time can share an `allowance` for large pages.
   * Without one, the result has at least one page.
   */
  async fetch(ids: readonly number[], allowance = { bytes: fetchBytesMax }): Promise<(Page | DatabaseError)[]> {
    const found = new Map<number, Page | DatabaseError | number>();
    let wanted = ids;
    let reads = this.#plan(wanted, found);
    while (reads.reduce((sum, { bytes }) => sum + bytes, 0) > fetchBytesMax) {
      wanted = wanted.slice(0, Math.ceil(wanted.length / 2));
      reads = this.#plan(wanted, found);
    }
    this.#memory.beginFetch();
    await this.#forEach(reads, async ({ ids: nearby, bytes }) => {
      const first = nearby[0] as number;
      const content = await this.#read(first, bytes);
      for (const id of nearby) found.set(id, this.#pageIn(content, id, first));
    });
    const large: { readonly id: number; readonly length: number }[] = [];
    let count = 0;
    for (const id of wanted) {
      const length = found.get(id);
      if (typeof length === 'number') {
        if (allowance.bytes <= 0) break;
        allowance.bytes -= length;
        large.push({ id, length });
      }
      count++;
    }
    await this.#forEach(large, async ({ id, length }) => void found.set(id, await this.#readLarge(id, length)));
    const pages = wanted.slice(0, count).map((id) => found.get(id) as Page | DatabaseError);
    this.#memory.endFetch(reads.length > 0 && pages.some((page) => page instanceof Page && page.isLeaf));
    this.#span = likelySpan(pages);
    const pagesNext = pages.length < ids.length ? pages.length : this.batchPages + Math.ceil(this.batchPages / 4);
    this.batchPages = Math.min(fetchPagesMax, Math.max(1, pagesNext));
    return pages;
  }

  /** Adds the pages that need no read to `found`, and groups the others. */
  #plan(ids: readonly number[], found: Map<number, Page | DatabaseError | number>): Read[] {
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
    const { pageSize } = this.#cache;
    const reads: Read[] = [];
    for (const id of missing.sort((left, right) => left - right)) {
      const last = reads.at(-1);
      const end = Math.min(this.#highWater, id + this.#span);
      const bytes = (end - (last?.ids[0] ?? id)) * pageSize;
      if (last === undefined || id - (last.ids.at(-1) as number) >= this.#span + gapPagesMax || bytes > readBytesMax) {
        reads.push({ ids: [id], bytes: (end - id) * pageSize });
      } else {
        last.ids.push(id);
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
    // On a slow disk, many reads would keep the log waiting for a thread.
    const readers = Math.min(items.length, this.#file?.isSlow ? 1 : readsMax);
    const results = await Promise.allSettled(Array.from({ length: readers }, readRest));
    for (const result of results) if (result.status === 'rejected') throw result.reason;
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

/** A length that covers most of these pages. Reading that much of each wastes at most half. */
function likelySpan(pages: readonly (Page | DatabaseError)[]): number {
  const spans = pages.map((page) => (page instanceof Page ? page.span : 1));
  const mean = spans.reduce((sum, span) => sum + span, 0) / Math.max(1, spans.length);
  const span = Math.min(Math.max(...spans), Math.floor(2 * mean));
  return span > 1 && span <= gapPagesMax ? span : 1;
}

function endsWithin(id: number): DatabaseError {
  return new DatabaseError('corrupt', `the file ends within page ${id}`);
}
