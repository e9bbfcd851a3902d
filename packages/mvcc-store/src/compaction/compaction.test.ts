import { Database, type Leaf } from '@quorate/bbolt';
import { pause } from '@quorate/ports';
import { SimulatedDisk } from '@quorate/ports/simulated';
import { readCompactMarks } from '@quorate/protocol/conventions';
import type { Turns } from '@quorate/scheduler';
import { beforeEach, expect, it, onTestFinished } from 'vitest';
import { keysOf, put, range, remove, show, txn } from '../testdata/requests.ts';
import { openTestStore, settle, type TestStore, written } from '../testdata/test-store.ts';
import { markScheduled } from './past-compactions.ts';

let opened: TestStore;
beforeEach(async () => {
  opened = await openTestStore();
});

const error = (code: string) => expect.objectContaining({ code });

/** All records in the history, as `main/sub key=value`. */
function records({ store }: TestStore): string[] {
  const found: string[] = [];
  store.visitHistory(0, (recordKey, kv) => {
    const view = Buffer.from(recordKey);
    const mark = recordKey.length === 18 ? ' deleted' : '';
    found.push(`${view.readBigUInt64BE(0)}/${view.readBigUInt64BE(9)} ${show(kv)?.split(' ')[0]}${mark}`);
    return true;
  });
  return found;
}

function compact(test: TestStore, revision: number): Promise<void> {
  return settle(test.clock, test.store.compact(revision).done);
}

/** a at 2, 4 and 6 · b at 3, deleted at 5 · c at 7 */
function writeSome({ store }: TestStore): void {
  store.put(put('a', '1'));
  store.put(put('b', '2'));
  store.put(put('a', '3'));
  written(store.deleteRangeSliced(remove('b')));
  store.put(put('a', '4'));
  store.put(put('c', '5'));
}

it('the latest version of each key up to the revision is kept, and everything later', async () => {
  writeSome(opened);
  await compact(opened, 4);
  expect(records(opened)).toEqual(['3/0 b=2', '4/0 a=3', '5/0 b= deleted', '6/0 a=4', '7/0 c=5']);
});

it('a tombstone exactly at the revision is kept, an older one is removed with its key', async () => {
  writeSome(opened);
  await compact(opened, 5);
  expect(records(opened)).toEqual(['4/0 a=3', '5/0 b= deleted', '6/0 a=4', '7/0 c=5']);
  await compact(opened, 6);
  expect(records(opened)).toEqual(['6/0 a=4', '7/0 c=5']);
  expect(opened.store.keyCount).toBe(2);
});

it('a compacted or future revision is rejected; the current one is accepted', async () => {
  writeSome(opened);
  const { store } = opened;
  expect(() => store.compact(8)).toThrow(error('future-revision'));
  await compact(opened, 7);
  expect(records(opened)).toEqual(['6/0 a=4', '7/0 c=5']);
  expect(() => store.compact(7)).toThrow(error('compacted'));
  expect(() => store.compact(3)).toThrow(error('compacted'));
  expect(store.compactRevision).toBe(7);
});

it('the compaction takes effect immediately, the records are deleted later', async () => {
  writeSome(opened);
  const { done } = opened.store.compact(5);
  expect(() => opened.store.range(range('a', '', { revision: 4 }))).toThrow(error('compacted'));
  expect(records(opened)).toHaveLength(6);
  await settle(opened.clock, done);
  expect(records(opened)).toHaveLength(4);
});

it('compactions run in the order of the requests', async () => {
  writeSome(opened);
  const first = opened.store.compact(4).done;
  const second = opened.store.compact(6).done;
  await settle(opened.clock, Promise.all([first, second]));
  expect(records(opened)).toEqual(['6/0 a=4', '7/0 c=5']);
  expect(readCompactMarks(opened.store.backend)).toEqual({ scheduled: 6, finished: 6 });
});

it('compactions that wait for another become one, and none ends before its records are gone', async () => {
  writeSome(opened);
  const { store, clock } = opened;
  const left = [3, 4, 5, 7].map((revision) => store.compact(revision).done.then(() => records(opened)));
  const [, ...joined] = await settle(clock, Promise.all(left));
  expect(joined).toEqual(Array(3).fill(['6/0 a=4', '7/0 c=5']));
  expect(store.compactionHashes().map(({ hashRevision }) => hashRevision)).toEqual([3]);
  store.put(put('c', '6'));
  await compact(opened, 8);
  expect(store.compactionHashes()).toMatchObject([{ compactRevision: 7, hashRevision: 8 }, { hashRevision: 3 }]);
});

