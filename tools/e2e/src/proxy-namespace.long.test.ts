// Two teams share a member, each behind a proxy with its namespace.
import { EtcdClient } from '@quorate/client';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { AnyCall } from './access/any-call.ts';
import { type SampleCall, sampleCalls } from './access/sample-calls.ts';
import { openChannel } from './client/unary-call.ts';
import { Etcdctl } from './etcdctl/etcdctl.ts';
import { MemberProcess } from './process/member-process.ts';
import { startProxy } from './process/start-proxy.ts';

const stack = new AsyncDisposableStack();
const bytes = (text: string) => Buffer.from(text);
const sampleOf = (title: string) => sampleCalls.find((each) => each.title === title) as SampleCall;
let member: MemberProcess;
let ours: MemberProcess;
let theirs: MemberProcess;

const proxyOf = (namespace: string, ...flags: string[]) =>
  startProxy('grpc-proxy', [`--endpoints=${member.endpoint}`, `--namespace=${namespace}`, ...flags]);

async function ask({ endpoint }: MemberProcess, title: string, request: object = sampleOf(title).request()) {
  const channel = openChannel(endpoint);
  using call = new AnyCall(channel, sampleOf(title).method, request);
  return await call.answered.finally(() => channel.close());
}

async function grant(at: MemberProcess, ...keys: string[]): Promise<bigint> {
  const lease = (await ask(at, 'Lease.LeaseGrant')).response?.id as bigint;
  for (const key of keys) expect(await ask(at, 'KV.Put', { key: bytes(key), lease })).toMatchObject({ code: 'OK' });
  return lease;
}

beforeAll(async () => {
  member = stack.use(await MemberProcess.single());
  ours = stack.use(await proxyOf('ours/'));
  theirs = stack.use(await proxyOf('theirs/', '--experimental-leasing-prefix=leasing/'));
}, 120_000);

afterAll(() => stack.disposeAsync());

it('serves only what stays within the namespace, and says where to send the rest', async () => {
  const served = new Set<string>();
  for (const { title, name, row } of sampleCalls) {
    const { code, text } = await ask(ours, title);
    expect([title, code === 'Unimplemented']).toEqual([title, row.namespace === 'refuse']);
    if (code === 'Unimplemented') expect(text).toContain('send it to a member');
    else if (!/^(Lease|Lock|Election|Watch|Health)\./.test(name))
      served.add(name === 'Maintenance.Alarm' ? title : name);
  }
  expect([...served].sort()).toEqual([
    ...['Auth.AuthStatus', 'Auth.Authenticate', 'Auth.RoleGet', 'Auth.UserGet', 'Build.Status', 'Cluster.MemberList'],
    ...['KV.DeleteRange', 'KV.Put', 'KV.Range', 'KV.RangeStream', 'KV.Txn'],
    ...['Maintenance.Alarm get', 'Maintenance.Status'],
  ]);
});

