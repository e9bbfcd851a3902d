import { type PackedEvents, unpackEvents } from '@quorate/protocol/conventions';
import { beforeEach, expect, it } from 'vitest';
import type { Store } from '../store/store.ts';
import { Listener, showEvent } from '../testdata/listener.ts';
import { put, remove, txn } from '../testdata/requests.ts';
import { openTestStore, printedSeed, settle, type TestStore, written } from '../testdata/test-store.ts';
import { WatchHub } from './watch-hub.ts';

let opened: TestStore;
let store: Store;
let hub: WatchHub;
let listener: Listener;
beforeEach(async () => {
  opened = await openTestStore();
  store = opened.store;
  hub = new WatchHub({ store, clock: opened.clock });
  listener = new Listener(hub);
});

/** Runs everything that is due, and returns what the listener received. */
async function heard(of = listener): Promise<string[]> {
  await opened.clock.runTurns();
  return of.take();
}

it('a watcher receives the changes of its key from now on', async () => {
  store.put(put('a', 'before'));
  listener.watch(0, 'a');
  store.put(put('a', '1'));
  store.put(put('b', '2'));
  written(store.deleteRangeSliced(remove('a')));
  expect(await heard()).toEqual(['0@5: +a=1 3, -a 5']);
});

it('ranges, open ranges and the empty key', async () => {
  listener.watch(1, 'b', 'd');
  listener.watch(2, 'c', '\0');
  listener.watch(3, '', '\0');
  for (const key of ['a', 'b', 'c', 'd', 'e']) store.put(put(key));
  expect((await heard()).sort()).toEqual([
    '1@4: +b= 3, +c= 4',
    '2@6: +c= 4, +d= 5, +e= 6',
    '3@6: +a= 2, +b= 3, +c= 4, +d= 5, +e= 6',
  ]);
});

it('a delete event carries the key and its revision alone', async () => {
  store.put(put('a', 'value'));
  listener.watch(0, 'a');
  written(store.deleteRangeSliced(remove('a')));
  await opened.clock.runTurns();
  // The event type DELETE, then a KeyValue with key and mod_revision.
  expect(Buffer.from(listener.batches[0]?.[0] as Uint8Array).toString('hex')).toBe('080112050a01611803');
});

it('all events of a revision are delivered together, in write order', async () => {
  listener.watch(0, 'a', 'z');
  written(store.writeTxnSliced(txn([], [put('c', '1'), put('a', '2'), put('b', '3')])));
  written(store.deleteRangeSliced(remove('a', 'z')));
  expect(await heard()).toEqual(['0@3: +c=1 2, +a=2 2, +b=3 2, -a 3, -b 3, -c 3']);
});

it('events can be flushed immediately', () => {
  listener.watch(0, 'a');
  store.put(put('a', '1'));
  hub.flush();
  store.put(put('a', '2'));
  hub.flush();
  hub.flush();
  expect(listener.take()).toEqual(['0@2: +a=1 2', '0@3: +a=2 3']);
});

it('previous values are included if there is one', async () => {
  store.put(put('a', 'old'));
  listener.watch(0, 'a', '', { prevKv: true });
  listener.watch(1, 'a');
  listener.watch(2, 'n', '', { prevKv: true });
  store.put(put('a', 'new'));
  written(store.deleteRangeSliced(remove('a')));
  store.put(put('a', 'again'));
  store.put(put('n', 'first'));
  expect((await heard()).sort()).toEqual([
    '0@5: +a=new 3 (old), -a 4 (new), +a=again 5',
    '1@5: +a=new 3, -a 4, +a=again 5',
    '2@6: +n=first 6',
  ]);
});

it('previous values are looked up before a compaction of the same turn takes them', async () => {
  const small = await openTestStore({ valueCacheBytesMax: 1 });
  const smallHub = new WatchHub({ store: small.store, clock: small.clock });
  const reader = new Listener(smallHub);
  small.store.put(put('a', 'old'));
  reader.watch(0, 'a', '', { prevKv: true });
  small.store.put(put('a', 'new'));
  small.store.compact(3);
  await small.clock.advance(1_000);
  expect(reader.take()).toEqual(['0@3: +a=new 3 (old)']);
});