it('many records are deleted in steps with pauses, in which writes continue', async () => {
  const test = await openTestStore({ compactionBatchMax: 10, compactionPauseMs: 10 });
  for (let i = 0; i < 100; i++) test.store.put(put('key', `${i}`));
  const { done } = test.store.compact(101);
  const startMs = test.clock.monotonicMs();
  await test.clock.advance(45);
  const half = records(test).length;
  expect(half).toBeGreaterThan(40);
  expect(half).toBeLessThan(80);
  test.store.put(put('other', 'meanwhile'));
  await settle(test.clock, done);
  expect(test.clock.monotonicMs() - startMs).toBeGreaterThanOrEqual(90);
  expect(records(test)).toEqual(['101/0 key=99', '102/0 other=meanwhile']);
});

it('large values cause no more pauses than small ones', async () => {
  const test = await openTestStore({ compactionBatchMax: 100, compactionPauseMs: 1_000 });
  for (let i = 0; i < 150; i++) test.store.put(put('key', 'v'.repeat(100_000)));
  let isDone = false;
  void test.store.compact(151).done.then(() => {
    isDone = true;
  });
  await test.clock.advance(1_500);
  expect(isDone).toBe(true);
  expect(records(test)).toHaveLength(1);
});

it('a compaction that needs several read transactions visits each record once', async () => {
  const test = await openTestStore();
  const value = 'v'.repeat(250_000);
  for (let i = 0; i < 300; i++) test.store.put(put(i < 280 && i % 40 === 0 ? 'again' : `key${i}`, value));
  const { revision } = test.store;
  const { hash } = await settle(test.clock, test.store.hashKv(revision));
  await settle(test.clock, test.store.compact(revision).done);
  expect(test.store.compactionHashes()[0]?.hash).toBe(hash);
  expect(test.store.counters.compactedRecords).toBe(6);
  expect(test.database.openReadTransactions).toBe(0);
});

it('there are no pauses while keys are written as fast as records are deleted', async () => {
  const test = await openTestStore({ compactionBatchMax: 10, compactionPauseMs: 10 });
  for (let i = 0; i < 1_000; i++) test.store.put(put('key', `${i}`));
  let isDone = false;
  const { done } = test.store.compact(1_001);
  done.then(() => {
    isDone = true;
  });
  const startMs = test.clock.monotonicMs();
  while (!isDone) {
    for (let i = 0; i < 10; i++) test.store.put(put('key', 'meanwhile'));
    await test.clock.advance(1);
  }
  expect(test.clock.monotonicMs() - startMs).toBeLessThan(200);
});

it.each([
  ['without puts', false, 300_000, 0, 2],
  ['beside puts', true, 300_000, 0, 12],
  ['soon after another compaction', true, 0, 0, 4],
  ['after a minute', true, 300_000, 60_000, 4],
])('steps of 2 ms %s follow each other at the right pace', async (_, puts, sinceMs, delayMs, expectedMs) => {
  const timesMs: number[] = [];
  const hit = async (name: string) => {
    if (name === 'compactAfterCommitScheduledCompact' && test.store.revision > 9) await pause(test.clock, delayMs);
    if (name !== 'compactBeforeCommitBatch') return;
    timesMs.push(test.clock.monotonicMs());
    if (puts) test.store.put(put('other'));
    await pause(test.clock, 2);
  };
  const failpoints = { hit, skips: () => false };
  const test = await openTestStore({ compactionBatchMax: 10, compactionPauseMs: 1, failpoints });
  await compact(test, 1);
  await test.clock.advance(sinceMs);
  for (let i = 0; i < 35; i++) test.store.put(put('key'));
  void test.store.compact(36);
  await test.clock.advance(delayMs + 1_000);
  expect(timesMs.map((ms) => ms - Math.min(...timesMs))).toEqual([0, expectedMs, 2 * expectedMs]);
});

it('a compaction that was interrupted is resumed when the store is opened again', async () => {
  const interrupted = await openTestStore({ compactionBatchMax: 10 });
  for (let i = 0; i < 100; i++) interrupted.store.put(put('key', `${i}`));
  interrupted.store.compact(90).done.catch(() => {});
  await interrupted.clock.advance(25);
  const left = records(interrupted).length;
  expect(left).toBeGreaterThan(50);
  expect(left).toBeLessThan(100);
  const again = await interrupted.reopen();
  await again.clock.advance(1_000);
  expect(again.store.compactRevision).toBe(90);
  expect(readCompactMarks(again.store.backend)).toEqual({ scheduled: 90, finished: 90 });
  expect(records(again)[0]).toBe('90/0 key=88');
});

