import { expect, it } from 'vitest';
import { heapGrowingPercent } from './tune-collector.ts';

it.each([
  [25, 512, 100],
  [25, 16_384, 400],
  [60, 16_384, 200],
  [900, 16_384, 100],
])('a heap of %i MiB in a process of %i MiB may grow by %i percent', (heap, process, percent) => {
  expect(heapGrowingPercent(heap * 1024 ** 2, process * 1024 ** 2)).toBe(percent);
});
