import { allocateOwned, free, type OwnedBytes } from '@quorate/ports';
import { writeVarint } from '@quorate/protocol/wire';

export const blockBytes = 64 * 1024;

/** A tag and a length. */
const fieldStart = new Uint8Array(11);

/**
 * Copies a streamed response into blocks of memory, and frees those that its reader has let go of. As garbage, they
 * would cost more in page faults and garbage collection than it takes to read and encrypt the chunk.
 */
export class ChunkWriter {
  /** The blocks of the chunk that is being written. All but the last are full. */
  #blocks: OwnedBytes[] = [];
  /** The length of that chunk so far. */
  chunkBytes = 0;
  /** Blocks that the reader may still refer to, oldest first, each with the offset in the response at which it ends. */
  readonly #lent: { readonly block: OwnedBytes; readonly end: number }[] = [];
  #offset = 0;

  write(bytes: Uint8Array): void {
    this.writeAt(this.reserve(bytes.length), bytes);
  }

  /** Writes the tag and the length of a field. */
  writeFieldStart(tag: number, length: number): void {
    fieldStart[0] = tag;
    const end = writeVarint(fieldStart, 1, length);
    const offset = this.reserve(end);
    for (let at = 0; at < end; at++) this.#blockAt(offset + at)[(offset + at) % blockBytes] = fieldStart[at] as number;
  }

  /** Leaves room in the chunk, and returns its offset. It holds old data until {@link writeAt} has filled it. */
  reserve(length: number): number {
    this.chunkBytes += length;
    while (this.#blocks.length * blockBytes < this.chunkBytes) {
      this.#blocks.push(allocateOwned(blockBytes));
    }
    return this.chunkBytes - length;
  }

  writeAt(offset: number, bytes: Uint8Array): void {
    for (let from = 0; from < bytes.length;) {
      const start = (offset + from) % blockBytes;
      const length = Math.min(bytes.length - from, blockBytes - start);
      this.#blockAt(offset + from).set(length === bytes.length ? bytes : bytes.subarray(from, from + length), start);
      from += length;
    }
  }

  /** What was written since the last call. */
  takeChunk(): Uint8Array[] {
    const parts = this.#blocks.map((block, index) => {
      const part = block.subarray(0, this.chunkBytes - index * blockBytes);
      this.#offset += part.length;
      this.#lent.push({ block, end: this.#offset });
      return part;
    });
    this.#blocks = [];
    this.chunkBytes = 0;
    return parts;
  }

  /** The reader refers only to the last `heldBytes` of its chunks. If that is undefined, it may keep them all. */
  reclaim(heldBytes: number | undefined): void {
    if (heldBytes === undefined) this.#lent.length = 0;
    else {
      for (let lent = this.#lent[0]; lent && lent.end <= this.#offset - heldBytes; lent = this.#lent[0]) {
        this.#lent.shift();
        free(lent.block);
      }
    }
  }

  #blockAt(offset: number): Uint8Array {
    return this.#blocks[Math.floor(offset / blockBytes)] as Uint8Array;
  }
}
