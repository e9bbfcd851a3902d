import { Database } from '@quorate/bbolt';
import { turnKnobs } from '@quorate/ports';
import { type SeededRandom, SimulatedDisk } from '@quorate/ports/simulated';
import { limits } from '@quorate/scheduler';
import { afterEach, expect, it } from 'vitest';
import { ChunkListener } from '../testdata/chunk-listener.ts';
import { put, remove, txn } from '../testdata/requests.ts';
import { openTestStore, printedSeed, settle, written } from '../testdata/test-store.ts';
import { WatchHub } from './watch-hub.ts';

const cases = process.env.QUORATE_CASES === 'many' ? 3_000 : 40;

afterEach(() => turnKnobs());

/** The batches of one watcher, without their headers. */
const batchesOf = (heard: readonly string[], id: number) =>
  heard.filter((line) => line.startsWith(`${id}@`)).map((line) => line.replace(/^\S+ /, '').split(', '));
const revisionOf = (event = '') => Number(event.split(' ')[1]);

async function runCase(random: SeededRandom) {
  turnKnobs((_, small) => (random.oneIn(3) ? undefined : small * 2 ** random.below(4)));
  // Pages are read from the file, into memory that the next read overwrites.
  const disk = new SimulatedDisk();
  disk.place('d/other', new Uint8Array(0));
  const database = await Database.open({ disk, path: 'd/db', pageSize: 1024, cacheBytes: 1024 });
  const { store, clock, ...opened } = await openTestStore({ valueCacheBytesMax: 1 }, database);
  const hub = new WatchHub({ store, clock });
  const key = () => `k${10 + random.below(20)}`;
  const value = () => 'vwxyz'.charAt(random.below(5)).repeat(random.below(random.oneIn(4) ? 400 : 10));
  const listeners = Array.from({ length: 3 }, () => new ChunkListener(hub));
  (listeners[0] as ChunkListener).wantsWholeEvents = true;
  const all: string[] = [];
  const values = new Map<string, string>();
  /** Deletes the keys from `deletedFrom` on, and then puts those below it. */
  const write = (keys: readonly string[], deletedFrom = 'l') => {
    const note = (key: string, event: string) =>
      all.push(`${event} ${store.revision + 1}${values.has(key) ? ` (${values.get(key)})` : ''}`);
    for (const key of [...values.keys()].sort().filter((it) => it >= deletedFrom)) {
      note(key, `-${key}`);
      values.delete(key);
    }
    const puts = [...new Set(keys)]
      .filter((it) => it < deletedFrom)
      .map((key) => {
        const next = value();
        note(key, `+${key}=${next}`);
        values.set(key, next);
        return put(key, next);
      });
    written(store.writeTxnSliced(txn([], [remove(deletedFrom, 'm'), ...puts])));
  };
  const watchers = [];
  const removed = new Set<number>();
  const compactions = [];
  const compacted = new Set<number>();
  for (let step = 0; step < 120; step++) {
    const listener = listeners[random.below(3)] as ChunkListener;
    const choice = random.below(20);
    if (choice < 2 && !listener.failure) {
      const [start, end = ''] = [key(), ['', 'l', `${key()}~`][random.below(3)]];
      const startRevision = Math.max(store.compactRevision, 2, store.revision + 1 - random.below(30));
      const options = { startRevision, prevKv: !random.oneIn(3), withoutPuts: random.oneIn(4) };
      listener.watch(watchers.length, start, end, options);
      watchers.push({ listener, start, end: end || `${start}\0`, ...options });
    } else if (choice < 6) write([key()]);
    else if (choice < 9) write(Array.from({ length: 12 }, key), random.oneIn(2) ? key() : undefined);
    else if (choice < 10) write([], key());
    else if (choice < 15) void listener.takeChunk();
    else if (choice < 16) listener.batchesMax = 1 + random.below(3);
    else if (choice < 19) await clock.advance(random.oneIn(3) ? 200 : 1);
    else if (random.oneIn(2) && watchers.length > 0) {
      const id = random.below(watchers.length);
      watchers[id]?.listener.source.remove(BigInt(id));
      removed.add(id);
    } else if (hub.room() === undefined && store.revision > Math.max(1, store.compactRevision)) {
      await clock.advance(1);
      compacted.add(store.revision);
      compactions.push(store.compact(store.revision).done);
    }
  }
  if (random.oneIn(2)) {
    listeners[1]?.close();
    for (const [id, { listener }] of watchers.entries()) if (listener === listeners[1]) removed.add(id);
  }
  await clock.advance(1);
  for (let round = 0; hub.counts.slowWatchers > 0 || listeners.some((it) => it.isReading); round++) {
    expect(round).toBeLessThan(20_000);
    for (const listener of listeners) void listener.takeChunk();
    await clock.advance(1);
  }
  // Nothing holds a revision or memory any more.
  const before = clock.monotonicMs();
  store.put(put('other'));
  await settle(clock, Promise.all([...compactions, store.compact(store.revision).done]));
  expect(clock.monotonicMs() - before).toBeLessThan(limits.slowStream.max);
  expect([store.sharing.clients.bytes, opened.failures]).toEqual([0, []]);

  for (const [id, { listener, start, end, startRevision, prevKv, withoutPuts }] of watchers.entries()) {
    if (!removed.has(id)) expect(listener.failure).toBeUndefined();
    const batches = batchesOf(listener.heard, id);
    const got = batches.flat();
    const isWanted = (event: string) =>
      event.slice(1, 4) >= start && event.slice(1, 4) < end && !(withoutPuts && event[0] === '+');
    const wanted = all.filter((event) => isWanted(event) && revisionOf(event) >= startRevision);
    // Only a watcher that reads the compacted revision itself lacks previous values.
    const lacksPrevious = (event: string, at: number) =>
      !prevKv || (!got[at]?.endsWith(')') && compacted.has(revisionOf(event)));
    const expected = wanted.map((event, at) => (lacksPrevious(event, at) ? event.replace(/ \(\w*\)$/, '') : event));
    const hasEnded = removed.has(id) || listener.heard.some((line) => line.startsWith(`${id} compacted`));
    expect(got).toEqual(hasEnded ? expected.slice(0, got.length) : expected);
    const next = [...batches.slice(1).map(([first]) => first), expected[got.length]];
    for (const [at, batch] of batches.entries()) expect(revisionOf(batch.at(-1))).not.toBe(revisionOf(next[at]));
  }
}

it('every watcher gets its events once, in whole revisions, however little memory there is', async () => {
  const { random } = printedSeed('watch memory');
  for (let round = 0; round < cases; round++) await runCase(random.fork(`${round}`));
}, 600_000);
