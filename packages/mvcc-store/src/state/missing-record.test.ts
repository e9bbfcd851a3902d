import { VirtualClock } from '@quorate/ports/simulated';
import { SortOrder } from '@quorate/protocol';
import { revisionKey } from '@quorate/protocol/conventions';
import { Sharing } from '@quorate/scheduler';
import { expect, it } from 'vitest';
import { StreamedResponse } from '../range/streamed-response.ts';
import { Listener } from '../testdata/listener.ts';
import { put, range, txn } from '../testdata/requests.ts';
import { openTestStore, settle, type TestStore, written } from '../testdata/test-store.ts';
import { WatchHub } from '../watch/watch-hub.ts';

/** `k2` to `k9` at the revisions of their names, then three keys at revision 10, and `last` at 11. */
async function filledStore(valueBytes = 1): Promise<TestStore> {
  const clock = new VirtualClock();
  const sharing = new Sharing({ clock, processBytes: 6e6 });
  const opened = await openTestStore({ clock, sharing, valueCacheBytesMax: 1 });
  for (let key = 2; key <= 9; key++) opened.store.put(put(`k${key}`, 'v'.repeat(valueBytes)));
  written(opened.store.writeTxnSliced(txn([], [put('a', '1'), put('b', '1'), put('c', '1')])));
  opened.store.put(put('last', '1'));
  return opened;
}

function reportsOf({ store }: TestStore): string[] {
  const reports: string[] = [];
  store.backend.damageListener = ({ message }) => reports.push(message);
  return reports;
}

async function watchAll({ store, clock }: TestStore, startRevision = 1): Promise<string[]> {
  const listener = new Listener(new WatchHub({ store, clock }));
  listener.watch(0, 'a', 'z', { startRevision });
  await clock.runTurns();
  return listener.take();
}

it.each([SortOrder.None, SortOrder.Descend])('a streamed range reports a missing record (order %i)', async (order) => {
  const opened = await filledStore(300_000);
  const { store, clock } = opened;
  const reports = reportsOf(opened);
  const request = range('k', 'l', { sortOrder: order });
  const started = store.rangeSliced(request, { header: { clusterId: 1n, memberId: 2n, raftTerm: 3 } });
  const response = await settle(clock, Promise.resolve(started));
  if (!(response instanceof StreamedResponse)) throw new Error('the response is not streamed');
  store.backend.delete('key', revisionKey(5, 0));
  const causes: string[] = [];
  response.onCutOff((cause) => causes.push(cause));
  const readAll = async () => {
    while (await settle(clock, response.read()));
  };
  await expect(readAll()).rejects.toMatchObject({ code: 'corrupt' });
  expect(reports).toEqual([expect.stringContaining('revision 5/0 ')]);
  expect(causes).toEqual([expect.stringContaining('revision 5/0 ')]);
});

it.each([
  [2, 0],
  [5, 0],
  [10, 0],
  [10, 1],
  [10, 2],
  [11, 0],
])('a watcher fails instead of skipping the missing record %i/%i, which is reported', async (main, sub) => {
  const opened = await (await filledStore()).reopen();
  const reports = reportsOf(opened);
  opened.store.backend.delete('key', revisionKey(main, sub));
  expect(await watchAll(opened)).toEqual([expect.stringMatching(`^0 failed: .*revision ${main}/${sub} `)]);
  expect(reports).toHaveLength(1);
});

it.each([0, 1])('so does the last record of a revision since the start, with %i after it', async (later) => {
  const opened = await filledStore();
  const { store, clock } = opened;
  written(store.writeTxnSliced(txn([], [put('a', '2'), put('b', '2')])));
  if (later > 0) store.put(put('last', '2'));
  await settle(clock, store.compact(11).done);
  store.backend.delete('key', revisionKey(12, 1));
  expect(await watchAll(opened, 11)).toEqual([expect.stringMatching('^0 failed: .*revision 12/1 ')]);
});

it.each([
  ['another size than was written', '0a0178', 'of the key "k5" has 3 bytes instead of'],
  ['a value beyond its end', '0a026b351005180520012a0276', 'cannot be decoded'],
  ['a field of the wrong type', '0a026b3510051a0020012a0176', 'cannot be decoded'],
])('a read reports a record with %s', async (_, hex, problem) => {
  const opened = await (await filledStore()).reopen();
  const reports = reportsOf(opened);
  opened.store.backend.put('key', revisionKey(5, 0), Buffer.from(hex, 'hex'));
  expect(() => opened.store.range(range('k5'))).toThrow(`revision 5/0 ${problem}`);
  expect(reports).toHaveLength(1);
  if (problem !== 'cannot be decoded') return;
  expect(await watchAll(opened)).toEqual([expect.stringContaining(problem)]);
  await expect(opened.reopen()).rejects.toMatchObject({ code: 'corrupt', message: expect.stringContaining(problem) });
});

it('a record whose revision is too high to be decoded is not damage', async () => {
  const opened = await filledStore();
  opened.store.backend.put('key', revisionKey(5, 0).with(0, 1), Buffer.from('0a016b18858080808080808001', 'hex'));
  await expect(opened.reopen()).rejects.toThrow('a smaller --bump-revision');
});

it('a gap that the database had when it was opened is not damage, because tools may leave one', async () => {
  const before = await filledStore();
  before.store.backend.delete('key', revisionKey(5, 0));
  const opened = await before.reopen();
  const reports = reportsOf(opened);
  expect((await watchAll(opened)).join()).toMatch(/\+k4=.*\+k6=.*\+last=/);
  expect(reports).toEqual([]);
});
