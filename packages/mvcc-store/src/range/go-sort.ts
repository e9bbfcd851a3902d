import { knob } from '@quorate/ports';
import { allAtOnce, type Computation } from '@quorate/scheduler';

/**
 * Sorts in place, and leaves equal items in the same order as Go's `sort.Sort`, which etcd's clients see when many keys
 * have the same version. It is pattern-defeating quicksort (Peters, arXiv:2106.05123) with the thresholds and choices
 * of Go's library, which determine the order of equal items.
 */
export function sortAsGoDoes<T>(items: T[], less: (a: T, b: T) => boolean): void {
  allAtOnce(sortInSlices(items, less));
}

/** An array, typed or not. */
interface Items<T> {
  readonly length: number;
  [index: number]: T;
}

/**
 * Does the same in slices of a millisecond. The items must not be touched until the generator has finished. With a
 * count, only that many items at the front are put in order, which is much faster if they are few.
 */
export function sortInSlices<T>(
  items: Items<T>,
  less: (a: T, b: T) => boolean,
  count: number = items.length,
): Computation<void> {
  return new QuickSort(items, less, count).sort(0, items.length, bitLength(items.length));
}

/** Comparisons per slice. Long values that begin alike take about a microsecond each. */
const sortSliceComparisons = knob('sortSliceComparisons', 500, 4);

/** Slices up to this length are sorted by insertion. */
const insertionMax = 12;
/** From this length on, the pivot is the median of three medians. */
const nintherMin = 50;
/** The most swaps that choosing such a pivot can take. If it takes them all, the slice is probably descending. */
const swapsMax = 12;
/** Number of items moved in a slice that looks sorted, before it is partitioned after all. */
const repairsMax = 5;
/** Shorter slices are not repaired. */
const repairMin = 50;

class QuickSort<T> {
  readonly #items: Items<T>;
  readonly #less: (a: T, b: T) => boolean;
  readonly #count: number;
  #swaps = 0;
  #comparisons = 0;

  constructor(items: Items<T>, less: (a: T, b: T) => boolean, count: number) {
    this.#items = items;
    this.#less = less;
    this.#count = count;
  }

  /** Sorts [from, to). Falls back to heap sort after `badMax` unbalanced partitions. */
  *sort(from: number, to: number, badMax: number): Computation<void> {
    let wasBalanced = true;
    let wasPartitioned = true;
    for (;;) {
      if (from >= this.#count) return;
      const length = to - from;
      if (length <= insertionMax || badMax === 0) break;
      if (!wasBalanced) {
        this.#scatter(from, to);
        badMax--;
      }
      let pivot = this.#choosePivot(from, to);
      let looksSorted = this.#swaps === 0;
      if (this.#swaps === swapsMax) {
        this.#reverse(from, to);
        pivot = to - 1 - (pivot - from);
        looksSorted = true;
      }
      if (wasBalanced && wasPartitioned && looksSorted && (yield* this.#repair(from, to))) return;
      if (from > 0 && !this.#isLess(from - 1, pivot)) {
        from = yield* this.#partitionEqual(from, to, pivot);
        continue;
      }
      const { middle, wasDone } = yield* this.#partition(from, to, pivot);
      wasPartitioned = wasDone;
      const [left, right] = [middle - from, to - middle];
      wasBalanced = Math.min(left, right) >= Math.floor(length / 8);
      if (left < right) {
        yield* this.sort(from, middle, badMax);
        from = middle + 1;
      } else {
        yield* this.sort(middle + 1, to, badMax);
        to = middle;
      }
    }
    if (to - from <= insertionMax) this.#insertionSort(from, to);
    else yield* this.#heapSort(from, to);
    if (this.#endsSlice()) yield;
  }

  /** Whether the slice is over; begins the next one. */
  #endsSlice(): boolean {
    if (this.#comparisons < sortSliceComparisons.max) return false;
    this.#comparisons = 0;
    return true;
  }

  #isLess(a: number, b: number): boolean {
    this.#comparisons++;
    return this.#less(this.#items[a] as T, this.#items[b] as T);
  }

  #swap(a: number, b: number): void {
    const item = this.#items[a] as T;
    this.#items[a] = this.#items[b] as T;
    this.#items[b] = item;
  }

  #insertionSort(from: number, to: number): void {
    for (let i = from + 1; i < to; i++) {
      for (let j = i; j > from && this.#isLess(j, j - 1); j--) this.#swap(j, j - 1);
    }
  }

  *#heapSort(from: number, to: number): Computation<void> {
    const length = to - from;
    for (let root = (length - 1) >> 1; root >= 0; root--) {
      this.#siftDown(root, length, from);
      if (this.#endsSlice()) yield;
    }
    for (let last = length - 1; last >= 0; last--) {
      this.#swap(from, from + last);
      this.#siftDown(0, last, from);
      if (this.#endsSlice()) yield;
    }
  }

  #siftDown(start: number, length: number, from: number): void {
    let root = start;
    for (let child = 2 * root + 1; child < length; child = 2 * root + 1) {
      if (child + 1 < length && this.#isLess(from + child, from + child + 1)) child++;
      if (!this.#isLess(from + root, from + child)) return;
      this.#swap(from + root, from + child);
      root = child;
    }
  }

  /** Breaks up a pattern that led to a bad pivot: swaps three items near the middle with others chosen by xorshift. */
  #scatter(from: number, to: number): void {
    const length = to - from;
    const mask = (1n << BigInt(bitLength(length))) - 1n;
    let random = BigInt(length);
    const middle = from + Math.floor(length / 4) * 2;
    for (let i = -1; i <= 1; i++) {
      random = BigInt.asUintN(64, random ^ (random << 13n));
      random ^= random >> 7n;
      random = BigInt.asUintN(64, random ^ (random << 17n));
      const other = Number(random & mask);
      this.#swap(middle + i, from + (other >= length ? other - length : other));
    }
  }

  /** The median of three items a quarter apart, or of three medians. Counts swaps in `#swaps`. */
  #choosePivot(from: number, to: number): number {
    const quarter = Math.floor((to - from) / 4);
    this.#swaps = 0;
    let [low, middle, high] = [from + quarter, from + 2 * quarter, from + 3 * quarter];
    if (to - from >= nintherMin) {
      low = this.#median(low - 1, low, low + 1);
      middle = this.#median(middle - 1, middle, middle + 1);
      high = this.#median(high - 1, high, high + 1);
    }
    return this.#median(low, middle, high);
  }

  #median(a: number, b: number, c: number): number {
    let [low, middle] = this.#ordered(a, b);
    [middle] = this.#ordered(middle, c);
    [low, middle] = this.#ordered(low, middle);
    return middle;
  }

  #ordered(a: number, b: number): [number, number] {
    if (!this.#isLess(b, a)) return [a, b];
    this.#swaps++;
    return [b, a];
  }

  #reverse(from: number, to: number): void {
    for (let i = from, j = to - 1; i < j; i++, j--) this.#swap(i, j);
  }

