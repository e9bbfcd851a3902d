import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { EtcdClient } from '@quorate/client';
import { AuthUser, KeyValue } from '@quorate/protocol';
import { revisionKey } from '@quorate/protocol/conventions';
import { it } from 'vitest';
import { Authority, tlsFlags } from './cluster/certificates.ts';
import { stopAndChange, stopAndEdit } from './damage/stop-and-change.ts';
import { Etcdctl } from './etcdctl/etcdctl.ts';
import { hashesOf } from './harm/probe.ts';
import { gaugeOf } from './metrics/scrape.ts';
import { Cluster } from './process/cluster.ts';
import { MemberProcess } from './process/member-process.ts';
import { startProxy } from './process/start-proxy.ts';
import { findEarlierRelease } from './programs/earlier-release.ts';

type Three = [MemberProcess, MemberProcess, MemberProcess];

const patience = { timeout: 120_000, interval: 250 };
const undecided = /Unavailable.*no majority has decided who is right/;
const enableAuth = ['user add root:secret', 'user grant-role root root', 'auth enable'];
const at = (...members: MemberProcess[]) =>
  new Etcdctl(
    '3.5',
    members.map(({ endpoint }) => endpoint),
  );
const etcdctl = (member: MemberProcess, command: string) => at(member).output(command.split(' '));
const statusOf = async ({ endpoint }: MemberProcess, path: string) => (await fetch(`${endpoint}${path}`)).status;
const idOf = async (member: MemberProcess) => (await etcdctl(member, 'endpoint status')).split(', ')[1];
const disputesOf = (...members: MemberProcess[]) =>
  Promise.all(members.map((member) => gaugeOf(member, 'quorate_database_disputed')));

async function restart(member: MemberProcess, ...flags: string[]): Promise<void> {
  member.restart(member.kind, flags);
  await member.ready();
}

it.concurrent('two members that differ refuse writes and linearizable reads until the third returns', async ({
  expect,
}) => {
  await using cluster = await Cluster.start([{}, {}, {}]);
  const [sound, odd, third] = cluster.members as Three;
  const [, lease] = (await etcdctl(sound, 'lease grant 600')).split(' ');
  await etcdctl(third, 'put k value');
  await third.stop();
  await stopAndChange(odd);
  await restart(odd);
  await expect.poll(() => disputesOf(sound, odd), patience).toEqual([1, 1]);
  // The dispute is in force from the first request after a restart.
  await odd.bounce();
  for (const member of [odd, sound]) {
    const commands = ['put k other', 'get k', 'del k', 'compact 2', 'lease grant 60', 'role add r'];
    await Promise.all(commands.map((command) => expect(etcdctl(member, command)).rejects.toThrow(undecided)));
    expect(await etcdctl(member, `lease keep-alive --once ${lease}`)).toContain('keepalived with TTL(600)');
    await etcdctl(member, `snapshot save ${join(member.folder, 'saved')}`);
    const paths = ['/readyz', '/health', '/livez', '/health?serializable=true'];
    expect(await Promise.all(paths.map((path) => statusOf(member, path)))).toEqual([503, 503, 200, 200]);
  }
  expect(await etcdctl(odd, 'get k --consistency=s')).toBe('k\nvalud\n');
  await etcdctl(sound, `member update ${await idOf(odd)} --peer-urls=${odd.peerUrl}`);

  await restart(third);
  await expect.poll(() => disputesOf(sound, odd, third), patience).toEqual([0, 0, 0]);
  await etcdctl(sound, 'put later value');
  // A client that knows all members repeats its read at another one.
  for (let run = 0; run < 6; run++) expect(await at(odd, sound, third).output(['get', 'k'])).toBe('k\nvalue\n');

  // The verdict stands when the majority is gone again, and the sound member has forgotten it.
  await third.stop();
  await sound.bounce();
  await expect.poll(() => gaugeOf(sound, 'quorate_differing_members'), patience).toBe(1);
  await etcdctl(sound, 'put last value');
});

it.concurrent('a dispute without a third opinion ends when the operator removes the wrong member', async ({
  expect,
}) => {
  await using cluster = await Cluster.start([{}, {}]);
  const [sound, odd] = cluster.members as Three;
  const id = await idOf(odd);
  await etcdctl(sound, 'put k value');
  await stopAndChange(odd);
  await restart(odd);
  await expect.poll(() => disputesOf(sound), patience).toEqual([1]);
  await expect.poll(() => etcdctl(sound, `member remove ${id}`), patience).toContain('removed');
  await odd.ended();
  expect(await etcdctl(sound, 'get k')).toBe('k\nvalue\n');
});

