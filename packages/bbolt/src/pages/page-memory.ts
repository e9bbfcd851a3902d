/** Pages per block of memory. Allocating sixteen pages at once costs a tenth of sixteen separate allocations. */
const blockPages = 16;

/**
 * Maximum size in bytes of blocks that wait for the next commit: as much as a commit usually writes when many large
 * values arrive.
 */
const spareBytesMax = 8 * 1024 * 1024;

/** Larger blocks, in bytes, are rarely needed twice in the same size. */
const spareBlockBytesMax = 1024 * 1024;

/** A block of memory shared by several pages. It is freed only when none of them is in use. */
export interface PageMemory {
  readonly buffer: ArrayBuffer;
  /** Number of pages that it has room for. A page with overflow counts as one. */
  readonly pages: number;
  /** Number of its pages in the cache. */
  pagesHeld: number;
  /** How many of these may be evicted. */
  pagesEvictable: number;
  /** Number of its pages that the cache has dropped before anybody could see them. */
  pagesUnseen: number;
}

/** Blocks that nobody can see any more, for the pages of later commits. It saves the garbage collector most work. */
export class SpareMemory {
  /** By their size in bytes. */
  readonly #blocks = new Map<number, ArrayBuffer[]>();
  #bytes = 0;

  /** A block of exactly this many bytes, if there is one. */
  take(bytes: number): ArrayBuffer | undefined {
    const block = this.#blocks.get(bytes)?.pop();
    if (block !== undefined) this.#bytes -= bytes;
    return block;
  }

  /** Call this for each page that is in the file, is no longer in the cache, and was never seen by anybody. */
  addUnseen(memory: PageMemory): void {
    memory.pagesUnseen++;
    const { buffer, pages } = memory;
    const bytes = buffer.byteLength;
    if (memory.pagesUnseen < pages || bytes > spareBlockBytesMax) return;
    if (this.#bytes + bytes > spareBytesMax) this.#dropOthers(bytes);
    if (this.#bytes + bytes > spareBytesMax) return;
    const blocks = this.#blocks.get(bytes);
    if (blocks === undefined) this.#blocks.set(bytes, [buffer]);
    else blocks.push(buffer);
    this.#bytes += bytes;
  }

  /** Otherwise sizes that are no longer written could take all the room for good. */
  #dropOthers(keptBytes: number): void {
    for (const [bytes, blocks] of this.#blocks) {
      if (bytes === keptBytes) continue;
      this.#bytes -= bytes * blocks.length;
      this.#blocks.delete(bytes);
    }
  }
}

/** Allocates memory for the pages that commits write. It may contain old data. */
export class PageAllocator {
  readonly #pageSize: number;
  readonly #spare: SpareMemory;
  #block: PageMemory | undefined;
  #used = 0;

  constructor(pageSize: number, spare: SpareMemory) {
    this.#pageSize = pageSize;
    this.#spare = spare;
  }

  allocate(span: number): { readonly memory: PageMemory; readonly bytes: Uint8Array<ArrayBuffer> } {
    const length = span * this.#pageSize;
    if (span > 1) {
      const memory = memoryOf(this.#bufferOf(length));
      return { memory, bytes: new Uint8Array(memory.buffer) };
    }
    if (this.#block === undefined || this.#used === blockPages) {
      this.#block = memoryOf(this.#bufferOf(blockPages * this.#pageSize), blockPages);
      this.#used = 0;
    }
    return { memory: this.#block, bytes: new Uint8Array(this.#block.buffer, this.#used++ * this.#pageSize, length) };
  }

  #bufferOf(bytes: number): ArrayBuffer {
    return this.#spare.take(bytes) ?? new ArrayBuffer(bytes);
  }
}

export function memoryOf(buffer: ArrayBuffer, pages = 1): PageMemory {
  return { buffer, pages, pagesHeld: 0, pagesEvictable: 0, pagesUnseen: 0 };
}
