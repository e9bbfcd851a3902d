import { existsSync, mkdtempSync, readdirSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { Client, credentials } from '@grpc/grpc-js';
import { type HealthCheckRequest, ServingStatus, services } from '@quorate/protocol';
import { freePort } from '@quorate/real-etcd';
import { expect, it, onTestFinished } from 'vitest';
import { foundingText } from '../compose/remote-peers.ts';
import { ConfigError } from '../config/config-error.ts';
import { freePorts } from './free-ports.ts';
import { startMember } from './start-member.ts';

const base64 = (text: string) => Buffer.from(text).toString('base64');

async function call(url: string, path: string, body: object): Promise<{ kvs?: { value: string }[]; count?: string }> {
  const response = await fetch(`${url}/v3/kv/${path}`, { method: 'POST', body: JSON.stringify(body) });
  expect(response.status).toBe(200);
  return (await response.json()) as { kvs?: { value: string }[]; count?: string };
}

/** An empty directory, which is removed when the test ends. */
function temporaryDirectory(): string {
  const path = mkdtempSync(join(tmpdir(), 'quorate-embed-'));
  onTestFinished(() => rmSync(path, { recursive: true, force: true }));
  return path;
}

it('a member in memory serves immediately and leaves nothing behind', async () => {
  let url: string;
  {
    await using member = await startMember({ inMemory: true });
    url = member.clientUrl;
    await call(url, 'put', { key: base64('a'), value: base64('1') });
    const { kvs } = await call(url, 'range', { key: base64('a') });
    expect(kvs?.[0]?.value).toBe(base64('1'));
  }
  await expect(fetch(`${url}/health`)).rejects.toThrow('fetch failed');
  await using again = await startMember({ inMemory: true });
  expect((await call(again.clientUrl, 'range', { key: base64('a') })).count).toBeUndefined();
});

it('several members run in one process, with data on disk if given a directory', async () => {
  const dataDir = temporaryDirectory();
  const [one, other] = await Promise.all([startMember({ dataDir }), startMember({ inMemory: true })]);
  await call(one.clientUrl, 'put', { key: base64('k'), value: base64('v') });
  expect((await call(other.clientUrl, 'range', { key: base64('k') })).kvs).toBeUndefined();
  await Promise.all([one.stop(), other.stop()]);
  await one.ended;
  await using again = await startMember({ dataDir });
  expect((await call(again.clientUrl, 'range', { key: base64('k') })).kvs?.[0]?.value).toBe(base64('v'));
});

it('a member without data does not found a cluster that is already running', async () => {
  const standIns = await Promise.all([startMember({ inMemory: true }), startMember({ inMemory: true })]); // they find free ports
  await Promise.all(standIns.map((member) => member.stop()));
  const [one, other] = standIns.map(({ peerUrl }) => peerUrl) as [string, string];
  await using _ = await startMember({
    inMemory: true,
    peerUrl: one,
    clientUrl: standIns[0].clientUrl,
    flags: { name: 'one' },
  });
  const flags = { name: 'other', 'initial-cluster': `one=${one},other=${other}` };
  const body = JSON.stringify({ peerURLs: [other] });
  await fetch(`${standIns[0].clientUrl}/v3/cluster/member/add`, { method: 'POST', body });
  await expect(startMember({ inMemory: true, peerUrl: other, flags })).rejects.toThrow(
    'start it with --initial-cluster-state=existing',
  );
  const joined = await startMember({
    inMemory: true,
    peerUrl: other,
    flags: { ...flags, 'initial-cluster-state': 'existing' },
  });
  await joined.stop();
});

it('a member that lost its data neither founds its cluster again nor joins it as if it still had them', async () => {
  const standIns = await Promise.all([startMember({ inMemory: true }), startMember({ inMemory: true })]);
  await Promise.all(standIns.map((member) => member.stop()));
  const peerUrls = standIns.map(({ peerUrl }) => peerUrl);
  const cluster = peerUrls.map((url, index) => `m${index}=${url}`).join();
  const start = (index: 0 | 1, state = 'new') => {
    const flags = { name: `m${index}`, 'initial-cluster': cluster, 'initial-cluster-state': state };
    return startMember({ inMemory: true, peerUrl: standIns[index].peerUrl, flags });
  };
  const [lost, other] = await Promise.all([start(0), start(1)]);
  await using _ = other;
  await lost.stop();
  await expect(start(0)).rejects.toThrow('has already been bootstrapped');
  await expect(start(0, 'existing')).rejects.toThrow('has already been bootstrapped');
});

it('a member whose client port is in use leaves no data behind', async () => {
  await using other = await startMember({ inMemory: true });
  const dataDir = temporaryDirectory();
  const flags = { 'listen-client-urls': other.clientUrl, 'advertise-client-urls': other.clientUrl };
  await expect(startMember({ dataDir, flags })).rejects.toThrow('EADDRINUSE');
  expect(readdirSync(dataDir)).toEqual([]);
});

async function expectFree(...urls: string[]): Promise<void> {
  const ports = urls.map((url) => Number(new URL(url).port));
  expect(await freePorts(ports)).toEqual(ports);
}

async function freeUrls(count: number): Promise<[string, string, string, ...string[]]> {
  const ports = await Promise.all(Array.from({ length: count }, freePort));
  return ports.map((port) => `http://127.0.0.1:${port}`) as [string, string, string];
}

it('a member whose directory is deleted stops itself, and frees its ports and files', async () => {
  const dataDir = temporaryDirectory();
  await using member = await startMember({ dataDir });
  rmSync(dataDir, { recursive: true });
  await expect(member.ended).rejects.toThrow('was deleted or moved');
  await expectFree(member.clientUrl, member.peerUrl);
  expect(existsSync(dataDir)).toBe(false);
});

it('a removed member stops itself, also when it is started again', async () => {
  const dataDir = temporaryDirectory();
  const [clientUrl, peerUrl, otherUrl] = await freeUrls(3);
  const flags = {
    'initial-cluster': `a=${peerUrl},b=${otherUrl}`,
    'strict-reconfig-check': false,
    'heartbeat-interval': 20,
    'election-timeout': 200,
  };
  const start = () => startMember({ dataDir, clientUrl, peerUrl, flags: { ...flags, name: 'a' } });
  const [member, other] = await Promise.all([
    start(),
    startMember({ inMemory: true, peerUrl: otherUrl, flags: { ...flags, name: 'b' } }),
  ]);
  await using _other = other;
  const post = (url: string, body: object) => fetch(url, { method: 'POST', body: JSON.stringify(body) });
  const status = await (await post(`${clientUrl}/v3/maintenance/status`, {})).json();
  const { member_id: id } = (status as { header: { member_id: string } }).header;
  await post(`${other.clientUrl}/v3/cluster/member/remove`, { ID: id });
  await expect(member.ended).rejects.toThrow('removed from the cluster');
  await expectFree(clientUrl, peerUrl);
  await expect(start()).rejects.toThrow('removed from the cluster');
  await expectFree(clientUrl, peerUrl);
});

it.each(['a quorum', 'the other founders', 'discovery'])('a start that waits for %s can be cancelled', async (what) => {
  const [clientUrl, peerUrl, absent] = await freeUrls(3);
  await using service = await startMember({ inMemory: true });
  await call(service.clientUrl, 'put', { key: base64('/_etcd/registry/t/_config/size'), value: base64('2') });
  const flags =
    what === 'discovery'
      ? { 'discovery-endpoints': service.clientUrl, 'discovery-token': 't' }
      : { 'initial-cluster': `default=${peerUrl},absent=${absent}`, 'auto-replace': what !== 'a quorum' };
  const cancel = new AbortController();
  const starting = startMember({ inMemory: true, clientUrl, peerUrl, flags, signal: cancel.signal });
  const get = async (url: string) => (await fetch(url)).text();
  const watchers = () => expect.poll(() => get(`${service.clientUrl}/metrics`), { timeout: 10_000 });
  if (what === 'discovery') await watchers().toContain('etcd_debugging_mvcc_watcher_total 1');
  else {
    const sign = what === 'a quorum' ? 'etcdserver' : foundingText;
    await expect.poll(() => get(`${peerUrl}/version`), { timeout: 10_000 }).toContain(sign);
  }
  cancel.abort('no patience');
  await expect(starting).rejects.toBe('no patience');
  await expectFree(clientUrl, peerUrl);
  await watchers().toContain('etcd_debugging_mvcc_watcher_total 0');
});

it('a signal prevents a start if it is aborted already, and leaves a member alone that serves', async () => {
  await expect(startMember({ inMemory: true, signal: AbortSignal.abort('too late') })).rejects.toBe('too late');
  const cancel = new AbortController();
  await using member = await startMember({ inMemory: true, signal: cancel.signal });
  cancel.abort();
  await call(member.clientUrl, 'put', { key: base64('a') });
});

it('a start that fails at its second client URL frees the first', async () => {
  const [clientUrl] = await freeUrls(1);
  const flags = { 'listen-metrics-urls': clientUrl };
  await expect(startMember({ inMemory: true, clientUrl, flags })).rejects.toThrow('EADDRINUSE');
  await expectFree(clientUrl);
});

it("the host's memory does not count as the member's", async () => {
  const ofHost = Buffer.alloc(200 * 1024 ** 2, 1);
  await using member = await startMember({ inMemory: true, flags: { 'memory-limit': '200MiB' } });
  // A member first looks at its memory after 100 ms.
  await setTimeout(150);
  await call(member.clientUrl, 'put', { key: base64('a') });
  expect(ofHost.at(-1)).toBe(1);
});

it('a wrong flag is rejected with the reason', async () => {
  await expect(startMember({ inMemory: true, flags: { 'election-timeout': 100 } })).rejects.toThrow(ConfigError);
  const reason = 'flag provided but not defined: -no-such-flag'; // and not how to call the program
  await expect(startMember({ inMemory: true, flags: { 'no-such-flag': 1 } })).rejects.toMatchObject({
    message: reason,
  });
});

it('a configuration file is rejected, because it would replace all other settings', async () => {
  await expect(startMember({ inMemory: true, flags: { 'config-file': 'member.yml' } })).rejects.toThrow(
    'config-file is not supported',
  );
});

it('the flags for the data directory and the addresses count like the options', async () => {
  const dataDir = temporaryDirectory();
  const [client, peer] = await freeUrls(2);
  const flags = { 'data-dir': dataDir, 'listen-client-urls': client, 'listen-peer-urls': peer };
  await using member = await startMember({ flags });
  expect.soft(member).toMatchObject({ clientUrl: client, peerUrl: peer });
  expect(readdirSync(dataDir)).toContain('member');
});

it('a member finds its cluster through discovery', async () => {
  await using service = await startMember({ inMemory: true });
  await call(service.clientUrl, 'put', { key: base64('/_etcd/registry/t/_config/size'), value: base64('1') });
  await using member = await startMember({
    inMemory: true,
    flags: { 'discovery-endpoints': service.clientUrl, 'discovery-token': 't' },
  });
  await call(member.clientUrl, 'put', { key: base64('a'), value: base64('1') });
});

it('with StopGRPCServiceOnDefrag the health service says that the member does not serve while it is defragmented', async () => {
  await using member = await startMember({
    inMemory: true,
    flags: { 'feature-gates': 'StopGRPCServiceOnDefrag=true' },
  });
  const { Watch } = services['grpc.health.v1.Health'];
  const client = new Client(member.clientUrl.replace('http://', ''), credentials.createInsecure());
  const statuses = client.makeServerStreamRequest(
    Watch.path,
    (request: HealthCheckRequest) => Buffer.from(Watch.request.encode(request)),
    (bytes) => Watch.response.decode(bytes).status,
    { service: '' },
  );
  const seen: number[] = [];
  for await (const status of statuses) {
    seen.push(status);
    if (seen.length === 1) void fetch(`${member.clientUrl}/v3/maintenance/defragment`, { method: 'POST', body: '{}' });
    if (seen.length === 3) break;
  }
  client.close();
  expect(seen).toEqual([ServingStatus.Serving, ServingStatus.NotServing, ServingStatus.Serving]);
});

it('with --socket-reuse-port two members share their URLs, which is refused otherwise', async () => {
  const flags = { 'socket-reuse-port': true };
  await using one = await startMember({ inMemory: true, flags });
  const { clientUrl, peerUrl } = one;
  await using two = await startMember({ inMemory: true, clientUrl, peerUrl, flags });
  expect(two.clientUrl).toBe(clientUrl);
  await expect(startMember({ inMemory: true, clientUrl })).rejects.toThrow('EADDRINUSE');
});

it('with --bootstrap-defrag-threshold-megabytes, a member defragments at startup if that frees enough', async () => {
  const dataDir = temporaryDirectory();
  const sizeAfterStart = async (megabytes: number) => {
    await using _ = await startMember({ dataDir, flags: { 'bootstrap-defrag-threshold-megabytes': megabytes } });
    return statSync(join(dataDir, 'member', 'snap', 'db')).size;
  };
  {
    await using member = await startMember({ dataDir });
    const value = 'A'.repeat(1024 * 1024);
    for (let version = 0; version < 4; version++) await call(member.clientUrl, 'put', { key: base64('k'), value });
    await call(member.clientUrl, 'compaction', { revision: 5, physical: true });
  }
  const largeBytes = await sizeAfterStart(1000);
  expect(largeBytes).toBeGreaterThan(3 * 1024 * 1024);
  expect(await sizeAfterStart(1)).toBeLessThan(largeBytes / 2);
});

it.each([
  [undefined, 'needs a dataDir, or inMemory: true'],
  [{ dataDir: undefined }, 'needs a dataDir, or inMemory: true'],
  [{ dataDir: '' }, 'needs a dataDir, or inMemory: true'],
  [{ datadir: 'data' }, 'has no option "datadir". Its options are dataDir, inMemory'],
  ['data', 'must be an object, got a string'],
  [{ flags: { 'data-dir': undefined } }, 'the flag data-dir has no value'],
  [{ inMemory: true, flags: { 'data-dir': 'data' } }, 'not both'],
])('memory must be asked for, so %o is refused', async (options, message) => {
  await expect(startMember(options as never)).rejects.toThrow(message);
});
