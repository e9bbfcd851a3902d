import { crc32c } from '@quorate/crc32c';

/** Keys are copied into blocks of this many bytes. A longer key gets a block of its own. */
const blockBytes = 256 * 1024;
/** A table doubles when this share of its slots is taken. */
const loadMax = 0.7;
/** The hash's top bits choose one of several tables, so that doubling one stays a short step with millions of keys. */
const tableBits = 8;
const slotsMin = 4;

// The words of a slot: the key's hash, its block counted from 1 (0 in a free slot), and its position there.
const hashWord = 0;
const blockWord = 1;
const startWord = 2;
const endWord = 3;
const slotWords = 4;

/**
 * A set of keys, as hash tables with linear probing. With millions of keys, a `Set` of strings takes longer than all
 * the rest of a restore.
 */
export class KeySet {
  readonly #tables = Array.from({ length: 2 ** tableBits }, () => ({ words: new Int32Array(0), size: 0 }));
  readonly #blocks: Uint8Array[] = [];
  #block = new Uint8Array(0);
  #usedBytes = 0;

  /** Keeps a copy of the key from `start` up to `end`. Returns false if the set has it already. */
  add(bytes: Uint8Array, start = 0, end: number = bytes.length): boolean {
    const hash = crc32c(bytes, 0, start, end) | 0;
    const table = this.#tables[hash >>> (32 - tableBits)] as { words: Int32Array; size: number };
    if (table.size * slotWords >= loadMax * table.words.length) table.words = doubled(table.words);
    const { words } = table;
    const mask = words.length - 1;
    let at = (hash * slotWords) & mask;
    for (; words[at + blockWord] !== 0; at = (at + slotWords) & mask) {
      if (words[at + hashWord] === hash && this.#isAt(words, at, bytes.subarray(start, end))) return false;
    }
    if (this.#usedBytes + end - start >= this.#block.length) {
      this.#block = new Uint8Array(Math.max(blockBytes, end - start));
      this.#blocks.push(this.#block);
      this.#usedBytes = 0;
    }
    words[at + hashWord] = hash;
    words[at + blockWord] = this.#blocks.length;
    words[at + startWord] = this.#usedBytes;
    this.#usedBytes += Buffer.prototype.copy.call(bytes, this.#block, this.#usedBytes, start, end);
    words[at + endWord] = this.#usedBytes;
    table.size++;
    return true;
  }

  #isAt(words: Int32Array, at: number, key: Uint8Array): boolean {
    const block = this.#blocks[(words[at + blockWord] as number) - 1] as Uint8Array;
    return Buffer.compare(block.subarray(words[at + startWord], words[at + endWord]), key) === 0;
  }
}

function doubled(old: Int32Array): Int32Array {
  const words = new Int32Array(Math.max(slotsMin * slotWords, 2 * old.length));
  const mask = words.length - 1;
  for (let from = 0; from < old.length; from += slotWords) {
    if (old[from + blockWord] === 0) continue;
    let at = ((old[from + hashWord] as number) * slotWords) & mask;
    while (words[at + blockWord] !== 0) at = (at + slotWords) & mask;
    for (let word = 0; word < slotWords; word++) words[at + word] = old[from + word] as number;
  }
  return words;
}
