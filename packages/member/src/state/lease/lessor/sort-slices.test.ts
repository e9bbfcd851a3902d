import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { leaseSliceItems, sortSlices } from './sort-slices.ts';

const ascending = (a: number, b: number) => a - b;

function sorted(items: readonly number[]) {
  const slices = sortSlices(items, ascending);
  for (let pauses = 0; ; pauses++) {
    const { done, value } = slices.next();
    if (done) return { items: value, pauses };
  }
}

it('few items are sorted without a pause', () => {
  expect(sorted([])).toEqual({ items: [], pauses: 0 });
  expect(sorted([3, 1, 2])).toEqual({ items: [1, 2, 3], pauses: 0 });
});

it('many items are sorted in slices', async () => {
  const random = await fc.sample(fc.integer(), { numRuns: 3.5 * leaseSliceItems.max, seed: 1 });
  const { items, pauses } = sorted(random);
  expect(items).toEqual(random.toSorted(ascending));
  expect(pauses).toBeGreaterThanOrEqual(6);
});
