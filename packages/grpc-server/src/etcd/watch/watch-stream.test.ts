import { EventType, FilterType, services, type WatchCreateRequest, type WatchRequest } from '@quorate/protocol';
import { unpackEvents } from '@quorate/protocol/conventions';
import { limits, Sharing } from '@quorate/scheduler';
import { expect, it } from 'vitest';
import { StatusCode } from '../../status/status-code.ts';
import { LocalClient, type LocalStream } from '../../testdata/local-client.ts';
import type { EtcdServiceOptions } from '../service-options.ts';
import { EventsEncoder, splitEvents } from './watch-response.ts';

const { Put, DeleteRange, Compact } = services['etcdserverpb.KV'];
const { Watch } = services['etcdserverpb.Watch'];
const bytes = (text: string) => Buffer.from(text);

type WatchCall = LocalStream<WatchRequest, ReturnType<typeof Watch.response.create>>;

const create = (stream: WatchCall, fields: Partial<WatchCreateRequest>) =>
  stream.send({ requestUnion: { case: 'createRequest', value: createRequest(fields) } });
const createRequest = (fields: Partial<WatchCreateRequest>): WatchCreateRequest => ({
  key: bytes('a'),
  rangeEnd: new Uint8Array(0),
  startRevision: 0,
  progressNotify: false,
  filters: [],
  prevKv: false,
  watchId: 0n,
  fragment: false,
  ...fields,
});
const cancel = (stream: WatchCall, watchId: bigint) =>
  stream.send({ requestUnion: { case: 'cancelRequest', value: { watchId } } });
const askProgress = (stream: WatchCall) => stream.send({ requestUnion: { case: 'progressRequest', value: {} } });
const put = (client: LocalClient, key: string, value = '') =>
  client.call(Put, { key: bytes(key), value: bytes(value) });

/** A new client and its stream with one watcher, whose creation has been answered. */
async function watching(fields: Partial<WatchCreateRequest> = {}, options: Partial<EtcdServiceOptions> = {}) {
  const client = new LocalClient(options);
  const stream = client.open(Watch);
  create(stream, fields);
  await stream.next();
  return { client, stream };
}

it('a watcher is created, receives changes, and is cancelled', async () => {
  const client = new LocalClient();
  const stream = client.open(Watch);
  create(stream, { prevKv: true });
  const created = await stream.next();
  expect(created).toMatchObject({ watchId: 0n, created: true, canceled: false, header: { revision: 1, raftTerm: 2 } });
  await put(client, 'a', '1');
  await put(client, 'b', '1');
  await put(client, 'a', '2');
  await client.call(DeleteRange, { key: bytes('a') });
  const first = await stream.next();
  expect(first).toMatchObject({ watchId: 0n, header: { revision: 2 } });
  expect(first.events[0]).toMatchObject({ type: EventType.Put, prevKv: undefined });
  const second = await stream.next();
  expect(Buffer.from(second.events[0]?.prevKv?.value ?? []).toString()).toBe('1');
  expect((await stream.next()).events[0]).toMatchObject({ type: EventType.Delete, kv: { modRevision: 5, version: 0 } });
  cancel(stream, 0n);
  expect(await stream.next()).toMatchObject({ watchId: 0n, canceled: true, cancelReason: '', header: { revision: 5 } });
});

it('creation is answered before the history that the watcher asks for', async () => {
  const client = new LocalClient();
  await put(client, 'a');
  await put(client, 'a');
  const stream = client.open(Watch);
  create(stream, { startRevision: 1 });
  expect(await stream.next()).toMatchObject({ created: true, events: [] });
  expect(await stream.next()).toMatchObject({ events: [{ kv: { modRevision: 2 } }] });
  expect(await stream.next()).toMatchObject({ events: [{ kv: { modRevision: 3 } }] });
});

it('ids are assigned from 0, skipping those chosen by clients', async () => {
  const client = new LocalClient();
  const stream = client.open(Watch);
  create(stream, { watchId: 1n });
  create(stream, {});
  create(stream, {});
  create(stream, { watchId: 1n });
  expect((await stream.next()).watchId).toBe(1n);
  expect((await stream.next()).watchId).toBe(0n);
  expect((await stream.next()).watchId).toBe(2n);
  expect(await stream.next()).toMatchObject({
    watchId: -1n,
    created: true,
    canceled: true,
    cancelReason: 'mvcc: duplicate watch ID provided on the WatchStream',
  });
});