it('filters drop puts or deletes; an empty batch is not sent', async () => {
  listener.watch(0, 'a', '', { withoutPuts: true });
  listener.watch(1, 'a', '', { withoutDeletes: true });
  listener.watch(2, 'a', '', { withoutDeletes: true, withoutPuts: true });
  store.put(put('a', '1'));
  written(store.deleteRangeSliced(remove('a')));
  expect(await heard()).toEqual(['0@3: -a 3', '1@2: +a=1 2']);
  store.put(put('a', '2'));
  expect(await heard()).toEqual(['1@4: +a=2 4']);
});

it('a watcher that starts in the past receives history first, then new events', async () => {
  store.put(put('a', '1'));
  store.put(put('a', '2'));
  store.put(put('b', '3'));
  written(store.deleteRangeSliced(remove('a')));
  listener.watch(0, 'a', '', { startRevision: 3, prevKv: true });
  listener.watch(1, 'a', 'c', { startRevision: 1 });
  expect(await heard()).toEqual(['0@5: +a=2 3 (1), -a 5 (2)', '1@5: +a=1 2, +a=2 3, +b=3 4, -a 5']);
  store.put(put('a', '4'));
  expect(await heard()).toEqual(['0@6: +a=4 6', '1@6: +a=4 6']);
});

it('a txn that deletes a key and puts it again creates it: the previous value is the deletion’s alone', async () => {
  store.put(put('a', 'old'));
  listener.watch(0, 'a', '', { prevKv: true });
  written(store.writeTxnSliced(txn([], [txn([], [remove('a')]), txn([], [put('a', 'new')])])));
  listener.watch(1, 'a', '', { prevKv: true, startRevision: 3 });
  const told = (await heard()).sort();
  expect(told).toEqual(['0@3: -a 3 (old), +a=new 3', '1@3: -a 3 (old), +a=new 3']);
});

it('events during the catch-up are received once', async () => {
  for (let i = 0; i < 2_500; i++) store.put(put('a', `${i}`));
  listener.watch(0, 'a', '', { startRevision: 2 });
  const revisions: number[] = [];
  for (let turn = 0; turn < 10; turn++) {
    store.put(put('a', `turn ${turn}`));
    await opened.clock.runTurns();
  }
  for (const batch of listener.take()) {
    for (const event of batch.split(', ')) revisions.push(Number(event.split(' ').at(-1)));
  }
  expect(revisions).toEqual(Array.from({ length: 2_510 }, (_, i) => i + 2));
});

it('history is sent in batches of at most 1,000 revisions, with the current revision in the header', async () => {
  for (let i = 0; i < 2_500; i++) written(store.writeTxnSliced(txn([], [put('a', `${i}`), put('b', `${i}`)])));
  listener.watch(0, 'a', 'c', { startRevision: 2 });
  await opened.clock.runTurns();
  expect(listener.batches.map(({ length }) => length)).toEqual([2_000, 2_000, 1_000]);
  expect(listener.take().map((batch) => batch.split(':')[0])).toEqual(['0@2501', '0@2501', '0@2501']);
});

it('events from history are sent together as by etcd, up to 64 MiB, without splitting a revision', async () => {
  const value = 'x'.repeat(1_000_000);
  for (let i = 0; i < 18; i++) written(store.writeTxnSliced(txn([], [put('a', value), put('b', value)])));
  for (let i = 0; i < 3_000; i++) store.put(put(i % 10 === 0 ? 'd' : 'other', `${i}`));
  listener.watch(0, 'a', 'c', { startRevision: 2 });
  await opened.clock.runTurns();
  listener.watch(1, 'd', '', { startRevision: 2 });
  await opened.clock.runTurns();
  expect(listener.batches.map(({ length }) => length)).toEqual([36, 300]);
  // With the previous values, there are twice as many bytes.
  listener.watch(2, 'a', 'c', { startRevision: 2, prevKv: true });
  await opened.clock.runTurns();
  const [first = 0, second = 0, ...others] = listener.batches.slice(2).map(({ length }) => length);
  expect([first % 2, first + second, others]).toEqual([0, 36, []]);
});

