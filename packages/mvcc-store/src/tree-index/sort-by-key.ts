import { knob } from '@quorate/ports';
import type { KeyEntries } from './key-entries.ts';

/** Up to this size, a group is sorted by insertion, which takes less time than a call of the engine's sort. */
const insertionMax = 12;

/** Entries sorted per slice, which takes a few milliseconds. */
const indexSortEntries = knob('indexSortEntries', 20_000, 4);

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
 * lower half. It visits no keys, so this is several times as fast as sorting with a comparison. Works in slices; the
 * longest one is the first sort, which takes about a tenth of a second for a million keys.
 */
export function* sortByKey(keys: KeyEntries, entries: Int32Array): Generator<void, void> {
  const pairs = new Pairs(entries.length);
  const groups: Group[] = [{ from: 0, to: entries.length, word: 0 }];
  let sorted = 0;
  for (let group = groups.pop(); group !== undefined; group = groups.pop()) {
    const { from, to } = group;
    const isLarge = to - from >= indexSortEntries.max;
    const word = firstDifference(keys, entries, group);
    if (isLarge) yield;
    const isEnd = !pairs.fill(keys, entries, from, to, word);
    if (isLarge) yield;
    pairs.sort(to - from);
    if (isLarge) yield;
    pairs.reorder(entries, from, to);
    sorted += to - from;
    if (sorted >= indexSortEntries.max) {
      yield;
      sorted = 0;
    }
    for (let start = 0, end = 1; end <= to - from; end++) {
      const isSame = end < to - from && pairs.key(end) === pairs.key(start);
      if (isSame && isEnd) entries[from + end] = -(entries[from + end] as number);
      if (isSame) continue;
      if (end - start > 1 && !isEnd) groups.push({ from: from + start, to: from + end, word: word + 1 });
      start = end;
    }
  }
}

/** The first word in which not all keys of a group are the same, or after which one of them ends. */
function firstDifference(keys: KeyEntries, entries: Int32Array, { from, to, word }: Group): number {
  if (to - from < 2) return word;
  const first = entries[from] as number;
  let common = (keys.keyBytes(first) + 3) >>> 2;
  for (let at = from + 1; at < to && common > word; at++) {
    common = Math.min(common, keys.commonWords(first, entries[at] as number, word, common));
  }
  return Math.max(word, common);
}

/** Numbers of 64 bits: four bytes of a key, then the position of its entry in the group. */
class Pairs {
  readonly #words: Uint32Array<ArrayBuffer>;
  readonly #numbers: BigUint64Array<ArrayBuffer>;
  readonly #before: Int32Array;

  constructor(length: number) {
    this.#words = new Uint32Array(length * 2);
    this.#numbers = new BigUint64Array(this.#words.buffer);
    this.#before = new Int32Array(length);
  }

  key(at: number): number {
    return this.#words[at * 2 + 1] as number;
  }

  /** Takes a word of every key in a group. If all keys have ended, takes their lengths and returns false. */
  fill(keys: KeyEntries, entries: Int32Array, from: number, to: number, word: number): boolean {
    let isAnyLeft = false;
    for (let at = from, pair = 0; at < to; at++, pair += 2) {
      const entry = entries[at] as number;
      this.#words[pair] = at - from;
      this.#words[pair + 1] = keys.orderedWord(entry, word);
      isAnyLeft ||= keys.keyBytes(entry) > word * 4;
    }
    for (let at = from; at < to && !isAnyLeft; at++) {
      this.#words[(at - from) * 2 + 1] = keys.keyBytes(entries[at] as number);
    }
    return isAnyLeft;
  }

  sort(length: number): void {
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

  /** Puts the entries of a group into the order of the pairs. */
  reorder(entries: Int32Array, from: number, to: number): void {
    const before = this.#before;
    for (let at = from; at < to; at++) before[at - from] = entries[at] as number;
    for (let at = from; at < to; at++) {
      entries[at] = before[this.#words[(at - from) * 2] as number] as number;
    }
  }
}
