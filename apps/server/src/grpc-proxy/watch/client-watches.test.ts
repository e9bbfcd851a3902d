import { RpcError, StatusCode, type StreamCall } from '@quorate/grpc-server';
import { NoResponseError } from '@quorate/grpc-server/client';
import { ResponseHeader, TxnResponse } from '@quorate/protocol';
import type { WatchSink } from '@quorate/protocol/conventions';
import { expect, it, vi } from 'vitest';
import { ClusterView } from '../cluster-view.ts';
import { FakeMember } from '../testdata/fake-member.ts';
import { WatchClient } from '../testdata/watch-client.ts';
import { clientWatches } from './client-watches.ts';
import { SharedWatches } from './shared-watches.ts';

const range = { key: Buffer.from('k'), rangeEnd: new Uint8Array(0) };
const all = { startRevision: 1, withoutPuts: false, withoutDeletes: false, prevKv: false };

/** What a client is told when a member refuses to continue its watch: the error of the stream, or of the watch. */
async function toldAfter(cancelReason: string, hasToken = true): Promise<unknown[]> {
  const member = new FakeMember();
  const hub = new SharedWatches(member.upstream, new ClusterView(), undefined);
  const told: unknown[] = [];
  const header = () => (hasToken ? 'a token' : undefined);
  const call = { header, fail: (error: unknown) => told.push(error) } as unknown as StreamCall;
  const sink = { failed: (_id: bigint, { message }: Error) => told.push(message) } as unknown as WatchSink;
  const watches = clientWatches(hub, call).open(sink);
  watches.add({ watchId: 1n, ...range, ...all });
  // The watch, and its guard.
  await expect.poll(() => member.streams.size).toBe(hasToken ? 2 : 1);
  for (const stream of member.streams) member.answer(stream, { canceled: true, cancelReason });
  watches.close();
  hub.close();
  return told;
}

it('a client whose token has expired has to open its stream again, which makes it log in', async () => {
  const unavailable = [expect.objectContaining({ code: StatusCode.Unavailable })];
  const reason = (code: string, text: string) => `rpc error: code = ${code} desc = etcdserver: ${text}`;
  expect(await toldAfter(reason('Unauthenticated', 'invalid auth token'))).toEqual(unavailable);
  expect(await toldAfter(reason('InvalidArgument', 'revision of auth store is old'))).toEqual(unavailable);
  const denied = reason('PermissionDenied', 'permission denied');
  expect(await toldAfter(denied)).toEqual([denied]);
  // Authentication has been enabled. The second is the reason if the proxy has a certificate.
  expect(await toldAfter(reason('InvalidArgument', 'user name is empty'), false)).toEqual(unavailable);
  expect(await toldAfter(denied, false)).toEqual(unavailable);
});

it('a client without a token never gets its events from the watch of one with a token', async () => {
  const member = new FakeMember();
  const hub = new SharedWatches(member.upstream, new ClusterView(), undefined);
  const sources = ['a token', undefined].map((token) =>
    clientWatches(hub, { header: () => token } as unknown as StreamCall).open({} as WatchSink),
  );
  for (const source of sources) source.add({ watchId: 1n, ...range, ...all });
  // One for each, and a guard.
  await expect.poll(() => member.streams.size).toBe(3);
  expect(hub.sharedFollowers).toBe(0);
  for (const source of sources) source.close();
  hub.close();
});

/** Two clients that watch `k` with the tokens `first` and `second`. Only the watch with the first gets an event. */
async function twoWatchers(prepare: (hub: SharedWatches, member: FakeMember) => void) {
  const member = new FakeMember();
  const hub = new SharedWatches(member.upstream, new ClusterView(), undefined);
  hub.logins.add({ name: 'ann', password: 'pw' }, 'first');
  prepare(hub, member);
  const [first, second] = [new WatchClient(hub, 'first'), new WatchClient(hub, 'second')];
  for (const client of [first, second]) client.watch('k', 2);
  const watchesOf = (token: string) => [...member.streams].filter(({ headers }) => headers[0]?.[1] === token);
  await expect.poll(() => watchesOf('second')).not.toEqual([]);
  member.revision++;
  for (const watch of watchesOf('first')) member.send(watch);
  expect(first.heard).toEqual([2]);
  const close = () => {
    for (const { source } of [first, second]) source.close();
    hub.close();
  };
  return { member, heard: second.heard, watches: watchesOf('second'), [Symbol.dispose]: close };
}

it.each([
  ['another user', { name: 'bob', password: 'pw' }, []],
  ['an earlier user of the same name', { name: 'ann', password: 'earlier' }, []],
  ['a token from elsewhere', undefined, []],
  ['the same login', { name: 'ann', password: 'pw' }, [2]],
])("while its own member is silent, %s hears only its due from ann's watch", async (_, login, due) => {
  using second = await twoWatchers((hub) => login && hub.logins.add(login, 'second'));
  expect(second.heard).toEqual(due);
});

