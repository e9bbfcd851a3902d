import { expect, it } from 'vitest';
import { heapGrowingPercent } from './tune-collector.ts';

it.each([
  [25, 512, 1, 100],
  [25, 16_384, 1, 400],
  [25, 16_384, 0.5, 100],
  [60, 16_384, 1, 200],
  [900, 16_384, 1, 100],
])(
  'a heap of %i MiB in a process of %i MiB that uses %d cores may grow by %i percent',
  (heap, process, cores, percent) => {
    expect(heapGrowingPercent(heap * 1024 ** 2, process * 1024 ** 2, cores)).toBe(percent);
  },
);
