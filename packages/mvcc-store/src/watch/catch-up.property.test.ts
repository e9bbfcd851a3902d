import { Database } from '@quorate/bbolt';
import { turnKnobs } from '@quorate/ports';
import { type SeededRandom, SimulatedDisk } from '@quorate/ports/simulated';
import { afterEach, expect, it, onTestFinished, vi } from 'vitest';
import { Listener } from '../testdata/listener.ts';
import { put, remove, txn } from '../testdata/requests.ts';
import { openTestStore, printedSeed, written } from '../testdata/test-store.ts';
import { HistoryReader } from './history-reader.ts';
import { WatchHub } from './watch-hub.ts';

const cases = process.env.QUORATE_CASES === 'many' ? 1_000 : 25;

afterEach(() => turnKnobs());

const eventsOf = ({ heard }: Listener, id: number) =>
  heard.filter((line) => line.startsWith(`${id}@`)).flatMap((line) => line.replace(/^\S+ /, '').split(', '));

async function runCase(random: SeededRandom) {
  turnKnobs((name, small) => (name === 'searchRecords' || random.oneIn(2) ? undefined : small * 2 ** random.below(4)));
  // Pages are read from the file, into memory that the next read overwrites.
  const disk = new SimulatedDisk();
  disk.place('d/other', new Uint8Array(0));
  const database = await Database.open({ disk, path: 'd/db', pageSize: 1024, cacheBytes: 1024 });
  const { store, clock } = await openTestStore({ valueCacheBytesMax: 1 }, database);
  const hub = new WatchHub({ store, clock });
  const [live, late] = [new Listener(hub), new Listener(hub)];
  const prefix = () => `k${random.below(10)}`;
  const watchers = Array.from({ length: 1 + random.below(4) }, () => {
    const start = `k${random.below(4)}`;
    const options = { startRevision: 2 + random.below(60), prevKv: random.oneIn(8), withoutDeletes: random.oneIn(8) };
    return random.oneIn(4) ? ([`${start}/1`, '', options] as const) : ([start, `${start}~`, options] as const);
  });
  for (const [id, [key, end, options]] of watchers.entries()) live.watch(id, key, end, options);
  for (let step = 0; step < 80; step++) {
    const keys = new Set(Array.from({ length: 1 + random.below(3) }, () => `${prefix()}/${random.below(3)}`));
    const puts = [...keys].map((key) => put(key, `${step}`.repeat(random.below(random.oneIn(8) ? 400 : 5))));
    const gone = prefix();
    written(store.writeTxnSliced(txn([], random.oneIn(5) ? [remove(gone, `${gone}~`)] : puts)));
  }
  // With so much other history, the index names the records.
  for (let step = 0; step < 300; step++) store.put(put('other'));
  await clock.advance(1_000);
  for (const [id, [key, end, options]] of watchers.entries()) late.watch(id, key, end, options);
  await clock.advance(1_000);
  store.put(put(`${prefix()}/1`, 'last'));
  await clock.advance(1_000);
  expect(hub.counts.slowWatchers).toBe(0);
  for (const id of watchers.keys()) expect(eventsOf(late, id)).toEqual(eventsOf(live, id));
}

it('a key that is in two ranges reaches both watchers', async () => {
  const { store, clock } = await openTestStore();
  const listener = new Listener(new WatchHub({ store, clock }));
  store.put(put('k1', 'v'));
  for (let step = 0; step < 300; step++) store.put(put('other'));
  await clock.advance(1_000);
  listener.watch(0, 'k', 'l', { startRevision: 2 });
  listener.watch(1, 'k1', '', { startRevision: 2 });
  await clock.advance(1_000);
  expect(listener.heard).toEqual(['0@302: +k1=v 2', '1@302: +k1=v 2']);
});

it('watchers of a few keys get from the history what others got at once', async () => {
  const straight = vi.spyOn(HistoryReader.prototype, 'stepToWatchers');
  onTestFinished(() => straight.mockRestore());
  const { random } = printedSeed('catch up');
  for (let round = 0; round < cases; round++) await runCase(random.fork(`${round}`));
  expect(straight).toHaveBeenCalled();
}, 600_000);
