import { Database } from '@quorate/bbolt';
import { SimulatedDisk, VirtualClock } from '@quorate/ports/simulated';
import { type RangeRequest, SortOrder, SortTarget, type TxnRequest } from '@quorate/protocol';
import { limits, Sharing } from '@quorate/scheduler';
import { expect, it } from 'vitest';
import { encodeRangeResponse, encodeTxnResponse } from '../result/encode-response.ts';
import { compare, put, range, remove, txn } from '../testdata/requests.ts';
import { openTestStore, settle, type TestStore, written } from '../testdata/test-store.ts';
import { StreamedResponse } from './streamed-response.ts';

const header = { clusterId: 1n, memberId: 2n, raftTerm: 3 };
const everything = range('key', 'kez');
const keys = 1200;
const keyAt = (index: number) => `key${String(index).padStart(4, '0')}`.padEnd(600, '.');

/** About 3 MB in values of many sizes, in a member that could hold none of it as a whole response. */
async function filledStore(database?: Database): Promise<TestStore> {
  const clock = new VirtualClock();
  const sharing = new Sharing({ clock, processBytes: 6e6 });
  const opened = await openTestStore({ clock, sharing, valueCacheBytesMax: 100_000 }, database);
  for (let i = 0; i < keys; i++) opened.store.put(put(keyAt(i), 'v'.repeat(i % 300 === 0 ? 300_000 : i)));
  return opened;
}

/** Overwrites, deletes and adds keys all over the range. */
function change({ store }: TestStore, round: number): void {
  for (let i = round; i < keys; i += 37) {
    store.put(put(keyAt(i), `round ${round}`));
    written(store.deleteRangeSliced(remove(keyAt(i + 1))));
    store.put(put(`${keyAt(i + 2)}+`, 'new'));
  }
}

async function begin({ store, clock }: TestStore, request: RangeRequest | TxnRequest): Promise<StreamedResponse> {
  const started =
    'success' in request ? store.readTxnSliced(request, { header }) : store.rangeSliced(request, { header });
  const response = await settle(clock, Promise.resolve(started));
  if (!(response instanceof StreamedResponse)) throw new Error('the response is not streamed');
  return response;
}

async function readAll({ clock }: TestStore, response: StreamedResponse, between: () => unknown = () => {}) {
  const parts: Uint8Array[] = [];
  for (let chunk = await settle(clock, response.read()); chunk; chunk = await settle(clock, response.read())) {
    expect(Buffer.concat(chunk).length).toBeLessThan(850_000);
    parts.push(...chunk);
    await between();
  }
  expect(Buffer.concat(parts)).toHaveLength(response.length);
  return Buffer.concat(parts);
}

function causesOf(response: StreamedResponse): string[] {
  const causes: string[] = [];
  response.onCutOff((cause) => causes.push(cause));
  return causes;
}

const expected = ({ store }: TestStore, request = everything) => encodeRangeResponse(header, store.range(request));

it.each<[string, Partial<RangeRequest>]>([
  ['everything', {}],
  ['a page', { limit: 700 }],
  ['a limit of exactly all keys', { revision: keys + 1, limit: keys }],
  ['a past revision', { revision: 1000 }],
  ['only keys', { keysOnly: true, revision: keys + 1 }],
  ['explicit key order', { sortOrder: SortOrder.Ascend, limit: 900 }],
  ['filters', { minModRevision: 200, maxCreateRevision: 1100, limit: 800, revision: keys + 20 }],
  ['filters that nothing passes', { minModRevision: 1e6 }],
  ['descending keys', { sortOrder: SortOrder.Descend }],
  ['the newest few', { sortTarget: SortTarget.Mod, sortOrder: SortOrder.Descend, limit: 3 }],
  ['equal versions', { sortTarget: SortTarget.Version, sortOrder: SortOrder.Ascend, limit: 1000 }],
  ['a sort target without an order', { sortTarget: SortTarget.Mod, limit: 900 }],
  ['sorted, filtered and past', { sortTarget: SortTarget.Create, minModRevision: 200, revision: keys + 20 }],
  ['sorted by value', { sortTarget: SortTarget.Value, sortOrder: SortOrder.Descend, revision: 600 }],
])('a streamed range has the bytes of a held one, whatever is written meanwhile: %s', async (_, options) => {
  const opened = await filledStore();
  let round = 0;
  change(opened, round);
  const request = { ...everything, ...options };
  const whole = expected(opened, request);
  const begun = begin(opened, request);
  change(opened, ++round);
  expect((await readAll(opened, await begun, () => change(opened, ++round))).equals(whole)).toBe(true);
});