  /** Moves a few items into place in a nearly sorted slice. Returns true if it is then sorted. */
  *#repair(from: number, to: number): Computation<boolean> {
    let i = from + 1;
    for (let step = 0; step < repairsMax; step++) {
      for (; i < to && !this.#isLess(i, i - 1); i++) if (this.#endsSlice()) yield;
      if (i === to) return true;
      if (to - from < repairMin) return false;
      this.#swap(i, i - 1);
      if (i - from >= 2) {
        for (let j = i - 1; j >= 1 && this.#isLess(j, j - 1); j--) {
          this.#swap(j, j - 1);
          if (this.#endsSlice()) yield;
        }
      }
      if (to - i >= 2) {
        for (let j = i + 1; j < to && this.#isLess(j, j - 1); j++) {
          this.#swap(j, j - 1);
          if (this.#endsSlice()) yield;
        }
      }
    }
    return false;
  }

  /** Moves items below the pivot before it and all others after it. */
  *#partition(from: number, to: number, pivot: number): Computation<{ middle: number; wasDone: boolean }> {
    this.#swap(from, pivot);
    let i = from + 1;
    let j = to - 1;
    for (let swaps = 0; ; swaps++) {
      for (; i <= j && this.#isLess(i, from); i++) if (this.#endsSlice()) yield;
      for (; i <= j && !this.#isLess(j, from); j--) if (this.#endsSlice()) yield;
      if (i > j) {
        this.#swap(j, from);
        return { middle: j, wasDone: swaps === 0 };
      }
      this.#swap(i++, j--);
      if (this.#endsSlice()) yield;
    }
  }

  /** Moves items equal to the pivot to the front and returns where the others begin. No item may be below the pivot. */
  *#partitionEqual(from: number, to: number, pivot: number): Computation<number> {
    this.#swap(from, pivot);
    let i = from + 1;
    let j = to - 1;
    for (;;) {
      for (; i <= j && !this.#isLess(from, i); i++) if (this.#endsSlice()) yield;
      for (; i <= j && this.#isLess(from, j); j--) if (this.#endsSlice()) yield;
      if (i > j) return i;
      this.#swap(i++, j--);
      if (this.#endsSlice()) yield;
    }
  }
}

function bitLength(value: number): number {
  return value === 0 ? 0 : Math.floor(Math.log2(value)) + 1;
}
