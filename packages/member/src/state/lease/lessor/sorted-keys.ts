import { knob } from '@quorate/ports';

/** A change moves or copies up to a chunk, which takes about a kilobyte. */
const chunkKeys = knob('leaseChunkKeys', 128, 2);

/** Consecutive keys, at least one. */
export type KeyChunk = readonly string[];

/**
 * A set of keys in order, as strings with one character per byte. Listing them needs no sorting. A snapshot shares the
 * chunks, which are copied when they change.
 */
export class SortedKeys {
  #chunks: string[][] = [];
  /** The chunks that no snapshot has. Undefined before the first snapshot. */
  #unshared: WeakSet<KeyChunk> | undefined;
  size = 0;

  snapshot(): KeyChunk[] {
    this.#unshared = new WeakSet();
    return this.#chunks.slice();
  }

  has(key: string): boolean {
    const chunk = this.#chunks[this.#chunkIndex(key)] ?? [];
    return chunk[indexIn(chunk, key)] === key;
  }

  /** Returns whether the key is new. */
  add(key: string): boolean {
    const at = this.#chunkIndex(key);
    const chunk = this.#chunks[at];
    if (chunk === undefined) this.#chunks = [[key]];
    else {
      const index = indexIn(chunk, key);
      if (chunk[index] === key) return false;
      const grown = this.#writable(at);
      grown.splice(index, 0, key);
      const half = grown.length >> 1;
      if (grown.length > chunkKeys.max) this.#chunks.splice(at, 1, grown.slice(0, half), grown.slice(half));
    }
    this.size++;
    return true;
  }

  delete(key: string): void {
    const at = this.#chunkIndex(key);
    const chunk = this.#chunks[at] ?? [];
    const index = indexIn(chunk, key);
    if (chunk[index] !== key) return;
    if (chunk.length === 1) this.#chunks.splice(at, 1);
    else this.#writable(at).splice(index, 1);
    this.size--;
  }

  #writable(at: number): string[] {
    const chunk = this.#chunks[at] as string[];
    if (this.#unshared?.has(chunk) !== false) return chunk;
    const copy = chunk.slice();
    this.#chunks[at] = copy;
    this.#unshared.add(copy);
    return copy;
  }

  /** The last chunk that does not begin after the key, or else the first. */
  #chunkIndex(key: string): number {
    let [low, high] = [0, this.#chunks.length - 1];
    while (low < high) {
      const middle = (low + high + 1) >> 1;
      if ((this.#chunks[middle]?.[0] as string) <= key) low = middle;
      else high = middle - 1;
    }
    return low;
  }
}

/** Where the key is or belongs. */
function indexIn(chunk: KeyChunk, key: string): number {
  let [low, high] = [0, chunk.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((chunk[middle] as string) < key) low = middle + 1;
    else high = middle;
  }
  return low;
}
