import { expect, it } from 'vitest';
import { WrittenSums } from './written-sums.ts';

it('answers only for revisions that it remembers without a gap', () => {
  const sums = new WrittenSums(5);
  const last = 2 ** 18 + 100;
  for (let revision = 6; revision <= last; revision++) sums.add(revision, -2, 2 ** 25);
  expect(sums.between(last - 200, last)).toEqual({ hash: 2 ** 32 - 400, bytes: 200 * 2 ** 25 });
  expect(sums.between(101, 102)).toEqual({ hash: 2 ** 32 - 2, bytes: 2 ** 25 });
  expect([sums.between(100, 102), sums.between(200, last + 1)]).toEqual([undefined, undefined]);
  sums.add(last + 2, 7, 1);
  expect(sums.between(last, last + 2)).toBeUndefined();
  expect(sums.between(last + 1, last + 2)).toEqual({ hash: 7, bytes: 1024 });
});
