import { isOpenEnd, type Permission } from '@quorate/protocol';
import { keyAfter } from '@quorate/protocol/conventions';
import { ReversedRanges } from './reversed-ranges.ts';

/** A range of keys from `start` up to but not including `end`. If `end` is undefined, it has no upper bound. */
interface KeyRange {
  readonly start: Uint8Array;
  readonly end: Uint8Array | undefined;
}

const compare = Buffer.compare;

/**
 * Whether a permission may be granted on a range. Valid are a single key, a range that is not empty, and everything
 * from a key on.
 */
export function isPermissionRange(key: Uint8Array, rangeEnd: Uint8Array): boolean {
  if (key.length === 0) return false;
  return rangeEnd.length === 0 || isOpenEnd(rangeEnd) || compare(key, rangeEnd) < 0;
}

/**
 * The keys that several permissions cover together. Ranges that overlap or touch are merged when the set is created, so
 * a check needs only one binary search and no memory.
 */
export class KeyRanges {
  /** Sorted by start, with a gap between any two. */
  readonly #ranges: readonly KeyRange[];
  readonly #granted: readonly KeyRange[];
  #reversed: ReversedRanges | undefined;

  constructor(permissions: readonly Permission[]) {
    this.#granted = permissions.map(({ key, rangeEnd }) => rangeOf(key, rangeEnd));
    this.#ranges = merge(this.#granted);
  }

  /** In order, with a gap between any two. */
  get all(): readonly KeyRange[] {
    return this.#ranges;
  }

  /**
   * Whether all keys of a range are in the set. `rangeEnd` is as in a RangeRequest: empty for a single key, one zero
   * byte for everything from the key on. For a range that ends before it starts, see `ReversedRanges`.
   */
  covers(key: Uint8Array, rangeEnd: Uint8Array): boolean {
    if (rangeEnd.length > 0 && !isOpenEnd(rangeEnd) && compare(rangeEnd, key) < 0) {
      this.#reversed ??= new ReversedRanges(this.#granted);
      return this.#reversed.covers(key, rangeEnd);
    }
    const range = this.#startingBefore(key);
    if (range === undefined) return false;
    const { end } = range;
    if (end === undefined) return true;
    if (compare(key, end) >= 0) return false;
    if (rangeEnd.length === 0) return true;
    return !isOpenEnd(rangeEnd) && compare(rangeEnd, end) <= 0;
  }

  /** The last range that starts at or before a key. */
  #startingBefore(key: Uint8Array): KeyRange | undefined {
    const ranges = this.#ranges;
    let low = 0;
    let high = ranges.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (compare((ranges[middle] as KeyRange).start, key) <= 0) low = middle + 1;
      else high = middle;
    }
    return ranges[low - 1];
  }
}

function rangeOf(key: Uint8Array, rangeEnd: Uint8Array): KeyRange {
  if (isOpenEnd(rangeEnd)) return { start: key, end: undefined };
  // The smallest key after `key` is `key` with a zero byte.
  return { start: key, end: rangeEnd.length === 0 ? keyAfter(key) : rangeEnd };
}

function merge(ranges: readonly KeyRange[]): KeyRange[] {
  const merged: KeyRange[] = [];
  for (const range of ranges.toSorted((a, b) => compare(a.start, b.start))) {
    const last = merged.at(-1);
    if (last === undefined || (last.end !== undefined && compare(last.end, range.start) < 0)) merged.push(range);
    else merged[merged.length - 1] = { start: last.start, end: laterEnd(last.end, range.end) };
  }
  return merged;
}

function laterEnd(a: Uint8Array | undefined, b: Uint8Array | undefined): Uint8Array | undefined {
  if (a === undefined || b === undefined) return undefined;
  return compare(a, b) >= 0 ? a : b;
}
