import { emptyBytes, type KeyUsage } from '@quorate/protocol';
import { prefixLength, startsWith } from '@quorate/protocol/internal';
import type { KeyEntries } from '../tree-index/key-entries.ts';
import type { TreeIndex } from '../tree-index/tree-index.ts';
import { storedBytes, storedBytesAt } from './stored-bytes.ts';
import { Largest, Tally } from './tally.ts';
import { type KeySpan, spanOfPrefix, visitInSlices } from './visit-in-slices.ts';

/** The length of each list, by default and at most. */
const limitDefault = 10;
const limitMax = 100;

/** Prefixes of the second level below each of the first. They point the way, and the next query goes on from there. */
const secondLevelMax = 3;

/** Which keys to add up, and how. */
export interface UsageQuery {
  /** Default: all keys. */
  readonly prefix?: Uint8Array;
  /** Counts only keys in these ranges, which are in order and do not overlap. */
  readonly within?: readonly KeySpan[] | undefined;
  /** The length of each list. Default: 10, at most 100. */
  readonly limit?: number;
  /** The byte that separates the levels in a key. Default: `/`. */
  readonly separator?: number | undefined;
  /** Versions after this revision count as growth. */
  readonly growthSince?: number | undefined;
}

/** What keys take in the database at a revision. The service `quoratepb.Usage` describes the fields. */
export interface CountedUsage {
  readonly revision: number;
  readonly total: KeyUsage;
  readonly largestKeys: KeyUsage[];
  readonly rewrittenKeys: KeyUsage[];
}

/**
 * Adds up the versions up to `revision` by prefix, in slices. The index has all sizes, so nothing is read from the
 * database. It also has the keys in order, so a prefix is complete when the next one begins, and only the largest are
 * kept. The caller must keep compactions beyond `revision` away.
 */
export function* countUsage(index: TreeIndex, revision: number, query: UsageQuery): Generator<void, CountedUsage> {
  const { prefix = emptyBytes, within = [{ start: emptyBytes, end: undefined }], growthSince = revision } = query;
  const { entries } = index;
  const limit = query.limit !== undefined && query.limit > 0 ? Math.min(query.limit, limitMax) : limitDefault;
  const top = new Level(entries, query.separator, [limit, secondLevelMax]);
  top.begin(prefix, 0, prefix.length);
  const largest = new Largest(limit);
  const rewritten = new Largest(limit);
  const key = new Tally();
  const count = (entry: number) => {
    measure(entries, entry, revision, growthSince, key);
    if (key.versions === 0) return;
    if (largest.takes(key.liveBytes)) largest.add(key.liveBytes, key.toUsage(entries.key(entry)));
    if (rewritten.takes(key.historyBytes)) rewritten.add(key.historyBytes, key.toUsage(entries.key(entry)));
    const start = entries.keyStart(entry);
    top.add(entries.keyMemory(entry), start, start + entries.keyBytes(entry), key);
  };
  const wanted = spanOfPrefix(prefix);
  for (const span of within) yield* visitInSlices(index, overlapOf(wanted, span), count);
  return { revision, total: top.finish(), largestKeys: largest.items, rewrittenKeys: rewritten.items };
}

/** Sets `key` to what one key takes at a revision. */
function measure(entries: KeyEntries, entry: number, revision: number, growthSince: number, key: Tally): void {
  key.clear();
  const last = entries.positionAt(entry, revision);
  if (last < 0) return;
  const lastBytes = storedBytesAt(entries, entry, last);
  const lastRevision = entries.mainAt(entry, last);
  key.versions = entries.isTombstoneAt(entry, 0) ? last : last + 1;
  key.historyBytes = storedBytes(entries, entry, 0, last);
  if (lastRevision > growthSince) {
    key.growthBytes = storedBytes(entries, entry, entries.positionAt(entry, growthSince) + 1, last + 1);
  }
  if (entries.isTombstoneAt(entry, last)) {
    key.historyBytes += lastBytes;
    return;
  }
  key.keys = 1;
  key.liveBytes = lastBytes;
  key.heaviest = key.newest = entry;
  key.heaviestBytes = key.bytes;
  key.newestRevision = lastRevision;
}