it('a stream may close while history is being read for it', async () => {
  for (let i = 0; i < 5_000; i++) store.put(put('other', `${i}`));
  listener.watch(0, 'a', '', { startRevision: 2 });
  opened.clock.nextTurn(() => listener.source.close());
  const other = new Listener(hub);
  other.watch(0, 'other', '', { startRevision: 5_001 });
  expect(await heard(other)).toEqual(['0@5001: +other=4999 5001']);
});

it('a watcher can start at a future revision', async () => {
  listener.watch(0, 'a', '', { startRevision: 4 });
  expect(listener.source.progressRevision(0n)).toBeUndefined();
  store.put(put('a', '1'));
  store.put(put('a', '2'));
  expect(await heard()).toEqual([]);
  store.put(put('a', '3'));
  store.put(put('a', '4'));
  expect(await heard()).toEqual(['0@5: +a=3 4, +a=4 5']);
  expect(listener.source.progressRevision(0n)).toBe(5);
});

it('a watcher that starts at the next revision does not hold up the progress of its stream', () => {
  listener.watch(0, 'a', '', { startRevision: store.revision + 1 });
  expect(listener.source.progressRevision()).toBe(store.revision);
  listener.watch(1, 'a', '', { startRevision: store.revision + 2 });
  expect(listener.source.progressRevision()).toBeUndefined();
});

it('a start before the compacted revision cancels the watcher', async () => {
  for (let i = 0; i < 5; i++) store.put(put('a', `${i}`));
  await settle(opened.clock, store.compact(4).done);
  listener.watch(0, 'a', '', { startRevision: 3 });
  listener.watch(1, 'a', '', { startRevision: 4 });
  expect(await heard()).toEqual(['0 compacted at 4', '1@6: +a=2 4, +a=3 5, +a=4 6']);
  store.put(put('a', 'x'));
  expect(await heard()).toEqual(['1@7: +a=x 7']);
  expect(hub.counts.watchers).toBe(1);
});

it('a compaction cancels only the watchers that it overtakes', async () => {
  listener.watch(0, 'a');
  listener.watch(1, 'b');
  const slow = new Listener(hub);
  slow.watch(7, 'a');
  slow.batchesMax = 1;
  store.put(put('a', '1'));
  expect(await heard(slow)).toEqual(['7@2: +a=1 2']);
  for (let i = 2; i < 6; i++) {
    store.put(put('a', `${i}`));
    await opened.clock.runTurns();
  }
  await settle(opened.clock, store.compact(5).done);
  slow.resume();
  expect(await heard(slow)).toEqual(['7@3: +a=2 3', '7 compacted at 5']);
  listener.take();
  store.put(put('b', '6'));
  store.put(put('a', '7'));
  expect((await heard()).sort()).toEqual(['0@8: +a=7 8', '1@7: +b=6 7']);
});

it('a removed watcher receives nothing more, not even queued events', async () => {
  listener.watch(0, 'a');
  listener.watch(1, 'a');
  listener.watch(2, 'a', 'b', { startRevision: 1 });
  store.put(put('a', '1'));
  listener.source.remove(0n);
  listener.source.remove(2n);
  listener.source.remove(99n);
  expect(await heard()).toEqual(['1@2: +a=1 2']);
  expect(hub.counts).toMatchObject({ watchers: 1, streams: 1, slowWatchers: 0 });
  listener.source.close();
  store.put(put('a', '2'));
  expect(await heard()).toEqual([]);
  expect(hub.counts).toMatchObject({ watchers: 0, streams: 0 });
});

