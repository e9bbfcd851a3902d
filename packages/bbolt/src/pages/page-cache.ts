import { assert, type DiskFile } from '@quorate/ports';
import { DatabaseError, damagedFile } from '../database-error.ts';
import { endsWithin, Page, pageLength } from './page.ts';
import { memoryOf, PageAllocator, type PageMemory, releaseUnseen } from './page-memory.ts';
import { PageQueue } from './page-queue.ts';
import { SpanGuess } from './span-guess.ts';

/** Memory overhead per page in bytes, for the objects around its content. */
const pageOverheadBytes = 500;

/**
 * Maximum size in bytes of pages that were written but never read. Most never will be, because the store above caches
 * recent values itself. Without this separate limit they would fill the whole cache and keep the garbage collector
 * busy.
 */
const unreadBytesMax = 1024 * 1024;

/** The same for pages that were fetched for a transient read. */
export const fetchedBytesMax: number = 4 * 1024 * 1024;

/** Pages up to this many bytes are first read into a buffer that is used again. */
const scratchBytes = 1024 * 1024;

/** Transient reads never cache a leaf with at most this many records. */
const transientRecordsMax = 8;

/**
 * They cache other leaves when they need them again within about this many reads of the file. A list of keys that were
 * written in random order wants one record of each leaf, and the cache would evict it long before the next is wanted.
 */
const recentLeavesMax = 256;

/**
 * The share of the cache that remains for reading when unwritten pages fill it, as they do on a slow disk. Otherwise
 * each lookup would read its whole path from that disk, the root included.
 */
const evictableShareMin = 1 / 4;

function isLargeLeaf({ isLeaf, count }: Page): boolean {
  return isLeaf && count <= transientRecordsMax;
}

/**
 * The buffer that pages are read into. Most are one page long, and making their views costs as much as checking them.
 */
function scratchOf(pageSize: number): Scratch {
  const buffer = new ArrayBuffer(Math.max(scratchBytes, pageSize));
  const onePage = new Uint8Array(buffer, 0, pageSize);
  return { memory: memoryOf(buffer), onePage, words: new Uint32Array(buffer, 0, pageSize / 4), leaf: undefined };
}

interface Scratch {
  readonly memory: PageMemory;
  readonly onePage: Uint8Array<ArrayBuffer>;
  readonly words: Uint32Array<ArrayBuffer>;
  /** The leaf in it, if that was read last and is still current. */
  leaf: Page | undefined;
}

/** A transient read is a single lookup, or part of a `scan`. Neither overwrites the leaf of the other. */
export type Transience = boolean | 'scan';

/** Provides a tree with its pages. */
export interface PageSource {
  /** `checksum` is what its parent has for it. A transient leaf may be overwritten by the next call. */
  page(id: number, checksum: number, transience?: Transience): Page;
}

/**
 * The pages in memory, by id. For a database in a file, pages that have been written are evicted when the cache exceeds
 * `bytesMax`, by the clock algorithm: a page accessed since the hand last passed is kept for another round. Pages that
 * were written but not read since are evicted earlier, once 1 MiB has been written after them. For a database in
 * memory nothing is evicted.
 */
export class PageCache implements PageSource {
  readonly pageSize: number;
  /** One more than the highest page id that a tree may refer to. */
  highWater = 0;
  readonly #file: DiskFile | undefined;
  /** Maximum of `bytes`, enforced by eviction down to `evictableShareMin`. */
  bytesMax: number;
  /** Called with every damaged page. */
  onDamage: ((error: DatabaseError) => void) | undefined;
  /** All commits share it, so that a small one does not occupy a whole block. */
  readonly allocator: PageAllocator;
  /** For all who read pages of this file. */
  readonly guess: SpanGuess;
  /** Pages read synchronously although the disk was slow. */
  slowReads = 0;
  /** All reads that the event loop has waited for. */
  reads = 0;
  #bytes = 0;
  readonly #pages = new Map<number, Page>();
  /** Pages that may be evicted, in no particular order, and the hand of the clock algorithm. */
  readonly #evictable: Page[] = [];
  #hand = 0;
  /** The size of the buffers that hold them. */
  #evictableBytes = 0;
  readonly #written = new PageQueue(unreadBytesMax, (page) => this.#dropIfUnread(page));
  readonly #fetched = new PageQueue(fetchedBytesMax, (page) => this.#dropIfUnread(page));
  #scratch: Scratch | undefined;
  #scanScratch: Scratch | undefined;
  /** The ids of leaves that were read but not cached, each at its remainder. */
  readonly #recentLeaves = new Uint32Array(recentLeavesMax);

