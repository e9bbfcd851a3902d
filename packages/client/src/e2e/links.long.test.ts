import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, describe, it } from 'vitest';
import { EtcdClient } from '../client.ts';
import { op } from '../index.ts';
import { prefix } from '../kv/key-range.ts';
import { register } from '../registration/registration.ts';
import { ServerProcess } from './server-process.ts';
import { serversUnderTest } from './server-program.ts';
import { TcpProxy } from './tcp-proxy.ts';

const servers = serversUnderTest().filter((kind) => kind === 'etcd' || kind === 'quorate');

/** Each transfer takes more than twice as long as these two together. */
const pings = { keepaliveIntervalMs: 1_200, keepaliveTimeoutMs: 300, attemptsMax: 1 };
const bytesPerMs = 375;

describe.concurrent.each(servers)('a client of %s', (kind) => {
  let server: ServerProcess;
  const startProxy = () => TcpProxy.start(Number(new URL(server.endpoint).port));

  beforeAll(async () => {
    server = await ServerProcess.start(kind);
  });
  afterAll(() => server[Symbol.asyncDispose]());

  it('gets a large response through a slow link, and notices when that dies', async ({ expect }) => {
    await using direct = new EtcdClient({ endpoints: server.endpoint });
    for (const name of 'ab') await direct.kv.put(`large/${name}`, new Uint8Array(700_000));
    await using link = await startProxy();
    link.limitRate(bytesPerMs);
    await using client = new EtcdClient({ endpoints: link.endpoint, ...pings });
    expect((await client.kv.range(prefix('large/'))).kvs).toHaveLength(2);
    link.partition();
    await expect(client.kv.get('any', { timeoutMs: Infinity })).rejects.toMatchObject({ code: 'unavailable' });
  });

  it('sends a large request through a slow link', async ({ expect }) => {
    await using link = await startProxy();
    link.limitRate(bytesPerMs);
    await using client = new EtcdClient({ endpoints: link.endpoint, ...pings });
    await expect(client.kv.put('sent', new Uint8Array(1_400_000))).resolves.toBeDefined();
  });

  it('stays with an endpoint that works while another hangs, and leaves one that hangs', async ({ expect }) => {
    await using one = await startProxy();
    await using other = await startProxy();
    await using client = new EtcdClient({ endpoints: [one.endpoint, other.endpoint] });
    for (const { endpoint } of [one, other]) await client.kv.get('any', { endpoint });
    const before = one.bytes;
    await client.kv.put('any', new Uint8Array(10_000));
    const [used, unused] = one.bytes - before >= 10_000 ? [one, other] : [other, one];
    const puts = async () => {
      for (let count = 0; count < 10; count++) await client.kv.put('any', '');
    };
    unused.partition();
    await puts();
    unused.heal();
    await client.kv.get('any', { endpoint: unused.endpoint });
    used.partition();
    await expect(client.kv.put('any', '', { timeoutMs: 100 })).rejects.toMatchObject({ code: 'timeout' });
    await puts();
  });

  it.for(['its own', 'another'])('keeps a leadership as in the README while %s endpoint hangs', async (which, test) => {
    await using one = await startProxy();
    await using other = await startProxy();
    await using client = new EtcdClient({ endpoints: [one.endpoint, other.endpoint] });
    for (const { endpoint } of [one, other]) await client.kv.get('any', { endpoint });
    const before = one.bytes;
    await using leadership = await client.election(which).campaign('x'.repeat(10_000), { ttlSeconds: 10 });
    const isOneUsed = one.bytes - before >= 10_000;
    (isOneUsed === (which === 'its own') ? one : other).partition();
    const { signal } = leadership;
    // Longer than the lease, and than the keepalive takes to give the connection up.
    for (const untilMs = performance.now() + 16_000; performance.now() < untilMs; await sleep(1000)) {
      const txn = client.kv.txn().if(leadership.isLeader()).do(op.put('last-run', ''));
      // Only a call that is waiting at the endpoint has to be repeated.
      test.expect(await txn.commit({ signal, idempotent: which === 'its own' })).toMatchObject({ succeeded: true });
    }
    test.expect(signal.aborted).toBe(false);
  });

  it('stops waiting for the end of a registration, a session or a lock while the cluster is down', async ({
    expect,
  }) => {
    await using link = await startProxy();
    await using client = new EtcdClient({ endpoints: link.endpoint, callTimeoutMs: Infinity });
    const registration = await register(client, 'service', 'here');
    const session = await client.session();
    const lock = await client.mutex('lock').acquire();
    link.refuse();
    const ends = await Promise.allSettled([registration.close(), session.close(), lock.release()]);
    expect(ends).toMatchObject(Array(3).fill({ reason: { code: 'timeout' } }));
  });
});