it('so has a txn that only reads', async () => {
  const opened = await filledStore();
  const ranges = [range(keyAt(1)), everything, range('none'), { ...everything, countOnly: true }];
  const request = txn([compare('none', 'version', '=', 0)], [...ranges, { ...everything, revision: 500, limit: 9 }]);
  const whole = encodeTxnResponse(header, written(opened.store.writeTxnSliced(request)));
  const response = await begin(opened, request);
  expect(response.versions).toEqual([1, keys, 0, 0, 9]);
  expect((await readAll(opened, response, () => change(opened, 0))).equals(whole)).toBe(true);
});

it('a small range is returned at once, and sorting by value holds all values', async () => {
  const opened = await filledStore();
  expect(opened.store.rangeSliced(range(keyAt(1), keyAt(9)), { header })).toHaveProperty('kvs.length', 8);
  for (let i = 0; i < 5; i++) opened.store.put(put(keyAt(i), 'v'.repeat(300_000)));
  await expect(begin(opened, { ...everything, sortTarget: SortTarget.Value })).rejects.toThrow('needs more memory');
  expect(opened.store.sharing.clients.bytes).toBe(0);
});

it('sorted ranges in a txn outlast a compaction, and their order counts as memory of the client', async () => {
  const opened = await filledStore();
  const { store, clock } = opened;
  const newest = { ...everything, sortTarget: SortTarget.Mod, sortOrder: SortOrder.Descend };
  const request = txn(
    [],
    [everything, newest, { ...newest, countOnly: true }, { ...newest, rangeEnd: new Uint8Array() }],
  );
  const whole = encodeTxnResponse(header, written(store.writeTxnSliced(request)));
  const begun = begin(opened, request);
  change(opened, 0);
  const { done } = store.compact(store.revision);
  const response = await begun;
  expect(store.sharing.clients.bytes).toBe(24 * keys);
  expect((await readAll(opened, response)).equals(whole)).toBe(true);
  expect(store.sharing.clients.bytes).toBe(0);
  await settle(clock, done);
});

it('a compaction waits for a client that reads, and a defragmentation does not disturb it', async () => {
  const disk = new SimulatedDisk();
  await disk.makeDirectory('d');
  const opened = await filledStore(await Database.open({ disk, path: 'd/db', cacheBytes: 100_000 }));
  const { store, clock, database } = opened;
  const whole = expected(opened);
  const response = await begin(opened, everything);
  change(opened, 0);
  const { done } = store.compact(store.revision);
  await settle(clock, store.backend.forceCommit());
  await settle(clock, database.defragment({ clock, tempPath: 'd/db.tmp' }));
  disk.hasSlowReads = true;
  expect((await readAll(opened, response, () => clock.advance(5000))).equals(whole)).toBe(true);
  await settle(clock, done);
  expect(store.counters.compactedRecords).toBeGreaterThan(0);
});

it('a client may pause for minutes while a compaction waits', async () => {
  const opened = await filledStore();
  const { store, clock } = opened;
  const whole = expected(opened);
  const response = await begin(opened, everything);
  change(opened, 0);
  const { done } = store.compact(store.revision);
  await clock.advance(200_000);
  expect((await readAll(opened, response)).equals(whole)).toBe(true);
  await settle(clock, done);
});

