import { Database } from '@quorate/bbolt';
import { turnKnobs } from '@quorate/ports';
import { VirtualClock } from '@quorate/ports/simulated';
import { Account, limits, Sharing } from '@quorate/scheduler';
import { afterEach, expect, it, vi } from 'vitest';
import { Backend } from '../backend/backend.ts';
import { stateOf } from '../state/store-state.ts';
import type { StoreOptions } from '../store/store-options.ts';
import { ChunkListener } from '../testdata/chunk-listener.ts';
import { put, remove, txn } from '../testdata/requests.ts';
import { openTestStore, settle, written } from '../testdata/test-store.ts';
import { WatchHub } from './watch-hub.ts';

afterEach(() => turnKnobs());

/** Of a megabyte, 30 KB are read at a time, 50 KB are kept of a revision, and 80 KB may wait. */
async function openSmall(options: Partial<StoreOptions> = {}) {
  turnKnobs((name) => ({ firstEventChunkBytes: 4_000, eventChunkBytes: 8_000, smallDeliveryBytes: 2_000 })[name]);
  const clock = new VirtualClock();
  const sharing = new Sharing({ clock, processBytes: 1_000_000 });
  const opened = await openTestStore({ ...options, clock, sharing });
  const hub = new WatchHub(opened);
  const fill = (keys: number, bytes: number) => {
    for (let at = 0; at < keys; at++) opened.store.put(put(`k${100 + at}`, 'v'.repeat(bytes)));
  };
  /** Lets the listeners take all that there is. Returns the most that was charged meanwhile. */
  const drain = async (...listeners: ChunkListener[]) => {
    let charged = 0;
    await clock.runTurns();
    for (
      let round = 0;
      round < 10_000 && (hub.counts.slowWatchers > 0 || listeners.some((it) => it.isReading));
      round++
    ) {
      charged = Math.max(charged, sharing.clients.bytes);
      for (const listener of listeners) void listener.takeChunk();
      await clock.advance(1);
    }
    return charged;
  };
  return { ...opened, sharing, hub, fill, drain };
}

const eventsIn = (heard: readonly string[]) => heard.flatMap((batch) => batch.split(', ')).length;

it('history is read once for the watchers of a stream that pauses after each batch', async () => {
  const { store, hub, drain } = await openSmall();
  for (let at = 0; at < 500; at++) store.put(put(`k${100 + (at % 50)}/`, 'v'.repeat(500)));
  const listener = new ChunkListener(hub);
  listener.batchesMax = 1;
  const records = vi.spyOn(stateOf(store), 'checked').mock.calls;
  for (let id = 0; id < 50; id++) listener.watch(id, `k${100 + id}/`, `k${100 + id}0`, { startRevision: 1 });
  await drain(listener);
  expect(eventsIn(listener.take())).toBe(500);
  expect(records.length).toBeLessThan(600);
});

it('a watcher of few keys reads only its own records', async () => {
  const { store, hub, fill, drain } = await openSmall();
  for (let round = 0; round < 3; round++) fill(100, 1);
  written(store.deleteRangeSliced(remove('k', 'l')));
  const listener = new ChunkListener(hub);
  const records = vi.spyOn(stateOf(store), 'checked').mock.calls;
  listener.watch(0, 'k150', '', { startRevision: 53, prevKv: true });
  await drain(listener);
  expect(listener.take()).toEqual(['0@302: +k150=v 152 (v), +k150=v 252 (v), -k150 302 (v)']);
  // The events, and their previous values.
  expect(records.length).toBe(6);
});

it.each([1, 100])('overlapping ranges on %i streams share a large event, and it is charged once', async (streams) => {
  const { store, hub, drain, sharing } = await openSmall();
  const listeners = Array.from({ length: streams }, () => Object.assign(new ChunkListener(hub), { batchesMax: 1 }));
  for (let id = 0; id < 100; id++) listeners[id % streams]?.watch(id, 'k', `k${101 + id}`);
  store.put(put('k100', 'v'.repeat(20_000)));
  const charged = await drain(...listeners);
  expect(listeners.flatMap((listener) => listener.take())).toHaveLength(100);
  expect(new Set(listeners.flatMap(({ blocks }) => [...blocks])).size).toBe(2);
  expect(charged).toBeGreaterThan(20_000);
  expect(charged).toBeLessThan(21_000);
  expect(sharing.clients.bytes).toBe(0);
});

