import { DeleteRangeRequest, PutRequest, RangeRequest, RangeResponse, TxnRequest } from '@quorate/protocol';
import { expect, it, vi } from 'vitest';
import { KeySpace } from '../keys/key-space.ts';
import { FakeStore } from '../testdata/fake-store.ts';
import { LeasedKeys } from './leased-keys.ts';
import type { Cancellable, LeasingCalls } from './leasing-calls.ts';

const bytes = (text: string) => Buffer.from(text);
const nobody: Cancellable = {};

/** A client that leases keys of the store, and hears what happens to the owners' keys. */
function lease(store: FakeStore, id: bigint, calls: Partial<LeasingCalls<Cancellable>> = {}, hears = true) {
  const owners = new KeySpace(bytes('owners/'), () => new Error('empty'));
  const keys = new LeasedKeys<Cancellable>({
    owners,
    bytesMax: 1_000,
    lease: () => id,
    range: async (request) => store.range(request),
    txn: async (request) => store.txn(request),
    repeatableTxn: async (request) => store.txn(request),
    giveUp: () => undefined,
    failure: (code, message) => new Error(`${code}: ${message}`),
    ...calls,
  });
  store.onPut.add((pair) => owners.has(pair.key) && keys.ownerPut(pair));
  if (hears) store.onDelete.add((key) => keys.writes.ownerDeleted(key));
  return keys;
}

async function read(keys: LeasedKeys<Cancellable>, key: string): Promise<string | undefined> {
  const response = await keys.read(RangeRequest.create({ key: bytes(key) }), nobody);
  return (
    response &&
    RangeResponse.decode(response)
      .kvs.map(({ value }) => Buffer.from(value).toString())
      .join()
  );
}

const put = (key: string, value: string) => PutRequest.create({ key: bytes(key), value: bytes(value) });

it('a key that was read once is read from memory, until somebody writes it', async () => {
  const store = new FakeStore();
  const [one, other] = [lease(store, 1n), lease(store, 2n)];
  expect((await one.writes.put(put('k', '1'), nobody)).header?.revision).toBe(2);
  expect(await read(one, 'k')).toBe('1');
  const { txns } = store;
  expect([await read(one, 'k'), one.size, store.txns]).toEqual(['1', 1, txns]);
  expect([await read(other, 'k'), other.size]).toEqual(['1', 0]);
  await other.writes.txn(
    TxnRequest.create({ success: [{ request: { case: 'requestPut', value: put('k', '2') } }] }),
    nobody,
  );
  expect(one.size).toBe(0);
  // Its writers come first for a while.
  expect(await read(one, 'k')).toBeUndefined();
  const all = DeleteRangeRequest.create({ key: bytes('a'), rangeEnd: bytes('l') });
  expect((await other.writes.deleteRange(all, nobody)).deleted).toBe(1);
  expect(store.pairs.size).toBe(0);
});

it('only plain reads of one key are answered, and only while the lease is alive', async () => {
  const store = new FakeStore();
  const keys = lease(store, 1n);
  const ask = (request: Partial<RangeRequest>) =>
    keys.read(RangeRequest.create({ key: bytes('k'), ...request }), nobody);
  for (const request of [{ rangeEnd: bytes('l') }, { revision: 1 }, { keysOnly: true }, { key: bytes('') }]) {
    expect(await ask(request)).toBeUndefined();
  }
  expect(await read(lease(store, 1n, { lease: () => undefined }), 'k')).toBeUndefined();
});

it('no more keys are owned once their values take up the memory', async () => {
  const store = new FakeStore();
  const keys = lease(store, 1n);
  for (const key of ['a', 'b', 'c']) await keys.writes.put(put(key, 'v'.repeat(600)), nobody);
  for (const key of ['a', 'b', 'c']) await read(keys, key);
  expect([keys.size, await read(keys, 'c')]).toEqual([2, undefined]);
  await lease(store, 2n).writes.put(put('a', ''), nobody);
  expect([keys.size, await read(keys, 'c')]).toEqual([1, 'v'.repeat(600)]);
});

it('a writer that misses the news of a release looks for itself', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] });
  try {
    const store = new FakeStore();
    await read(lease(store, 1n), 'k');
    const written = lease(store, 2n, {}, false).writes.put(put('k', '1'), nobody);
    await vi.advanceTimersByTimeAsync(1_000);
    expect((await written).header).toBeDefined();
  } finally {
    vi.useRealTimers();
  }
});

it('an owner that cannot release a key gives up its lease, and a writer waits no longer than its caller', async () => {
  const store = new FakeStore();
  const giveUp = vi.fn();
  let isCut = false;
  const repeatableTxn: LeasingCalls<Cancellable>['repeatableTxn'] = async (request) => {
    if (isCut) throw new Error('cut off');
    return store.txn(request);
  };
  await read(lease(store, 1n, { giveUp, repeatableTxn }), 'k');
  isCut = true;
  const caller = new AbortController();
  const written = lease(store, 2n).writes.put(put('k', '1'), { signal: caller.signal });
  await vi.waitFor(() => expect(giveUp).toHaveBeenCalledOnce());
  caller.abort(new Error('too late'));
  await expect(written).rejects.toThrow('too late');
});

it('a key with a lease is not owned, because it can expire without a write', async () => {
  const store = new FakeStore();
  const keys = lease(store, 1n);
  await keys.writes.put({ ...put('k', '1'), lease: 9n }, nobody);
  expect([await read(keys, 'k'), keys.size, store.pairs.size]).toEqual(['1', 0, 1]);
  store.pairs.delete('k');
  expect(await read(keys, 'k')).toBe('');
});

/** A clock that stands still until the test sets it. */
const stoppedClock = () => ({
  nowMs: 0,
  monotonicMs() {
    return this.nowMs;
  },
  wallMs: () => 0,
  setTimer: () => ({ cancel: () => undefined }),
});

it('a response that arrives long after the key was released is not kept', async () => {
  const store = new FakeStore();
  const clock = stoppedClock();
  const arrival = Promise.withResolvers<void>();
  const repeatableTxn: LeasingCalls<Cancellable>['repeatableTxn'] = async (request) => {
    const response = store.txn(request);
    await arrival.promise;
    return response;
  };
  const [slow, other] = [lease(store, 1n, { clock, repeatableTxn }), lease(store, 2n)];
  const late = read(slow, 'k');
  await other.writes.put(put('k', 'new'), nobody);
  clock.nowMs = 1_800;
  await read(other, 'unrelated');
  await other.writes.put(put('unrelated', ''), nobody);
  arrival.resolve();
  await late;
  expect(await read(slow, 'k')).toBe('new');
});

it('a repeated release that arrives late leaves a key alone that is owned again', async () => {
  const store = new FakeStore();
  const clock = stoppedClock();
  const sent: TxnRequest[] = [];
  const repeatableTxn: LeasingCalls<Cancellable>['repeatableTxn'] = async (request) => {
    sent.push(request);
    return store.txn(request);
  };
  const [owner, other] = [lease(store, 1n, { clock, repeatableTxn }), lease(store, 2n)];
  await read(owner, 'k');
  await other.writes.put(put('k', '1'), nobody);
  const release = sent.at(-1) ?? TxnRequest.create();
  clock.nowMs = 1_000;
  await read(owner, 'k');
  store.txn(release);
  await other.writes.put(put('k', '2'), nobody);
  clock.nowMs = 2_000;
  expect(await read(owner, 'k')).toBe('2');
});
