import { setImmediate as nextTurn } from 'node:timers/promises';
import { services, WatchCreateRequest } from '@quorate/protocol';
import type { WatchSink } from '@quorate/protocol/conventions';
import { expect, it } from 'vitest';
import { StatusCode } from '../../status/status-code.ts';
import { LocalClient } from '../../testdata/local-client.ts';
import { etcdError } from '../etcd-errors.ts';

const { Put } = services['etcdserverpb.KV'];
const { Watch } = services['etcdserverpb.Watch'];
const denied = etcdError('permission-denied');
const deniedReason = 'rpc error: code = PermissionDenied desc = etcdserver: permission denied';
const goClient = { 'client-api-version': '3.7.4' };

/** A stream whose creations wait for the test, unless their key is `now`. Its timers fire when the test says so. */
function open(headers = {}) {
  const timers = new Set<() => void>();
  const setTimer = (_ms: number, callback: () => void) => {
    timers.add(callback);
    return { cancel: () => void timers.delete(callback) };
  };
  const client = new LocalClient({ clock: { monotonicMs: () => 0, setTimer } as never });
  const { watch } = client.backend;
  const permits: PromiseWithResolvers<number>[] = [];
  watch.permit = ({ key }) => {
    if (Buffer.from(key).toString() === 'now') return undefined;
    permits.push(Promise.withResolvers());
    return permits.at(-1)?.promise;
  };
  const openSource = watch.open.bind(watch);
  const sinks: WatchSink[] = [];
  watch.open = (sink) => openSource(sinks[sinks.push(sink) - 1] as WatchSink);
  const stream = client.open(Watch, headers);
  return {
    stream,
    permits,
    create: (key: string, watchId = 0n) =>
      stream.send({
        requestUnion: { case: 'createRequest', value: WatchCreateRequest.create({ key: Buffer.from(key), watchId }) },
      }),
    cancel: (watchId: bigint) => stream.send({ requestUnion: { case: 'cancelRequest', value: { watchId } } }),
    askProgress: () => stream.send({ requestUnion: { case: 'progressRequest', value: {} } }),
    put: (key: string) => client.call(Put, { key: Buffer.from(key) }),
    revoke: (watchId: bigint) => sinks[0]?.failed(watchId, denied),
    async passTime() {
      await nextTurn();
      for (const callback of [...timers]) if (timers.delete(callback)) callback();
    },
  };
}

it('creations wait together, and each starts at the revision of its arrival', async () => {
  const { stream, permits, create, put } = open();
  for (let count = 0; count < 200; count++) create(`key ${count}`);
  await expect.poll(() => permits.length).toBe(200);
  await put('key 199');
  for (const { resolve } of permits.toReversed()) resolve(0);
  for (let id = 0n; id < 200n; id++) {
    expect(await stream.next()).toMatchObject({ watchId: id, created: true, header: { revision: 1 } });
  }
  expect(await stream.next()).toMatchObject({ watchId: 199n, events: [{ kv: { modRevision: 2 } }] });
});

it('a watch starts after the revision that its permission tells of, as in a proxy', async () => {
  const { stream, permits, create, put } = open();
  create('a');
  await nextTurn();
  for (let count = 0; count < 3; count++) await put('a');
  permits[0]?.resolve(3);
  expect(await stream.next()).toMatchObject({ created: true, header: { revision: 3 } });
  expect(await stream.next()).toMatchObject({ events: [{ kv: { modRevision: 4 } }] });
});

it('responses keep the order of their requests, whichever is decided first', async () => {
  const { stream, permits, create, cancel, askProgress } = open();
  create('a', 7n);
  create('b');
  create('now', 8n);
  cancel(7n);
  askProgress();
  await nextTurn();
  permits[1]?.reject(denied);
  await nextTurn();
  permits[0]?.resolve(0);
  expect(await stream.next()).toMatchObject({ watchId: 7n, created: true, canceled: false });
  expect(await stream.next()).toMatchObject({ watchId: -1n, created: true, cancelReason: deniedReason });
  expect(await stream.next()).toMatchObject({ watchId: 8n, created: true });
  expect(await stream.next()).toMatchObject({ watchId: 7n, canceled: true });
  expect(await stream.next()).toMatchObject({ watchId: -1n, created: false });
});

it('a creation that waits for long holds up no event, progress or cancellation', async () => {
  const { stream, permits, create, cancel, askProgress, put, passTime } = open();
  create('now', 1n);
  await stream.next();
  create('a', 2n);
  await put('now');
  expect(await stream.next()).toMatchObject({ watchId: 1n, events: [{}] });
  askProgress();
  cancel(1n);
  create('b', 1n);
  await passTime();
  expect(await stream.next()).toMatchObject({ watchId: -1n, created: false, header: { revision: 2 } });
  expect(await stream.next()).toMatchObject({ watchId: 1n, canceled: true });
  for (const { resolve } of permits) resolve(0);
  expect(await stream.next()).toMatchObject({ watchId: 2n, created: true });
  expect(await stream.next()).toMatchObject({ watchId: 1n, created: true });
  await put('b');
  expect(await stream.next()).toMatchObject({ watchId: 1n, events: [{}] });
});

it('only so many bytes of creations wait, and the others follow', async () => {
  const { permits, create } = open();
  for (let count = 0; count < 6; count++) create('k'.repeat(512 * 1024));
  await expect.poll(() => permits.length).toBe(4);
  await nextTurn();
  expect(permits).toHaveLength(4);
  for (const { resolve } of permits) resolve(0);
  await expect.poll(() => permits.length).toBe(6);
});

it('a revoked watch is cancelled with the reason', async () => {
  const { stream, create, revoke } = open();
  create('now');
  await stream.next();
  revoke(0n);
  expect(await stream.next()).toMatchObject({ watchId: 0n, canceled: true, cancelReason: deniedReason });
});

it("etcd's Go client has to open its stream again if all its watches are revoked", async () => {
  const { stream, create, revoke } = open(goClient);
  for (const id of [1n, 2n]) create('now', id);
  await stream.next();
  await stream.next();
  for (const id of [1n, 2n]) revoke(id);
  await expect(stream.next()).rejects.toMatchObject({ code: StatusCode.Unavailable, message: denied.message });
});

it.each(['passTime', 'askProgress'] as const)('its other watches keep their stream: %s', async (step) => {
  const opened = open(goClient);
  const { stream, create, revoke } = opened;
  for (const id of [1n, 2n]) create('now', id);
  await stream.next();
  await stream.next();
  revoke(1n);
  await opened[step]();
  expect(await stream.next()).toMatchObject({ watchId: 1n, canceled: true, cancelReason: deniedReason });
  expect(stream.call.ended).toBe(false);
});
