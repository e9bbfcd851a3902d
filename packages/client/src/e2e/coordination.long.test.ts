import { once } from 'node:events';
import { setTimeout as delay } from 'node:timers/promises';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { EtcdClient } from '../client.ts';
import type { Leadership } from '../election/election.ts';
import { text } from '../kv/bytes.ts';
import { prefix } from '../kv/key-range.ts';
import { op } from '../kv/op.ts';
import type { HeldLock } from '../lock/lock.ts';
import { copyMirror } from '../mirror/copy-mirror.ts';
import type { CopyOptions } from '../mirror/mirror.ts';
import { ServerProcess } from './server-process.ts';
import { serversUnderTest } from './server-program.ts';
import { TcpProxy } from './tcp-proxy.ts';

describe.each(serversUnderTest())('coordination on %s', (kind) => {
  let server: ServerProcess;
  let client: EtcdClient;
  let number = 0;
  let name = '';

  beforeAll(async () => {
    server = await ServerProcess.start(kind);
    client = new EtcdClient({ endpoints: server.endpoint });
  });

  beforeEach(() => {
    name = `name-${number++}`;
  });

  afterAll(async () => {
    await client.close();
    await server[Symbol.asyncDispose]();
  });

  describe('a lock', () => {
    const places = async () => (await client.kv.range(prefix(`${name}/`))).count;

    const lostInUse = { code: 'lease-lost', mayHaveExecuted: true };

    it('rejects the result of work during which another client got it', async () => {
      const work = async ({ key }: HeldLock) => {
        await client.leases.revoke((await client.kv.get(key))?.lease ?? 0n);
        await (await client.mutex(name).acquire()).release();
      };
      await expect(client.mutex(name).with(work)).rejects.toMatchObject(lostInUse);
    });

    it('rejects the result of work that ends before the loss is heard of', async () => {
      await using session = await client.session();
      const deaf = client.namespace('');
      deaf.watch = (_, options) => client.watch('nothing', options);
      const work = ({ key }: HeldLock) => client.kv.delete(key);
      await expect(deaf.mutex(name).with(work, { session })).rejects.toMatchObject(lostInUse);
    });

    it('rejects the result of work whose session was closed, but not of work that has released it', async () => {
      const session = await client.session();
      await expect(client.mutex(name).with(() => session.close(), { session })).rejects.toMatchObject(lostInUse);
      await expect(client.mutex(name).with((lock) => lock.release())).resolves.toBeUndefined();
    });

    it.each(['lock', 'leadership'])('as a %s, tells of a loss at its end unless it was guarded', async (kind) => {
      const block = async (use: (held: HeldLock | Leadership) => unknown) => {
        await using held = await (kind === 'lock' ? client.mutex(name).acquire() : client.election(name).campaign(''));
        await client.kv.delete(held.key);
        await use(held);
      };
      await expect(block(() => undefined)).rejects.toMatchObject(lostInUse);
      await expect(block((held) => ('release' in held ? held.release() : held.resign()))).rejects.toMatchObject(
        lostInUse,
      );
      await block(({ signal }) => signal.aborted || once(signal, 'abort'));
      await block((held) => held.revision);
      await block((held) => ('isHeld' in held ? held.isHeld() : held.isLeader()));
    });

    it('tells of a loss at its release if its signal has not', async () => {
      const deaf = client.namespace('');
      deaf.watch = (_, options) => client.watch('nothing', options);
      const lock = await deaf.mutex(name).acquire();
      await client.kv.delete(lock.key);
      expect(lock.signal.aborted).toBe(false);
      await expect(lock.release()).rejects.toMatchObject(lostInUse);
    });

    it('rejects the result of work that has released it after a loss', async () => {
      const deaf = client.namespace('');
      deaf.watch = (_, options) => client.watch('nothing', options);
      const work = async (lock: HeldLock) => {
        await client.kv.txn().if(lock.isHeld()).do(op.delete(lock.key)).commit();
        await lock.release();
      };
      await expect(deaf.mutex(name).with(work)).rejects.toMatchObject(lostInUse);
    });

    it('stays held if its release has an unknown option', async () => {
      await using lock = await client.mutex(name).acquire();
      await expect(lock.release({ timeout: 1 } as never)).rejects.toMatchObject({ code: 'invalid-argument' });
      expect([lock.signal.aborted, await places()]).toEqual([false, 1]);
    });

    it('has one holder at a time, in order of the requests, with increasing tokens', async () => {
      const mutex = client.mutex(name);
      const first = await mutex.acquire();
      const order: string[] = [];
      const tokens: number[] = [first.revision];
      const queue = async (waiter: string) => {
        await using lock = await mutex.acquire();
        order.push(waiter);
        tokens.push(lock.revision);
        expect((await client.kv.txn().if(lock.isHeld()).commit()).succeeded).toBe(true);
      };
      const waiters: Promise<void>[] = [];
      for (const waiter of ['a', 'b', 'c']) {
        waiters.push(queue(waiter));
        await expect.poll(places).toBe(waiters.length + 1);
      }
      expect(order).toEqual([]);
      await first.release();
      await Promise.all(waiters);
      expect(order).toEqual(['a', 'b', 'c']);
      expect(tokens).toEqual([...tokens].sort((one, other) => one - other));
      expect(first.signal.aborted).toBe(true);
      expect((await client.kv.txn().if(first.isHeld()).commit()).succeeded).toBe(false);
    });

    it('is exclusive within a session as well', async () => {
      await using session = await client.session({ ttlSeconds: 10 });
      const mutex = client.mutex(name);
      let holders = 0;
      let holdersMax = 0;
      await Promise.all(
        Array.from({ length: 5 }, () =>
          mutex.with(
            async () => {
              holders++;
              holdersMax = Math.max(holdersMax, holders);
              await delay(5);
              holders--;
            },
            { session },
          ),
        ),
      );
      expect(holdersMax).toBe(1);
      expect((await client.kv.range(prefix(`${name}/`))).count).toBe(0);
      expect(session.signal.aborted).toBe(false);
    });

    it('can be tried without waiting', async () => {
      const mutex = client.mutex(name);
      const lock = await mutex.tryAcquire();
      expect(lock).toBeDefined();
      expect(await mutex.tryAcquire()).toBeUndefined();
      expect((await client.kv.range(prefix(`${name}/`))).count).toBe(1);
      await lock?.release();
      await (await mutex.tryAcquire())?.release();
    });

    it('is no longer awaited after a timeout or a signal, which leaves nothing in the queue', async () => {
      const mutex = client.mutex(name);
      await using _lock = await mutex.acquire();
      await expect(mutex.acquire({ timeoutMs: 50 })).rejects.toMatchObject({ code: 'timeout' });
      const controller = new AbortController();
      const waiting = mutex.acquire({ signal: controller.signal });
      await expect.poll(places).toBe(2);
      controller.abort(new Error('enough'));
      await expect(waiting).rejects.toMatchObject({ code: 'aborted', cause: { message: 'enough' } });
      await using session = await client.session({ ttlSeconds: 10 });
      await expect(mutex.acquire({ session, timeoutMs: 50 })).rejects.toMatchObject({ code: 'timeout' });
      expect((await client.kv.range(prefix(`${name}/`))).count).toBe(1);
    });

    it('is lost with its session, which is reported', async () => {
      const lock = await client.mutex(name).acquire({ ttlSeconds: 2 });
      const { kvs } = await client.kv.range(prefix(`${name}/`));
      const lost = once(lock.signal, 'abort');
      await client.leases.revoke(kvs[0]?.lease ?? 0n);
      await lost;
      expect(lock.signal.reason).toMatchObject({ code: 'lease-lost' });
    });

    it('is lost if its key is deleted', async () => {
      const lock = await client.mutex(name).acquire();
      const lost = once(lock.signal, 'abort');
      await client.kv.delete(lock.key);
      await lost;
      expect(lock.signal.reason).toMatchObject({ code: 'lease-lost', message: expect.stringContaining('deleted') });
      await lock.release();
    });

    it('fails for a waiter whose session is gone', async () => {
      const mutex = client.mutex(name);
      await using _lock = await mutex.acquire();
      const session = await client.session({ ttlSeconds: 10 });
      const waiting = mutex.acquire({ session });
      const refused = expect(waiting).rejects.toMatchObject({ code: 'closed' });
      await expect.poll(places).toBe(2);
      await session.close();
      await refused;
      await expect(mutex.acquire({ session })).rejects.toMatchObject({ code: 'closed' });
    });

    it('needs a name', () => {
      expect(() => client.mutex('')).toThrow('needs a name');
    });
  });

  describe('an election', () => {
    it('has one leader at a time, which everybody sees', async () => {
      const election = client.election(name);
      const seen: (string | undefined)[] = [];
      const controller = new AbortController();
      const observing = (async () => {
        for await (const leader of election.observe({ signal: controller.signal })) {
          seen.push(leader && text(leader.value));
        }
      })();
      await expect.poll(() => seen).toEqual([undefined]);
      expect(await election.leader()).toBeUndefined();
      const first = await election.campaign('first');
      const second = election.campaign('second');
      await first.proclaim('first again');
      expect(text((await election.leader())?.value ?? new Uint8Array())).toBe('first again');
      expect((await client.kv.txn().if(first.isLeader()).commit()).succeeded).toBe(true);
      await first.resign();
      const won = await second;
      expect(won.revision).toBeGreaterThan(first.revision);
      await expect(first.proclaim('late')).rejects.toMatchObject({ code: 'not-elected' });
      await won.resign();
      await expect.poll(() => seen.slice(-2)).toEqual(['second', undefined]);
      controller.abort();
      await observing;
      expect(seen.filter((value) => value !== undefined)).toEqual(['first', 'first again', 'second']);
    });

    it('shows each leader to an observer that has to catch up', async () => {
      const election = client.election(name);
      const leaders = election.observe();
      expect(await leaders.next()).toEqual({ done: false, value: undefined });
      const first = await election.campaign('first');
      await first.proclaim('first again');
      await first.resign();
      await using _second = await election.campaign('second');
      const seen: (string | undefined)[] = [];
      for await (const leader of leaders) {
        seen.push(leader && text(leader.value));
        if (seen.at(-1) === 'second') break;
      }
      expect(seen).toEqual(['first', 'first again', undefined, 'second']);
    });

    it('can be won again by the same session with another value', async () => {
      await using session = await client.session({ ttlSeconds: 10 });
      const election = client.election(name);
      const first = await election.campaign('one', { session });
      await first.resign();
      await using again = await election.campaign('two', { session });
      expect(text((await election.leader())?.value ?? new Uint8Array())).toBe('two');
      expect(again.revision).toBeGreaterThan(first.revision);
    });
  });

  describe('a namespace', () => {
    it('shows its keys without the prefix', async () => {
      const space = client.namespace(`${name}/`);
      const watcher = space.watch(prefix(''), { prevKv: true });
      await watcher.created;
      await client.kv.put(`${name}0`, 'outside');
      await using lease = await space.leases.grant(60);
      await space.kv.put('a', '1', { lease });
      await client.kv.put('outside-of-all', 'x', { lease });
      const result = await space.kv
        .txn()
        .do(op.put('b', '2'), op.range(prefix('')), op.get('a'), op.delete('none'))
        .commit();
      if (!result.succeeded) throw new Error('a transaction without conditions did not succeed');
      expect(result.responses[1].kvs.map(({ key }) => text(key))).toEqual(['a', 'b']);
      expect(result.responses[2] && text(result.responses[2].key)).toBe('a');
      expect(await client.kv.getText(`${name}/b`)).toBe('2');
      expect((await lease.timeToLive({ keys: true })).keys.map(text)).toEqual(['a']);
      const { prevKvs } = await space.kv.delete(prefix(''), { prevKvs: true });
      expect(prevKvs.map(({ key }) => text(key))).toEqual(['a', 'b']);
      const heard: string[] = [];
      for await (const event of watcher) {
        heard.push(`${event.type} ${text(event.key)} ${event.prevKv ? text(event.prevKv.key) : '-'}`);
        if (heard.length === 4) break;
      }
      expect(heard).toEqual(['put a -', 'put b -', 'delete a a', 'delete b b']);
      await expect(space.kv.put('', 'x')).rejects.toMatchObject({ code: 'empty-key' });
    });

    it('supports nesting, paging, locks and elections', async () => {
      const space = client.namespace(`${name}/`).namespace('inner/');
      for (let index = 0; index < 5; index++) await space.kv.put(`k${index}`, 'x');
      const keys: string[] = [];
      for await (const { key } of space.kv.scan(prefix('k'), { pageSize: 2 })) keys.push(text(key));
      expect(keys).toEqual(['k0', 'k1', 'k2', 'k3', 'k4']);
      await using _lock = await space.mutex('lock').acquire();
      expect((await client.kv.range(prefix(`${name}/inner/lock/`))).count).toBe(1);
      expect(await space.mutex('lock').tryAcquire()).toBeUndefined();
    });
  });

  describe('a cache', () => {
    it('has the content of its range, and follows changes', async () => {
      await client.kv.put(`${name}/a`, '1');
      await using cache = client.cache(prefix(`${name}/`));
      await cache.ready;
      expect(cache.get(`${name}/a`)).toMatchObject({ version: 1 });
      const { revision } = await client.kv.put(`${name}/b`, '2');
      await cache.waitFor(revision);
      expect(cache.list().map(({ key }) => text(key))).toEqual([`${name}/a`, `${name}/b`]);
      const { revision: deleted } = await client.kv.delete(`${name}/a`);
      const { revision: elsewhere } = await client.kv.put(`other-${name}`, 'x');
      expect(elsewhere).toBeGreaterThan(deleted);
      await cache.waitFor(elsewhere);
      expect(cache.list(`${name}/a`)).toEqual([]);
      expect([cache.size, cache.list(prefix(`${name}/`)).length]).toEqual([1, 1]);
    });

    it('reports changes with previous values, and keeps only what passes its filter', async () => {
      await using cache = client.cache(prefix(`${name}/`), { filter: ({ value }) => text(value).startsWith('keep') });
      await cache.ready;
      const heard: string[] = [];
      cache.on('event', (event) => {
        const value = event.type === 'put' ? text(event.kv.value) : '';
        heard.push(`${event.type} ${value} before ${event.prevKv ? text(event.prevKv.value) : 'nothing'}`);
      });
      await client.kv.put(`${name}/a`, 'drop');
      await client.kv.put(`${name}/a`, 'keep 1');
      await client.kv.put(`${name}/a`, 'keep 2');
      const { revision } = await client.kv.put(`${name}/a`, 'drop');
      await cache.waitFor(revision);
      expect(heard).toEqual(['put keep 1 before nothing', 'put keep 2 before keep 1', 'delete  before keep 2']);
      expect(cache.size).toBe(0);
    });

    it('ends with close', async () => {
      const cache = client.cache(prefix(`${name}/`));
      await cache.ready;
      const end = once(cache, 'end');
      await cache.close();
      await end;
      await expect(cache.waitFor(1e9)).rejects.toMatchObject({ code: 'closed' });
    });
  });

  it('a mirror returns a range, and every later change', async () => {
    const from = `${name}/`;
    for (let index = 0; index < 5; index++) await client.kv.put(`${from}${index}`, String(index));
    const mirror = client.mirror({ prefix: from, pageSize: 2 });
    const base: string[] = [];
    for await (const { kvs } of mirror.base()) {
      base.push(...kvs.map(({ key }) => text(key)));
      if (base.length === 2) await client.kv.put(`${from}late`, 'x');
    }
    expect(base).toEqual(['0', '1', '2', '3', '4'].map((index) => from + index));
    for await (const { events } of mirror.updates()) {
      expect(events.map(({ key }) => text(key))).toEqual([`${from}late`]);
      break;
    }
  });

  it('a copy is kept up to date until its signal fires', async () => {
    for (let index = 0; index < 5; index++) await client.kv.put(`${name}/from/${index}`, String(index));
    const stop = new AbortController();
    const progress: number[] = [];
    const options = {
      prefix: `${name}/from/`,
      destinationPrefix: `${name}/to/`,
      operationsMax: 2,
      signal: stop.signal,
      onProgress: (keys: number) => progress.push(keys),
    };
    const copying = copyMirror(client, client.kv, options);
    await expect.poll(async () => (await client.kv.range(prefix(`${name}/to/`))).count).toBe(5);
    await client.kv
      .txn()
      .do(op.put(`${name}/from/0`, 'changed'), op.delete(`${name}/from/1`))
      .commit();
    await client.kv.put(`${name}/from/0`, 'again');
    await expect.poll(() => client.kv.getText(`${name}/to/0`)).toBe('again');
    expect(await client.kv.get(`${name}/to/1`)).toBeUndefined();
    stop.abort();
    expect(await copying).toBe(8);
    expect(Math.max(...progress)).toBe(2);
    expect(progress.reduce((sum, keys) => sum + keys, 0)).toBe(8);
  });

  it('a put with a lease in place of its options, or with ttlSeconds, writes nothing', async () => {
    await using lease = await client.leases.grant(60);
    for (const options of [lease, lease.id, { ttlSeconds: 5 }]) {
      await expect(client.kv.put(name, 'v', options as never)).rejects.toThrow('pass { lease: ');
    }
    expect(await client.kv.get(name)).toBeUndefined();
  });

  describe('a copy that starts again', () => {
    const copied = async () =>
      (await client.kv.range(prefix(`${name}/to/`))).kvs.map(({ key, value }) => `${text(key).at(-1)}${text(value)}`);
    const copy = async (options: CopyOptions) => {
      const stop = new AbortController();
      const names = { prefix: `${name}/from/`, destinationPrefix: `${name}/to/`, operationsMax: 2 };
      await copyMirror(client, client.kv, { ...names, signal: stop.signal, onCopied: () => stop.abort(), ...options });
    };

    beforeEach(async () => {
      for (const key of 'abcde') await client.kv.put(`${name}/from/${key}`, '1');
      await copy({});
      await copy({});
      for (const key of 'ace') await client.kv.delete(`${name}/from/${key}`);
      await client.kv.put(`${name}/from/b`, '2');
    });

    it.each([
      ['delete', ['b2', 'd1']],
      ['keep', ['a1', 'b2', 'c1', 'd1', 'e1']],
    ] as const)('writes nothing until it is told to %s the keys that its source lacks', async (extraKeys, result) => {
      await expect(copy({})).rejects.toMatchObject({ code: 'conflict', message: expect.stringContaining('/to/a') });
      expect(await copied()).toEqual(['a1', 'b1', 'c1', 'd1', 'e1']);
      await copy({ extraKeys });
      expect(await copied()).toEqual(result);
    });

    it('does not delete its own source', async () => {
      await expect(copy({ extraKeys: 'delete', destinationPrefix: `${name}/` })).rejects.toThrow('key of the source');
      expect((await client.kv.range(prefix(`${name}/from/`))).count).toBe(2);
    });
  });

  it('a cache that fell behind a compaction reloads, and reports what has changed', async () => {
    await using proxy = await TcpProxy.start(server.port);
    await using far = new EtcdClient({ endpoints: proxy.endpoint });
    for (const key of ['kept', 'changed', 'deleted']) await client.kv.put(`${name}/${key}`, 'before');
    await using cache = far.cache(prefix(`${name}/`));
    await cache.ready;
    const heard: string[] = [];
    cache.on('event', ({ type, key }) => heard.push(`${type} ${text(key).slice(name.length + 1)}`));
    const resync = once(cache, 'resync');
    proxy.refuse();
    await client.kv.put(`${name}/changed`, 'after');
    await client.kv.put(`${name}/new`, 'after');
    const { revision } = await client.kv.delete(`${name}/deleted`);
    await client.kv.compact(revision);
    proxy.refuse(false);
    expect((await resync)[0]).toBeGreaterThanOrEqual(revision);
    expect(heard.sort()).toEqual(['delete deleted', 'put changed', 'put new']);
    expect(cache.size).toBe(3);
  });

  it('a cache reports when it is stale, and when it has caught up', async () => {
    await using proxy = await TcpProxy.start(server.port);
    await using far = new EtcdClient({ endpoints: proxy.endpoint });
    await client.kv.put(`${name}/stale`, 'before');
    const cache = far.cache(prefix(`${name}/`));
    expect(cache.isStale).toBe(true);
    await cache.ready;
    expect(cache.isStale).toBe(false);
    const stale = once(cache, 'stale');
    proxy.refuse();
    expect((await stale)[0]).toMatchObject({ code: expect.stringMatching(/^(unavailable|unreachable)$/) });
    const { revision } = await client.kv.put(`${name}/stale`, 'after');
    const seen = cache.get(`${name}/stale`);
    expect([cache.isStale, seen && text(seen.value)]).toEqual([true, 'before']);
    const current = once(cache, 'current');
    proxy.refuse(false);
    expect((await current)[0]).toBeGreaterThanOrEqual(revision);
    // Before 3.4.25 and 3.5.8, etcd may report progress before it has sent all events up to that revision.
    const valueNow = () => text(cache.get(`${name}/stale`)?.value ?? new Uint8Array(0));
    if (kind === 'etcd-3.4' && valueNow() === 'before') await once(cache, 'event');
    expect([cache.isStale, valueNow()]).toEqual([false, 'after']);
    await cache.close();
    expect(cache.isStale).toBe(true);
  });

  it('an ordered view continues reading', async () => {
    const view = client.ordered();
    const { revision } = await view.kv.put(`${name}/a`, '1');
    const read = await view.kv.range(`${name}/a`, { serializable: true });
    expect(read.revision).toBeGreaterThanOrEqual(revision);
    const result = await view.kv
      .txn()
      .do(op.get(`${name}/a`))
      .commit();
    expect(result.revision).toBeGreaterThanOrEqual(revision);
  });
});
