import { expect, it } from 'vitest';
import { burstWatch, heapGrowingPercent, isInBurst } from './tune-collector.ts';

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

it('a collection that keeps the event loop busy is not taken for the next burst', async () => {
  let utilization = 0;
  const percents: number[] = [];
  const collections: PromiseWithResolvers<void>[] = [];
  const look = burstWatch(16 * 1024 ** 3, {
    takeUtilization: () => {
      const taken = utilization;
      utilization = 0;
      return taken;
    },
    compactionProgress: () => 0,
    heapBytes: () => 25 * 1024 ** 2,
    setGrowingPercent: (percent) => percents.push(percent),
    returnMemory: () => {},
    collect: () => {
      const collection = Promise.withResolvers<void>();
      collections.push(collection);
      return collection.promise;
    },
  });
  for (const burst of [1, 2]) {
    utilization = 1;
    look();
    look();
    // The collection outlasts a look, and ends shortly before the next one.
    utilization = 1;
    look();
    utilization = 1;
    collections.at(-1)?.resolve();
    await collections.at(-1)?.promise;
    look();
    look();
    expect(collections).toHaveLength(burst);
  }
  expect(percents).toEqual([800, 100, 800, 100]);
});

it('the heap of a busy member grows only between compactions', async () => {
  let progress = 0;
  const percents: number[] = [];
  const look = burstWatch(16 * 1024 ** 3, {
    takeUtilization: () => 1,
    compactionProgress: () => progress,
    heapBytes: () => 25 * 1024 ** 2,
    setGrowingPercent: (percent) => percents.push(percent),
    returnMemory: () => {},
    collect: async () => {},
  });
  for (progress of [0, 1, 2, 3]) await look();
  expect(percents).toEqual([800, 100]);
  look();
  expect(percents).toEqual([800, 100, 800]);
});
