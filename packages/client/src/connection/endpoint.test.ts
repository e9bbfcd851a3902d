import { promises as dns } from 'node:dns';
import { once } from 'node:events';
import { createServer } from 'node:net';
import { RangeResponse, ResponseHeader, services } from '@quorate/protocol';
import { afterEach, expect, it, vi } from 'vitest';
import { EtcdClient } from '../client.ts';
import { FakeServer } from '../e2e/fake-server.ts';

const kv = services['etcdserverpb.KV'];
const response = RangeResponse.create({ header: ResponseHeader.create({ revision: 7 }) });

/** Answers lookups with these addresses in turn, and with the last one from then on. */
function resolveTo(...addresses: string[]): void {
  const lookup = async () => [{ address: addresses.length > 1 ? addresses.shift() : addresses[0], family: 4 }];
  vi.spyOn(dns, 'lookup').mockImplementation(lookup as unknown as typeof dns.lookup);
}

afterEach(() => {
  vi.restoreAllMocks();
  vi.useRealTimers();
});

it('an endpoint that refuses connections is reported with that reason and nothing else', async () => {
  const client = new EtcdClient({ endpoints: 'http://127.0.0.1:1', connectTimeoutMs: 200 });
  await expect(client.kv.get('a')).rejects.toThrow(/\nhttp:\/\/127\.0\.0\.1:1: connect ECONNREFUSED 127\.0\.0\.1:1$/);
  await client.close();
});

it('the address of a name is looked up again when connecting fails', async () => {
  await using server = await FakeServer.start();
  server.on(kv.Range, () => ({ messages: [response] }));
  // Nothing listens at this port of the first address.
  resolveTo('127.0.0.2', '127.0.0.2', '127.0.0.1');
  await using client = new EtcdClient({ endpoints: `http://etcd.invalid:${new URL(server.endpoint).port}` });
  expect((await client.kv.range('k', { timeoutMs: 10_000 })).revision).toBe(7);
});

it('the address of a name is looked up again when connecting takes too long', async () => {
  await using server = await FakeServer.start();
  server.on(kv.Range, () => ({ messages: [response] }));
  const port = Number(new URL(server.endpoint).port);
  const silent = createServer();
  const accepted = once(silent.listen(port, '127.0.0.2'), 'connection');
  resolveTo('127.0.0.2', '127.0.0.1');
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] });
  await using client = new EtcdClient({ endpoints: `http://etcd.invalid:${port}` });
  const reply = client.kv.range('k');
  const [socket] = await accepted;
  vi.advanceTimersByTime(10_000);
  expect((await reply).revision).toBe(7);
  socket.destroy();
  silent.close();
});
