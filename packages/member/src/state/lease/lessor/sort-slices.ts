import { knob } from '@quorate/ports';
import type { Computation } from '@quorate/scheduler';

/** Items handled in one slice. They take about a millisecond. */
export const leaseSliceItems = knob('leaseSliceItems', 2_000, 2);

export type Comparison<Item> = (a: Item, b: Item) => number;

/** Sorts in slices and returns a new array. Few items are sorted without a pause. */
export function* sortSlices<Item>(items: Iterable<Item>, compare: Comparison<Item>): Computation<Item[]> {
  let runs: Item[][] = [];
  let slice: Item[] = [];
  for (const item of items) {
    if (slice.length >= leaseSliceItems.max) {
      runs.push(slice.sort(compare));
      slice = [];
      yield;
    }
    slice.push(item);
  }
  runs.push(slice.sort(compare));
  while (runs.length > 1) {
    const merged: Item[][] = [];
    for (let run = 0; run < runs.length; run += 2) {
      merged.push(yield* merge(runs[run] as Item[], runs[run + 1] ?? [], compare));
    }
    runs = merged;
  }
  return runs[0] ?? [];
}

function* merge<Item>(a: Item[], b: readonly Item[], compare: Comparison<Item>): Computation<Item[]> {
  if (b.length === 0) return a;
  const isInOrder = compare(a.at(-1) as Item, b[0] as Item) <= 0;
  // An array that grows is copied in one go.
  const merged = new Array<Item>(a.length + b.length);
  for (let nextA = 0, nextB = 0, at = 0; at < merged.length; at++) {
    if (at % leaseSliceItems.max === 0) yield;
    const takesB =
      nextA === a.length || (!isInOrder && nextB < b.length && compare(b[nextB] as Item, a[nextA] as Item) < 0);
    merged[at] = (takesB ? b[nextB++] : a[nextA++]) as Item;
  }
  return merged;
}