it.each([0, 102])(
  'a revision beyond the memory reaches a watcher from %i whole, despite a compaction',
  async (start) => {
    const { store, clock, hub, fill, drain } = await openSmall();
    turnKnobs((name) => ({ watchStepRecords: 20, eventChunkBytes: 8_000 })[name]);
    fill(100, 5_000);
    const listener = new ChunkListener(hub);
    const watch = () => listener.watch(0, 'k', 'l', { prevKv: true, startRevision: start });
    if (start === 0) watch();
    written(store.deleteRangeSliced(remove('k', 'l')));
    if (start > 0) watch();
    await clock.runTurns();
    store.put(put('other'));
    const compacted = store.compact(store.revision).done;
    expect(await drain(listener)).toBeLessThan(80_000);
    const events = Array.from({ length: 100 }, (_, at) => `-k${100 + at} 102 (${'v'.repeat(5_000)})`);
    expect(listener.take()).toEqual([`0@102: ${events.join(', ')}`]);
    const before = clock.monotonicMs();
    await settle(clock, compacted);
    expect(clock.monotonicMs() - before).toBeLessThan(limits.slowStream.max);
  },
);

it.each(['compacted', 'closed'])('a client that does not read such a revision is cut off: %s', async (code) => {
  const { store, clock, hub, fill, drain } = await openSmall();
  fill(100, 5_000);
  written(store.deleteRangeSliced(remove('k', 'l')));
  store.put(put('other'));
  const listener = new ChunkListener(hub);
  listener.watch(0, 'k', 'l', { prevKv: true, startRevision: 102 });
  await clock.runTurns();
  const database = Database.inMemory();
  const replace = () => store.restore(new Backend({ database, clock, onFailure() {} }));
  await settle(clock, code === 'compacted' ? store.compact(store.revision).done : replace());
  await drain(listener);
  expect(listener.take()).toEqual([]);
  expect(listener.failure).toMatchObject({ code });
});

it('streams that do not read lose what was kept for them, and get it from the history later', async () => {
  const { store, clock, hub, drain, sharing } = await openSmall();
  const listeners = Array.from({ length: 20 }, () => Object.assign(new ChunkListener(hub), { batchesMax: 1 }));
  for (const [id, listener] of listeners.entries()) {
    listener.watch(id, `k${id}`);
    for (const value of ['first', 'v'.repeat(10_000)]) {
      store.put(put(`k${id}`, value));
      await clock.runTurns();
    }
  }
  expect(sharing.clients.bytes).toBeGreaterThan(70_000);
  expect(sharing.clients.bytes).toBeLessThanOrEqual(80_000);
  // A response takes the memory.
  const response = sharing.responses.holdingOf(new Account());
  sharing.responses.bytesMax = 100_000;
  response.add(50_000);
  await clock.runTurns();
  expect([response.bytes, sharing.clients.bytes]).toEqual([50_000, 50_000]);
  await drain(...listeners);
  for (const listener of listeners) expect(eventsIn(listener.take())).toBe(2);
});

it('clients that catch up one after the other, and read slowly, hold little together', async () => {
  const { clock, hub, fill, drain, sharing } = await openSmall();
  fill(200, 200);
  const listeners = Array.from({ length: 40 }, () => Object.assign(new ChunkListener(hub), { batchesMax: 1 }));
  for (const listener of listeners) {
    listener.watch(0, 'k', 'l', { startRevision: 2 });
    await clock.runTurns();
  }
  const handed = listeners.flatMap(({ blocks }) => [...blocks]).reduce((sum, block) => sum + block.byteLength, 0);
  expect(handed + sharing.clients.bytes).toBeLessThan(200_000);
  await drain(...listeners);
  for (const listener of listeners) expect(eventsIn(listener.take())).toBe(200);
});

it('a stream that ends while it is handed history leaves no watcher behind', async () => {
  const { store, clock, hub, fill } = await openSmall();
  fill(1, 1);
  const listener = new ChunkListener(hub);
  listener.packedEvents = () => {
    listener.close();
    return true;
  };
  listener.watch(0, 'k', 'l', { startRevision: store.revision, prevKv: true });
  await clock.runTurns();
  expect([hub.counts.watchers, hub.counts.slowWatchers, hub.wantsPrevious]).toEqual([0, 0, false]);
});