  constructor(pageSize: number, file: DiskFile | undefined, bytesMax: number) {
    this.pageSize = pageSize;
    this.allocator = new PageAllocator(pageSize);
    this.guess = new SpanGuess(pageSize);
    this.#file = file;
    this.bytesMax = bytesMax;
  }

  /** Number of pages that could be evicted. */
  get evictablePages(): number {
    return this.#evictable.length;
  }

  /** Memory used by the cached pages, in bytes. */
  get bytes(): number {
    return this.#bytes;
  }

  /**
   * The page with that id, read synchronously from the file if it is not cached. Throws `corrupt` or the disk's error.
   */
  page(id: number, checksum: number, transience: Transience = false): Page {
    const page = this.#pages.get(id);
    if (page !== undefined) {
      if (transience && isLargeLeaf(page)) return page;
      page.referenced = true;
      page.seen = true;
      return page;
    }
    if (!transience) return this.#keep(this.#read(id, checksum));
    const scratch = this.#scratchFor(transience);
    if (scratch.leaf?.id === id) return scratch.leaf;
    const read = this.#read(id, checksum, scratch);
    if (!read.isLeaf || !this.#isInScratch(read)) return this.#keep(read);
    const slot = id % recentLeavesMax;
    if (this.#recentLeaves[slot] === id && !isLargeLeaf(read)) return this.#keep(read);
    this.#recentLeaves[slot] = id;
    scratch.leaf = read;
    return read;
  }

  /** Like `page`, but caches no leaf. The caller must be done with a leaf's bytes before the next read. */
  borrow(id: number, checksum: number): Page {
    const cached = this.#pages.get(id);
    if (cached !== undefined) return cached;
    const read = this.#read(id, checksum);
    return read.isLeaf ? read : this.#keep(read);
  }

  /** The page if it is in memory. */
  peek(id: number): Page | undefined {
    const page = this.#pages.get(id);
    if (page !== undefined) page.seen = true;
    return page;
  }

  /** Like `peek`, for a caller that keeps no view of the page's bytes. */
  peekTransient(id: number): Page | undefined {
    return this.#pages.get(id);
  }

  /** Like `page`, but does not add the page to the cache. For reading everything once. */
  readPast(id: number, checksum: number): Page {
    return this.peek(id) ?? this.#owning(this.#read(id, checksum));
  }

  /** Adds a page from a commit. It cannot be evicted until `written` is called. */
  install(page: Page): void {
    page.unwritten = true;
    page.referenced = false;
    this.#insert(page);
  }

  /** Call this when the page is in the file. From then on it may be evicted. */
  written(page: Page): void {
    page.unwritten = false;
    if (page.dropped) return;
    this.#makeEvictable(page);
    this.#written.push(page);
  }

  /** Adds a page that was read from the file. */
  add(page: Page): void {
    this.#insert(page);
    this.#makeEvictable(page);
  }

  /** Adds a page from the file that is evicted soon, unless somebody uses it for more than a transient read. */
  addUnread(page: Page): void {
    this.add(page);
    this.#fetched.push(page);
  }

  /** Removes a page that has become free. */
  drop(id: number): void {
    if (this.#scratch?.leaf?.id === id) this.#scratch.leaf = undefined;
    if (this.#scanScratch?.leaf?.id === id) this.#scanScratch.leaf = undefined;
    const page = this.#pages.get(id);
    if (page !== undefined) {
      this.#remove(page);
    }
  }

  #dropIfUnread(page: Page): void {
    if (!page.dropped && !(page.referenced && page.seen)) this.#remove(page);
    // Also if it has been evicted before, because large commits take all of the cache.
    if (!page.seen) releaseUnseen(page.memory);
  }

  #insert(page: Page): void {
    this.drop(page.id);
    this.#pages.set(page.id, page);
    this.#bytes += pageOverheadBytes;
    if (page.memory.pagesHeld++ === 0) {
      this.#bytes += page.memory.buffer.byteLength;
    }
  }

  #makeEvictable(page: Page): void {
    page.evictionIndex = this.#evictable.push(page) - 1;
    if (page.memory.pagesEvictable++ === 0) this.#evictableBytes += page.memory.buffer.byteLength;
    this.#evict();
  }

  #remove(page: Page): void {
    page.dropped = true;
    if (page.evictionIndex >= 0) {
      const last = this.#evictable.pop() as Page;
      if (last !== page) {
        this.#evictable[page.evictionIndex] = last;
        last.evictionIndex = page.evictionIndex;
      }
      page.evictionIndex = -1;
      if (--page.memory.pagesEvictable === 0) this.#evictableBytes -= page.memory.buffer.byteLength;
    }
    this.#pages.delete(page.id);
    this.#bytes -= pageOverheadBytes;
    if (--page.memory.pagesHeld === 0) {
      this.#bytes -= page.memory.buffer.byteLength;
    }
  }

