import { knob } from '@quorate/ports';
import type { Computation } from '@quorate/scheduler';
import type { KeyEntries } from './key-entries.ts';

/** Up to this size, a group is sorted by insertion, which takes less time than a call of the engine's sort. */
const insertionMax = 12;

/** Entries sorted per slice, which takes a few milliseconds. */
export const indexSortEntries = knob('indexSortEntries', 20_000, 4);

/** A part of the entries, whose keys are the same up to a word. */
interface Group {
  readonly from: number;
  readonly to: number;
  readonly word: number;
}

/**
 * Sorts entries by key. Entries with the same key stay in the order in which they were given, and all but the first of
 * them become negative.
 *
 * Each pass orders a group by the next four bytes in which its keys differ, and groups that are still equal get another
 * pass. For the engine's native sort, these bytes are the upper half of a 64-bit number, and the entry's position the
 * lower half. It visits no keys, so this is several times as fast as sorting with a comparison. That sort cannot
 * pause, so a group that is too large for one slice gets a radix sort.
 */
export function* sortByKey(keys: KeyEntries, entries: Int32Array): Computation<void> {
  const sorting = new Sorting(keys, entries);
  let sorted = 0;
  for (let group = sorting.groups.pop(); group !== undefined; group = sorting.groups.pop()) {
    const length = group.to - group.from;
    sorting.begin(group);
    if (length > indexSortEntries.max) yield* sorting.inSlices(length);
    else sorting.atOnce(length);
    sorted += length;
    if (sorted >= indexSortEntries.max) {
      yield;
      sorted = 0;
    }
  }
}

/** Calls `step` for consecutive parts of the positions up to `length`, and pauses after each. */
function* inParts(length: number, step: (from: number, to: number) => void): Computation<void> {
  for (let from = 0; from < length; from += indexSortEntries.max) {
    step(from, Math.min(length, from + indexSortEntries.max));
    yield;
  }
}

/** Sorts one group at a time. Each step handles the positions from one up to another, counted within the group. */
class Sorting {
  /** What remains to be sorted. */
  readonly groups: Group[];
  readonly #keys: KeyEntries;
  readonly #entries: Int32Array;
  readonly #before: Int32Array;
  /** Pairs: the position of an entry in the group, and four bytes of its key. */
  readonly #words: Uint32Array<ArrayBuffer>;
  readonly #numbers: BigUint64Array<ArrayBuffer>;
  #spareWords: Uint32Array | undefined;
  /** Where the group begins among all entries. */
  #offset = 0;
  /** The first word in which not all keys of the group are the same, or after which one of them ends. */
  #word = 0;
  /** Up to this word, they are known to be the same. */
  #wordMin = 0;
  #isAnyKeyLeft = false;
  /** Where the pairs with the same four bytes as the current one begin. */
  #sameFrom = 0;

  constructor(keys: KeyEntries, entries: Int32Array) {
    this.groups = entries.length > 1 ? [{ from: 0, to: entries.length, word: 0 }] : [];
    this.#keys = keys;
    this.#entries = entries;
    this.#before = new Int32Array(entries.length);
    this.#words = new Uint32Array(entries.length * 2);
    this.#numbers = new BigUint64Array(this.#words.buffer);
  }

  begin({ from, word }: Group): void {
    this.#offset = from;
    this.#wordMin = word;
    this.#word = Math.max(word, (this.#keys.keyBytes(this.#entries[from] as number) + 3) >>> 2);
    this.#isAnyKeyLeft = false;
    this.#sameFrom = 0;
  }

  atOnce(length: number): void {
    this.#findDifference(0, length);
    this.#takeWords(0, length);
    if (!this.#isAnyKeyLeft) this.#takeLengths(0, length);
    this.#sort(length);
    this.#reorder(0, length, length);
  }

  *inSlices(length: number): Computation<void> {
    yield* inParts(length, (from, to) => this.#findDifference(from, to));
    yield* inParts(length, (from, to) => this.#takeWords(from, to));
    if (!this.#isAnyKeyLeft) yield* inParts(length, (from, to) => this.#takeLengths(from, to));
    this.#spareWords ??= new Uint32Array(this.#words.length);
    for (const shift of [0, 16]) {
      yield* sortByByte(this.#words, this.#spareWords, length, shift);
      yield* sortByByte(this.#spareWords, this.#words, length, shift + 8);
    }
    yield* inParts(length, (from, to) => this.#reorder(from, to, length));
  }

  #findDifference(from: number, to: number): void {
    const first = this.#entries[this.#offset] as number;
    for (let at = from; at < to && this.#word > this.#wordMin; at++) {
      const entry = this.#entries[this.#offset + at] as number;
      this.#word = this.#keys.commonWords(first, entry, this.#wordMin, this.#word);
    }
  }

  #takeWords(from: number, to: number): void {
    for (let at = from; at < to; at++) {
      const entry = this.#entries[this.#offset + at] as number;
      this.#before[at] = entry;
      this.#words[at * 2] = at;
      this.#words[at * 2 + 1] = this.#keys.orderedWord(entry, this.#word);
      this.#isAnyKeyLeft ||= this.#keys.keyBytes(entry) > this.#word * 4;
    }
  }

  /** Keys that have all ended can still differ in the number of zeros at their end. */
  #takeLengths(from: number, to: number): void {
    for (let at = from; at < to; at++) this.#words[at * 2 + 1] = this.#keys.keyBytes(this.#before[at] as number);
  }

  #sort(length: number): void {
    if (length > insertionMax) {
      this.#numbers.subarray(0, length).sort();
      return;
    }
    const words = this.#words;
    for (let end = 2; end < length * 2; end += 2) {
      const position = words[end] as number;
      const key = words[end + 1] as number;
      let at = end;
      for (; at > 0 && (words[at - 1] as number) > key; at -= 2) {
        words[at] = words[at - 2] as number;
        words[at + 1] = words[at - 1] as number;
      }
      words[at] = position;
      words[at + 1] = key;
    }
  }

  /** Puts the entries into the order of the pairs. Those with the same four bytes become a group, or are equal. */
  #reorder(from: number, to: number, length: number): void {
    const words = this.#words;
    const offset = this.#offset;
    for (let at = from; at < to; at++) {
      const entry = this.#before[words[at * 2] as number] as number;
      const start = this.#sameFrom;
      this.#entries[offset + at] = at > start && !this.#isAnyKeyLeft ? -entry : entry;
      if (at + 1 < length && words[at * 2 + 3] === words[at * 2 + 1]) continue;
      if (at > start && this.#isAnyKeyLeft) {
        this.groups.push({ from: offset + start, to: offset + at + 1, word: this.#word + 1 });
      }
      this.#sameFrom = at + 1;
    }
  }
}

/** Copies pairs in the order of one byte of their second word. Pairs with the same byte keep their order. */
function* sortByByte(source: Uint32Array, target: Uint32Array, length: number, shift: number): Computation<void> {
  const next = new Uint32Array(257);
  yield* inParts(length, (from, to) => {
    for (let at = from; at < to; at++) (next[(((source[at * 2 + 1] as number) >>> shift) & 0xff) + 1] as number)++;
  });
  for (let byte = 1; byte < 256; byte++) (next[byte] as number) += next[byte - 1] as number;
  yield* inParts(length, (from, to) => {
    for (let at = from; at < to; at++) {
      const word = source[at * 2 + 1] as number;
      const place = (next[(word >>> shift) & 0xff] as number)++;
      target[place * 2] = source[at * 2] as number;
      target[place * 2 + 1] = word;
    }
  });
}
