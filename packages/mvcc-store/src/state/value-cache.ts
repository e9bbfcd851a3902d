import type { RecordArena } from '../backend/record-arena.ts';

/** Small values share chunks of this size, which saves a buffer per value. */
const chunkBytes = 64 * 1024;
/** Larger values get their own buffer, so that at most a quarter of a chunk stays unused among values of one size. */
const sharedBytesMax = Math.floor(chunkBytes / 3);

/**
 * When the cache is full, only one in this many values that it did not have is kept: those read from disk, and those
 * that replace an evicted version. Keys that are used often still get in soon.
 */
const missesPerKept = 8;

/**
 * Once the cache is full, a request adds at most this many of its values. Otherwise a load of many keys would replace
 * everything that is read often, and the memory that it frees would keep the garbage collector busy.
 */
const writesPerRequestMax = 8;

interface Chunk {
  readonly buffer: ArrayBuffer;
  /** Versions in it that have not been released. */
  versions: number;
  /** A reader may refer to it for any length of time. */
  isKept: boolean;
}

/**
 * Allocates memory for encoded versions as they are written, and keeps them as a bounded cache. The oldest chunk is
 * evicted first; a chunk is dropped early once all its versions are released. Versions are found by their address,
 * which is never reused, because chunk numbers only go up.
 */
export class ValueCache {
  readonly #bytesMax: number;
  readonly #arena: RecordArena;
  /** By number, oldest first. */
  readonly #chunks = new Map<number, Chunk>();
  #chunksMade = 0;
  /** All chunks with lower numbers have been dropped. */
  #oldestNumber = 1;
  #keptBytes = 0;
  /** The chunk that takes small values, unless it has been dropped. */
  #open: Chunk | undefined;
  #openNumber = 0;
  #openUsed = 0;
  #allocatedAt = 0;
  #misses = 0;

  constructor(bytesMax: number, arena: RecordArena) {
    this.#arena = arena;
    this.#bytesMax = bytesMax;
  }

  /** Size of the cache in bytes. */
  get keptBytes(): number {
    return this.#keptBytes;
  }

  /** Whether to cache a value that was read from the database. */
  admitsRead(): boolean {
    return ++this.#misses % missesPerKept === 0 || this.#keptBytes < this.#bytesMax;
  }

  /** Whether to cache a value that a request writes after `earlier` others. `isMiss`: it replaces an evicted one. */
  admitsWrite(earlier: number, isMiss = false): boolean {
    if (this.#keptBytes + chunkBytes <= this.#bytesMax) return true;
    return earlier < writesPerRequestMax && (!isMiss || ++this.#misses % missesPerKept === 0);
  }

  /** Allocates memory that is not zeroed. The caller fills it once and does not change it afterwards. */
  allocate(length: number): Uint8Array {
    if (length > sharedBytesMax) {
      const chunk = this.#addChunk(length);
      chunk.versions++;
      this.#allocatedAt = this.#chunksMade * chunkBytes;
      return new Uint8Array(chunk.buffer, 0, length);
    }
    if (this.#open === undefined || this.#openUsed + length > chunkBytes) {
      this.#open = this.#addChunk(chunkBytes);
      this.#openNumber = this.#chunksMade;
      this.#openUsed = 0;
    }
    this.#open.versions++;
    const bytes = new Uint8Array(this.#open.buffer, this.#openUsed, length);
    this.#allocatedAt = this.#openNumber * chunkBytes + this.#openUsed;
    this.#openUsed += length;
    return bytes;
  }

  /** Address of the latest allocation, always above 0. */
  get allocatedAt(): number {
    return this.#allocatedAt;
  }

  /**
   * The `length` bytes allocated at an address; undefined if they have been evicted. If `isTransient`, they are valid
   * until the next commit.
   */
  at(allocatedAt: number, length: number, isTransient = false): Uint8Array | undefined {
    const chunk = this.#chunks.get(Math.floor(allocatedAt / chunkBytes));
    if (chunk === undefined) return undefined;
    const bytes = new Uint8Array(chunk.buffer, allocatedAt % chunkBytes, length);
    if (!isTransient && !chunk.isKept) {
      chunk.isKept = true;
      this.#arena.keep(bytes);
    }
    return bytes;
  }

  /** Call this when the version at an address is no longer the latest. Its bytes remain valid for current readers. */
  release(allocatedAt: number): void {
    const number = Math.floor(allocatedAt / chunkBytes);
    const chunk = this.#chunks.get(number);
    if (chunk !== undefined && --chunk.versions === 0 && chunk !== this.#open) this.#drop(number, chunk);
  }

  #addChunk(length: number): Chunk {
    const added: Chunk = { buffer: this.#arena.allocateBlock(length), versions: 0, isKept: false };
    this.#chunks.set(++this.#chunksMade, added);
    this.#keptBytes += length;
    // An iterator of the map would first step over all the entries that were deleted.
    for (; this.#keptBytes > this.#bytesMax && this.#oldestNumber < this.#chunksMade; this.#oldestNumber++) {
      const chunk = this.#chunks.get(this.#oldestNumber);
      if (chunk !== undefined) this.#drop(this.#oldestNumber, chunk);
    }
    return added;
  }

  #drop(number: number, chunk: Chunk): void {
    this.#chunks.delete(number);
    this.#keptBytes -= chunk.buffer.byteLength;
    this.#arena.release(chunk.buffer);
    // Drop this reference too, or the memory would not be freed.
    if (chunk === this.#open) this.#open = undefined;
  }
}