it('closing ends a compaction that is under way', async () => {
  writeSome(opened);
  const { done } = opened.store.compact(5);
  const outcome = done.then(
    () => 'done',
    (reason: { code: string }) => reason.code,
  );
  await settle(opened.clock, opened.store.close());
  expect(await outcome).toBe('closed');
});

it('the revision never goes back, also when compaction removed the newest record', async () => {
  opened.store.put(put('a'));
  written(opened.store.deleteRangeSliced(remove('a')));
  opened.store.put(put('b'));
  written(opened.store.deleteRangeSliced(remove('b')));
  await compact(opened, 5);
  const again = await opened.reopen();
  expect(again.store.revision).toBe(5);
  again.store.backend.delete('key', Buffer.from('00000000000000055f000000000000000074', 'hex'));
  const third = await again.reopen();
  expect(records(third)).toEqual([]);
  expect(third.store.revision).toBe(5);
});

it('after a restart, the revision is at least that of an unfinished compaction', async () => {
  const database = Database.inMemory();
  const first = await openTestStore({}, database);
  first.store.put(put('a'));
  markScheduled(first.store.backend, 7);
  const again = await first.reopen();
  expect(again.store.revision).toBe(7);
  await again.clock.advance(1_000);
  expect(again.store.compactRevision).toBe(7);
});

it('a restart changes nothing visible', async () => {
  writeSome(opened);
  written(opened.store.writeTxnSliced(txn([], [put('d', '1'), put('e', '2'), remove('c')])));
  await compact(opened, 5);
  const seen = (test: TestStore) => [5, 6, 7, 8].map((revision) => test.store.range(range('\0', '\0', { revision })));
  const before = seen(opened);
  const alone = opened.store.range(range('\0', '\0', { keysOnly: true }));
  const again = await opened.reopen();
  expect(seen(again)).toEqual(before);
  expect(again.store.range(range('\0', '\0', { keysOnly: true }))).toEqual(alone);
  expect(again.store.revision).toBe(8);
  expect(again.store.compactRevision).toBe(5);
  again.store.put(put('a', '6'));
  expect(show(again.store.range(range('a')).kvs[0])).toBe('a=6 c2 m9 v4');
});

it('leases come back with their keys', async () => {
  opened.leases.grant(3n);
  opened.store.put(put('a', '', { lease: 3n }));
  opened.store.put(put('b', '', { lease: 3n }));
  opened.store.put(put('c', '', { lease: 3n }));
  opened.store.put(put('b'));
  written(opened.store.deleteRangeSliced(remove('c')));
  const again = await opened.reopen();
  expect(again.leases.take(3n)).toEqual(['a']);
});

it('thousands of keys are read back in slices', async () => {
  for (let i = 0; i < 9_000; i++) opened.store.put(put(`key${i % 5_000}`, `${i}`));
  const again = await opened.reopen();
  expect(again.store.keyCount).toBe(5_000);
  expect(show(again.store.range(range('key4999')).kvs[0])).toBe('key4999=4999 c5001 m5001 v1');
  expect(show(again.store.range(range('key7')).kvs[0])).toBe('key7=5007 c9 m5009 v2');
});

it('another database takes over, as after a snapshot; reading meanwhile goes on', async () => {
  writeSome(opened);
  const other = await openTestStore();
  for (let i = 0; i < 3_000; i++) other.store.put(put(`new${i}`));
  await settle(other.clock, other.store.backend.forceCommit());
  const reading = opened.store.rangeSliced(range('\0', '\0', {}));
  const restoring = opened.store.restore(other.store.backend);
  expect(keysOf(opened.store.range(range('a', 'z')).kvs)).toEqual(['a', 'c']);
  let isDone = false;
  restoring.then(() => {
    isDone = true;
  });
  await Promise.all([opened.clock, other.clock].map((clock) => clock.advance(1_000)));
  expect(isDone).toBe(true);
  expect(await reading).toMatchObject({ count: 2 });
  expect(opened.store.revision).toBe(3_001);
  expect(opened.store.range(range('a', 'd')).count).toBe(0);
  expect(opened.store.range(range('new', 'nex')).count).toBe(3_000);
  opened.store.put(put('after'));
  expect(opened.store.revision).toBe(3_002);
});

