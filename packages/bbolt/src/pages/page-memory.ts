import { allocateOwned, free, type OwnedBytes } from '@quorate/ports';

/** Pages per block of memory. Allocating sixteen pages at once costs a tenth of sixteen separate allocations. */
const blockPages = 16;

/** A block of memory shared by several pages. It is freed only when none of them is in use. */
export interface PageMemory {
  readonly buffer: ArrayBuffer;
  /** Set if the cache may free it. */
  readonly owned: OwnedBytes | undefined;
  /** Number of pages that it has room for. A page with overflow counts as one. */
  readonly pages: number;
  /** Number of its pages in the cache. */
  pagesHeld: number;
  /** How many of these may be evicted. */
  pagesEvictable: number;
  /** Number of its pages that the cache has dropped before anybody could see them. */
  pagesUnseen: number;
}

/**
 * Call this for each page from a {@link PageAllocator} that is in the file, is no longer in the cache, and was never
 * seen by anybody. With the last one, its block is freed.
 */
export function releaseUnseen(memory: PageMemory): void {
  if (++memory.pagesUnseen === memory.pages && memory.owned !== undefined) free(memory.owned);
}

/** Allocates memory for the pages that commits write. It may contain old data. */
export class PageAllocator {
  readonly #pageSize: number;
  #block: PageMemory | undefined;
  #used = 0;

  constructor(pageSize: number) {
    this.#pageSize = pageSize;
  }

  allocate(span: number): { readonly memory: PageMemory; readonly bytes: Uint8Array<ArrayBuffer> } {
    const length = span * this.#pageSize;
    if (span > 1) {
      const memory = allocateMemory(length, 1);
      return { memory, bytes: new Uint8Array(memory.buffer) };
    }
    if (this.#block === undefined || this.#used === blockPages) {
      this.#block = allocateMemory(blockPages * this.#pageSize, blockPages);
      this.#used = 0;
    }
    return { memory: this.#block, bytes: new Uint8Array(this.#block.buffer, this.#used++ * this.#pageSize, length) };
  }
}

function allocateMemory(bytes: number, pages: number): PageMemory {
  const owned = allocateOwned(bytes);
  return memoryOf(owned.buffer, pages, owned);
}

export function memoryOf(buffer: ArrayBuffer, pages = 1, owned?: OwnedBytes): PageMemory {
  return { buffer, owned, pages, pagesHeld: 0, pagesEvictable: 0, pagesUnseen: 0 };
}