it('stalled clients keep their responses until compactions have waited long, whose delays do not add up', async () => {
  const opened = await filledStore();
  const { store, clock } = opened;
  const first = await begin(opened, everything);
  await settle(clock, store.compact(store.revision).done);
  await clock.advance(2 * limits.slowStream.max);
  expect(await settle(clock, first.read())).toBeDefined();
  change(opened, 0);
  store.compact(store.revision);
  const second = await begin(opened, everything);
  change(opened, 1);
  const { done } = store.compact(store.revision);
  const causes = [causesOf(first), causesOf(second)];
  await clock.advance(limits.slowStream.max + 1);
  expect(causes).toEqual(Array(2).fill([expect.stringContaining('too slowly')]));
  await settle(clock, done);
  await expect(settle(clock, first.read())).rejects.toMatchObject({ code: 'compacted' });
});

it('a response that is read to its end, or that its reader closes, is not cut off', async () => {
  const opened = await filledStore();
  const [whole, closed] = [await begin(opened, everything), await begin(opened, everything)];
  await readAll(opened, whole);
  const reading = closed.read().catch(() => undefined);
  closed.close();
  await settle(opened.clock, reading);
  await settle(opened.clock, opened.store.close());
  expect([...causesOf(whole), ...causesOf(closed)]).toEqual([]);
});

it('a client that only trickles does not hold up a compaction for ever', async () => {
  const opened = await filledStore();
  const { store, clock } = opened;
  const response = await begin(opened, txn([], Array(20).fill(everything)));
  change(opened, 0);
  const { done } = store.compact(store.revision);
  const reading = readAll(opened, response, () => clock.advance(5000));
  await expect(reading).rejects.toMatchObject({ code: 'compacted' });
  expect(causesOf(response)).toEqual([expect.stringContaining('too slowly')]);
  await settle(clock, done);
});

it('closing the store does not wait for a client, even behind a compaction', async () => {
  const opened = await filledStore();
  const { store, clock } = opened;
  const response = await begin(opened, everything);
  change(opened, 0);
  store.compact(store.revision);
  await clock.advance(1000);
  await settle(clock, store.close());
  expect(clock.monotonicMs()).toBeLessThan(5000);
  await expect(settle(clock, response.read())).rejects.toMatchObject({ code: 'closed' });
  expect(causesOf(response)).toEqual(['the store was closed']);
});

it.each([false, true])('a response continues in a database from the leader; compacted: %s', async (isCompacted) => {
  const [opened, leader] = [await filledStore(), await filledStore()];
  const whole = expected(opened);
  const response = await begin(opened, everything);
  change(leader, 0);
  if (isCompacted) await settle(leader.clock, leader.store.compact(leader.store.revision).done);
  const { backend } = opened.store;
  await settle(opened.clock, opened.store.restore(leader.store.backend));
  backend.abandon();
  if (isCompacted) await expect(readAll(opened, response)).rejects.toMatchObject({ code: 'compacted' });
  else expect((await readAll(opened, response)).equals(whole)).toBe(true);
  expect(causesOf(response)).toEqual(isCompacted ? [expect.stringContaining('is compacted')] : []);
});

it('chunks stay intact as long as their readers say that they hold them, and are freed afterwards', async () => {
  const opened = await filledStore();
  const whole = expected(opened);
  const blocks = new Set<ArrayBufferLike>();
  const readHolding = async (heldBytes: number) => {
    const response = await begin(opened, everything);
    const copies: Buffer[] = [];
    const held: Uint8Array[] = [];
    const bytesHeld = () => held.reduce((bytes, { length }) => bytes + length, 0);
    for (let chunk = await response.read(0); chunk; chunk = await response.read(bytesHeld())) {
      for (const part of chunk) blocks.add(part.buffer);
      held.push(...chunk);
      while (bytesHeld() > heldBytes) copies.push(Buffer.from(held.shift() as Uint8Array));
    }
    return Buffer.concat([...copies, ...held]);
  };
  const results = await settle(opened.clock, Promise.all([0, 70_000, 700_000].map(readHolding)));
  expect(results.map((result) => result.equals(whole))).toEqual([true, true, true]);
  expect([...blocks].filter(({ byteLength }) => byteLength > 0).length).toBeLessThan(blocks.size / 2);
});