it('every full step is followed by a pause, as in etcd', async () => {
  opened = await openTestStore({ compactionBatchMax: 1, compactionPauseMs: 100 });
  writeSome(opened);
  const startedMs = opened.clock.monotonicMs();
  await compact(opened, 7);
  expect(opened.clock.monotonicMs() - startedMs).toBeGreaterThanOrEqual(600);
});

it('a compaction of large values does not run far ahead of a disk that hangs', async () => {
  const disk = new SimulatedDisk();
  await disk.makeDirectory('d');
  const test = await openTestStore({}, await Database.open({ disk, path: 'd/db' }));
  for (let i = 0; i < 300; i++) test.store.put(put('key', 'v'.repeat(100_000)));
  await settle(test.clock, test.store.backend.forceCommit());
  const recovered = Promise.withResolvers<void>();
  let syncs = 0;
  // The first commit, with its two syncs, schedules the compaction.
  disk.hangs = ({ kind }) => (kind === 'sync' && ++syncs > 2 ? recovered.promise : undefined);
  const { done } = test.store.compact(test.store.revision);
  await test.clock.advance(1_000);
  expect(records(test).length).toBeGreaterThan(100);
  recovered.resolve();
  await settle(test.clock, done);
  expect(records(test)).toHaveLength(1);
});

it('a compaction that rewrites every page hardly grows the file', async () => {
  const disk = new SimulatedDisk();
  await disk.makeDirectory('d');
  const test = await openTestStore({ compactionPauseMs: 100 }, await Database.open({ disk, path: 'd/db' }));
  const value = 'v'.repeat(900);
  for (let i = 0; i < 20_000; i++) test.store.put(put(`key${i >> 1}`, value));
  await settle(test.clock, test.store.backend.forceCommit());
  const bytesBefore = test.database.sizeBytes();
  await compact(test, test.store.revision);
  expect(test.store.counters.compactedRecords).toBe(10_000);
  expect(test.database.sizeBytes()).toBeLessThan(1.2 * bytesBefore);
});

/** Collects the memory of all pages whose keys are used from now on. */
async function watchPageMemory(database: Database): Promise<Set<ArrayBufferLike>> {
  using transaction = database.beginRead();
  const { value: leaves } = await transaction.scan('meta').next();
  const page: Leaf = Object.getPrototypeOf(leaves?.[0]);
  const [buffers, { key }] = [new Set<ArrayBufferLike>(), page];
  page.key = function (index) {
    buffers.add(this.bytes.buffer);
    return key.call(this, index);
  };
  onTestFinished(() => void Object.assign(page, { key }));
  return buffers;
}

// Such memory outlives a commit, so only a full collection frees it, and a busy member puts that off.
it('a compaction uses the memory again of the pages that it reads and writes', async () => {
  const disk = new SimulatedDisk();
  await disk.makeDirectory('d');
  const test = await openTestStore({}, await Database.open({ disk, path: 'd/db', cacheBytes: 1024 ** 2 }));
  const value = 'v'.repeat(50_000);
  for (let i = 0; i < 2000; i++) test.store.put(put(`key${i >> 1}`, value));
  await settle(test.clock, test.store.backend.forceCommit());
  const buffers = await watchPageMemory(test.database);
  await compact(test, test.store.revision);
  expect(test.store.counters.compactedRecords).toBe(1000);
  const bytes = [...buffers].reduce((sum, { byteLength }) => sum + byteLength, 0);
  expect(bytes).toBeLessThan(test.database.sizeBytes() / 3);
});

it('a sweep waits for a defragmentation, during which it would grow the file', async () => {
  const { store, database, clock } = opened;
  for (let key = 0; key < 300; key++) store.put(put(key % 2 === 0 ? 'same' : `k${key}`, 'v'.repeat(1000)));
  await settle(clock, store.backend.forceCommit());
  const held = Promise.withResolvers<void>();
  // The copy pauses after its first page, until the test lets it go on.
  const turns = { pace: () => ({ isOver: true, pause: () => held.promise }) } as unknown as Turns;
  const defragmented = database.defragment({ clock, turns, tempPath: '' });
  const { done } = store.compact(store.revision);
  await clock.advance(1000);
  held.resolve();
  const { sizeBytesBefore, sizeBytesAfter } = await settle(clock, defragmented);
  expect(sizeBytesAfter).toBeLessThanOrEqual(sizeBytesBefore);
  await settle(clock, done);
  expect(records(opened)).toHaveLength(151);
});