/** The result ends before it starts if they have no key in common. */
function overlapOf(one: KeySpan, other: KeySpan): KeySpan {
  const endsFirst = other.end === undefined || (one.end !== undefined && Buffer.compare(one.end, other.end) < 0);
  return {
    start: Buffer.compare(one.start, other.start) > 0 ? one.start : other.start,
    end: endsFirst ? one.end : other.end,
  };
}

/** The prefix that is being counted at one level, with the largest of the finished ones below it. */
class Level {
  readonly #entries: KeyEntries;
  readonly #separator: number | undefined;
  readonly #lengthsMax: readonly number[];
  /**
   * The unfinished prefixes below, followed by spare ones. There are several if one includes another, as `/registry/`
   * (for `/registry/health`) includes `/registry/pods/`.
   */
  readonly #below: Level[] = [];
  #openCount = 0;
  readonly #all = new Tally();
  /** The keys that have no further level. */
  readonly #direct = new Tally();
  #name = new Uint8Array(0);
  #nameBytes = 0;
  #largest: Largest | undefined;
  #prefixCount = 0;

  /** `lengthsMax`: how many prefixes to list at each level below this one. */
  constructor(entries: KeyEntries, separator: number | undefined, lengthsMax: readonly number[]) {
    this.#entries = entries;
    this.#separator = separator;
    this.#lengthsMax = lengthsMax;
  }

  /** Starts over with the prefix of `length` bytes at `start`. */
  begin(bytes: Uint8Array, start: number, length: number): void {
    if (length > this.#name.length) this.#name = new Uint8Array(2 * length);
    for (let at = 0; at < length; at++) this.#name[at] = bytes[start + at] as number;
    this.#nameBytes = length;
    this.#all.clear();
    this.#direct.clear();
    this.#largest = undefined;
    this.#prefixCount = 0;
    this.#openCount = 0;
  }

  /** Adds a key with this prefix. */
  add(bytes: Uint8Array, start: number, end: number, key: Tally): void {
    this.#all.add(key);
    if (this.#lengthsMax.length === 0) return;
    const length = prefixLength(bytes, start, end, this.#nameBytes, this.#separator);
    if (length === 0) this.#direct.add(key);
    else this.#levelBelow(bytes, start, end, length).add(bytes, start, end, key);
  }

  /** Finishes the prefixes that a key is beyond, and returns the one with its first `length` bytes. */
  #levelBelow(bytes: Uint8Array, start: number, end: number, length: number): Level {
    for (let at = this.#openCount - 1; at >= 0; at--) {
      const open = this.#below[at] as Level;
      if (!startsWith(bytes, start, end, open.#name, open.#nameBytes)) this.#closeBelow(at);
      else if (open.#nameBytes === length) return open;
    }
    const level = this.#below[this.#openCount] ?? new Level(this.#entries, this.#separator, this.#lengthsMax.slice(1));
    this.#below[this.#openCount++] = level;
    level.begin(bytes, start, length);
    return level;
  }

  finish(): KeyUsage {
    while (this.#openCount > 0) this.#closeBelow(0);
    const name = this.#name.slice(0, this.#nameBytes);
    // Keys without a further level get a row only beside others, or it would repeat this one.
    if (this.#largest !== undefined && this.#direct.versions > 0) {
      this.#prefixCount++;
      this.#largest.add(this.#direct.bytes, this.#usageOf(this.#direct, name));
    }
    return { ...this.#usageOf(this.#all, name), prefixes: this.#largest?.items ?? [], prefixCount: this.#prefixCount };
  }

  #closeBelow(at: number): void {
    const below = this.#below[at] as Level;
    this.#below[at] = this.#below[--this.#openCount] as Level;
    this.#below[this.#openCount] = below;
    this.#prefixCount++;
    this.#largest ??= new Largest(this.#lengthsMax[0] as number);
    if (this.#largest.takes(below.#all.bytes)) this.#largest.add(below.#all.bytes, below.finish());
  }

  #usageOf(tally: Tally, name: Uint8Array): KeyUsage {
    // These keys exist at the revision, so no compaction has freed their entries.
    return { ...tally.toUsage(name), sampleKeys: tally.samples.map((entry) => this.#entries.key(entry)) };
  }
}
