/** A block is full from this length on, in bytes: compressing one takes a few milliseconds. */
export const blockBytes: number = 1024 * 1024;

/** Memory of blocks that nobody reads any more. Using it again saves a busy member garbage collections. */
export class SpareBlocks {
  readonly #buffers: ArrayBufferLike[] = [];
  readonly #bytesMax: number;

  constructor(bytesMax: number) {
    this.#bytesMax = bytesMax;
  }

  /** Memory for a block of at least this length. It is not zeroed. */
  take(lengthMin: number): Uint8Array {
    const spare = lengthMin <= blockBytes ? this.#buffers.pop() : undefined;
    return new Uint8Array(spare ?? Buffer.allocUnsafeSlow(Math.max(blockBytes, lengthMin)).buffer);
  }

  /** The block will be overwritten. */
  add({ buffer }: Uint8Array): void {
    const hasRoom = (this.#buffers.length + 1) * blockBytes <= this.#bytesMax;
    if (hasRoom && buffer.byteLength === blockBytes) this.#buffers.push(buffer);
  }
}
