import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { sortAsGoDoes, sortInSlices } from './go-sort.ts';

/** Where each item was before sorting by value. */
function order(values: readonly number[]): number[] {
  const items = values.map((value, position) => ({ value, position }));
  sortAsGoDoes(items, (a, b) => a.value < b.value);
  return items.map(({ position }) => position);
}

it('the result is sorted and nothing is lost', async () => {
  await fc.assert(
    fc.property(fc.array(fc.nat(50), { maxLength: 600 }), (values) => {
      const positions = order(values);
      expect(positions.map((position) => values[position])).toEqual([...values].sort((a, b) => a - b));
      expect(new Set(positions).size).toBe(values.length);
    }),
  );
});

it('if only the first items are wanted, they are the same, also among equal ones', async () => {
  await fc.assert(
    fc.property(fc.array(fc.nat(50), { maxLength: 600 }), fc.nat(100), (values, count) => {
      const items = values.map((value, position) => ({ value, position }));
      const slices = sortInSlices(items, (a, b) => a.value < b.value, count);
      while (!slices.next().done);
      expect(items.slice(0, count).map(({ position }) => position)).toEqual(order(values).slice(0, count));
    }),
  );
});

it('long sorted, reversed and patterned lists are sorted too', () => {
  const length = 6_000;
  const patterns: ((i: number) => number)[] = [
    (i) => i,
    (i) => length - i,
    () => 1,
    (i) => i % 2,
    (i) => Math.abs(length / 2 - i),
    (i) => (i * 7_919) % length,
    (i) => (i < length - 5 ? i : 5),
  ];
  for (const pattern of patterns) {
    const values = Array.from({ length }, (_, i) => pattern(i));
    expect(order(values).map((position) => values[position])).toEqual([...values].sort((a, b) => a - b));
    expect(longestSlice(values)).toBeLessThan(2_500);
  }
});

/** The most comparisons without a pause. */
function longestSlice(values: readonly number[]): number {
  let comparisons = 0;
  let longest = 0;
  const slices = sortInSlices([...values], (a, b) => {
    longest = Math.max(longest, ++comparisons);
    return a < b;
  });
  while (!slices.next().done) comparisons = 0;
  return longest;
}

// Recorded from a range request to etcd 3.5.30 (built with Go 1.26) that returned keys with equal values.
it('equal elements have the same order as in etcd', () => {
  expect(order([65, 66, 66, 66, 65, 66, 65, 66, 66, 65, 66, 66, 65, 65])).toEqual([
    9, 12, 13, 0, 4, 6, 8, 5, 1, 3, 10, 11, 7, 2,
  ]);
  expect(order([66, 66, 66, 66, 66, 65, 65, 65, 65, 65, 66, 66, 65, 66])).toEqual([
    9, 8, 7, 12, 6, 5, 4, 3, 1, 0, 10, 11, 2, 13,
  ]);
  expect(order([66, 66, 66, 65, 65, 66, 65, 66, 66, 65, 65, 66, 65, 65, 65, 65])).toEqual([
    12, 9, 15, 3, 4, 14, 13, 6, 10, 7, 8, 11, 0, 1, 5, 2,
  ]);
  expect(order([2, 1, 2, 1, 2, 1])).toEqual([1, 3, 5, 0, 2, 4]);
});