it('an invalid watcher is created and cancelled immediately, with the reason', async () => {
  const client = new LocalClient();
  const stream = client.open(Watch);
  const refused = { watchId: -1n, created: true, canceled: true };
  create(stream, { startRevision: -5 });
  expect(await stream.next()).toMatchObject({
    ...refused,
    cancelReason: 'etcdserver: mvcc: required revision has been compacted',
  });
  create(stream, { key: bytes('b'), rangeEnd: bytes('a') });
  expect(await stream.next()).toMatchObject({ ...refused, cancelReason: 'mvcc: watcher range is empty' });
});

it('a watcher that starts before the compacted history is created, then cancelled without a reason', async () => {
  const client = new LocalClient();
  for (let i = 0; i < 5; i++) await put(client, 'a', String(i));
  await client.call(Compact, { revision: 4 });
  const stream = client.open(Watch);
  create(stream, { startRevision: 2 });
  expect(await stream.next()).toMatchObject({ created: true, canceled: false });
  expect(await stream.next()).toMatchObject({
    watchId: 0n,
    canceled: true,
    compactRevision: 4,
    cancelReason: '',
    header: { revision: 0 },
  });
});

it('a watcher whose history is damaged is cancelled with the reason, and the stream continues', async () => {
  const client = new LocalClient();
  const { store } = client.backend;
  await put(client, 'a', '1');
  store.damage = Object.assign(new Error('db: page 7 is damaged'), { code: 'corrupt' });
  const stream = client.open(Watch);
  create(stream, { startRevision: 2 });
  expect(await stream.next()).toMatchObject({ created: true, canceled: false });
  expect(await stream.next()).toMatchObject({
    watchId: 0n,
    canceled: true,
    compactRevision: 0,
    cancelReason: 'db: page 7 is damaged',
    header: { revision: 2 },
  });
  store.damage = undefined;
  create(stream, { watchId: 0n, startRevision: 2 });
  expect(await stream.next()).toMatchObject({ created: true });
  expect(await stream.next()).toMatchObject({ events: [{ kv: { modRevision: 2 } }] });
});

it('an empty key stands for the first one, and the whole key space can be watched', async () => {
  const { client, stream } = await watching({ key: new Uint8Array(0), rangeEnd: Uint8Array.of(0) });
  await put(client, 'anything');
  expect((await stream.next()).events).toHaveLength(1);
});

it('filters drop events, and nothing is sent if none remain', async () => {
  const { client, stream } = await watching({ filters: [FilterType.Noput] });
  await put(client, 'a');
  await client.call(DeleteRange, { key: bytes('a') });
  expect(await stream.next()).toMatchObject({ header: { revision: 3 }, events: [{ type: EventType.Delete }] });
});

it('a progress request is answered if all watchers are synced, and ignored otherwise', async () => {
  const client = new LocalClient();
  const stream = client.open(Watch);
  askProgress(stream);
  cancel(stream, 77n);
  create(stream, {});
  expect(await stream.next()).toMatchObject({ created: true });
  await put(client, 'b');
  await new Promise(setImmediate);
  askProgress(stream);
  expect(await stream.next()).toMatchObject({ watchId: -1n, header: { revision: 2 }, created: false, events: [] });
  create(stream, { startRevision: 100, watchId: 9n });
  expect(await stream.next()).toMatchObject({ watchId: 9n, created: true });
  askProgress(stream);
  cancel(stream, 9n);
  expect(await stream.next()).toMatchObject({ watchId: 9n, canceled: true });
});

it('progress requests for many watchers take turns', async () => {
  const client = new LocalClient();
  const { watch } = client.backend;
  const open = watch.open.bind(watch);
  let checks = 0;
  watch.open = (sink) =>
    Object.assign(open(sink), {
      progressRevision() {
        checks++;
        const startedMs = performance.now();
        while (performance.now() - startedMs < 5);
        return 1;
      },
    });
  const stream = client.open(Watch);
  for (let i = 0; i < 101; i++) create(stream, {});
  for (let i = 0; i < 101; i++) await stream.next();
  for (let i = 0; i < 20; i++) askProgress(stream);
  await new Promise(setImmediate);
  expect(checks).toBeLessThan(10);
  for (let i = 0; i < 20; i++) expect(await stream.next()).toMatchObject({ watchId: -1n, header: { revision: 1 } });
});

