import { turnKnobs } from '@quorate/ports';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { Backend } from '../backend/backend.ts';
import { Listener } from '../testdata/listener.ts';
import { put, remove } from '../testdata/requests.ts';
import { openTestStore, settle, written } from '../testdata/test-store.ts';
import { WatchHub } from './watch-hub.ts';

const keys = Array.from({ length: 40 }, (_, at) => `k${10 + at}`);
/** The revision of the deletion, and what a watcher with previous values hears of it. */
const revision = keys.length + 2;
const deletions = keys.map((key) => `-${key} ${revision} (old ${key})`).join(', ');

const small: Record<string, number> = {
  watchStepRecords: 8,
  keptPreviousVersions: 1,
  deliveriesPerTurn: 2,
  fanOutSets: 2,
};
beforeEach(() => turnKnobs((name) => small[name]));
afterEach(() => turnKnobs());

async function openFilled() {
  const opened = await openTestStore();
  for (const key of keys) opened.store.put(put(key, `old ${key}`));
  const hub = new WatchHub(opened);
  const listen = (startRevision = 0) => {
    const listener = new Listener(hub);
    listener.watch(0, 'k', 'l', { prevKv: true, startRevision });
    return listener;
  };
  /** Calls `act` in a few turns from now. */
  const later = (turns: number, act: () => void): void =>
    turns === 0 ? act() : opened.clock.nextTurn(() => later(turns - 1, act));
  return { ...opened, hub, listen, later };
}

it('a revision that is published over several turns arrives whole, also if it is overwritten and compacted', async () => {
  const { store, clock, hub, listen } = await openFilled();
  const listener = listen();
  written(store.deleteRangeSliced(remove('k', 'l')));
  hub.flush();
  expect(listener.take()).toEqual([]);
  expect(listener.source.progressRevision(0n)).toBe(revision - 1);
  const latecomer = listen();
  expect(latecomer.source.progressRevision(0n)).toBe(revision);
  store.put(put('k49', 'new'));
  store.put(put('other'));
  await settle(clock, store.compact(store.revision).done);
  const again = `+k49=new ${revision + 1}`;
  expect(
    listener
      .take()
      .join(', ')
      .replaceAll(/0@\d+: /g, ''),
  ).toBe(`${deletions}, ${again}`);
  expect(latecomer.take()).toEqual([`0@${revision + 1}: ${again}`]);
  expect(hub.room()).toBeUndefined();
});

it('a watcher that has begun to catch up over a revision gets all of it, although it is compacted meanwhile', async () => {
  const { store, clock, listen, later } = await openFilled();
  written(store.deleteRangeSliced(remove('k', 'l')));
  store.put(put('other'));
  const listener = listen(revision);
  let heardBefore: string[] | undefined;
  later(3, () => {
    heardBefore = listener.take();
    store.compact(store.revision);
  });
  await clock.advance(1_000);
  expect(heardBefore).toEqual([]);
  expect(listener.take()).toEqual([`0@${revision + 1}: ${deletions}`]);
  expect(store.counters.compactedRecords).toBe(2 * keys.length);
});

it.each([0, revision])('a snapshot in the middle of a revision leaves a watcher from %i all of it', async (start) => {
  const { store, clock, listen, later } = await openFilled();
  const donor = await openFilled();
  written(donor.store.deleteRangeSliced(remove('k', 'l')));
  await settle(donor.clock, donor.store.backend.close());
  const listener = start === 0 ? listen() : undefined;
  written(store.deleteRangeSliced(remove('k', 'l')));
  const heard = listener ?? listen(start);
  const restored = Promise.withResolvers<string[]>();
  store.onRestore(() => restored.resolve(heard.take()));
  later(2, () => void store.restore(new Backend({ database: donor.database, clock, onFailure: restored.reject })));
  expect(await settle(clock, restored.promise)).toEqual([]);
  await clock.advance(1_000);
  expect(heard.take()).toEqual([`0@${revision}: ${deletions}`]);
});

it('many watchers of a key are served over several turns, and a request for progress is answered after them', async () => {
  const { store, clock, hub, listen } = await openFilled();
  const listeners = Array.from({ length: 10 }, () => listen());
  const last = listeners.at(-1) as Listener;
  Object.assign(last, { progressed: (at: number) => last.heard.push(`progress ${at}`) });
  store.put(put('k10', 'a'));
  hub.beginFlush();
  expect(listeners.filter(({ heard }) => heard.length > 0)).toHaveLength(2);
  store.put(put('k10', 'b'));
  expect(last.source.progressRevision()).toBeUndefined();
  await clock.runTurns();
  const events = [`0@${revision}: +k10=a ${revision} (old k10)`, `0@${revision + 1}: +k10=b ${revision + 1} (a)`];
  expect(last.take()).toEqual([...events, `progress ${revision + 1}`]);
  for (const listener of listeners.slice(0, -1)) expect(listener.take()).toEqual(events);
});

it('writes go on while a large revision is published, but not so fast that the watchers stay behind', async () => {
  const { store, clock, hub, listen } = await openFilled();
  const listener = listen();
  written(store.deleteRangeSliced(remove('k', 'l')));
  const write = async () => {
    let puts = 0;
    for (; listener.heard.length === 0; puts++) {
      await hub.room();
      store.put(put('other'));
    }
    return puts;
  };
  const puts = await settle(clock, write());
  expect(puts).toBeGreaterThan(keys.length / 4);
  expect(puts).toBeLessThan(keys.length);
  expect(listener.take()).toEqual([`0@${revision}: ${deletions}`]);
});

it.each([0, revision])('an event reaches each of many ranges once, for watchers from revision %i', async (start) => {
  const { store, clock, hub } = await openFilled();
  const listener = new Listener(hub);
  const ids = Array.from({ length: 9 }, (_, id) => id);
  const watchAll = () => {
    for (const id of ids) listener.watch(id, 'k10', `k10/${id}`, { prevKv: true, startRevision: start });
  };
  if (start === 0) watchAll();
  store.put(put('k10', 'a'));
  if (start > 0) watchAll();
  hub.flush();
  expect(listener.take()).toEqual([]);
  expect(listener.source.progressRevision(0n) ?? 0).toBeLessThan(revision);
  await clock.advance(1_000);
  expect(listener.take().sort()).toEqual(ids.map((id) => `${id}@${revision}: +k10=a ${revision} (old k10)`));
});

it('a hub that is closed in the middle of a revision lets the store close', async () => {
  const { store, clock, hub, listen } = await openFilled();
  const listener = listen();
  written(store.deleteRangeSliced(remove('k', 'l')));
  hub.close();
  await settle(clock, store.close());
  expect(listener.take()).toEqual([]);
});
