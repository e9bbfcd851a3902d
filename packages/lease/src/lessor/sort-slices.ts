import { knob } from '@quorate/ports';

/** Items handled in one slice. They take about a millisecond. */
export const leaseSliceItems = knob('leaseSliceItems', 2_000, 2);

export type Comparison<Item> = (a: Item, b: Item) => number;

/** Sorts in slices and returns a new array. Few items are sorted without a pause. */
export function* sortSlices<Item>(items: readonly Item[], compare: Comparison<Item>): Generator<void, Item[]> {
  let runs: Item[][] = [];
  for (let start = 0; start < items.length; start += leaseSliceItems.max) {
    if (start > 0) yield;
    runs.push(items.slice(start, start + leaseSliceItems.max).sort(compare));
  }
  while (runs.length > 1) {
    const merged: Item[][] = [];
    for (let run = 0; run < runs.length; run += 2) {
      merged.push(yield* merge(runs[run] as Item[], runs[run + 1] ?? [], compare));
    }
    runs = merged;
  }
  return runs[0] ?? [];
}

function* merge<Item>(a: readonly Item[], b: readonly Item[], compare: Comparison<Item>): Generator<void, Item[]> {
  if (b.length === 0 || compare(a.at(-1) as Item, b[0] as Item) <= 0) {
    yield;
    return a.concat(b);
  }
  const merged: Item[] = [];
  let nextA = 0;
  let nextB = 0;
  while (nextA < a.length && nextB < b.length) {
    const itemA = a[nextA] as Item;
    const itemB = b[nextB] as Item;
    if (compare(itemB, itemA) < 0) {
      merged.push(itemB);
      nextB++;
    } else {
      merged.push(itemA);
      nextA++;
    }
    if (merged.length % leaseSliceItems.max === 0) yield;
  }
  return merged.concat(a.slice(nextA), b.slice(nextB));
}
