import { expect, it } from 'vitest';
import { WrittenSums } from './written-sums.ts';

const all = Number.POSITIVE_INFINITY;

it('answers only for revisions that it remembers without a gap', () => {
  const sums = new WrittenSums(5);
  const last = 2 ** 18 + 100;
  for (let revision = 6; revision <= last; revision++) sums.add(revision, -2, 2 ** 25);
  expect(sums.hash(last - 200, last, 0, all)).toEqual({ to: last, hash: 2 ** 32 - 400 });
  expect(sums.hash(101, 103, 0, all)).toEqual({ to: 103, hash: 2 ** 32 - 4 });
  expect([sums.hash(100, 103, 0, all), sums.hash(200, last + 1, 0, all)]).toEqual([undefined, undefined]);
  for (const revision of [last + 2, last + 3]) sums.add(revision, 7, 1);
  expect(sums.hash(last, last + 3, 0, all)).toBeUndefined();
  expect(sums.hash(last + 1, last + 3, 0, all)).toEqual({ to: last + 3, hash: 14 });
});

it('leaves a slice that ends with a huge revision to the file, also when it is asked for again', () => {
  const sums = new WrittenSums(1);
  for (const [index, costBytes] of [10, 5000, 10, 10].entries()) sums.add(index + 2, 1, costBytes);
  expect([sums.hash(1, 5, 100, 50), sums.hash(1, 3, 100, all)]).toEqual([undefined, undefined]);
  expect(sums.hash(1, 5, 100, 5015)).toEqual({ to: 4, hash: 3 });
});
