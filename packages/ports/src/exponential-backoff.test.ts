import { expect, it } from 'vitest';
import { exponentialBackoffMs } from './exponential-backoff.ts';

it('doubles the wait up to its maximum, however many failures there are', () => {
  expect([1, 2, 3, 4, 5000].map((failures) => exponentialBackoffMs(failures, 25, 150))).toEqual([
    25, 50, 100, 150, 150,
  ]);
});
