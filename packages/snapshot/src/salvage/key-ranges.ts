/** From a key up to another, without that one. Keys are text with one character per byte. */
export interface KeyRange {
  readonly from: string;
  readonly to: string;
}

/** A set of keys. */
export class KeyRanges {
  /** In order, and neither overlapping nor touching. */
  readonly ranges: readonly KeyRange[];

  constructor(ranges: readonly KeyRange[] = []) {
    const merged: { from: string; to: string }[] = [];
    for (const { from, to } of ranges.toSorted((left, right) => compareText(left.from, right.from))) {
      const last = merged.at(-1);
      if (from >= to) continue;
      if (last === undefined || from > last.to) merged.push({ from, to });
      else if (to > last.to) last.to = to;
    }
    this.ranges = merged;
  }

  has(key: string): boolean {
    return this.overlaps({ from: key, to: `${key}\0` });
  }

  overlaps({ from, to }: KeyRange): boolean {
    let low = 0;
    for (let high = this.ranges.length; low < high;) {
      const middle = (low + high) >>> 1;
      if ((this.ranges[middle] as KeyRange).to <= from) low = middle + 1;
      else high = middle;
    }
    return (this.ranges[low]?.from ?? to) < to;
  }

  /** All other keys below `end`. */
  others(end: string): KeyRanges {
    const starts = ['', ...this.ranges.map(({ to }) => to)];
    return new KeyRanges(starts.map((from, index) => ({ from, to: lesser(this.ranges[index]?.from ?? end, end) })));
  }
}

export function compareText(left: string, right: string): number {
  return left < right ? -1 : Number(left > right);
}

export const lesser = (left: string, right: string): string => (left < right ? left : right);
export const greater = (left: string, right: string): string => (left > right ? left : right);
