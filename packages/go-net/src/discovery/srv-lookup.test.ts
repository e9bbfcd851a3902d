import { expect, it } from 'vitest';
import { srvLookup } from './srv-lookup.ts';
import { type DnsAnswer, DnsServer, noError, noSuchName, serverFailure } from './testdata/dns-server.ts';

const name = '_etcd-client._tcp.example.com';
const record = (target: string, { port = 2379, priority = 0, weight = 0 } = {}) => ({
  name: target,
  port,
  priority,
  weight,
});

async function lookUp(answer: DnsAnswer | undefined, timeoutMs?: number) {
  await using server = await DnsServer.start((asked) => (asked === name ? answer : { code: noSuchName }));
  const found = srvLookup({ servers: [server.address], timeoutMs })(name);
  return await found.catch((error) => Promise.reject(new Error(error.message.replace(server.address, 'SERVER'))));
}

it('gives the records by priority, then by weight', async () => {
  const records = [
    record('spare.example.com', { priority: 20 }),
    record('small.example.com', { priority: 10, weight: 1 }),
    record('large.example.com', { priority: 10, weight: 9 }),
  ];
  const found = await lookUp({ code: noError, records });
  expect(found).toMatchObject([records[2], records[1], records[0]].map((each) => ({ ...each })));
});

it.each<[string, DnsAnswer, string]>([
  ['a name that does not exist', { code: noSuchName }, `lookup ${name} on SERVER: no such host`],
  ['a name without SRV records', { code: noError }, `lookup ${name} on SERVER: no such host`],
  ['a service that is declared absent', { code: noError, records: [record('')] }, `lookup ${name}: no such host`],
  ['a failing server', { code: serverFailure }, `lookup ${name} on SERVER: server misbehaving`],
  [
    'an address for a name',
    { code: noError, records: [record('10.0.0.1')] },
    `lookup ${name}: the SRV record "10.0.0.1:2379" has no valid host and port`,
  ],
  [
    'a name that would change the URL',
    { code: noError, records: [record('m1/path')] },
    `lookup ${name}: the SRV record "m1/path:2379" has no valid host and port`,
  ],
  [
    'port 0',
    { code: noError, records: [record('m1', { port: 0 })] },
    `lookup ${name}: the SRV record "m1:0" has no valid host and port`,
  ],
  [
    'a flood of records',
    { code: noError, records: Array.from({ length: 101 }, () => record('m')) },
    `lookup ${name}: 101 SRV records are more than the 100 that a cluster may have`,
  ],
])('refuses %s', async (_what, answer, message) => {
  await expect(lookUp(answer)).rejects.toThrow(new Error(message));
});

it('completes the name with the search domains', async () => {
  const asked: string[] = [];
  await using server = await DnsServer.start((query) => {
    asked.push(query);
    return query.endsWith('.svc.cluster.local') ? { code: noError, records: [record('m1')] } : { code: noSuchName };
  });
  const search = { domains: ['ns.cluster.local', 'svc.cluster.local'], dotsMin: 5 };
  const lookup = srvLookup({ servers: [server.address], search });
  expect(await lookup('_etcd-client._tcp.etcd')).toMatchObject([{ name: 'm1' }]);
  expect(asked).toEqual(['_etcd-client._tcp.etcd.ns.cluster.local', '_etcd-client._tcp.etcd.svc.cluster.local']);
});

it('gives up on a server that never answers', async () => {
  await expect(lookUp(undefined, 100)).rejects.toThrow(`lookup ${name} on SERVER: i/o timeout`);
});

it('asks the next server if one fails', async () => {
  await using failing = await DnsServer.start(() => ({ code: serverFailure }));
  await using knowing = await DnsServer.start(() => ({ code: noError, records: [record('m1')] }));
  expect(await srvLookup({ servers: [failing.address, knowing.address] })(name)).toMatchObject([{ name: 'm1' }]);
});