it('a watcher receives progress notifications on request, except in intervals with events', async () => {
  const client = new LocalClient({ watchProgressIntervalMs: 100 });
  const stream = client.open(Watch);
  create(stream, { progressNotify: true });
  create(stream, {});
  await stream.next();
  await stream.next();
  expect(await stream.next()).toMatchObject({ watchId: 0n, events: [], header: { revision: 1 } });
});

it('no progress notification comes before an interval of weeks has passed', async () => {
  const options = { watchProgressIntervalMs: 3_600_000_000 };
  const { client, stream } = await watching({ key: bytes('k'), progressNotify: true }, options);
  await new Promise((resolve) => setTimeout(resolve, 20));
  await put(client, 'k', 'v');
  expect(await stream.next()).toMatchObject({ events: [{}] });
});

it('a large response is split only for watchers that requested it', async () => {
  const client = new LocalClient({ maxRequestBytes: 1 });
  const large = 'x'.repeat(300_000);
  const stream = client.open(Watch);
  create(stream, { key: bytes('k'), rangeEnd: bytes('l'), fragment: true });
  create(stream, { key: bytes('k'), rangeEnd: bytes('l') });
  await stream.next();
  await stream.next();
  for (let i = 0; i < 3; i++) await put(client, `k${i}`, large);
  for (let i = 0; i < 6; i++) expect((await stream.next()).fragment).toBe(false);
  await client.call(DeleteRange, { key: bytes('k'), rangeEnd: bytes('l') });
  expect(await stream.next()).toMatchObject({ fragment: false, events: [{}, {}, {}] });
});

it.each([[[10, 10, 10, 50, 10]], [[10], [10, 10], [50, 10]], [[10], [10], [10], [50], [10]]])(
  'pieces stay below the limit, and an event is never split: %j',
  (...sizes) => {
    const parts = sizes.map((part) => new EventsEncoder().encode(part.map((size) => new Uint8Array(size))));
    const split = (bytesMax: number) =>
      splitEvents(parts, bytesMax).map((piece) =>
        unpackEvents({ parts: piece, byteLength: 0, count: 0 }).map((event) => event.length),
      );
    expect(split(30)).toEqual([[10, 10], [10], [50], [10]]);
    expect(split(24)).toEqual([[10], [10], [10], [50], [10]]);
    expect(split(1_000)).toEqual([[10, 10, 10, 50, 10]]);
  },
);

it('watchers with the same events share their encoding', async () => {
  const encoder = new EventsEncoder();
  const events = [Uint8Array.of(1), Uint8Array.of(2, 3)];
  const field = encoder.encode(events);
  expect([...field]).toEqual([0x5a, 1, 1, 0x5a, 2, 2, 3]);
  expect(encoder.encode(events)).toBe(field);
  expect(encoder.encode([...events])).not.toBe(field);
});

it('a slow client pauses the store’s events, and misses nothing', async () => {
  const { client, stream } = await watching();
  const value = 'x'.repeat(100_000);
  for (let i = 0; i < 50; i++) await put(client, 'a', value);
  await new Promise(setImmediate);
  expect(stream.call.queuedBytes).toBeLessThan(limits.busyStream.max + 500_000);
  for (let i = 0; i < 50; i++) {
    expect(await stream.next()).toMatchObject({ header: { revision: i + 2 }, events: [{ kv: { version: i + 1 } }] });
  }
});

it('a few streams at a time may queue the events of a busy turn, and get their places back', async () => {
  const client = new LocalClient({ sharing: new Sharing({ clock: { monotonicMs: () => 0, nextTurn: setImmediate } }) });
  const streams = Array.from({ length: limits.busyStreams.max + 2 }, () => client.open(Watch));
  for (const stream of streams) create(stream, {});
  for (const stream of streams) await stream.next();
  for (let round = 0; round < 2; round++) {
    for (let i = 0; i < 30; i++) await put(client, 'a', 'x'.repeat(100_000));
    await turns();
    const megabytes = streams.map(({ call }) => Math.round(call.queuedBytes / 2 ** 20));
    expect(megabytes.toSorted()).toEqual([0, 0, ...Array(limits.busyStreams.max).fill(2)]);
    for (const stream of streams) for (let i = 0; i < 30; i++) await stream.next();
    await turns();
  }
});