it.each([false, true])('values in the file are streamed intact while pages are reused; slow disk: %s', async (slow) => {
  const disk = new SimulatedDisk();
  await disk.makeDirectory('d');
  const open = () => Database.open({ disk, path: 'd/db', cacheBytes: 8e6 });
  const filled = await openTestStore({}, await open());
  const sizes = [900, 3_000, 10_000, 10_500, 40_000];
  const valueAt = (i: number) => `${i};`.repeat(300_000).slice(0, i === 77 ? 700_000 : sizes[i % sizes.length]);
  for (let i = 0; i < 600; i++) filled.store.put(put(keyAt((i * 271) % 600), valueAt(i)));
  const whole = expected(filled);
  await settle(filled.clock, filled.store.close());
  await settle(filled.clock, filled.store.backend.close());
  await filled.database.close();
  const opened = await openTestStore({}, await open());
  disk.hasSlowReads = slow;
  const { pageReads } = opened.database;
  (await begin(opened, { ...everything, revision: opened.store.revision, limit: 60 })).close();
  expect(opened.database.pageReads, 'a later page of a list is measured without a read').toBe(pageReads);
  const response = await begin(opened, everything);
  const parts: Uint8Array[] = [];
  disk.slowReads = 0;
  for (let chunk = await settle(opened.clock, response.read()); chunk;) {
    parts.push(...chunk);
    opened.store.put(put('other', 'x'.repeat(20_000)));
    await settle(opened.clock, opened.store.backend.forceCommit());
    chunk = await settle(opened.clock, response.read());
  }
  expect(Buffer.concat(parts).equals(whole)).toBe(true);
  expect(disk.slowReads).toBeLessThan(10);
});

/** Small keys that were written in another order than their own, on a disk, with hardly any cache. */
async function shuffledStore(count: number) {
  const disk = new SimulatedDisk();
  await disk.makeDirectory('d');
  const database = await Database.open({ disk, path: 'd/db', cacheBytes: 50_000 });
  const opened = await openTestStore({ valueCacheBytesMax: 10_000 }, database);
  const keyOf = (i: number) => `key${String((i * 2713) % count).padStart(5, '0')}`;
  for (let i = 0; i < count; i++) opened.store.put(put(keyOf(i), String(i).padEnd(100, '.')));
  await settle(opened.clock, opened.store.backend.forceCommit());
  return opened;
}

it('a slice ends early if its values lie in many pages that are not cached', async () => {
  const opened = await shuffledStore(10_000);
  const { database, store } = opened;
  const response = await begin(opened, everything);
  const reads: number[] = [];
  const beginSlice = store.backend.beginSlice.bind(store.backend);
  store.backend.beginSlice = () => {
    reads.push(database.pageReads);
    return beginSlice();
  };
  await readAll(opened, response);
  const most = Math.max(...reads.slice(1).map((count, slice) => count - (reads[slice] ?? 0)));
  expect(most).toBeGreaterThan(20);
  expect(most).toBeLessThan(40);
});

it.each<[string, Partial<RangeRequest>]>([
  ['in key order', {}],
  ['in descending order', { sortOrder: SortOrder.Descend }],
])('small keys that were written in random order share the reads of their pages, %s', async (_, more) => {
  const opened = await shuffledStore(10_000);
  const request = { ...everything, ...more };
  const response = await begin(opened, request);
  const before = opened.database.pageReads;
  const read = await readAll(opened, response);
  expect(opened.database.pageReads - before).toBeLessThan(10_000 / 4);
  expect(read.equals(expected(opened, request))).toBe(true);
});
