import { assert, knob } from '@quorate/ports';
import type { KeyEntries } from './key-entries.ts';
import type { Chunk, RecordMemory } from './record-memory.ts';

/** Entries in a list: few enough to shift on insertion, enough to keep a tree of such lists flat. */
export const indexNodeKeys = knob('indexNodeKeys', 64, 8);

/**
 * The entries of a tree's node, in key order. Beside each, it keeps the key's head: the four bytes after the prefix
 * that all its keys share. A search compares heads, which lie side by side, and looks at keys only where heads are
 * equal. Keys are scattered over memory, so each of them would be a miss in the processor's cache.
 *
 *     | head 0 … head 63 | entry 0 … entry 63 |
 */
export class KeyList {
  readonly #keys: KeyEntries;
  readonly #memory: RecordMemory;
  readonly #record: number;
  readonly #words: Int32Array;
  /** Positions in `#words`. */
  readonly #heads: number;
  readonly #entries: number;
  #length = 0;
  #prefixBytes = 0;

  constructor(keys: KeyEntries, memory: RecordMemory, sorted: ArrayLike<number>) {
    this.#keys = keys;
    this.#memory = memory;
    this.#record = memory.allocate(indexNodeKeys.max * 8);
    this.#words = (memory.chunks[this.#record >>> 12] as Chunk).words;
    this.#heads = (this.#record & 0xfff) * 4;
    this.#entries = this.#heads + indexNodeKeys.max;
    this.append(sorted);
  }

  get length(): number {
    return this.#length;
  }

  /** A view of the entries, valid until the list changes. */
  get all(): Int32Array {
    return this.#words.subarray(this.#entries, this.#entries + this.#length);
  }

  /** `index` must be below the length. */
  at(index: number): number {
    return this.#words[this.#entries + index] as number;
  }

  /**
   * The index of the sought key. If the list does not have it, the complement (`~`) of the index where it belongs. The
   * key is known to share `sharedBytes` with all keys here.
   */
  search(sharedBytes = 0): number {
    const length = this.#length;
    if (length === 0) return ~0;
    const keys = this.#keys;
    const order = sharedBytes >= this.#prefixBytes ? 0 : keys.comparePrefix(this.at(0), this.#prefixBytes);
    if (order !== 0) return order > 0 ? ~0 : ~length;
    const words = this.#words;
    const heads = this.#heads;
    const head = keys.soughtHead(this.#prefixBytes);
    // Reading in order is faster than bisecting: the processor fetches ahead.
    let from = 0;
    while (from + 8 <= length && (words[heads + from + 7] as number) < head) from += 8;
    while (from < length && (words[heads + from] as number) < head) from++;
    let to = from;
    while (to < length && words[heads + to] === head) to++;
    if (from === to) return ~from;
    keys.beginSearch();
    const index = keys.search(words, this.#entries + from, false, this.#entries + to) - this.#entries;
    return index < to && keys.isSought(this.at(index)) ? index : ~index;
  }

  /** Leading bytes that all keys between an entry and the one before it share. 0 if either is missing. */
  sharedBefore(index: number): number {
    if (index === 0 || index === this.#length) return 0;
    const lower = (this.#words[this.#heads + index - 1] as number) ^ 0x8000_0000;
    const upper = (this.#words[this.#heads + index] as number) ^ 0x8000_0000;
    let bytes = Math.clz32(lower ^ upper) >>> 3;
    // A zero may be padding after the end of the lower key.
    while (bytes > 0 && ((lower >>> (32 - bytes * 8)) & 0xff) === 0) bytes--;
    return this.#prefixBytes + bytes;
  }

  insert(index: number, entry: number): void {
    assert(this.#length < indexNodeKeys.max, 'a full node is split');
    const words = this.#words;
    const heads = this.#heads;
    const entries = this.#entries;
    for (let at = this.#length++; at > index; at--) {
      words[heads + at] = words[heads + at - 1] as number;
      words[entries + at] = words[entries + at - 1] as number;
    }
    words[entries + index] = entry;
    words[heads + index] = this.#keys.head(entry, this.#prefixBytes);
    if (index === 0 || index === this.#length - 1) this.#setHeads(this.#length);
  }

  /** Adds entries whose keys are above all others. */
  append(sorted: ArrayLike<number>): void {
    const from = this.#length;
    assert(from + sorted.length <= indexNodeKeys.max, 'the entries fit into one node');
    this.#words.set(sorted, this.#entries + from);
    this.#length += sorted.length;
    this.#setHeads(from);
  }

  /** Removes an entry and returns it. */
  remove(index: number): number {
    const entry = this.at(index);
    this.#words.copyWithin(this.#heads + index, this.#heads + index + 1, this.#heads + this.#length);
    this.#words.copyWithin(this.#entries + index, this.#entries + index + 1, this.#entries + this.#length);
    this.#length--;
    return entry;
  }

  /** Drops the entries from an index on. */
  truncate(index: number): void {
    this.#length = index;
    this.#setHeads(index);
  }

  /** Releases the memory of the list, but not that of its entries. */
  free(): void {
    this.#memory.free(this.#record);
  }

  /** Computes the heads from an index on, or all of them if the prefix has changed. */
  #setHeads(from: number): void {
    if (this.#length === 0) return;
    const prefixBytes = this.#keys.commonBytes(this.at(0), this.at(this.#length - 1));
    for (let index = prefixBytes === this.#prefixBytes ? from : 0; index < this.#length; index++) {
      this.#words[this.#heads + index] = this.#keys.head(this.at(index), prefixBytes);
    }
    this.#prefixBytes = prefixBytes;
  }
}
