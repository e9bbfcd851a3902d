import { writeVarint } from '@quorate/protocol';

const blockBytes = 64 * 1024;

/** Blocks kept for later chunks of any response: enough for four chunks. */
const spareBlocksMax = 36;

/** A tag and a length. */
const fieldStart = new Uint8Array(11);

const spareBlocks: Uint8Array[] = [];

/**
 * Copies a streamed response into blocks of memory, and reuses those that its reader has let go of. New memory for each
 * chunk would cost more in page faults and garbage collection than it takes to read and encrypt the chunk.
 */
export class ChunkWriter {
  /** The parts of the chunk that is being written, except the open block. */
  #parts: Uint8Array[] = [];
  #block: Uint8Array | undefined;
  #used = 0;
  /** Blocks that the reader may still refer to, oldest first, each with the offset in the response at which it ends. */
  readonly #lent: { readonly block: Uint8Array; readonly end: number }[] = [];
  #offset = 0;

  write(bytes: Uint8Array): void {
    for (let from = 0; from < bytes.length; ) {
      this.#block ??= spareBlocks.pop() ?? new Uint8Array(Buffer.allocUnsafeSlow(blockBytes).buffer);
      const length = Math.min(bytes.length - from, blockBytes - this.#used);
      this.#block.set(length === bytes.length ? bytes : bytes.subarray(from, from + length), this.#used);
      from += length;
      this.#used += length;
      if (this.#used === blockBytes) this.#closeBlock();
    }
  }

  /** Writes a field with its tag and length. */
  writeField(tag: number, bytes: Uint8Array): void {
    if (this.#block !== undefined && this.#used + fieldStart.length < blockBytes) {
      this.#block[this.#used] = tag;
      this.#used = writeVarint(this.#block, this.#used + 1, bytes.length);
    } else {
      fieldStart[0] = tag;
      this.write(fieldStart.subarray(0, writeVarint(fieldStart, 1, bytes.length)));
    }
    this.write(bytes);
  }

  /** What was written since the last call. */
  takeChunk(): Uint8Array[] {
    this.#closeBlock();
    const parts = this.#parts;
    this.#parts = [];
    return parts;
  }

  /** The reader refers only to the last `heldBytes` of its chunks. If that is undefined, it may keep them all. */
  reclaim(heldBytes: number | undefined): void {
    if (heldBytes === undefined) this.#lent.length = 0;
    else {
      for (let lent = this.#lent[0]; lent && lent.end <= this.#offset - heldBytes; lent = this.#lent[0]) {
        this.#lent.shift();
        if (spareBlocks.length < spareBlocksMax) spareBlocks.push(lent.block);
      }
    }
  }

  #closeBlock(): void {
    const block = this.#block;
    if (block === undefined) return;
    this.#offset += this.#used;
    this.#parts.push(block.subarray(0, this.#used));
    this.#lent.push({ block, end: this.#offset });
    this.#block = undefined;
    this.#used = 0;
  }
}
