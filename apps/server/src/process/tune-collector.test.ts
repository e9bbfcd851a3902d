import { readFileSync } from 'node:fs';
import type { Services } from '@quorate/member';
import { loadFfi } from '@quorate/node-ports/process';
import { expect, it, onTestFinished, vi } from 'vitest';
import { hugePageSwitch } from './return-memory.ts';
import { burstWatch, heapGrowingPercent, upkeepWatch } from './tune-collector.ts';

it.each([
  [25, 512, true, 100],
  [25, 16_384, true, 800],
  [25, 16_384, false, 100],
  [60, 16_384, true, 400],
  [900, 16_384, true, 100],
])('a heap of %i MiB in a process of %i MiB, busy: %s, may grow by %i percent', (heap, process, isBusy, percent) => {
  expect(heapGrowingPercent(heap * 1024 ** 2, process * 1024 ** 2, isBusy)).toBe(percent);
});

function watched(collect = async () => {}, allowHugePages = (_: boolean) => {}) {
  const now = { utilization: 0, hasUpkeep: false };
  const percents: number[] = [];
  const look = burstWatch(() => 16 * 1024 ** 3, {
    takeUtilization: () => {
      const { utilization } = now;
      now.utilization = 0;
      return utilization;
    },
    hasUpkeep: () => now.hasUpkeep,
    heapBytes: () => 25 * 1024 ** 2,
    setGrowingPercent: (percent) => percents.push(percent),
    allowHugePages,
    returnMemory: () => {},
    collect,
  });
  /** Looks once for each utilization. Returns a B for each look in a burst. */
  const bursts = async (utilizations: number[], hasUpkeep = false) => {
    let seen = '';
    for (const utilization of utilizations) {
      Object.assign(now, { utilization, hasUpkeep });
      await look();
      seen += percents.at(-1) === 800 ? 'B' : '.';
    }
    return seen;
  };
  return { look, bursts, percents };
}

it('a burst outlasts a dip in the load, and neither a moderate load nor a short peak begins one', async () => {
  const { bursts } = watched();
  expect(await bursts([Number.NaN, 0.6, 0.6, 0.6, 0.6, 1, 1, 1, 0.6])).toBe('.........');
  expect(await bursts([0.8, 0.8, 0.8, 0.8, 0.6, 0.8, 0.5, 0.8])).toBe('...BBB..');
});

it('a collection that keeps the event loop busy does not count towards the next burst', async () => {
  const collection = Promise.withResolvers<void>();
  const collect = vi.fn(() => collection.promise);
  const { look, bursts, percents } = watched(collect);
  expect(await bursts([1, 1, 1, 1, 0, 1, 1, 1, 1])).toBe('...B.....');
  await collection.resolve();
  look();
  expect(collect).toHaveBeenCalledTimes(1);
  expect(await bursts([1, 1, 1, 1, 0])).toBe('...B.');
  expect(collect).toHaveBeenCalledTimes(2);
  expect(percents).toEqual([100, 800, 100, 800, 100]);
});

it('the heap of a busy member grows only without upkeep', async () => {
  const { bursts } = watched();
  expect(await bursts([1, 1, 1, 1])).toBe('...B');
  expect(await bursts([1, 1, 1, 1, 1], true)).toBe('.....');
  expect(await bursts([1, 1, 1, 1])).toBe('...B');
});

const hasHugePages = () => readFileSync('/proc/self/status', 'utf8').includes('THP_enabled:\t1');

it.runIf(process.platform === 'linux' && loadFfi() && hasHugePages())('only a burst has huge pages', async () => {
  const allow = hugePageSwitch();
  onTestFinished(() => allow(true));
  const { bursts } = watched(undefined, allow);
  expect([await bursts([1, 1, 1]), hasHugePages()]).toEqual(['...', false]);
  [false, true].forEach(hugePageSwitch());
  expect(hasHugePages(), 'they stay off in a process that began without them').toBe(false);
  expect([await bursts([1]), hasHugePages()]).toEqual(['B', true]);
});

it('upkeep is a compaction that advances, or the first ten minutes of each work of backups', () => {
  const [compactionBatches, backups] = [{ sum: 0 }, { isBusy: false }];
  const member = { state: { store: { counters: { compactionBatches } } } };
  const hasUpkeep = upkeepWatch({ member, backups } as unknown as Services);
  expect(hasUpkeep()).toBe(false);
  compactionBatches.sum++;
  expect([hasUpkeep(), hasUpkeep()]).toEqual([true, false]);
  backups.isBusy = true;
  expect(Array.from({ length: 1300 }, hasUpkeep).indexOf(false)).toBe(1200);
  backups.isBusy = false;
  expect(hasUpkeep()).toBe(false);
  backups.isBusy = true;
  expect(hasUpkeep()).toBe(true);
});
