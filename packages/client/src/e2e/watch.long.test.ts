import { spawnSync } from 'node:child_process';
import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { once } from 'node:events';
import { setTimeout as delay } from 'node:timers/promises';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { EtcdClient } from '../client.ts';
import { noticeChannelName } from '../connection/call-events.ts';
import { text } from '../kv/bytes.ts';
import { between, prefix } from '../kv/key-range.ts';
import { op } from '../kv/op.ts';
import type { WatchEvent } from '../watch/watch-options.ts';
import { ServerProcess } from './server-process.ts';
import { isQuorate, serversUnderTest } from './server-program.ts';

describe.each(serversUnderTest(true))('watches on %s', (kind) => {
  let server: ServerProcess;
  let client: EtcdClient;
  let number = 0;
  let range = '';

  beforeAll(async () => {
    server = await ServerProcess.start(kind);
    client = new EtcdClient({ endpoints: server.endpoint });
  });

  beforeEach(() => {
    range = `watch-${number++}/`;
  });

  afterAll(async () => {
    await client.close();
    await server[Symbol.asyncDispose]();
  });

  const summary = (event: WatchEvent) =>
    event.type === 'put' ? `put ${text(event.key)}=${text(event.kv.value)}` : `delete ${text(event.key)}`;

  async function take(events: AsyncIterable<WatchEvent>, count: number): Promise<WatchEvent[]> {
    const taken: WatchEvent[] = [];
    for await (const event of events) {
      taken.push(event);
      if (taken.length === count) break;
    }
    return taken;
  }

  it('a watch reports what changes from its creation on, in order', async () => {
    await client.kv.put(`${range}a`, 'before');
    const watcher = client.watch(prefix(range));
    const start = await watcher.created;
    await client.kv.put(`${range}a`, '1');
    await client.kv.put(`other-${range}`, 'elsewhere');
    await client.kv.put(`${range}b`, '2');
    await client.kv.delete(prefix(range));
    const events = await take(watcher, 4);
    expect(events.map(summary)).toEqual([`put ${range}a=1`, `put ${range}b=2`, `delete ${range}a`, `delete ${range}b`]);
    expect(events[0]?.revision).toBe(start);
    expect(events[2]?.revision).toBe(events[3]?.revision);
  });

  it('a watch can begin in the past, on one key or an interval', async () => {
    const { revision } = await client.kv.put(`${range}a`, '1');
    await client.kv.put(`${range}b`, '2');
    await client.kv.put(`${range}c`, '3');
    const interval = client.watch(between(`${range}a`, `${range}c`), { startRevision: revision });
    expect((await take(interval, 2)).map(summary)).toEqual([`put ${range}a=1`, `put ${range}b=2`]);
    const single = client.watch(`${range}c`, { startRevision: revision });
    expect((await take(single, 1)).map(summary)).toEqual([`put ${range}c=3`]);
  });

  it('events include previous values on request, and puts or deletions can be filtered out', async () => {
    const { revision } = await client.kv.put(`${range}a`, '1');
    await client.kv.put(`${range}a`, '2');
    await client.kv.delete(`${range}a`);
    const options = { startRevision: revision, prevKv: true } as const;
    const all = await take(client.watch(`${range}a`, options), 3);
    expect(all.map(({ prevKv }) => prevKv && text(prevKv.value))).toEqual([undefined, '1', '2']);
    const deletes = await take(client.watch(`${range}a`, { ...options, skip: 'puts' }), 1);
    expect(deletes.map(summary)).toEqual([`delete ${range}a`]);
    const puts = await take(client.watch(`${range}a`, { ...options, skip: 'deletes' }), 2);
    expect(puts.map(summary)).toEqual([`put ${range}a=1`, `put ${range}a=2`]);
  });

  it('a watch is read by events, too', async () => {
    await using watcher = client.watch(prefix(range));
    const heard: string[] = [];
    const deleted = Promise.withResolvers<void>();
    watcher.on('put', (event) => heard.push(summary(event)));
    watcher.on('delete', (event) => {
      heard.push(summary(event));
      deleted.resolve();
    });
    await watcher.created;
    await client.kv.put(`${range}a`, '1');
    await client.kv.delete(`${range}a`);
    await deleted.promise;
    expect(heard).toEqual([`put ${range}a=1`, `delete ${range}a`]);
  });

  it('events before the first listener are kept for it', async () => {
    await using watcher = client.watch(prefix(range));
    await watcher.created;
    await client.kv.put(`${range}a`, '1');
    await watcher.progress();
    const event = await new Promise<WatchEvent>((resolve) => watcher.once('event', resolve));
    expect(summary(event)).toBe(`put ${range}a=1`);
  });

  it('the events of a revision arrive together', async () => {
    const watcher = client.watch(prefix(range));
    await watcher.created;
    const steps = Array.from({ length: 50 }, (_, index) => op.put(`${range}${index}`, 'x'));
    const { revision } = await client.kv
      .txn()
      .do(...steps)
      .commit();
    for await (const batch of watcher.batches()) {
      expect(batch.events.length).toBe(50);
      expect(batch.revision).toBe(revision);
      break;
    }
  });

  describe('megabytes of past events', () => {
    const events = 12;
    let start = 0;

    beforeEach(async () => {
      const value = new Uint8Array(400_000);
      for (let index = 0; index < events; index++) {
        const { revision } = await client.kv.put(`${range}${index}`, value);
        if (index === 0) start = revision;
      }
    });

    it.each([{ fragment: true }, { fragment: undefined }])(
      'come in fragments to a client that takes no such messages, and are joined: %o',
      async ({ fragment }) => {
        await using small = new EtcdClient({ endpoints: server.endpoint, receiveBytesMax: 3_000_000 });
        const watcher = small.watch(prefix(range), { startRevision: start, fragment });
        let interruptions = 0;
        watcher.on('interrupted', () => interruptions++);
        const taken = await take(watcher, events);
        expect(taken.map(({ revision }) => revision - start)).toEqual(
          Array.from({ length: events }, (_, index) => index),
        );
        expect(interruptions).toBe(fragment ? 0 : 1);
      },
    );

    it('end the watch of a client that reads none of them', async () => {
      await using tiny = new EtcdClient({ endpoints: server.endpoint, receiveBytesMax: 100_000 });
      const watcher = tiny.watch(prefix(range), { startRevision: start });
      await expect(take(watcher, 1)).rejects.toMatchObject({ code: 'message-too-large' });
    });
  });

  it('progress reports the revision up to which all events were sent', async () => {
    await using watcher = client.watch(prefix(range));
    await watcher.created;
    const { revision } = await client.kv.put(`other-${range}`, 'elsewhere');
    expect(await watcher.progress()).toBeGreaterThanOrEqual(revision);
    expect(watcher.revision).toBeGreaterThanOrEqual(revision);
  });

  describe('the checkpoint', () => {
    /** Writes revisions with so many events each, and returns the revision of each event. */
    async function write(...sizes: number[]): Promise<number[]> {
      const revisions: number[] = [];
      for (const size of sizes) {
        const puts = Array.from({ length: size }, (_, at) => op.put(`${range}${at}`, ''));
        const { revision } = await client.kv
          .txn()
          .do(...puts)
          .commit();
        revisions.push(...puts.map(() => revision));
      }
      return revisions;
    }

    const arrivals: [string, boolean, number][] = [
      ['as they happen', false, 100],
      ['from the past', true, 100],
      ['beyond the buffer', false, 2],
    ];
    // etcd 3.4.23 reports its own revision as the progress of a watcher that is still catching up.
    const tried = kind === 'etcd-3.4' ? arrivals.slice(0, 1) : arrivals;

    it.each(tried)(
      'stops before the first unread event, of those that arrive %s',
      async (_how, isPast, bufferedEventsMax) => {
        const past = isPast ? await write(1, 3, 1, 2, 1) : undefined;
        await using watcher = client.watch(prefix(range), { startRevision: past?.[0], bufferedEventsMax });
        await watcher.created;
        const unread = past ?? (await write(1, 3, 1, 2, 1));
        expect(await watcher.progress()).toBe((unread[0] ?? 0) - 1);
        for await (const event of watcher) {
          expect(event.revision).toBe(unread.shift());
          if (unread[0] === undefined) {
            expect(await watcher.progress()).toBeGreaterThanOrEqual(event.revision);
            break;
          }
          expect([watcher.revision, await watcher.progress()]).toEqual([unread[0] - 1, unread[0] - 1]);
        }
      },
    );

    it('stays behind the batches that a reader has left', async () => {
      const watcher = client.watch(prefix(range));
      await watcher.created;
      const [revision] = await write(2);
      await watcher.progress();
      await write(1, 1);
      await watcher.progress();
      for await (const _ of watcher.batches()) break;
      expect(watcher.revision).toBe(revision);
    });

    it('follows a listener through a batch', async () => {
      const [first = 0, , , last] = await write(1, 2, 1);
      await using watcher = client.watch(prefix(range), { startRevision: first });
      const seen: number[] = [];
      watcher.on('event', () => seen.push(watcher.revision));
      await expect.poll(() => seen).toEqual([first, first, first + 1, last]);
    });
  });

  it('a server reports progress on request', async () => {
    const flag = isQuorate(kind) ? '--watch-progress-notify-interval' : '--experimental-watch-progress-notify-interval';
    await using often = await ServerProcess.start(kind, { args: [flag, '200ms'] });
    await using other = new EtcdClient({ endpoints: often.endpoint });
    const watcher = other.watch(prefix(range), { progressNotify: true });
    const started = once(watcher, 'created');
    const told = new Promise<number>((resolve) => watcher.on('progress', resolve));
    watcher.on('event', () => undefined);
    const [startRevision] = await started;
    expect(startRevision).toBe(await watcher.created);
    expect(await told).toBeGreaterThanOrEqual(startRevision - 1);
    const { revision } = await other.kv.put(`elsewhere-${range}`, 'x');
    await expect.poll(() => watcher.revision).toBe(revision);
  });

  it('a watch from a compacted revision fails with the earliest available one', async () => {
    const { revision } = await client.kv.put(`${range}a`, '1');
    const { revision: compacted } = await client.kv.put(`${range}a`, '2');
    await client.kv.compact(compacted);
    const watcher = client.watch(prefix(range), { startRevision: revision });
    await expect(take(watcher, 1)).rejects.toMatchObject({ code: 'compacted', compactRevision: compacted });
    const listened = client.watch(prefix(range), { startRevision: revision });
    const error = await new Promise<Error>((resolve) => listened.once('error', resolve));
    expect(error).toMatchObject({ name: 'CompactedError', code: 'compacted' });
  });

  it('a watch that fails without an error listener ends the process', async () => {
    await client.kv.put(`${range}a`, '1');
    const { revision } = await client.kv.put(`${range}a`, '2');
    await client.kv.compact(revision);
    const program = `
      import { EtcdClient } from '@quorate/client';
      const client = new EtcdClient({ endpoints: '${server.endpoint}' });
      client.watch('${range}a', { startRevision: 1 }).on('put', () => {});`;
    const words = ['--conditions=@quorate/source', '--input-type=module', '--eval', program];
    const options = { encoding: 'utf8', timeout: 30_000, cwd: import.meta.dirname } as const;
    const { status, stderr } = spawnSync(process.execPath, words, options);
    expect([status, stderr]).toEqual([1, expect.stringContaining('CompactedError')]);
  });

  it('a watch on an empty range is refused', async () => {
    const watcher = client.watch(between('b', 'a'));
    await expect(watcher.created).rejects.toMatchObject({ code: 'invalid-argument' });
  });

  it('a watch ends with close, break, or its signal', async () => {
    const closed = client.watch(prefix(range));
    const end = new Promise<void>((resolve) => closed.once('end', resolve));
    await closed.created;
    await closed.close();
    await end;
    expect(await take(closed, 1)).toEqual([]);

    const controller = new AbortController();
    const aborted = client.watch(prefix(range), { signal: controller.signal });
    await aborted.created;
    const reading = take(aborted, 1);
    controller.abort();
    expect(await reading).toEqual([]);

    const early = client.watch(prefix(range), { signal: AbortSignal.abort() });
    await expect(early.created).rejects.toMatchObject({ code: 'aborted' });
  });

  it('a slow reader delays nobody and misses nothing', async () => {
    const pauses: unknown[] = [];
    const onNotice = (notice: unknown) => pauses.push(notice);
    subscribe(noticeChannelName, onNotice);
    const slow = client.watch(prefix(range), { bufferedEventsMax: 10 });
    const quick = client.watch(prefix(range));
    await Promise.all([slow.created, quick.created]);
    const count = 300;
    const quickEvents = take(quick, count);
    for (let index = 0; index < count; index++) await client.kv.put(`${range}${index}`, String(index));
    expect((await quickEvents).length).toBe(count);
    const seen: string[] = [];
    for await (const event of slow) {
      seen.push(summary(event));
      if (seen.length % 100 === 0) await delay(20);
      if (seen.length === count) break;
    }
    unsubscribe(noticeChannelName, onNotice);
    expect(seen).toEqual(Array.from({ length: count }, (_, index) => `put ${range}${index}=${index}`));
    expect(pauses).toContainEqual({ type: 'watch-paused', bufferedEvents: 11 });
  });

  it('many watches share few streams', async () => {
    const watchers = Array.from({ length: 600 }, (_, index) => client.watch(`${range}${index}`));
    await Promise.all(watchers.map(({ created }) => created));
    await Promise.all(watchers.map((_, index) => client.kv.put(`${range}${index}`, String(index))));
    const events = await Promise.all(watchers.map((watcher) => take(watcher, 1)));
    expect(events.map(([event]) => event && summary(event))).toEqual(
      watchers.map((_, index) => `put ${range}${index}=${index}`),
    );
  });
});
