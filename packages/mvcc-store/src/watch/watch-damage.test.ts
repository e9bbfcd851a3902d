import { Database } from '@quorate/bbolt';
import { turnKnobs } from '@quorate/ports';
import { SimulatedDisk } from '@quorate/ports/simulated';
import { revisionKey } from '@quorate/protocol/conventions';
import { expect, it, onTestFinished } from 'vitest';
import { ChunkListener } from '../testdata/chunk-listener.ts';
import { Listener } from '../testdata/listener.ts';
import { put, remove } from '../testdata/requests.ts';
import { openTestStore, settle, written } from '../testdata/test-store.ts';
import { WatchHub } from './watch-hub.ts';

const path = 'd/db';
const keys = 3_000;
const damage = /^0 failed: d\/db: page \d+ .* is damaged: .*; if other members have the data, remove this member/;

/**
 * A store with many keys: `k1` at revision 2, and so on. The early values are not in memory, and one record is on a
 * damaged page.
 */
async function openDamaged(damagedKey: number) {
  const disk = new SimulatedDisk();
  disk.place('d/other', new Uint8Array(0));
  const database = await Database.open({ disk, path, pageSize: 1024, cacheBytes: 1024 });
  const opened = await openTestStore({ valueCacheBytesMax: 1 }, database);
  const { store, clock } = opened;
  for (let key = 1; key <= keys; key++) store.put(put(`k${key}`, `value of ${key}.`));
  await clock.advance(1_000);
  const content = Buffer.from(disk.contents(path) as Uint8Array);
  const value = `value of ${damagedKey}.`;
  for (let at = content.indexOf(value); at >= 0; at = content.indexOf(value, at + 1)) disk.flipBit(path, at, 3);
  const hub = new WatchHub({ store, clock });
  return { ...opened, disk, hub };
}

it('a watcher whose history is on a damaged page gets an error; other watchers and the store continue', async () => {
  const { store, clock, hub } = await openDamaged(100);
  const [damaged, sound, live] = [new Listener(hub), new Listener(hub), new Listener(hub)];
  damaged.watch(0, 'k', 'l', { startRevision: 2 });
  sound.watch(0, `k${keys}`, '', { startRevision: keys });
  live.watch(0, 'k1');
  await clock.runTurns();
  expect(damaged.take()).toEqual([expect.stringMatching(damage)]);
  expect(sound.take()).toEqual([`0@${keys + 1}: +k${keys}=value of ${keys}. ${keys + 1}`]);
  expect(hub.counts).toMatchObject({ watchers: 2, slowWatchers: 0 });
  store.put(put('k1', 'still written'));
  await clock.runTurns();
  expect(live.take()).toEqual([`0@${keys + 2}: +k1=still written ${keys + 2}`]);
  expect(damaged.take()).toEqual([]);
  // The watch id is free again.
  damaged.watch(0, 'k2');
  store.put(put('k2', 'x'));
  await clock.runTurns();
  expect(damaged.take()).toEqual([`0@${keys + 3}: +k2=x ${keys + 3}`]);
});

it('a watcher whose history is unreadable gets an error, and the store continues', async () => {
  const { store, clock, disk, hub } = await openDamaged(100);
  const [past, live] = [new Listener(hub), new Listener(hub)];
  live.watch(0, 'k1');
  disk.faults = ({ kind }) => (kind === 'read' ? { kind: 'fail', code: 'io' } : undefined);
  past.watch(0, 'k', 'l', { startRevision: 2 });
  await clock.runTurns();
  expect(past.take()).toEqual(['0 failed: cannot read d/db: injected failure']);
  disk.faults = undefined;
  store.put(put('k1', 'still written'));
  await clock.runTurns();
  expect(live.take()).toEqual([`0@${keys + 2}: +k1=still written ${keys + 2}`]);
});

it('a change whose previous version is damaged succeeds; watchers that requested that version get an error', async () => {
  const { store, clock, hub } = await openDamaged(100);
  const [previous, plain] = [new Listener(hub), new Listener(hub)];
  previous.watch(0, 'k100', '', { prevKv: true });
  plain.watch(0, 'k100');
  store.put(put('k100', 'new'));
  await clock.runTurns();
  expect(previous.take()).toEqual([expect.stringMatching(damage)]);
  expect(plain.take()).toEqual([`0@${keys + 2}: +k100=new ${keys + 2}`]);
});