it('a client that does not read cannot create any number of watchers', async () => {
  const client = new LocalClient();
  const stream = client.open(Watch);
  const requests = 20_000;
  for (let i = 0; i < requests; i++) create(stream, {});
  await turns();
  expect(stream.call.queuedBytes).toBeLessThan(300_000);
  for (let i = 0; i < requests; i++) expect((await stream.next()).watchId).toBe(BigInt(i));
});

it('the watchers are removed when the call ends; half-closing does not end it', async () => {
  const { client, stream } = await watching();
  stream.call.halfClose();
  expect(client.backend.watch.openStreams).toBe(1);
  await put(client, 'a');
  expect((await stream.next()).events).toHaveLength(1);
  stream.call.fail(new Error('over'));
  expect(client.backend.watch.openStreams).toBe(0);
  await expect(stream.next()).rejects.toMatchObject({ code: StatusCode.Unknown });
});

/** A failpoint that every batch of events passes through. Open until `hold` is called. */
class Gate {
  asked = 0;
  act: () => Promise<void> | undefined = () => undefined;

  readonly beforeWatchEvents = (): Promise<void> | undefined => {
    this.asked++;
    return this.act();
  };

  /** Holds events until the returned function is called; after that all events pass. */
  hold(): () => void {
    const held = Promise.withResolvers<void>();
    this.act = () => held.promise;
    return () => {
      this.act = () => undefined;
      held.resolve();
    };
  }

  refuse(): void {
    this.act = () => Promise.reject(new Error('no events today'));
  }
}

const turns = async () => {
  for (let turn = 0; turn < 5; turn++) await new Promise(setImmediate);
};

it('events held by a failpoint are sent later, in order; meanwhile there is no progress, but other requests are answered', async () => {
  const point = new Gate();
  const { client, stream } = await watching({}, point);
  const release = point.hold();
  for (let i = 0; i < 3; i++) await put(client, 'a', `${i}`);
  await turns();
  expect(point.asked).toBe(1);
  askProgress(stream);
  create(stream, { watchId: 5n, key: bytes('z') });
  expect(await stream.next()).toMatchObject({ watchId: 5n, created: true });
  await turns();
  expect(stream.call.queuedBytes).toBe(0);
  release();
  for (let i = 0; i < 3; i++) expect(await stream.next()).toMatchObject({ header: { revision: i + 2 }, watchId: 0n });
  await turns();
  askProgress(stream);
  expect(await stream.next()).toMatchObject({ watchId: -1n, header: { revision: 4 } });
});

/** A watcher whose event of revision 2 is held by a failpoint until `release` is called. */
async function withHeldEvent(fields: Partial<WatchCreateRequest> = {}) {
  const point = new Gate();
  const { client, stream } = await watching(fields, point);
  const release = point.hold();
  await put(client, 'a', 'held');
  await turns();
  return { client, stream, point, release };
}

it('an error from a failpoint ends the stream with its text, also after held events', async () => {
  const { client, stream, point, release } = await withHeldEvent();
  release();
  point.refuse();
  await put(client, 'a', 'refused');
  expect(await stream.next()).toMatchObject({ header: { revision: 2 } });
  await expect(stream.next()).rejects.toMatchObject({ message: 'no events today' });
  expect(client.backend.watch.openStreams).toBe(0);
});

it('events held for a watcher are not sent to a later one with the same id', async () => {
  const { client, stream, release } = await withHeldEvent({ watchId: 7n });
  cancel(stream, 7n);
  expect(await stream.next()).toMatchObject({ watchId: 7n, canceled: true });
  create(stream, { watchId: 7n });
  expect(await stream.next()).toMatchObject({ watchId: 7n, created: true });
  release();
  await turns();
  await put(client, 'a', 'for the second');
  expect(await stream.next()).toMatchObject({ watchId: 7n, events: [{ kv: { modRevision: 3 } }] });
});

it('a slow reader does not resume the store while events are held', async () => {
  const { client, stream, point, release } = await withHeldEvent();
  // Unread responses fill the call's queue before the client starts to read.
  let unread = 0;
  while (stream.call.queuedBytes < 256 * 1024) {
    for (let more = 0; more < 1_000; more++) create(stream, { watchId: BigInt(++unread), key: bytes('z') });
    await turns();
  }
  await put(client, 'a', 'later');
  for (let id = 1; id <= unread; id++) expect(await stream.next()).toMatchObject({ created: true });
  await turns();
  expect(point.asked).toBe(1);
  release();
  for (const revision of [2, 3]) expect(await stream.next()).toMatchObject({ header: { revision } });
});
