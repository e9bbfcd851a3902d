import { Database } from '@quorate/bbolt';
import { SimulatedDisk } from '@quorate/ports/simulated';
import { type RangeRequest, SortOrder, SortTarget } from '@quorate/protocol';
import { expect, it, vi } from 'vitest';
import { Listener } from './testdata/listener.ts';
import { put, range } from './testdata/requests.ts';
import { openTestStore, settle, written } from './testdata/test-store.ts';
import { WatchHub } from './watch/watch-hub.ts';

const keys = 5_000;
const everything = range('key', 'kez');

/** A store whose values have to be read from a slow disk. */
async function openOnSlowDisk(padding = '', cache: { cacheBytes?: number } = {}) {
  const disk = new SimulatedDisk();
  await disk.makeDirectory('d');
  const open = () => Database.open({ disk, path: 'd/db', ...cache });
  const filled = await openTestStore({}, await open());
  for (let i = 0; i < keys; i++) filled.store.put(put(`key${i}`, `value of ${i}${padding}`));
  await settle(filled.clock, filled.store.close());
  await settle(filled.clock, filled.store.backend.close());
  await filled.database.close();
  const opened = await openTestStore({}, await open());
  disk.hasSlowReads = true;
  return { ...opened, disk };
}

it.each<[string, Partial<RangeRequest>, number]>([
  ['a large range', {}, keys],
  ['a page', { limit: 500 }, 500],
  ['one key', { rangeEnd: new Uint8Array(0), key: Buffer.from('key77') }, 1],
  ['a sorted range', { sortTarget: SortTarget.Value, sortOrder: SortOrder.Descend, limit: 10 }, 10],
])('nothing waits for the disk while %s is read', async (_, request, count) => {
  const { store, clock, disk } = await openOnSlowDisk();
  disk.slowReads = 0;
  const { kvs } = await settle(clock, Promise.resolve(store.rangeSliced({ ...everything, ...request })));
  expect(kvs).toHaveLength(count);
  expect(disk.slowReads).toBeLessThan(5);
});

it('nothing waits for the disk while a watcher is caught up', async () => {
  const { store, clock, disk } = await openOnSlowDisk();
  disk.slowReads = 0;
  const hub = new WatchHub({ store, clock });
  const listener = new Listener(hub);
  listener.watch(1, 'key', 'kez', { startRevision: 2 });
  await clock.runUntil(() => hub.counts.slowWatchers === 0, 60_000);
  expect(hub.counts.events).toBe(keys);
  expect(disk.slowReads).toBeLessThan(10);
});

it('nothing waits for the disk while a watcher is caught up with previous values', async () => {
  const { store, clock, disk } = await openOnSlowDisk('x'.repeat(2000));
  const startRevision = store.revision + 1;
  for (let i = 0; i < 1000; i++) store.put(put(`key${(i * 2_311) % keys}`, 'again'));
  disk.slowReads = 0;
  const hub = new WatchHub({ store, clock });
  new Listener(hub).watch(1, 'key', 'kez', { startRevision, prevKv: true });
  await clock.runUntil(() => hub.counts.slowWatchers === 0, 60_000);
  expect(hub.counts.events).toBe(1000);
  expect(disk.slowReads).toBeLessThan(20);
});

it.each([
  [3, 0],
  [keys, 1],
])('the previous values of %i deleted keys have the file read ahead %i time(s)', async (count, times) => {
  const { store, clock } = await openOnSlowDisk('x'.repeat(200));
  const fetch = vi.spyOn(store.backend, 'fetch');
  const startRevision = written(
    store.deleteKeysSliced(Array.from({ length: count }, (_, i) => `key${(i * 2_311) % keys}`)),
  );
  const hub = new WatchHub({ store, clock });
  new Listener(hub).watch(1, 'key', 'kez', { startRevision, prevKv: true });
  await clock.runUntil(() => hub.counts.slowWatchers === 0, 60_000);
  expect(hub.counts.events).toBe(count);
  expect(fetch.mock.calls.filter(([, { readsAhead }]) => readsAhead)).toHaveLength(times);
});

it('nothing waits for the disk while history is removed', async () => {
  const { store, clock, disk } = await openOnSlowDisk();
  for (let i = 0; i < keys; i++) store.put(put(`key${i}`, 'again'));
  disk.slowReads = 0;
  await settle(clock, store.compact(store.revision).done);
  expect(store.counters.compactedRecords).toBe(keys);
  expect(disk.slowReads).toBeLessThan(10);
});

it('a compaction pauses after a slow read if the cache cannot keep the pages of a step', async () => {
  const { store, clock, disk } = await openOnSlowDisk('', { cacheBytes: 16_384 });
  disk.hasSlowReads = false;
  for (let i = 0; i < keys; i++) store.put(put(`key${i}`, 'again'));
  await settle(clock, store.backend.forceCommit());
  disk.hasSlowReads = true;
  const readsAfterSteps = [disk.slowReads];
  vi.spyOn(store.counters.compactionBatches, 'observe').mockImplementation(() => readsAfterSteps.push(disk.slowReads));
  await settle(clock, store.compact(store.revision).done);
  expect(store.counters.compactedRecords).toBe(keys);
  expect(Math.max(...readsAfterSteps.map((reads, at) => reads - (readsAfterSteps[at - 1] ?? reads)))).toBeLessThan(8);
  const all = { from: 0, to: store.revision, floor: store.revision };
  const summed = await settle(clock, store.hashRange({ ...all, summed: 1 }));
  expect(summed.hash).toBe((await settle(clock, store.hashRange(all))).hash);
});
