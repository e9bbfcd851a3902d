import type { KeyUsage } from '@quorate/protocol';
import { prefixLength, startsWith } from '@quorate/protocol/conventions';
import type { KeyEntries } from '../tree-index/key-entries.ts';
import { Largest, Tally } from './tally.ts';

const slash = 0x2f;

/** The prefixes with the most keys are listed too, however small: this many for each of the largest. */
const mostKeysShare = 0.25;

/** Adds up keys, which come in order, by their prefixes. */
export class PrefixLevels {
  readonly #entries: KeyEntries;
  readonly #separator: number;
  readonly #top: Level;
  /** The previous key and where it was counted; 0 for none. */
  #previous = 0;
  #level: Level;

  /** All keys begin with `prefix`. `lengthsMax`: how many prefixes to list at each level below it. */
  constructor(entries: KeyEntries, prefix: Uint8Array, separator: number | undefined, lengthsMax: readonly number[]) {
    this.#entries = entries;
    this.#separator = separator ?? slash;
    this.#top = this.#level = new Level(this.#separator, lengthsMax);
    this.#top.begin(prefix, 0, prefix.length);
  }

  add(entry: number, key: Tally): void {
    const entries = this.#entries;
    if (!this.#isBesidePrevious(entry)) {
      const start = entries.keyStart(entry);
      this.#level = this.#top.levelOf(entries.keyMemory(entry), start, start + entries.keyBytes(entry));
    }
    this.#level.own.add(key);
    this.#previous = entry;
  }

  /** Call it before the index changes. */
  forgetPrevious(): void {
    this.#previous = 0;
  }

  finish(): KeyUsage {
    this.#top.close();
    return this.#top.toUsage(this.#entries);
  }

