import { allocateOwned, free, knob, type OwnedBytes } from '@quorate/ports';

/** Records share blocks of this size, which makes them much cheaper: a request can delete a million keys. */
const recordBlockBytes = knob('recordBlockBytes', 128 * 1024, 64);

/**
 * The most that waits for a commit, in bytes: twice a usual one. A deletion of a million keys has no commit for long,
 * and most of its records are in pages by then.
 */
const releasedBytesMax = 8 * 1024 * 1024;

/**
 * Owns the memory of the records that are written to a database. Its open transaction refers to them until the commit
 * has copied them into pages, so blocks are freed only at a commit. A reader that needs a record for longer must `keep`
 * it.
 */
export class RecordArena {
  /** Those that no reader has kept. */
  readonly #blocks = new Map<ArrayBufferLike, OwnedBytes>();
  /** Those that only the open transaction needs. */
  readonly #released: ArrayBuffer[] = [];
  #open: ArrayBuffer | undefined;
  #used = 0;
  #releasedBytes = 0;
  readonly #isCommitDue: () => boolean;

  /** `isCommitDue` tells whether the open transaction has changes. */
  constructor(isCommitDue = () => true) {
    this.#isCommitDue = isCommitDue;
  }

  /** Memory for a record until the next commit. It is not zeroed. */
  allocate(length: number): Uint8Array {
    if (length > recordBlockBytes.max / 4) return new Uint8Array(this.#passingBlock(length));
    if (this.#open === undefined || this.#used + length > this.#open.byteLength) {
      this.#open = this.#passingBlock(recordBlockBytes.max);
      this.#used = 0;
    }
    this.#used += length;
    return new Uint8Array(this.#open, this.#used - length, length);
  }

  /** Memory for records until the commit after its `release`. */
  allocateBlock(length: number): ArrayBuffer {
    const block = allocateOwned(length);
    this.#blocks.set(block.buffer, block);
    return block.buffer;
  }

  release(block: ArrayBuffer): void {
    if (this.#isCommitDue()) this.#freeAtCommit(block);
    else this.#blocks.delete(block);
  }

  #freeAtCommit(block: ArrayBuffer): void {
    if (!this.#blocks.has(block)) return;
    this.#releasedBytes += block.byteLength;
    if (this.#releasedBytes > releasedBytesMax) this.#blocks.delete(block);
    else this.#released.push(block);
  }

  /** Makes a record valid for any length of time. Its block is left to the garbage collector. */
  keep(record: Uint8Array): void {
    this.#blocks.delete(record.buffer);
  }

  /** Call it when a transaction has ended. */
  committed(): void {
    for (const buffer of this.#released.splice(0)) {
      const block = this.#blocks.get(buffer);
      this.#blocks.delete(buffer);
      if (block !== undefined) free(block);
    }
    this.#open = undefined;
    this.#releasedBytes = 0;
  }

  #passingBlock(length: number): ArrayBuffer {
    const block = this.allocateBlock(length);
    this.#freeAtCommit(block);
    return block;
  }
}