it.concurrent.for([
  { where: 'a current value', isOverwritten: false },
  { where: 'an earlier version', isOverwritten: true },
])('a member of etcd decides between two that differ in $where', async ({ isOverwritten }, { expect }) => {
  await using cluster = await Cluster.start([{}, {}, { kind: 'etcd' }]);
  const [sound, odd, etcd] = cluster.members as Three;
  await etcdctl(etcd, 'put k value');
  if (isOverwritten) await etcdctl(etcd, 'put k value');
  await etcd.stop();
  await etcdctl(odd, 'get k');
  await stopAndEdit(odd, 'key', (bucket) => {
    const record = KeyValue.decode(bucket.get(revisionKey(2, 0)) as Uint8Array);
    bucket.put(revisionKey(2, 0), KeyValue.encode({ ...record, value: Buffer.from('wrong') }));
  });
  await restart(odd);
  await expect.poll(() => disputesOf(sound, odd), patience).toEqual([1, 1]);
  await expect(etcdctl(sound, 'put k other')).rejects.toThrow(undecided);
  await restart(etcd);
  await odd.log.waitFor('its keys differ from those of', patience.timeout);
  await expect.poll(() => disputesOf(sound), patience).toEqual([0]);
  await etcdctl(sound, 'put k other');
  expect(await gaugeOf(sound, 'quorate_database_damaged')).toBe(0);
  // etcd stands still while it hashes, so it is asked for that only if its keys do not decide.
  expect((await hashesOf([etcd])) > 0).toBe(isOverwritten);
});

it.concurrent('a deleted user that one member still has reads nothing there, and the member is repaired', async ({
  expect,
}) => {
  using authority = new Authority();
  const peerFlags = tlsFlags(authority.issue('member')).filter((flag) => flag.startsWith('--peer-'));
  const options = { peerScheme: 'https', flags: [...peerFlags, '--bcrypt-cost=4'] } as const;
  await using cluster = await Cluster.start([options, options, options]);
  const [sound, odd] = cluster.members as Three;
  for (const command of ['put k value', ...enableAuth]) await etcdctl(odd, command);
  await stopAndEdit(odd, 'authUsers', (bucket) => {
    const [root, name] = [AuthUser.decode(bucket.get(Buffer.from('root')) as Uint8Array), Buffer.from('gone')];
    bucket.put(name, AuthUser.encode({ ...root, name }));
  });
  await restart(odd);
  await odd.log.waitFor('its users or roles differ from those of', patience.timeout);
  // The verdict is in force from the first request after a restart.
  await odd.bounce();
  const refuses = (command: string) =>
    expect(etcdctl(odd, `--user=gone:secret ${command}`)).rejects.toThrow('a majority has outvoted this member');
  const reads = ['get k', 'get k --consistency=s', 'user list', 'lease list', 'lease timetolive 1 --keys'];
  await Promise.all([...reads, 'put k other', 'member remove 1'].map(refuses));
  const post = (path: string, body: object, headers = {}) =>
    fetch(`${odd.endpoint}/v3/${path}`, { method: 'POST', body: JSON.stringify(body), headers });
  const login = await post('auth/authenticate', { name: 'gone', password: 'secret' });
  const { token } = (await login.json()) as { token: string };
  expect((await post('usage/status', {}, { authorization: token })).status).toBe(503);
  await etcdctl(sound, '--user=root:secret put k later');
  await odd.stop();
  odd.restart(odd.kind, ['--auto-replace']);
  await odd.log.waitFor('replaced the damaged database', patience.timeout);
  await expect.poll(() => etcdctl(odd, '--user=root:secret get k'), patience).toBe('k\nlater\n');
  await expect(etcdctl(odd, '--user=gone:secret get k')).rejects.toThrow('authentication failed');
});

// A client with a password logs in before each new stream, so with two endpoints it may always open it at the same one.
it.concurrent.for([{ user: [] }, { user: ['--user=root:secret'] }])(
  'a watch at a member that is outvoted for a lease moves on, and misses no write $user',
  async ({ user }, { expect }) => {
    const options = { flags: ['--bcrypt-cost=4'] };
    await using cluster = await Cluster.start([options, options, options]);
    const [sound, odd, third] = cluster.members as Three;
    const [, lease = ''] = (await etcdctl(odd, 'lease grant 600')).split(' ');
    await etcdctl(odd, 'put k value');
    for (const command of user.length > 0 ? enableAuth : []) await etcdctl(odd, command);
    await third.stop();
    await stopAndEdit(odd, 'lease', (bucket) => bucket.delete(Buffer.from(lease, 'hex')));
    await restart(odd);
    // Of its two endpoints, only the wrong member runs.
    const watches = Array.from({ length: 6 }, () => at(odd, third).start([...user, 'watch', 'k', '--rev=1']));
    try {
      await Promise.all(watches.map((watch) => watch.printed('value')));
      await expect.poll(() => disputesOf(sound, odd), patience).toEqual([1, 1]);
      await restart(third);
      await odd.log.waitFor('its leases differ from those of', patience.timeout);
      await expect.poll(() => disputesOf(sound), patience).toEqual([0]);
      // The wrong member lacks the lease, so it applies only the second put.
      await at(sound).output([...user, 'put', 'k', 'leased', `--lease=${lease}`]);
      await at(sound).output([...user, 'put', 'k', 'last']);
      for (const watch of watches)
        expect(await watch.printed('last')).toBe('PUT\nk\nvalue\nPUT\nk\nleased\nPUT\nk\nlast\n');
    } finally {
      await Promise.all(watches.map((watch) => watch.interrupt()));
    }
  },
);

