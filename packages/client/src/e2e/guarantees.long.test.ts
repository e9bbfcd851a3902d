import { once } from 'node:events';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest';
import { EtcdClient } from '../client.ts';
import { prefix } from '../kv/key-range.ts';
import { op } from '../kv/op.ts';
import { copyMirror } from '../mirror/copy-mirror.ts';
import { ServerProcess } from './server-process.ts';
import { serversUnderTest } from './server-program.ts';
import { TcpProxy } from './tcp-proxy.ts';

const withCode = (code: string) => expect.objectContaining({ code });

/** Fails a call that would wait for ever. */
const soon = () => ({ signal: AbortSignal.timeout(20_000) });

describe.each(serversUnderTest())('guarantees on %s', (kind) => {
  let server: ServerProcess;
  let link: TcpProxy;
  /** Reaches the server through the link. */
  let client: EtcdClient;
  let other: EtcdClient;
  let number = 0;
  let name = '';
  const queued = async () => (await other.kv.range(prefix(`${name}/`))).count;

  beforeAll(async () => {
    server = await ServerProcess.start(kind);
    other = new EtcdClient({ endpoints: server.endpoint });
  });

  beforeEach(async () => {
    name = `name-${number++}`;
    link = await TcpProxy.start(server.port);
    client = new EtcdClient({ endpoints: link.endpoint });
  });

  afterEach(async () => {
    await client.close();
    await link[Symbol.asyncDispose]();
  });

  afterAll(async () => {
    await other.close();
    await server[Symbol.asyncDispose]();
  });

  // This comes first, because leases that other tests leave behind raise the revision when they expire.
  it('progress is reported to a watch that starts in the future, and to others beside it', async () => {
    await using present = client.watch(name, soon());
    await present.created;
    const { revision } = await other.kv.put('unrelated', '');
    await using future = client.watch(name, { startRevision: revision + 2, ...soon() });
    await future.created;
    expect(await present.progress()).toBe(revision);
    expect(await future.progress()).toBeGreaterThanOrEqual(revision);
    for (const value of ['early', 'in time']) await other.kv.put(name, value);
    for await (const event of future) return void expect(event.revision).toBe(revision + 2);
    expect.unreachable();
  });

  it('a proclamation that arrives again does not undo a later one', async () => {
    const election = client.election(name);
    await using leadership = await election.campaign('first');
    let repeated = client.kv.txn();
    const recorded = (txn: typeof repeated): typeof repeated => {
      repeated = txn;
      const steps = (['if', 'do', 'else'] as const).map((step) => [
        step,
        (...items: never[]) => recorded(txn[step](...items) as never),
      ]);
      return { ...txn, ...Object.fromEntries(steps) };
    };
    vi.spyOn(client.kv, 'txn').mockReturnValueOnce(recorded(repeated));
    await leadership.proclaim('second');
    await leadership.proclaim('third');
    expect(repeated.request().success).toHaveLength(1);
    await repeated.commit();
    expect(Buffer.from((await election.leader())?.value ?? []).toString()).toBe('third');
  });

  it('proclamations that overlap take effect in the order of their calls', async () => {
    const election = client.election(name);
    await using leadership = await election.campaign('first');
    await Promise.all([leadership.proclaim('a').then(() => leadership.proclaim('c')), leadership.proclaim('b')]);
    expect(Buffer.from((await election.leader())?.value ?? []).toString()).toBe('c');
  });

  it('callers in one session never hold a lock together, also after one of them has timed out', async () => {
    await using session = await client.session();
    const first = await client.mutex(`${name}/m`).acquire({ session });
    for (const mutex of [
      client.mutex(`${name}/m`),
      client.mutex(`${name}/m`),
      client.namespace(`${name}/`).mutex('m'),
    ]) {
      await expect(mutex.acquire({ session, timeoutMs: 200 })).rejects.toEqual(withCode('timeout'));
    }
    const next = client.mutex(`${name}/m`).acquire({ session });
    await first.release();
    expect((await next).revision).toBeGreaterThan(first.revision);
  });

  it('tryAcquire does not wait for its own session, and namespaces have locks of their own', async () => {
    await using session = await client.session();
    const [one, another] = [client.namespace(`${name}/1/`), client.namespace(`${name}/2/`)];
    await one.mutex('m').acquire({ session });
    expect(await one.mutex('m').tryAcquire({ session, ...soon() })).toBeUndefined();
    expect(await another.mutex('m').tryAcquire({ session, ...soon() })).toBeDefined();
  });

  it('after a release that failed, the next holder in the session has a greater token', async () => {
    await using session = await client.session();
    const first = await client.mutex(name).acquire({ session });
    link.refuse();
    await expect(first.release({ timeoutMs: 100 })).rejects.toThrow();
    link.refuse(false);
    expect((await client.mutex(name).acquire({ session, ...soon() })).revision).toBeGreaterThan(first.revision);
  });

  it('a waiter keeps its place through a compaction while it is disconnected', async () => {
    const leader = await other.election(name).campaign('first');
    const standby = client.election(name).campaign('second');
    standby.catch(() => undefined);
    await expect.poll(queued).toBe(2);
    // The waiter reads and then watches. Two round trips of its client later, it has done both.
    for (let trips = 0; trips < 2; trips++) await client.watch('unrelated').created;
    link.refuse();
    await other.kv.put('unrelated', '');
    await other.kv.compact((await other.kv.put('unrelated', '')).revision);
    await leader.resign();
    link.refuse(false);
    expect((await standby).revision).toBeGreaterThan(leader.revision);
  });

  it('a lock waits for longer than a call, and than the session that it has created', async () => {
    await using hasty = new EtcdClient({ endpoints: link.endpoint, callTimeoutMs: 1000 });
    const held = await other.mutex(name).acquire();
    const inQueue = hasty.mutex(name).acquire({ ttlSeconds: 2 });
    await expect.poll(queued).toBe(2);
    link.refuse();
    const late = hasty.election(`${name}-office`).campaign('me', { timeoutMs: Infinity });
    await expect.poll(queued, { timeout: 30_000 }).toBe(1);
    await held.release();
    link.refuse(false);
    await using lock = await inQueue;
    await using leadership = await late;
    expect([lock.signal.aborted, leadership.signal.aborted]).toEqual([false, false]);
  });

  it('a wait that is aborted in an outage ends before the outage does, and leaves the queue afterwards', async () => {
    await using _held = await other.mutex(name).acquire();
    const stop = new AbortController();
    const waiting = client.mutex(name).acquire({ signal: stop.signal, ttlSeconds: 600 });
    await expect.poll(queued).toBe(2);
    link.refuse();
    stop.abort();
    await expect(waiting).rejects.toEqual(withCode('aborted'));
    link.refuse(false);
    await expect.poll(queued).toBe(1);
  });

  it('a write of a leased key keeps its time limit while the owner is silent', async () => {
    const owner = await client.leasing('owners/', { ttlSeconds: 600 });
    await owner.kv.get(name);
    link.refuse();
    await using writer = await other.leasing('owners/');
    await expect(writer.kv.put(name, '', { timeoutMs: 300, ...soon() })).rejects.toEqual(withCode('timeout'));
  });

  it('a transaction keeps its time limit while its work waits for something else', async () => {
    await expect(client.stm(() => new Promise(() => {}), { timeoutMs: 50 })).rejects.toEqual(withCode('timeout'));
  });

  it('a copy writes the changes of a revision together, also while it catches up', async () => {
    const [from, to] = [`${name}/from/`, `${name}/to/`];
    const put = async (...keys: string[]) => {
      const steps = keys.map((key) => op.put(from + key, ''));
      return (
        await other.kv
          .txn()
          .do(...steps)
          .commit()
      ).revision;
    };
    const revision = await put('b');
    await put('a', 'b');
    await put('c', 'd');
    const stop = new AbortController();
    const sizes: number[] = [];
    const onProgress = (keys: number) => sizes.push(keys) === 3 && stop.abort();
    const options = { prefix: from, destinationPrefix: to, revision, operationsMax: 3, onProgress };
    await copyMirror(client, client.kv, { ...options, signal: AbortSignal.any([stop.signal, soon().signal]) });
    expect(sizes).toEqual([1, 2, 2]);
  });

  it('leasing does not serve a key whose lease is gone', async () => {
    await using leasing = await client.leasing('owners/');
    const lease = await client.leases.grant(60);
    await leasing.kv.put(name, 'here', { lease });
    expect(await leasing.kv.getText(name)).toBe('here');
    await lease.revoke();
    expect(await leasing.kv.getText(name)).toBeUndefined();
  });

  it('leasing serves nothing from memory after the process was blocked for its time to live', async () => {
    const leasing = await client.leasing('owners/', { ttlSeconds: 2 });
    await leasing.kv.put(name, 'old');
    await leasing.kv.get(name);
    await other.kv.put(name, 'new');
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 2_000);
    expect(await leasing.kv.getText(name)).toBe('new');
  });

  it('a cache catches up while its client holds a lock and nobody writes', async () => {
    await using cache = client.cache(prefix(`${name}-cached/`));
    await cache.ready;
    const lock = await client.mutex(name).acquire();
    await cache.waitFor(lock.revision, soon());
    const second = await client.mutex(`${name}-second`).acquire();
    const current = once(cache, 'current', soon());
    link.cut();
    expect((await current)[0]).toBeGreaterThanOrEqual(second.revision);
    await other.kv.delete(lock.key);
    if (!lock.signal.aborted) await once(lock.signal, 'abort', soon());
  });

  it('a missing permission on a lock is reported as such', async () => {
    await other.auth.users.add('root', 'secret');
    await other.auth.roles.add('root');
    await other.auth.users.grantRole('root', 'root');
    await other.auth.users.add('guest', 'secret');
    await other.auth.enable();
    await using guest = new EtcdClient({
      endpoints: link.endpoint,
      credentials: { username: 'guest', password: 'secret' },
    });
    await expect(guest.mutex(name).acquire()).rejects.toEqual(withCode('permission-denied'));
    await expect(guest.election(name).campaign('')).rejects.toEqual(withCode('permission-denied'));

    // The permission ends while a lock is held.
    await using root = new EtcdClient({
      endpoints: link.endpoint,
      credentials: { username: 'root', password: 'secret' },
    });
    const grant = () => root.auth.roles.grantPermission('locker', 'readwrite', prefix(name));
    await root.auth.roles.add('locker');
    await root.auth.users.grantRole('guest', 'locker');
    await grant();
    const session = await guest.session();
    const acquire = () => guest.mutex(name).acquire({ session, ...soon() });
    const first = await acquire();
    await root.auth.roles.revokePermission('locker', prefix(name));
    await expect(first.release()).rejects.toEqual(withCode('permission-denied'));
    await expect(acquire()).rejects.toEqual(withCode('permission-denied'));
    await grant();
    expect((await acquire()).revision).toBeGreaterThan(first.revision);
  });
});
