import { createHash } from 'node:crypto';

/** The lengths of key and value, as 32 bits each, big-endian. */
const headBytes = 8;
/** A call of the hash costs as much as copying some kilobytes, so shorter pairs are collected first. */
const copiedBytesMax = 4096;
/** Small enough to stay in the processor's cache. */
const collectedBytesMax = 32 * 1024;

/** The SHA-256 of keys and values, each pair preceded by its two lengths. */
export class PairHash {
  readonly #hash = createHash('sha256');
  readonly #collected = new Uint8Array(collectedBytesMax);
  readonly #view = new DataView(this.#collected.buffer);
  #length = 0;

  /** Adds the key from `start` up to `valueStart`, and the value from there up to `end`. */
  add(bytes: Uint8Array, start: number, valueStart: number, end: number): void {
    if (this.#length + headBytes + copiedBytesMax > collectedBytesMax) this.#flush();
    this.#view.setUint32(this.#length, valueStart - start);
    this.#view.setUint32(this.#length + 4, end - valueStart);
    this.#length += headBytes;
    if (end - start <= copiedBytesMax) {
      // Unlike `set`, it needs no view of the source.
      this.#length += Buffer.prototype.copy.call(bytes, this.#collected, this.#length, start, end);
    } else {
      this.#flush();
      this.#hash.update(bytes.subarray(start, end));
    }
  }

  /** Adds text without a length. */
  addText(text: string): void {
    this.#flush();
    this.#hash.update(text);
  }

  /** Ends the hash, and returns it in hexadecimal. */
  hex(): string {
    this.#flush();
    return this.#hash.digest('hex');
  }

  #flush(): void {
    this.#hash.update(this.#collected.subarray(0, this.#length));
    this.#length = 0;
  }
}