it('a paused stream receives nothing, and catches up when resumed', async () => {
  listener.watch(0, 'a');
  listener.watch(1, 'b');
  listener.batchesMax = 1;
  store.put(put('a', '1'));
  expect(await heard()).toEqual(['0@2: +a=1 2']);
  store.put(put('b', '2'));
  store.put(put('a', '3'));
  store.put(put('b', '4'));
  expect(await heard()).toEqual([]);
  expect(hub.counts.slowWatchers).toBe(2);
  listener.resume();
  expect((await heard()).sort()).toEqual(['0@4: +a=3 4', '1@5: +b=2 3, +b=4 5']);
  expect(hub.counts.slowWatchers).toBe(0);
  store.put(put('a', '5'));
  expect(await heard()).toEqual(['0@6: +a=5 6']);
});

it('if a stream pauses in the middle of a turn, its other watchers miss nothing', async () => {
  for (let id = 0; id < 5; id++) listener.watch(id, 'a');
  listener.batchesMax = 2;
  store.put(put('a', '1'));
  expect(await heard()).toHaveLength(2);
  listener.resume(1);
  expect(await heard()).toHaveLength(1);
  listener.resume();
  store.put(put('a', '2'));
  const rest = await heard();
  expect(rest.filter((batch) => batch.includes('+a=1 2'))).toHaveLength(2);
  expect(rest.filter((batch) => batch.includes('+a=2 3'))).toHaveLength(5);
});

it('progress covers only delivered events, and is not reported while a watcher is behind', async () => {
  store.put(put('x'));
  expect(listener.source.progressRevision()).toBeUndefined();
  listener.watch(0, 'a');
  expect(listener.source.progressRevision()).toBe(2);
  store.put(put('b'));
  expect(listener.source.progressRevision()).toBe(3);
  store.put(put('a'));
  store.put(put('b'));
  expect(listener.source.progressRevision()).toBe(3);
  expect(listener.source.progressRevision(0n)).toBe(3);
  await opened.clock.runTurns();
  expect(listener.source.progressRevision()).toBe(5);
  listener.watch(1, 'a', '', { startRevision: 2 });
  expect(listener.source.progressRevision()).toBeUndefined();
  expect(listener.source.progressRevision(0n)).toBe(5);
  await opened.clock.runTurns();
  expect(listener.source.progressRevision()).toBe(5);
  expect(listener.source.progressRevision(9n)).toBeUndefined();
});

it('a stream with missed events reports no progress', async () => {
  listener.watch(0, 'a');
  listener.batchesMax = 1;
  store.put(put('a', '1'));
  await opened.clock.runTurns();
  expect(listener.source.progressRevision()).toBe(2);
  store.put(put('a', '2'));
  expect(listener.source.progressRevision()).toBe(2);
  await opened.clock.runTurns();
  expect(listener.source.progressRevision()).toBeUndefined();
});

it('watchers of the same keys receive the same array, those of other keys the same events', async () => {
  const others = Array.from({ length: 10 }, () => new Listener(hub));
  for (const other of others) other.watch(0, 'a', 'b');
  listener.watch(0, 'a');
  store.put(put('a', '1'));
  await opened.clock.runTurns();
  const [first, ...rest] = others.map(({ batches }) => batches[0]);
  for (const batch of rest) expect(batch).toBe(first);
  expect(listener.batches[0]).toEqual(first);
});

it('after a switch to another database, watchers continue after their last event', async () => {
  const other = await openTestStore();
  for (const each of [store, other.store]) {
    each.put(put('a', '1'));
    each.put(put('b', '2'));
  }
  listener.watch(0, 'a');
  listener.watch(1, 'b', '', { startRevision: 2 });
  await heard();
  other.store.put(put('a', '3'));
  other.store.put(put('b', '4'));
  await settle(other.clock, other.store.backend.forceCommit());
  await settle(opened.clock, store.restore(other.store.backend));
  expect((await heard()).sort()).toEqual(['0@5: +a=3 4', '1@5: +b=4 5']);
  store.put(put('a', '5'));
  expect(await heard()).toEqual(['0@6: +a=5 6']);
});

