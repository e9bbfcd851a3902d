import { once } from 'node:events';
import { setTimeout as delay } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { EtcdClient } from '../client.ts';
import { register } from '../registration/registration.ts';
import { ServerProcess } from './server-process.ts';
import { serversUnderTest } from './server-program.ts';
import { TcpProxy } from './tcp-proxy.ts';

const servers = serversUnderTest().filter((kind) => kind === 'etcd' || kind === 'quorate');

describe.concurrent.each(servers)('a registration on %s', (kind) => {
  let server: ServerProcess;
  let observer: EtcdClient;
  const connect = (endpoints = server.endpoint) => new EtcdClient({ endpoints });
  const startProxy = () => TcpProxy.start(Number(new URL(server.endpoint).port));

  beforeAll(async () => {
    server = await ServerProcess.start(kind);
    observer = connect();
  });

  afterAll(async () => {
    await observer.close();
    await server[Symbol.asyncDispose]();
  });

  it('comes back after its lease has expired behind a broken network, and is deleted at the end', async ({
    expect,
  }) => {
    await using proxy = await startProxy();
    await using client = connect(proxy.endpoint);
    const registration = await register(client.namespace('cut/'), 'a', 'here', { ttlSeconds: 2 });
    expect(await observer.kv.getText('cut/a')).toBe('here');
    proxy.partition();
    await expect.poll(() => observer.kv.get('cut/a')).toBeUndefined();
    await expect.poll(() => registration.isRegistered).toBe(false);
    proxy.heal();
    await expect.poll(() => observer.kv.getText('cut/a')).toBe('here');
    await expect.poll(() => registration.isRegistered).toBe(true);
    await registration.close();
    expect([registration.isRegistered, await observer.kv.get('cut/a')]).toEqual([false, undefined]);
  });

  it('has a living lease after the server was down for longer than the lease', async ({ expect }) => {
    await using own = await ServerProcess.start(kind);
    await using client = connect(own.endpoint);
    await using registration = await register(client, 'a', 'here', { ttlSeconds: 2 });
    const old = (await client.kv.get('a'))?.lease ?? 0n;
    const lost = once(registration, 'lost');
    await own.restart(3_000);
    expect(await lost).toMatchObject([{ code: 'lease-lost' }]);
    await expect.poll(() => client.leases.list()).not.toContain(old);
    await expect.poll(() => client.kv.getText('a')).toBe('here');
  });

  it('comes back after its key was deleted or its lease revoked', async () => {
    await using registration = await register(observer, 'removed', 'here', { ttlSeconds: 600 });
    const lease = (await observer.kv.get('removed'))?.lease ?? 0n;
    for (const remove of [() => observer.kv.delete('removed'), () => observer.leases.revoke(lease)]) {
      await Promise.all([once(registration, 'lost'), once(registration, 'restored'), remove()]);
      expect([registration.isRegistered, await observer.kv.getText('removed')]).toEqual([true, 'here']);
    }
  });

  it('leaves the key to a successor', async () => {
    const first = await register(observer, 'shared', 'first', { ttlSeconds: 600 });
    await using _second = await register(observer, 'shared', 'second', { ttlSeconds: 600 });
    await first.close();
    expect(await observer.kv.getText('shared')).toBe('second');
  });

  it('can be closed during an outage, and ends with its client without reporting a loss', async () => {
    await using proxy = await startProxy();
    const client = connect(proxy.endpoint);
    const closed = await register(client, 'closed', 'here', { ttlSeconds: 2 });
    const left = await register(client, 'left', 'here', { ttlSeconds: 600 });
    const losses: Error[] = [];
    left.on('lost', (error) => losses.push(error));
    proxy.refuse();
    await once(closed, 'lost');
    await expect(closed.close({ timeoutMs: 100 })).rejects.toMatchObject({ name: 'EtcdError' });
    await client.close();
    await left[Symbol.asyncDispose]();
    expect([left.isRegistered, losses]).toEqual([false, []]);
  });

  it('waits for a cluster that is down at its start, unless that is limited', async () => {
    await using proxy = await startProxy();
    await using client = new EtcdClient({ endpoints: proxy.endpoint, callTimeoutMs: 500 });
    proxy.refuse();
    const waiting = register(client, 'late', 'here');
    for (const limit of [{ timeoutMs: 1000 }, { connectTimeoutMs: 1000 }])
      await expect(register(client, 'never', 'here', limit)).rejects.toMatchObject({ code: 'unreachable' });
    const signal = AbortSignal.timeout(100);
    await expect(register(client, 'never', 'here', { signal })).rejects.toMatchObject({ code: 'aborted' });
    proxy.refuse(false);
    await using _registration = await waiting;
    expect([await observer.kv.getText('late'), await observer.kv.get('never')]).toEqual(['here', undefined]);
  });

  it('rejects if the first attempt fails', async () => {
    await expect(register(observer, '', 'here')).rejects.toMatchObject({ name: 'EtcdError' });
  });

  it('gets a lease that does not count as lost although it waited longer than its time to live', async () => {
    await using proxy = await startProxy();
    await using client = connect(proxy.endpoint);
    proxy.refuse();
    const granting = client.leases.grant(4);
    await delay(4_000);
    proxy.refuse(false);
    await using lease = await granting;
    expect(await Promise.race([once(lease, 'alive'), once(lease, 'lost')])).toEqual([4]);
  });
});
