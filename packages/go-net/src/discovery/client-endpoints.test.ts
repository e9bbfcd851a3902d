import { expect, it } from 'vitest';
import { discoverClientEndpoints } from './client-endpoints.ts';
import { DiscoveryError } from './discovery-error.ts';

const zone: Readonly<Record<string, string>> = {
  '_etcd-client-ssl._tcp.both.example': 'm1.both.example',
  '_etcd-client._tcp.both.example': 'm2.both.example',
  '_etcd-client._tcp.plain.example': 'm1.plain.example',
  '_etcd-client-ssl-prod._tcp.named.example': 'm1.named.example',
};

const lookup = async (name: string) => {
  const target = zone[name];
  if (target === undefined) throw new DiscoveryError('not-found', `lookup ${name}: no such host`);
  return [{ name: target, port: 2379, priority: 10, weight: 5 }];
};

const urls = async (domain: string, serviceName?: string) =>
  (await discoverClientEndpoints({ domain, serviceName, lookup })).map(({ url }) => url);

it('lists endpoints with TLS before plain ones', async () => {
  expect(await urls('both.example')).toEqual(['https://m1.both.example.:2379', 'http://m2.both.example.:2379']);
});

it('needs only one of the two names', async () => {
  expect(await discoverClientEndpoints({ domain: 'plain.example', lookup })).toEqual([
    {
      url: 'http://m1.plain.example.:2379',
      secure: false,
      host: 'm1.plain.example',
      port: 2379,
      priority: 10,
      weight: 5,
    },
  ]);
});

it('looks up the given cluster name', async () => {
  expect(await urls('named.example', 'prod')).toEqual(['https://m1.named.example.:2379']);
});

it('names the lookup if there are no records', async () => {
  await expect(urls('none.example')).rejects.toThrow(
    'dns lookup errors: lookup _etcd-client-ssl._tcp.none.example: no such host and lookup _etcd-client._tcp.none.example: no such host',
  );
});