it('each watcher receives every event of its keys exactly once and in order', async () => {
  const { random } = printedSeed('watch');
  const keyOf = (n: number) => `k${n}`;
  const streams = Array.from({ length: 12 }, () => new Listener(hub));
  for (const [index, stream] of streams.entries()) {
    for (let id = 0; id < 8; id++) {
      const from = random.below(10);
      const start = random.below(3) === 0 ? 0 : 1 + random.below(40);
      const isExact = random.below(2) === 0;
      stream.watch(index * 100 + id, keyOf(from), isExact ? '' : keyOf(from + random.below(10 - from) + 1), {
        startRevision: start,
      });
    }
  }
  const expected = new Map<string, string[]>();
  for (let step = 0; step < 600; step++) {
    const key = keyOf(random.below(10));
    if (random.below(4) === 0) written(store.deleteRangeSliced(remove(key)));
    else written(store.writeTxnSliced(txn([], [put(key, `${step}`), put('unwatched')])));
    if (random.below(3) === 0) await opened.clock.runTurns();
    for (const stream of streams) {
      if (random.below(10) === 0) stream.batchesMax = 1 + random.below(3);
      if (random.below(6) === 0) stream.resume(random.below(4) === 0 ? 1 : 100);
    }
  }
  for (const stream of streams) stream.resume();
  await opened.clock.runTurns();
  for (const stream of streams) {
    for (const batch of stream.take()) {
      const [name, events] = batch.split(': ') as [string, string];
      const id = name.split('@')[0] as string;
      expected.set(id, [...(expected.get(id) ?? []), ...events.split(', ')]);
    }
  }
  // A watcher of the whole range, created at the end, receives the complete history.
  const witness = new Listener(hub);
  witness.watch(0, 'k', 'l', { startRevision: 1 });
  await opened.clock.runTurns();
  const truth = witness.take().flatMap((batch) => (batch.split(': ')[1] as string).split(', '));
  let compared = 0;
  for (const stream of streams) {
    for (const { id, start, end, revision } of stream.watched) {
      const wanted = truth.filter((event) => {
        const key = event.slice(1).split(/[= ]/)[0] as string;
        return key >= start && key < end && Number(event.split(' ').at(-1)) >= revision;
      });
      expect(expected.get(String(id)) ?? []).toEqual(wanted);
      compared += wanted.length;
    }
  }
  expect(compared).toBeGreaterThan(1_000);
});

it('history is read once for all watchers, also if they get more than is delivered in a turn', async () => {
  const value = 'x'.repeat(1024 * 1024);
  for (let i = 0; i < 9; i++) store.put(put('a', value));
  const visits: number[] = [];
  const { visitHistory } = store;
  store.visitHistory = (revision, visit) => {
    visits.push(revision);
    visitHistory.call(store, revision, visit);
  };
  const [closed, ...rest] = Array.from({ length: 8 }, () => new Listener(hub)) as [Listener, ...Listener[]];
  // While they are served, one ends and there is another change.
  class First extends Listener {
    override events(...batch: Parameters<Listener['events']>): boolean {
      closed.source.close();
      opened.clock.nextTurn(() => store.put(put('a', 'last')));
      this.events = super.events;
      return super.events(...batch);
    }
  }
  const first = new First(hub);
  for (const listener of [first, ...rest, closed]) listener.watch(0, 'a', '', { startRevision: 2 });
  await opened.clock.runTurns();
  expect(closed.heard).toEqual([]);
  for (const { heard } of [first, ...rest]) {
    expect(
      heard
        .join()
        .match(/=(x+|last) \d+/g)
        ?.map((event) => event.split(' ')[1]),
    ).toEqual(['2', '3', '4', '5', '6', '7', '8', '9', '10', '11']);
  }
  expect(visits.filter((revision) => revision <= 10).length).toBeLessThan(6);
});

