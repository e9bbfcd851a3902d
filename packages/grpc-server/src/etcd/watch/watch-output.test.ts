import { VirtualClock } from '@quorate/ports/simulated';
import { Event, KeyValue, services, WatchCreateRequest } from '@quorate/protocol';
import { unpackEvents, type WatchSink } from '@quorate/protocol/conventions';
import { Sharing } from '@quorate/scheduler';
import { expect, it, vi } from 'vitest';
import type { StreamCall } from '../../rpc/call.ts';
import { StatusCode } from '../../status/status-code.ts';
import { LocalClient } from '../../testdata/local-client.ts';
import { WatchOutput } from './watch-output.ts';
import { EventsEncoder } from './watch-response.ts';

const { Watch } = services['etcdserverpb.Watch'];

/** A stream with one watcher, whose events the test makes up. */
async function watching(fields = {}, options = {}) {
  const client = new LocalClient({ maxRequestBytes: 1, ...options });
  let sink: WatchSink | undefined;
  const open = client.backend.watch.open.bind(client.backend.watch);
  client.backend.watch.open = (given) => {
    sink = given;
    return open(given);
  };
  const stream = client.open(Watch);
  const create = (more = {}) => {
    const value = WatchCreateRequest.create({ key: Buffer.from('a'), ...more });
    stream.send({ requestUnion: { case: 'createRequest', value } });
    return stream.next();
  };
  const cancel = (watchId: bigint) => stream.send({ requestUnion: { case: 'cancelRequest', value: { watchId } } });
  await create(fields);
  return { stream, sink: sink as Required<WatchSink>, create, cancel };
}

/** One event of 300 KB in each chunk. */
function streamed(count: number, failure?: Error) {
  const kv = KeyValue.create({ key: Buffer.from('a'), value: new Uint8Array(300_000) });
  const packed = new EventsEncoder().pack([Event.encode(Event.create({ kv }))]);
  expect(unpackEvents(packed)).toHaveLength(1);
  const events = {
    count,
    byteLength: count * packed.byteLength,
    reads: 0,
    isClosed: false,
    async read() {
      if (failure && events.reads === 1) throw failure;
      return events.reads++ < count ? packed.parts : undefined;
    },
    close() {
      events.isClosed = true;
    },
  };
  return events;
}

it('streamed events are one response, which later responses follow', async () => {
  const { stream, sink, cancel } = await watching();
  const events = streamed(3);
  expect(sink.streamedEvents(0n, 7, events)).toBe(false);
  sink.progressed(7);
  cancel(0n);
  expect(await stream.next()).toMatchObject({ header: { revision: 7 }, fragment: false, events: { length: 3 } });
  expect(await stream.next()).toMatchObject({ watchId: -1n, events: [] });
  expect(await stream.next()).toMatchObject({ canceled: true });
  expect(events.isClosed).toBe(true);
});

it('fragments are read as the client takes them', async () => {
  const { stream, sink } = await watching({ fragment: true });
  const events = streamed(4);
  sink.streamedEvents(0n, 7, events);
  await new Promise(setImmediate);
  expect(events.reads).toBe(1);
  for (const fragment of [true, true, true, false]) {
    expect(await stream.next()).toMatchObject({ fragment, events: { length: 1 } });
  }
  await expect.poll(() => events.isClosed).toBe(true);
});

it('a client whose events cannot be read on is told to try again', async () => {
  const { stream, sink } = await watching();
  const events = streamed(3, new Error('compacted'));
  sink.streamedEvents(0n, 7, events);
  await expect(stream.next()).rejects.toMatchObject({ code: StatusCode.Unavailable });
  await expect.poll(() => events.isClosed).toBe(true);
});

it('events that nobody takes are closed', async () => {
  const { stream, sink } = await watching();
  const [unwanted, unread] = [streamed(3), streamed(3)];
  sink.streamedEvents(5n, 7, unwanted);
  sink.streamedEvents(0n, 7, unread);
  stream.call.end();
  expect([unwanted.isClosed, unread.isClosed]).toEqual([true, true]);
});

it('a watcher is cancelled if a revision exceeds a message, and it takes no fragments', async () => {
  const { stream, sink } = await watching();
  const events = streamed(8_000);
  sink.streamedEvents(0n, 7, events);
  expect(await stream.next()).toMatchObject({ canceled: true, cancelReason: expect.stringContaining('fragments') });
  expect([events.reads, events.isClosed]).toEqual([0, true]);
});

it('past the limit the new watcher is refused, until another one ends', async () => {
  const clock = { monotonicMs: () => 0, nextTurn: setImmediate };
  const sharing = new Sharing({ clock, processBytes: 100_000 });
  const { stream, create, cancel } = await watching({}, { sharing });
  let response = await create();
  for (let count = 0; count < 100 && !response.canceled; count++) response = await create();
  expect(response).toMatchObject({ created: true, cancelReason: expect.stringContaining('no memory for another') });
  expect(sharing.clients.bytes).toBeGreaterThan(18_000);
  cancel(0n);
  await stream.next();
  expect(await create()).toMatchObject({ created: true, canceled: false });
  stream.call.end();
  expect(sharing.clients.bytes).toBe(0);
});

it('progress notifications do not pile up behind events that nobody reads', async () => {
  const timers: (() => void)[] = [];
  const setTimer = (_: number, callback: () => void) => ({ id: timers.push(callback), cancel() {} });
  const options = { clock: { monotonicMs: () => 0, setTimer }, watchProgressIntervalMs: 100 };
  const { stream, sink, cancel } = await watching({ progressNotify: true }, options);
  sink.streamedEvents(0n, 7, streamed(3));
  for (let interval = 0; interval < 1_000; interval++) timers.shift()?.();
  cancel(0n);
  let responses = 0;
  while (!(await stream.next()).canceled) responses++;
  expect(responses).toBeGreaterThan(1);
  expect(responses).toBeLessThan(20);
});

it.each([
  [1_000_000, 0, 1],
  [1_000_000, 2_000, 0],
  [1_000, 2_000, 1],
])('%i bytes of events that are taken after %i ms are released %i times', async (byteLength, waitMs, times) => {
  const clock = new VirtualClock();
  const waiting: (() => void)[] = [];
  const call = { write: () => true, whenTaken: (onTaken: () => void) => waiting.push(onTaken) > 0 };
  const release = vi.fn();
  const output = new WatchOutput(call as unknown as StreamCall, 2 ** 21, clock);
  output.writeEvents(new Uint8Array(1), { parts: [new Uint8Array(byteLength)], byteLength, count: 1, release });
  await clock.advance(waitMs);
  expect(release).toHaveBeenCalledTimes(0);
  for (const onTaken of waiting) onTaken();
  expect(release).toHaveBeenCalledTimes(times);
});
