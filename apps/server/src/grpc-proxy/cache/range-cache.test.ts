import type { Call } from '@quorate/grpc-server';
import { DeleteRangeRequest, RangeRequest, RangeResponse, ResponseHeader, services } from '@quorate/protocol';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { ClusterView } from '../cluster-view.ts';
import { FakeMember } from '../testdata/fake-member.ts';
import { SharedWatches } from '../watch/shared-watches.ts';
import { RangeCache } from './range-cache.ts';

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] });
});
afterEach(() => {
  vi.useRealTimers();
});

const keysOf = ([key = '', end = '']: string[]) => ({ key: Buffer.from(key), rangeEnd: Buffer.from(end) });

/** A cache that has answered ten reads of each range at the same time. */
async function afterConcurrentReads(ranges = [['k', '']]) {
  const member = new FakeMember();
  const hub = new SharedWatches(member.upstream, new ClusterView(), undefined);
  const cache = new RangeCache(hub, 1_000_000);
  const response = RangeResponse.encode(RangeResponse.create({ header: ResponseHeader.create({ revision: 1 }) }));
  const call = { header: () => undefined } as unknown as Call;
  for (const range of ranges) {
    const request = RangeRequest.encode(RangeRequest.create({ ...keysOf(range), serializable: true }));
    await Promise.all(Array.from({ length: 10 }, () => cache.respond(request, call, async () => response)));
  }
  await vi.advanceTimersByTimeAsync(0);
  return { member, hub, cache };
}

it('concurrent reads of one key leave one watch, which ends with the answer', async () => {
  const { member, hub, cache } = await afterConcurrentReads();
  expect([cache.size, member.streams.size, hub.sharedFollowers]).toEqual([1, 1, 0]);
  cache.clear();
  expect(member.streams.size).toBe(0);
});

it('an answer that nobody asks for again gives up its watch', async () => {
  const { member, cache } = await afterConcurrentReads();
  await vi.advanceTimersByTimeAsync(11_000);
  expect([cache.size, member.streams.size]).toEqual([0, 0]);
});

it('a transaction that etcd has taken, but that is too deep to decode, leaves no answers', async () => {
  const { cache } = await afterConcurrentReads([['a'], ['x', '\0']]);
  const { path, request } = services['etcdserverpb.KV'].Txn;
  let txn = request.create();
  for (let level = 1; level < 128; level++)
    txn = request.create({ success: [{ request: { case: 'requestTxn', value: txn } }] });
  cache.written(path, request.encode(txn));
  expect(cache.size).toBe(0);
});

it.each([
  ['a', '', 3],
  ['b', '', 2],
  ['bb', '', 3],
  ['y', '', 3],
  ['c', '', 4],
  ['a', 'bb', 1],
  ['c', '\0', 3],
])('a write of %s to %j leaves %i answers', async (key, end, left) => {
  const { cache } = await afterConcurrentReads([['a'], ['b'], ['b', 'c'], ['x', '\0']]);
  const request = DeleteRangeRequest.encode(DeleteRangeRequest.create(keysOf([key, end])));
  cache.written(services['etcdserverpb.KV'].DeleteRange.path, request);
  expect(cache.size).toBe(left);
});