it.concurrent('the watches of the SDK and the proxy leave an outvoted member, and that of the JSON gateway ends', async ({
  expect,
}) => {
  await using cluster = await Cluster.start([{}, {}, {}]);
  const [sound, odd, third] = cluster.members as Three;
  const [, lease = ''] = (await etcdctl(odd, 'lease grant 600')).split(' ');
  await etcdctl(odd, 'put k value');
  await third.stop();
  await stopAndEdit(odd, 'lease', (bucket) => bucket.delete(Buffer.from(lease, 'hex')));
  await restart(odd);
  const endpoints = [odd.endpoint, third.endpoint];
  await using proxy = await startProxy('grpc-proxy', [`--endpoints=${endpoints}`]);
  await using direct = new EtcdClient({ endpoints });
  await using proxied = new EtcdClient({ endpoints: proxy.endpoint });
  const watches = [direct, proxied].map((client) => client.watch('k', { startRevision: 1 })[Symbol.asyncIterator]());
  const next = () => Promise.all(watches.map(async (watch) => `${Buffer.from((await watch.next()).value.kv.value)}`));
  expect(await next()).toEqual(['value', 'value']);
  const body = JSON.stringify({ create_request: { key: btoa('k') } });
  const stream = await fetch(`${odd.endpoint}/v3/watch`, { method: 'POST', body });
  await restart(third);
  expect(await stream.text()).toContain('a majority has outvoted this member');
  await expect.poll(() => disputesOf(sound), patience).toEqual([0]);
  await at(sound).output(['put', 'k', 'leased', `--lease=${lease}`]);
  expect(await next()).toEqual(['leased', 'leased']);
  for (const client of [direct, direct, proxied, proxied]) expect(await client.kv.getText('k')).toBe('leased');
});

const earlier = findEarlierRelease('e5d5cd8a');

it.runIf('path' in earlier)(
  'nothing is disputed in a healthy cluster of etcd, 0.4.0 and this release',
  async ({ expect }) => {
    // Members that were away catch up by a snapshot.
    const flags = ['--snapshot-count=200', '--snapshot-catchup-entries=50'];
    const old = { program: [(earlier as { path: string }).path], flags };
    await using cluster = await Cluster.start([{ flags }, { flags }, old, { kind: 'etcd' }]);
    const [steady, restless, ...others] = cluster.members as Three;
    await using learner = await MemberProcess.prepare({ name: 'learner' });
    // etcd keeps more of its log, and would send no snapshot.
    await at(...cluster.members).output(['move-leader', `${await idOf(steady)}`]);
    let [isBusy, rounds] = [true, 0];
    const post = async (path: string, body: object) => {
      const response = await fetch(`${steady.endpoint}/v3/${path}`, { method: 'POST', body: JSON.stringify(body) });
      return (await response.json()) as { ID?: string; header?: { revision: string } };
    };
    const churn = async () => {
      for (; isBusy; rounds++) {
        // Every other lease expires.
        const { ID: lease } = await post('lease/grant', { TTL: 2 });
        const { header } = await post('kv/put', { key: btoa(`k${rounds % 7}`), lease });
        if (rounds % 2 === 0) await post('lease/revoke', { ID: lease });
        if (rounds % 5 === 0) await post(`auth/role/${rounds % 10 ? 'delete' : 'add'}`, { name: 'r', role: 'r' });
        if (rounds % 50 === 0) await post('kv/compaction', { revision: header?.revision });
        await wait(10);
      }
    };
    const churning = churn();
    try {
      const add = () => etcdctl(steady, `member add learner --learner --peer-urls=${learner.peerUrl}`);
      await expect.poll(add, patience).toContain('added');
      learner.start([...cluster.members, learner], 'existing');
      await learner.ready();
      for (const member of [restless, ...others]) {
        await member.stop('SIGKILL');
        const until = rounds + 100;
        await expect.poll(() => rounds, patience).toBeGreaterThan(until);
        await restart(member);
        // Users and leases are compared every ten seconds.
        await wait(11_000);
      }
    } finally {
      isBusy = false;
      await churning;
    }
    for (const { log } of [...cluster.members, learner]) {
      expect(log.raw.filter((line) => /refusing writes|members have different|differ from those/.test(line))).toEqual(
        [],
      );
    }
    expect(restless.log.raw.join()).toContain('receiving database snapshot');
  },
);