it.each([
  ['of another namespace', () => grant(theirs, 'k')],
  ['of another namespace, without keys', () => grant(theirs)],
  ['from a member, without keys', () => grant(member)],
  ['from a member, with keys inside and outside', () => grant(member, 'ours/mixed', 'mixed')],
])('a lease %s does not exist', async (_, granted) => {
  const id = await granted();
  const keysOfLease = async () => (await ask(member, 'Lease.LeaseTimeToLive', { id, keys: true })).response?.keys;
  const before = await keysOfLease();
  const own = await grant(ours);
  const { response } = await ask(ours, 'Lease.LeaseLeases');
  expect(response?.leases).toContainEqual({ id: own });
  expect(response?.leases).not.toContainEqual({ id });
  expect((await ask(ours, 'Lease.LeaseKeepAlive', { id })).response).toMatchObject({ id, ttl: 0 });
  expect((await ask(ours, 'Lease.LeaseTimeToLive', { id, keys: true })).response).toMatchObject({ id, ttl: -1 });
  const put = sampleOf('KV.Put').method.request.create({ key: bytes('attached'), lease: id });
  const inner = sampleOf('KV.Txn').method.request.create({
    success: [{ request: { case: 'requestPut', value: put } }],
  });
  const { leader } = (await ask(ours, 'Election.Campaign', { name: bytes(`e${id}`), lease: own })).response ?? {};
  for (const [title, request] of [
    ['KV.Put', put as object],
    ['KV.Txn', { success: [{ request: { case: 'requestTxn', value: inner } }] }],
    ['Lock.Lock', { name: bytes('door'), lease: id }],
    ['Election.Campaign', { name: bytes('chair'), lease: id }],
    ['Election.Proclaim', { leader: { ...(leader as object), lease: id } }],
    ['Lease.LeaseRevoke', { id }],
  ] as const) {
    expect([title, (await ask(ours, title, request)).text]).toEqual([title, 'etcdserver: requested lease not found']);
  }
  expect(await keysOfLease()).toEqual(before);
  expect((await ask(member, 'Lease.LeaseTimeToLive', { id })).response?.grantedTtl).toBe(600);
});

it('another proxy of the namespace knows its leases, and those from elsewhere that have only its keys', async () => {
  const ids = [await grant(ours), await grant(ours, 'own'), await grant(member, 'ours/older')];
  await using restarted = await proxyOf('ours/');
  for (const id of ids) {
    expect((await ask(restarted, 'Lease.LeaseKeepAlive', { id })).response).toMatchObject({ id, ttl: 600 });
    expect(await ask(restarted, 'KV.Put', { key: bytes('more'), lease: id })).toMatchObject({ code: 'OK' });
    expect(await ask(restarted, 'Lease.LeaseRevoke', { id })).toMatchObject({ code: 'OK' });
  }
  expect(await ask(restarted, 'Lease.LeaseGrant', { id: ids[0], ttl: 5 })).toMatchObject({ code: 'OK' });
  expect((await ask(restarted, 'Lease.LeaseGrant', { id: 7n, ttl: 5 })).text).toContain('ask for the ID 0');
});

it('a grant passes over an id that is taken', async () => {
  const taken = (await grant(ours)) + 1n;
  await ask(member, 'Lease.LeaseGrant', { id: taken, ttl: 600 });
  const { code, response } = await ask(ours, 'Lease.LeaseGrant');
  expect([code, response?.id === taken]).toEqual(['OK', false]);
});

it("Go's sessions, status and health work, and its list of members leads to this proxy", async () => {
  for (const proxy of [ours, theirs]) {
    const etcdctl = new Etcdctl('3.5', [proxy.endpoint]);
    expect(await etcdctl.output(['lock', 'gate', 'echo', 'locked'])).toBe('locked\n');
    expect(await etcdctl.output(['endpoint', 'status', '--cluster'])).toContain(`127.0.0.1:${proxy.clientPort}`);
    await etcdctl.output(['endpoint', 'health']);
  }
  await expect(proxyOf('ours/', '--advertise-client-url=')).rejects.toThrow('needs an --advertise-client-url');
});

it('our client gets leases, although it would choose their ids', async () => {
  await using client = new EtcdClient({ endpoints: ours.endpoint });
  await using lease = await client.leases.grant(60);
  await client.kv.put('leased', 'v', { lease });
  expect(await client.leases.list()).toContain(lease.id);
  expect(await client.leases.keepAliveOnce(lease)).toBe(60);
  await expect(client.leases.grant(60, { id: 7n })).rejects.toThrow('ask for the ID 0');
});

it("keeps a member's metrics from its clients", async () => {
  const statusOf = async (path: string) => (await fetch(`${ours.endpoint}${path}`)).status;
  expect(await Promise.all(['/metrics', '/proxy/metrics', '/health'].map(statusOf))).toEqual([403, 200, 200]);
});
