/** Pages per block of memory. Allocating sixteen pages at once costs a tenth of sixteen separate allocations. */
const blockPages = 16;

/**
 * Maximum size in bytes of blocks that wait for the next commit: as much as a commit usually writes when many large
 * values arrive.
 */
const spareBytesMax = 8 * 1024 * 1024;

/** A block of memory shared by several pages. It is freed only when none of them is in use. */
export interface PageMemory {
  readonly buffer: ArrayBuffer;
  /** Number of its pages in the cache. */
  pagesHeld: number;
  /** Number of its pages that the cache has dropped before anybody could see them. */
  pagesUnseen: number;
}

/** Blocks that nobody can see any more, for the pages of later commits. It saves the garbage collector most work. */
export class SpareMemory {
  readonly #blocks: ArrayBuffer[] = [];

  take(): ArrayBuffer | undefined {
    return this.#blocks.pop();
  }

  /** Call this for each page that is in the file, is no longer in the cache, and was never seen by anybody. */
  addUnseen(memory: PageMemory): void {
    memory.pagesUnseen++;
    if (memory.pagesUnseen < blockPages) return;
    const { buffer } = memory;
    if ((this.#blocks.length + 1) * buffer.byteLength <= spareBytesMax) this.#blocks.push(buffer);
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
      const memory = memoryOf(new ArrayBuffer(length));
      return { memory, bytes: new Uint8Array(memory.buffer) };
    }
    if (this.#block === undefined || this.#used === blockPages) {
      this.#block = memoryOf(this.#spare.take() ?? new ArrayBuffer(blockPages * this.#pageSize));
      this.#used = 0;
    }
    return { memory: this.#block, bytes: new Uint8Array(this.#block.buffer, this.#used++ * this.#pageSize, length) };
  }
}

export function memoryOf(buffer: ArrayBuffer): PageMemory {
  return { buffer, pagesHeld: 0, pagesUnseen: 0 };
}