it('watchers of many ranges that need a damaged version are cancelled, and the others receive the change once', async () => {
  const { store, clock, hub } = await openDamaged(100);
  const listener = new Listener(hub);
  const pairs = 20;
  for (let pair = 0; pair < pairs; pair++) {
    const start = `k${'0'.repeat(pair % 5)}`;
    listener.watch(pair, start, `l${pair}`, { prevKv: true });
    listener.watch(pairs + pair, start, `m${pair}`);
  }
  store.put(put('k100', 'new'));
  await clock.runTurns();
  const heard = listener.take();
  const failed = heard.filter((line) => line.includes('failed'));
  const covering = Array.from({ length: pairs }, (_, pair) => pair).filter(
    (pair) => `k${'0'.repeat(pair % 5)}` <= 'k100',
  );
  expect(failed.map((line) => Number.parseInt(line, 10)).sort((a, b) => a - b)).toEqual(covering);
  const told = covering.map((pair) => `${pairs + pair}@${keys + 2}: +k100=new ${keys + 2}`);
  expect(heard.filter((line) => !line.includes('failed')).sort()).toEqual(told.sort());
});

it('many watchers of damaged history do not block the turn: each is served in its own turn', async () => {
  const { store, clock, hub } = await openDamaged(100);
  const listener = new Listener(hub);
  let turn = 0;
  const nextTurn = () => {
    if (++turn < 20) clock.nextTurn(nextTurn);
  };
  clock.nextTurn(nextTurn);
  const visits: { readonly revision: number; readonly turn: number }[] = [];
  const { visitHistory } = store;
  store.visitHistory = (revision, visit) => {
    visits.push({ revision, turn });
    visitHistory.call(store, revision, visit);
  };
  for (let id = 0; id < 10; id++) listener.watch(id, 'k', 'l', { startRevision: id < 5 ? 2 : keys });
  await clock.runTurns();
  const heard = listener.take();
  expect(heard.filter((line) => line.includes('failed')).map((line) => Number.parseInt(line, 10))).toEqual([
    0, 1, 2, 3, 4,
  ]);
  expect(heard.filter((line) => !line.includes('failed'))).toHaveLength(5);
  // First one visit for all watchers together, then one for each.
  expect(visits.map(({ revision }) => revision)).toEqual([2, 2, 2, 2, 2, 2, keys, keys, keys, keys, keys]);
  expect(new Set(visits.map((visit) => visit.turn)).size).toBe(visits.length);
});

it('a record that cannot be decoded, on a page whose checksum is right, fails its readers and is reported', async () => {
  const { store, clock } = await openTestStore();
  for (const key of 'ab') store.put(put(key, '1'));
  store.backend.bucket('key').put(revisionKey(2, 0), Uint8Array.of(0x0a, 0x7f));
  const reported: Error[] = [];
  store.backend.damageListener = (error) => reported.push(error);
  const listener = new Listener(new WatchHub({ store, clock }));
  listener.watch(0, 'a', 'z', { startRevision: 2 });
  await clock.runTurns();
  expect(listener.take()).toEqual([expect.stringMatching(/^0 failed: .*revision 2\/0 cannot be decoded/)]);
  expect(reported).toMatchObject([{ code: 'corrupt' }]);
  void store.compact(2).done.catch(() => {});
  for (const hash of [() => store.hashRange({ from: 0, to: 3, floor: 2 }), () => store.hashKv(3)]) {
    await expect(settle<unknown>(clock, hash())).rejects.toThrow('revision 2/0 cannot be decoded');
  }
  expect(reported).toMatchObject(Array(3).fill({ code: 'corrupt' }));
});

it('a deletion whose previous values are damaged cuts off a stream once, and then ends its watcher', async () => {
  const { store, clock, hub } = await openDamaged(900);
  turnKnobs((name) => (name === 'keptEvents' ? 300 : undefined));
  onTestFinished(() => turnKnobs());
  written(store.deleteRangeSliced(remove('k', 'l')));
  const [first, again] = [new ChunkListener(hub), new ChunkListener(hub)];
  first.watch(0, 'k', 'l', { startRevision: store.revision, prevKv: true });
  await clock.runTurns();
  while (first.isReading) await settle(clock, first.takeChunk());
  expect([first.failure, first.take()]).toEqual([expect.objectContaining({ code: 'corrupt' }), []]);
  again.watch(0, 'k', 'l', { startRevision: store.revision, prevKv: true });
  await clock.runTurns();
  expect(again.take()).toEqual([expect.stringMatching(damage)]);
});
