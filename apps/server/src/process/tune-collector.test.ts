import { expect, it } from 'vitest';
import { heapGrowingPercent, isInBurst } from './tune-collector.ts';

it.each([
  [25, 512, true, 100],
  [25, 16_384, true, 800],
  [25, 16_384, false, 100],
  [60, 16_384, true, 400],
  [900, 16_384, true, 100],
])('a heap of %i MiB in a process of %i MiB, busy: %s, may grow by %i percent', (heap, process, isBusy, percent) => {
  expect(heapGrowingPercent(heap * 1024 ** 2, process * 1024 ** 2, isBusy)).toBe(percent);
});

it('a burst outlasts a dip in the load, and a moderate load begins none', () => {
  let isBusy = false;
  const states = [Number.NaN, 0.5, 0.7, 0.5, 0.7, 0.3, 0.5].map((utilization) => {
    isBusy = isInBurst(utilization, isBusy);
    return isBusy;
  });
  expect(states).toEqual([false, false, true, true, true, false, false]);
});