  #keep(read: Page): Page {
    const page = this.#owning(read);
    this.add(page);
    return page;
  }

  /** The page in memory of its own. */
  #owning(page: Page): Page {
    return this.#isInScratch(page) ? new Page(page.bytes.slice(), page.span, 0) : page;
  }

  #isInScratch(page: Page): boolean {
    return page.memory === this.#scratch?.memory || page.memory === this.#scanScratch?.memory;
  }

  #scratchFor(transience: Transience): Scratch {
    if (transience === 'scan') {
      this.#scanScratch ??= scratchOf(this.pageSize);
      return this.#scanScratch;
    }
    this.#scratch ??= scratchOf(this.pageSize);
    return this.#scratch;
  }

  /** Reads a page from the file, into `scratch` if it fits, and reports damage to `onDamage`. */
  #read(id: number, checksum: number, scratch = this.#scratchFor(false)): Page {
    try {
      return this.#readFromFile(id, checksum, scratch);
    } catch (cause) {
      if (!(cause instanceof DatabaseError)) throw cause;
      const error = damagedFile(this.#file?.path, cause.message, { cause });
      this.onDamage?.(error);
      throw error;
    }
  }

  #readFromFile(id: number, checksum: number, scratch: Scratch): Page {
    const { pageSize, highWater } = this;
    if (id < 2 || id >= highWater || this.#file === undefined) {
      throw new DatabaseError('corrupt', `page ${id} is referred to, but there are only pages 2 to ${highWater - 1}`);
    }
    scratch.leaf = undefined;
    const { memory, onePage, words } = scratch;
    const { span } = this.guess;
    const first = span === 1 ? onePage : new Uint8Array(memory.buffer, 0, span * pageSize);
    const readBytes = this.#readInto(first, id, 0, pageSize);
    const length = pageLength(first, id, pageSize, highWater);
    let page: Page;
    if (length === pageSize) page = new Page(onePage, 1, 0, memory, words);
    else {
      const fits = length <= memory.buffer.byteLength;
      const bytes = fits ? new Uint8Array(memory.buffer, 0, length) : new Uint8Array(length);
      if (readBytes < length) this.#readInto(bytes, id, fits ? readBytes : 0, length);
      page = new Page(bytes, length / pageSize, 0, fits ? memory : undefined);
    }
    page.validate(id, highWater, checksum);
    this.guess.note(page);
    return page;
  }

  /** Fills `bytes`, which begin with page `id`, from an offset on. Returns how far, which is at least `endMin`. */
  #readInto(bytes: Uint8Array, id: number, from: number, endMin: number): number {
    const file = this.#file as DiskFile;
    const end = from + file.readNow(from === 0 ? bytes : bytes.subarray(from), id * this.pageSize + from);
    this.reads++;
    if (file.isSlow) this.slowReads++;
    if (end < endMin) throw endsWithin(id);
    return end;
  }

  #evict(): void {
    const keptBytes = this.bytesMax * evictableShareMin;
    while (this.#bytes > this.bytesMax && this.#evictableBytes > keptBytes && this.#evictable.length > 1) {
      this.#hand = this.#hand < this.#evictable.length ? this.#hand : 0;
      const page = this.#evictable[this.#hand] as Page;
      assert(!page.unwritten && !page.dropped, 'a page is evicted once, and only when the file has it');
      if (page.referenced) {
        page.referenced = false;
        this.#hand++;
      } else {
        this.#remove(page);
      }
    }
  }
}
