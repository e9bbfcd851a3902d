import { once } from 'node:events';
import { describe, expect, it } from 'vitest';
import { startProxy } from '../../../../tools/e2e/src/process/start-proxy.ts';
import { EtcdClient } from '../client.ts';
import { text } from '../kv/bytes.ts';
import { prefix } from '../kv/key-range.ts';
import { ServerProcess } from './server-process.ts';
import { serverProgram, serversUnderTest } from './server-program.ts';
import { TcpProxy } from './tcp-proxy.ts';

const servers = serversUnderTest().filter((kind) => kind === 'etcd' || kind === 'quorate');

/** Each is written, one put for each `key=value`, before and after the data is lost. */
const histories = {
  'lower/': [['a=1', 'b=2', 'b=3'], ['c=1']],
  'same/': [['a=1'], ['a=2']],
  'higher/': [['a=1'], ['b=1', 'c=1', 'd=1']],
  'fewer/': [
    ['a=1', 'b=1'],
    ['b=0', 'b=1', 'c=1'],
  ],
} as const;

describe.each(servers)('after %s was started empty', (kind) => {
  it.each(Object.entries(histories))(
    'a cache of %s reloads, and its mirror fails',
    async (start, [before, after]) => {
      await using server = await ServerProcess.start(kind);
      await using proxy = await TcpProxy.start(server.port);
      await using client = new EtcdClient({ endpoints: proxy.endpoint });
      const write = async (pairs: readonly string[]) => {
        await using writer = new EtcdClient({ endpoints: server.endpoint });
        for (const pair of pairs) await writer.kv.put(start + pair.charAt(0), pair.slice(2));
      };
      const watcher = client.watch(prefix(start)).on('event', () => undefined);
      await watcher.created;
      await write(before);
      await using cache = client.cache(prefix(start));
      const mirror = client.mirror({ prefix: start });
      await cache.ready;
      for await (const page of mirror.base()) expect(page.more).toBe(false);
      await expect.poll(() => watcher.revision).toBe(before.length + 1);
      const [current, failed] = [once(cache, 'current'), once(watcher, 'error')];

      proxy.refuse();
      await server.restartEmpty();
      await write(after);
      proxy.refuse(false);

      await current;
      const expected = new Map(after.map((pair) => [start + pair.charAt(0), pair.slice(2)]));
      expect(new Map(cache.list().map(({ key, value }) => [text(key), text(value)]))).toEqual(expected);
      expect(cache.revision).toBe(after.length + 1);
      await expect(mirror.updates().next()).rejects.toMatchObject({ code: 'history-changed' });
      // A watch has not read the range, so it does not know how many keys there are.
      if (start === 'fewer/') await watcher.close();
      else expect(await failed).toMatchObject([{ code: 'history-changed' }]);
    },
    120_000,
  );
});

describe.each(servers)('after %s has lost only writes outside the range', (kind) => {
  it('a cache notices that an older key was written at one of their revisions', async () => {
    await using server = await ServerProcess.start(kind);
    await using proxy = await TcpProxy.start(server.port);
    await using client = new EtcdClient({ endpoints: proxy.endpoint });
    const write = async (last: string) => {
      await using writer = new EtcdClient({ endpoints: server.endpoint });
      for (const key of ['in/a', 'in/b', last]) await writer.kv.put(key, '1');
    };
    await write('out');
    await using cache = client.cache(prefix('in/'));
    await cache.ready;
    const current = once(cache, 'current');

    proxy.refuse();
    await server.restartEmpty();
    await write('in/a');
    proxy.refuse(false);

    await current;
    expect(cache.list().map(({ modRevision }) => modRevision)).toEqual([4, 3]);
  }, 120_000);
});

describe.each(servers)('after %s has repeated the last write at the same revision', (kind) => {
  it('only the caches whose older keys or values differ reload', async () => {
    await using server = await ServerProcess.start(kind);
    await using proxy = await TcpProxy.start(server.port);
    await using client = new EtcdClient({ endpoints: proxy.endpoint });
    const write = async (age: string) => {
      await using writer = new EtcdClient({ endpoints: server.endpoint });
      await writer.kv.put('value/a', age);
      await writer.kv.put(`key/${age}`, '1');
      await writer.kv.put('same/hidden', age);
      for (const key of ['value/z', 'key/z', 'same/z']) await writer.kv.put(key, '1');
    };
    await write('old');
    await using values = client.cache(prefix('value/'));
    await using keys = client.cache(prefix('key/'));
    await using same = client.cache(prefix('same/'), { filter: ({ key }) => text(key) !== 'same/hidden' });
    const caches = [values, keys, same];
    await Promise.all(caches.map((cache) => cache.waitFor(7)));
    const whenCurrent = caches.map((cache) => {
      const heard: string[] = [];
      cache.on('resync', () => heard.push('resync'));
      const pairs = () => cache.list().map(({ key, value }) => `${text(key)}=${text(value)}`);
      return new Promise((resolve) => cache.once('current', () => resolve([...heard, ...pairs()])));
    });

    proxy.refuse();
    await server.restartEmpty();
    await write('new');
    proxy.refuse(false);

    expect(await Promise.all(whenCurrent)).toEqual([
      ['resync', 'value/a=new', 'value/z=1'],
      ['resync', 'key/new=1', 'key/z=1'],
      ['same/z=1'],
    ]);
  }, 120_000);
});

if (servers.includes('etcd')) {
  it("a watch that etcd's proxy has joined to another resumes on an idle cluster", async () => {
    await using server = await ServerProcess.start('etcd');
    // The proxy ends after a few seconds if nothing answers at the address that it advertises.
    const flags = [`--endpoints=${server.endpoint}`, '--advertise-client-url='];
    await using grpcProxy = await startProxy('grpc-proxy', flags, { program: [serverProgram('etcd')] });
    await using proxy = await TcpProxy.start(grpcProxy.clientPort);
    await using client = new EtcdClient({ endpoints: proxy.endpoint });
    const { revision } = await client.kv.range('a', { connectTimeoutMs: 60_000, timeoutMs: 60_000 });
    await client.watch('a', { startRevision: revision + 1 }).created;
    const joined = client.watch('a', { startRevision: revision + 1 });
    await joined.created;

    const resumed = once(joined, 'created');
    proxy.refuse();
    proxy.refuse(false);

    expect(await resumed).toEqual([revision + 1]);
  }, 120_000);
}