  /** Whether a key is counted in the same level as the previous one. Most are, and this tells it faster. */
  #isBesidePrevious(entry: number): boolean {
    if (this.#previous === 0) return false;
    const entries = this.#entries;
    const common = entries.commonBytes(this.#previous, entry);
    if (common < this.#level.nameBytes) return false;
    if (this.#level.isLast) return true;
    const bytes = entries.keyMemory(entry);
    const start = entries.keyStart(entry);
    const end = start + entries.keyBytes(entry);
    for (let at = start + common; at < end; at++) if (bytes[at] === this.#separator) return false;
    return true;
  }
}

/** A prefix, with the largest of the finished ones below it. Levels are reused: there can be a million prefixes. */
class Level {
  /** Whether further levels are not told apart. */
  readonly isLast: boolean;
  /** The keys that are in no prefix below. */
  readonly own = new Tally();
  nameBytes = 0;
  #name = new Uint8Array(0);
  /** The keys of the finished prefixes below, and at the end all keys. */
  readonly #all = new Tally();
  readonly #separator: number;
  readonly #lengthsMax: readonly number[];
  readonly #mostKeysMax: number;
  readonly #largest: Largest<Level>;
  readonly #mostKeys: Largest<Level>;
  /** How many hold this level: the two lists of the level above, and whoever is closing it. */
  #holders = 0;
  /**
   * The unfinished prefixes below. There are several if one includes another, as `/registry/` (for `/registry/health`)
   * includes `/registry/pods/`.
   */
  readonly #open: Level[] = [];
  readonly #spare: Level[] = [];
  #prefixCount = 0;

  /** `lengthsMax`: how many prefixes to list at each level below this one. */
  constructor(separator: number, lengthsMax: readonly number[]) {
    this.#separator = separator;
    this.#lengthsMax = lengthsMax;
    const [lengthMax = 0] = lengthsMax;
    this.#mostKeysMax = Math.ceil(lengthMax * mostKeysShare);
    this.#mostKeys = new Largest(this.#mostKeysMax);
    // With enough to list all, in case only one would be left out.
    this.#largest = new Largest(lengthMax + this.#mostKeysMax + 1);
    this.isLast = lengthsMax.length === 0;
  }

  /** Starts over with the prefix of `length` bytes at `start`. */
  begin(bytes: Uint8Array, start: number, length: number): void {
    if (length > this.#name.length) this.#name = new Uint8Array(2 * length);
    const name = this.#name;
    for (let at = 0; at < length; at++) name[at] = bytes[start + at] as number;
    this.nameBytes = length;
    this.#all.clear();
    this.own.clear();
    this.#prefixCount = 0;
    while (this.#largest.items.length > 0) this.#release(this.#largest.pop());
    while (this.#mostKeys.items.length > 0) this.#release(this.#mostKeys.pop());
  }

  /** Finds the level in which a key with this prefix is counted, and opens it if necessary. */
  levelOf(bytes: Uint8Array, start: number, end: number): Level {
    if (this.isLast) return this;
    const length = prefixLength(bytes, start, end, this.nameBytes, this.#separator);
    return length === 0 ? this : this.#levelBelow(bytes, start, end, length).levelOf(bytes, start, end);
  }

  /** Completes the sums. */
  close(): void {
    while (this.#open.length > 0) this.#closeBelow(this.#open.length - 1);
    this.#all.add(this.own);
  }

  /** Call it after `close`. */
  toUsage(entries: KeyEntries): KeyUsage {
    const name = this.#name.slice(0, this.nameBytes);
    // The samples exist at the counted revision, so no compaction has freed their entries.
    const usageOf = (tally: Tally) => ({
      ...tally.toUsage(name),
      sampleKeys: tally.samples.map((entry) => entries.key(entry)),
    });
    const prefixes = [...new Set([...this.#largest.items, ...this.#mostKeys.items])].map((level) =>
      level.toUsage(entries),
    );
    // Keys without a further level get a row only beside others, or it would repeat this one.
    const hasOwnRow = prefixes.length > 0 && this.own.versions > 0;
    if (hasOwnRow) prefixes.push(usageOf(this.own));
    prefixes.sort((a, b) => b.liveBytes + b.historyBytes - a.liveBytes - a.historyBytes);
    const prefixCount = this.#prefixCount + Number(hasOwnRow);
    const mostKeys = prefixes.toSorted((a, b) => b.keys - a.keys).slice(0, this.#mostKeysMax);
    const listed = prefixes.filter((each, at) => at < (this.#lengthsMax[0] ?? 0) || mostKeys.includes(each));
    return { ...usageOf(this.#all), prefixes: listed.length === prefixCount - 1 ? prefixes : listed, prefixCount };
  }

  /** Finishes the prefixes that a key is beyond, and returns the one with its first `length` bytes. */
  #levelBelow(bytes: Uint8Array, start: number, end: number, length: number): Level {
    for (let at = this.#open.length - 1; at >= 0; at--) {
      const open = this.#open[at] as Level;
      if (!startsWith(bytes, start, end, open.#name, open.nameBytes)) this.#closeBelow(at);
      else if (open.nameBytes === length) return open;
    }
    const level = this.#spare.pop() ?? new Level(this.#separator, this.#lengthsMax.slice(1));
    level.begin(bytes, start, length);
    this.#open.push(level);
    return level;
  }

  #closeBelow(at: number): void {
    const below = this.#open[at] as Level;
    const last = this.#open.pop() as Level;
    if (last !== below) this.#open[at] = last;
    below.close();
    this.#all.add(below.#all);
    this.#prefixCount++;
    below.#holders = 1;
    this.#offer(this.#largest, below.#all.bytes, below);
    this.#offer(this.#mostKeys, below.#all.keys, below);
    this.#release(below);
  }

  #offer(list: Largest<Level>, size: number, below: Level): void {
    if (!list.takes(size)) return;
    below.#holders++;
    this.#release(list.add(size, below));
  }

  #release(below: Level | undefined): void {
    if (below !== undefined && --below.#holders === 0) this.#spare.push(below);
  }
}