it('a begun delivery that loses its share is charged to its client, until it ends', async () => {
  const { store, clock, hub, sharing } = await openSmall();
  const listeners = Array.from({ length: 10 }, () => new ChunkListener(hub));
  store.put(put('k', 'v'.repeat(20_000)));
  for (const listener of listeners) {
    listener.watch(0, 'k', '', { startRevision: 2 });
    await clock.runTurns();
  }
  expect(sharing.clients.bytes).toBeGreaterThan(200_000);
  for (const listener of listeners) listener.close();
  await clock.runTurns();
  expect(sharing.clients.bytes).toBe(0);
});

it.each(['compacted', 'cancelled', 'closed'])('a large revision that was kept is given up: %s', async (end) => {
  const { store, clock, hub, fill, drain, sharing } = await openSmall();
  fill(100, 7_000);
  written(store.deleteRangeSliced(remove('k', 'l')));
  store.put(put('other'));
  const listener = new ChunkListener(hub);
  for (const id of [0, 1]) listener.watch(id, 'k', 'l', { prevKv: true, startRevision: 102 });
  await clock.runTurns();
  if (end === 'closed') listener.close();
  if (end === 'cancelled') listener.source.remove(1n);
  // It takes the events of the first watcher, and pauses.
  listener.batchesMax = 1;
  while (listener.isReading) await Promise.all([listener.takeChunk(), clock.advance(1)]);
  const before = clock.monotonicMs();
  await settle(clock, store.compact(store.revision).done);
  expect(clock.monotonicMs() - before >= limits.slowStream.max).toBe(end === 'compacted');
  await drain(listener);
  expect([listener.failure, sharing.clients.bytes]).toEqual([undefined, 0]);
  expect(listener.take().slice(1)).toEqual(end === 'compacted' ? ['1 compacted at 103'] : []);
});

it('a watcher of few keys gets the deletion at the compacted revision, which the index has forgotten', async () => {
  const { store, clock, hub, fill, drain } = await openSmall();
  store.put(put('a'));
  written(store.deleteRangeSliced(remove('a')));
  fill(100, 1);
  await settle(clock, store.compact(3).done);
  const listener = new ChunkListener(hub);
  listener.watch(0, 'a', '', { startRevision: 3 });
  await drain(listener);
  expect(listener.take()).toEqual(['0@103: -a 3']);
});

it('watchers of the same few keys from different revisions get each event once', async () => {
  const { store, hub, fill, drain } = await openSmall();
  for (let round = 0; round < 3; round++) fill(100, 1);
  const listener = new ChunkListener(hub);
  for (const [id, startRevision] of [100, 200, 2].entries()) listener.watch(id, 'k150', '', { startRevision });
  await drain(listener);
  expect([store.revision, ...listener.take().map((batch) => eventsIn([batch]))]).toEqual([301, 2, 1, 3]);
});

it('a compaction that removes records of the revision being sent cuts the stream off, and breaks no assertion', async () => {
  const sweep = Promise.withResolvers<void>();
  const hit = (name: string) => (name === 'compactBeforeCommitBatch' ? sweep.promise : undefined);
  const failpoints = { hit, skips: () => false };
  const { store, clock, hub, drain } = await openSmall({ failpoints, compactionBatchMax: 5 });
  const puts = Array.from({ length: 30 }, (_, at) => put(`k${100 + at}`, 'v'.repeat(7_000)));
  written(store.writeTxnSliced(txn([], [...puts, remove('k120', 'l')])));
  const compacted = store.compact(2).done;
  await clock.advance(1_000);
  const listener = new ChunkListener(hub);
  listener.watch(0, 'k', 'l', { startRevision: 2 });
  await clock.runTurns();
  sweep.resolve();
  await settle(clock, compacted);
  await drain(listener);
  expect([listener.take(), listener.failure]).toMatchObject([[], { code: 'compacted' }]);
});

it('filters apply to the rest of a revision too', async () => {
  const { store, hub, fill, drain } = await openSmall();
  fill(60, 7_000);
  const changes = Array.from({ length: 60 }, (_, at) => (at % 2 === 0 ? put : remove)(`k${100 + at}`));
  written(store.writeTxnSliced(txn([], changes)));
  const listener = new ChunkListener(hub);
  listener.watch(0, 'k', 'l', { startRevision: 62, prevKv: true, withoutPuts: true });
  await drain(listener);
  expect(listener.take().join().match(/[+-]k/g)).toEqual(Array(30).fill('-k'));
});