it('a sink that takes events in the encoding of a response gets them all that way', async () => {
  const taken: string[] = [];
  const packed: PackedEvents[] = [];
  const sink = () => ({
    events: () => expect.unreachable(),
    packedEvents: (id: bigint, revision: number, events: PackedEvents) => {
      taken.push(`${id}@${revision}: ${unpackEvents(events).map(showEvent).join(', ')}`);
      packed.push(events);
      return true;
    },
    compacted() {},
    failed() {},
  });
  store.put(put('a', '1'));
  const watcher = { key: Buffer.from('a'), rangeEnd: new Uint8Array(0), prevKv: false };
  for (let id = 1n; id < 3n; id++) {
    hub.open(sink()).add({ ...watcher, watchId: id, startRevision: 2, withoutPuts: false, withoutDeletes: true });
  }
  await opened.clock.runTurns();
  store.put(put('a', '2'));
  written(store.deleteRangeSliced(remove('a')));
  await opened.clock.runTurns();
  expect(taken).toEqual(['1@2: +a=1 2', '2@2: +a=1 2', '1@3: +a=2 3', '2@3: +a=2 3']);
  expect([packed[1], packed[3]]).toEqual([packed[0], packed[2]]);
  expect(packed[1]).toBe(packed[0]);
});

it('it is not always the same watcher that receives an event last', async () => {
  const order: number[] = [];
  const places = Array.from({ length: 100 }, () => 0);
  for (let id = 0; id < places.length; id++) {
    const sink = { events: () => order.push(id) > 0, compacted() {}, failed() {} };
    const key = { key: Buffer.from('a'), rangeEnd: new Uint8Array(0), startRevision: 0, prevKv: false };
    hub.open(sink).add({ ...key, watchId: 0n, withoutPuts: false, withoutDeletes: false });
  }
  for (let round = 0; round < 20; round++) {
    store.put(put('a', `${round}`));
    await opened.clock.runTurns();
    for (const [place, id] of order.splice(0).entries()) places[id] = (places[id] ?? 0) + place / 20;
  }
  // On average, everybody is near the middle.
  expect(Math.min(...places)).toBeGreaterThan(35);
  expect(Math.max(...places)).toBeLessThan(65);
});

it('a step through history is short, also if there are many changes to a revision and nobody wants them', async () => {
  for (let i = 0; i < 100; i++) {
    written(
      store.writeTxnSliced(
        txn(
          [],
          Array.from({ length: 120 }, (_, key) => put(`${i}-${key}`)),
        ),
      ),
    );
  }
  const steps: number[] = [];
  const { visitHistory } = store;
  store.visitHistory = (revision, visit, sub) => {
    let records = 0;
    visitHistory.call(store, revision, (...record) => ++records > 0 && visit(...record), sub);
    steps.push(records);
  };
  // Too many keys to look up in the index.
  listener.watch(1, '1', '2', { startRevision: 1, withoutPuts: true });
  listener.watch(0, '99-119', '', { startRevision: 1 });
  expect(await heard()).toEqual(['0@101: +99-119= 101']);
  expect(steps.length).toBeGreaterThan(2);
  expect(Math.max(...steps)).toBeLessThan(5_000);
});

it('a stream says how far its slowest watcher is behind', async () => {
  const sink = { events: () => false, compacted() {}, failed() {} };
  const source = hub.open(sink);
  const options = { rangeEnd: new Uint8Array(0), startRevision: 0, withoutPuts: false, withoutDeletes: false };
  for (const [id, key] of ['quiet', 'busy'].entries()) {
    source.add({ ...options, watchId: BigInt(id), key: Buffer.from(key), prevKv: false });
  }
  for (const revisions of [0, 1, 2]) {
    store.put(put('busy'));
    await heard();
    expect(source.lag?.()).toEqual({ watchers: 2, key: revisions === 0 ? 'quiet' : 'busy', revisions });
  }
});