it('a watcher gets no shared event until a member has accepted its own token', async () => {
  using second = await twoWatchers((hub, member) => {
    hub.logins.add({ name: 'ann', password: 'pw' }, 'second');
    member.hangsFor.add('second');
  });
  expect(second.heard).toEqual([]);
  for (const guard of second.watches) second.member.answer(guard, { created: true });
  await expect.poll(() => second.heard).toEqual([2]);
});

it.each([
  ['no member can be reached', { isReachable: false }],
  ['compacted', { clusterId: 2n, revision: 9 }],
])('a client hears "%s" if its member is lost and there is none of its cluster', async (heard, change) => {
  const member = new FakeMember();
  const hub = new SharedWatches(member.upstream, new ClusterView(), undefined);
  const client = new WatchClient(hub);
  client.watch('k', 1);
  await expect.poll(() => member.streams.size).toBe(1);
  Object.assign(member, change);
  for (const stream of [...member.streams]) member.cut(stream);
  expect(client.heard).toEqual([]);
  await expect.poll(() => client.heard[0]).toBe(heard);
  client.source.close();
  hub.close();
});

it('an event costs each watcher the same, also if their client keeps pausing', async () => {
  const member = new FakeMember();
  const hub = new SharedWatches(member.upstream, new ClusterView(), undefined);
  const resume = vi.spyOn(hub, 'resume');
  const served: bigint[] = [];
  const sink = { events: (id: bigint) => served.push(id) % 10 !== 0 } as unknown as WatchSink;
  const source = clientWatches(hub, { header: () => undefined } as unknown as StreamCall).open(sink);
  const ids = Array.from({ length: 500 }, (_, id) => BigInt(id));
  for (const watchId of ids) source.add({ watchId, ...range, ...all, startRevision: member.revision + 1 });
  await expect.poll(() => member.streams.size).toBe(1);
  resume.mockClear();
  member.revision++;
  member.sendAll();
  for (let pause = 0; pause < ids.length / 10; pause++) {
    source.resume();
    await Promise.resolve();
  }
  expect(served).toEqual(ids);
  expect(resume.mock.calls.length).toBeLessThan(ids.length);
  source.close();
  hub.close();
});

it.each([
  ['waits if a member is lost', new NoResponseError('the connection was lost', true), false],
  ['waits if a member times out', new RpcError(StatusCode.Unavailable, 'etcdserver: request timed out'), false],
  ['ends its stream if no member is left', new RpcError(StatusCode.Unavailable, 'no member can be reached'), true],
])('a creation %s', async (_, error, ends) => {
  const errors = [error];
  const response = TxnResponse.encode(TxnResponse.create({ header: ResponseHeader.create({ revision: 7 }) }));
  const unary = async () => (errors.length > 0 ? Promise.reject(errors.pop()) : response);
  const hub = new SharedWatches(Object.assign(new FakeMember().upstream, { unary }), new ClusterView(), undefined);
  const call = {
    header() {},
    remainingMs() {},
    ended: false,
    fail: (): unknown => Object.assign(call, { ended: true }),
  };
  const stream = call as unknown as StreamCall;
  expect([await clientWatches(hub, stream).permit?.(range, stream), call.ended]).toEqual([ends ? 0 : 7, ends]);
  hub.close();
});

it.each([
  ['pauses again with the last event that had waited', false],
  ['begins to watch while it is pausing', true],
])('a watch that nobody read goes on for a client that %s', async (_, isNewcomer) => {
  const member = Object.assign(new FakeMember(), { valueBytes: 1_000 });
  const hub = new SharedWatches(member.upstream, new ClusterView(), undefined, 500);
  // Each client pauses after every response.
  const open = () => {
    const heard: number[] = [];
    const sink = { events: (_id: bigint, revision: number) => heard.push(revision) < 0 } as unknown as WatchSink;
    const source = clientWatches(hub, { header: () => undefined } as unknown as StreamCall).open(sink);
    return { heard, source };
  };
  const write = () => {
    member.revision++;
    member.sendAll();
  };
  const [first, second] = [open(), open()];
  first.source.add({ watchId: 1n, ...range, ...all, startRevision: 2 });
  second.source.add({ watchId: 1n, ...range, ...all, startRevision: 2, prevKv: true });
  await expect.poll(() => member.streams.size).toBe(2);
  write();
  expect([first.heard, second.heard, hub.heldWatches]).toEqual([[2], [2], 2]);
  second.source.remove(1n);
  if (isNewcomer) second.source.add({ watchId: 2n, ...range, ...all, startRevision: 3 });
  else {
    // Events that are small enough wait, and the large one makes the watch pause.
    first.source.resume();
    await expect.poll(() => member.streams.size).toBe(1);
    member.valueBytes = 1;
    write();
    member.valueBytes = 1_000;
    write();
    first.source.resume();
  }
  const { heard, source } = isNewcomer ? second : first;
  await Promise.resolve();
  const last = ++member.revision;
  await expect
    .poll(() => {
      source.resume();
      member.sendAll();
      return heard.at(-1);
    })
    .toBe(last);
  for (const client of [first, second]) client.source.close();
  hub.close();
});
