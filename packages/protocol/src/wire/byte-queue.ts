import { emptyBytes, loopBytesMax } from './bytes.ts';
import { offerRoom, roomBytes } from './room-around.ts';

/** Initial size of a buffer for bytes that arrive in pieces. */
const bufferBytesMin = 64;

/**
 * A buffer for a piece of known length has at most this many times the bytes that have arrived, because nobody has to
 * send what they promise. A message of 100 KB then needs a single buffer, whatever the size of its chunks.
 */
const promisedFactorMax = 8;

/** From this length on, a piece gets a buffer with room for more, because copying it again would take longer. */
const longPieceBytes = 16 * 1024;

/** Where a queue gathers pieces, if it may free them. */
export interface QueueMemory<Bytes extends Uint8Array = Uint8Array> {
  allocate(length: number): Bytes;
  free(bytes: Bytes): void;
}

/**
 * A queue for bytes that arrive in chunks of any size and are read in pieces of known length:
 *
 *     head: the queue's own buffer, for pieces that span chunks │ tail: the rest of the last chunk, not copied
 *
 * A piece that lies within one chunk is a view of it. Others are gathered in the head, which grows by a factor, so that
 * the work is linear in the bytes however small the chunks are.
 */
export class ByteQueue {
  #head: Uint8Array = emptyBytes;
  #headStart = 0;
  #headEnd = 0;
  #tail: Uint8Array = emptyBytes;
  #tailStart = 0;
  #expected = 0;
  readonly #memory: QueueMemory | undefined;
  /** The head that has the last piece. */
  #spent: Uint8Array | undefined;

  /** With `memory`, a piece is only lent until the next one is asked for. */
  constructor(memory?: QueueMemory) {
    this.#memory = memory;
  }

  /** Number of bytes in the queue. */
  get length(): number {
    return this.#headEnd - this.#headStart + this.#tail.length - this.#tailStart;
  }

  /** Adds a chunk, which must not be modified afterwards. */
  push(chunk: Uint8Array): void {
    if (this.#tailStart < this.#tail.length) this.settle();
    this.#tail = chunk;
    this.#tailStart = 0;
  }

  /** Announces the length of the next piece to be taken, so that it is copied into a buffer of the right size. */
  expect(length: number): void {
    this.#expected = length;
  }

  /** Returns a view of the next `length` bytes without removing them; undefined if there are not enough yet. */
  peek(length: number): Uint8Array | undefined {
    if (this.#spent !== undefined) this.#memory?.free(this.#spent);
    this.#spent = undefined;
    const gathered = this.#headEnd - this.#headStart;
    if (gathered === 0 && this.#tailStart + length <= this.#tail.length) {
      return this.#tail.subarray(this.#tailStart, this.#tailStart + length);
    }
    if (length > this.length) {
      this.#gather(this.#tail.length - this.#tailStart, length);
      return undefined;
    }
    if (length > gathered) this.#gather(length - gathered, length);
    return this.#head.subarray(this.#headStart, this.#headStart + length);
  }

  /**
   * Removes and returns the next `length` bytes; undefined if there are not enough yet. The result is a view that
   * must not be modified.
   */
  take(length: number): Uint8Array | undefined {
    const piece = this.peek(length);
    if (piece === undefined) return undefined;
    this.#expected = 0;
    if (this.#headStart === this.#headEnd) this.#tailStart += length;
    else {
      if (length >= longPieceBytes && length === this.#headEnd && !this.#memory) offerRoom(piece.buffer);
      this.#headStart += length;
    }
    if (this.#headStart === this.#headEnd) this.#dropHead();
    return piece;
  }

  /**
   * Copies the remaining bytes of the last chunk, which may be part of a large buffer that would otherwise stay in
   * memory. `peek` and `take` do this automatically when they return undefined.
   */
  settle(): void {
    this.#gather(this.#tail.length - this.#tailStart, this.#expected);
  }

  /** Moves `count` bytes from the tail to the head; `wanted` is the length of the next piece, or 0 if unknown. */
  #gather(count: number, wanted: number): void {
    if (count > 0) {
      const needed = this.#headEnd - this.#headStart + count;
      if (this.#headEnd + count > this.#head.length) this.#grow(needed, wanted);
      if (count <= loopBytesMax) {
        for (let at = 0; at < count; at++) this.#head[this.#headEnd + at] = this.#tail[this.#tailStart + at] as number;
      } else this.#head.set(this.#tail.subarray(this.#tailStart, this.#tailStart + count), this.#headEnd);
      this.#headEnd += count;
      this.#tailStart += count;
    }
    if (this.#tailStart === this.#tail.length) {
      this.#tail = emptyBytes;
      this.#tailStart = 0;
    }
  }

  /** Allocates a new buffer, because earlier pieces may be views of the old one. */
  #grow(needed: number, wanted: number): void {
    // The size at least doubles with each copy.
    const expected = Math.max(needed, Math.min(wanted, needed * promisedFactorMax));
    const copied = this.#headEnd - this.#headStart;
    const room = wanted >= longPieceBytes ? roomBytes : 0;
    const length = Math.max(expected, copied * 2, bufferBytesMin) + room;
    const larger = this.#memory?.allocate(length) ?? new Uint8Array(length);
    larger.set(this.#head.subarray(this.#headStart, this.#headEnd));
    if (this.#head !== emptyBytes) this.#memory?.free(this.#head);
    this.#headEnd -= this.#headStart;
    this.#headStart = 0;
    this.#head = larger;
  }

  /** Releases the buffer, so that an idle queue uses no memory. */
  #dropHead(): void {
    if (this.#memory && this.#head !== emptyBytes) this.#spent = this.#head;
    this.#head = emptyBytes;
    this.#headStart = 0;
    this.#headEnd = 0;
  }
}
