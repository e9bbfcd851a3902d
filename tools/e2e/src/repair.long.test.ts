import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { findRealEtcd } from '@quorate/real-etcd';
import { describe, it } from 'vitest';
import { KvClient } from './client/kv-client.ts';
import { Authority, clientCertificates, secured, tlsFlags } from './cluster/certificates.ts';
import { ClusterView } from './cluster/cluster-view.ts';
import { coldValue, damageColdValue, putColdValue } from './damage/cold-value.ts';
import { stopAndChange } from './damage/stop-and-change.ts';
import { Etcdctl } from './etcdctl/etcdctl.ts';
import { WriteLoad } from './load/write-load.ts';
import { gaugeOf } from './metrics/scrape.ts';
import { Cluster } from './process/cluster.ts';
import { MemberProcess } from './process/member-process.ts';

const waitMs = 120_000;
const replaced = 'replaced the damaged database';
const newer = findRealEtcd('etcd', '3.7');
const releases = [
  { name: '3.5', options: {} },
  ...('path' in newer ? [{ name: '3.7', options: { program: [newer.path] } }] : []),
];

async function withColdValue(endpoint: string, certificates?: ConstructorParameters<typeof KvClient>[1]) {
  const client = new KvClient(endpoint, certificates);
  await putColdValue((key, value) => client.put(key, value)).finally(() => client.close());
}

/** Resolves when a member has replaced its database, and serves clients again. */
async function repaired({ log }: MemberProcess): Promise<void> {
  await log.waitFor(replaced, waitMs);
  const from = log.raw.findIndex((line) => line.includes(replaced));
  await log.waitFor('ready to serve client requests', waitMs, from);
}

describe.concurrent('a damaged database', () => {
  it('of a follower and of the leader is found and repaired under load, in the same process', async ({ expect }) => {
    await using cluster = await Cluster.start([{}, {}, {}]);
    using view = new ClusterView();
    const { member: leader } = await view.leader(cluster.members);
    const follower = cluster.members.find((member) => member !== leader) as MemberProcess;
    await withColdValue(leader.endpoint);
    await using load = new WriteLoad({ endpoints: cluster.endpoints, perSecond: 100 });
    for (const member of [follower, leader]) {
      const { memberId } = (await view.status(member)).header ?? {};
      await damageColdValue(member);
      await repaired(member);
      view.forget(member);
      await load.more(50);
      expect(await view.status(member)).toMatchObject({ header: { memberId }, errors: [] });
      expect(await gaugeOf(member, 'quorate_database_repairs')).toBe(1);
      expect((await fetch(`${member.endpoint}/readyz`)).status).toBe(200);
      expect(existsSync(join(member.dataDir, 'member/snap/db.damaged'))).toBe(true);
    }
    await load.stop();
    await view.expectNothingLost(load, cluster.members);
    await view.expectSame(cluster.members);
    expect(await leader.stop()).toEqual({ code: null, signal: 'SIGTERM' });
  });

  it('is reported, and passed on to nobody, if it cannot be repaired', async ({ expect }) => {
    await using member = await MemberProcess.prepare();
    const backups = join(member.folder, 'backups');
    member.startWith([`--initial-cluster=m1=${member.peerUrl}`, `--backup-to=${backups}`]);
    await member.ready();
    await withColdValue(member.endpoint);
    await damageColdValue(member);
    await member.log.waitFor('the database is damaged', waitMs);
    const get = async (path: string) => (await fetch(`${member.endpoint}${path}`)).text();
    expect(await get('/readyz')).toMatch(/\[-\]data_corruption failed: database damaged: .*snap\/db: page \d+/);
    expect(await get('/health')).toContain('DATABASE DAMAGED');
    expect(await get('/livez')).toBe('ok\n');
    expect(await gaugeOf(member, 'quorate_database_damaged')).toBe(1);
    const etcdctl = new Etcdctl('3.5', [member.endpoint]);
    expect(await etcdctl.output(['endpoint', 'status'])).toContain('database damaged');
    expect(await etcdctl.output(['alarm', 'list'])).toBe('');
    expect((await etcdctl.run(['snapshot', 'save', join(member.folder, 'saved')])).stderr).toContain('is damaged');
    await etcdctl.output(['put', 'still', 'writable']);
    await member.stop();
    member.restart();
    expect(await member.ended()).toEqual({ code: 1, signal: null });
    expect(member.log.parsed().at(-1)?.error).toContain(`quoratectl backup restore --from ${backups} `);
  });

  it('is repaired at the start with authentication on, unless that is switched off', async ({ expect }) => {
    using authority = new Authority();
    const flags = tlsFlags(authority.issue('member')).filter((flag) => flag.startsWith('--peer-'));
    const options = { peerScheme: 'https', flags } as const;
    await using cluster = await Cluster.start([options, options, options]);
    const [member] = cluster.members as [MemberProcess];
    await withColdValue(member.endpoint);
    const etcdctl = new Etcdctl('3.5', [member.endpoint]);
    await etcdctl.output(['user', 'add', 'root:secret']);
    await etcdctl.output(['user', 'grant-role', 'root', 'root']).catch(() => '');
    await etcdctl.output(['auth', 'enable']);
    await member.stop();
    await damageColdValue(member);
    member.restart(member.kind, ['--auto-repair=false']);
    expect(await member.ended()).toEqual({ code: 1, signal: null });
    member.restart();
    await repaired(member);
    expect(await etcdctl.output(['--user=root:secret', 'get', 'cold', '--print-value-only'])).toBe(`${coldValue}\n`);
    expect((await etcdctl.run(['get', 'cold'])).status).toBe(1);
  });

  it.for(releases)('is repaired beside members of etcd $name, over TLS', async ({ options }) => {
    using authority = new Authority();
    const etcd = () => ({ ...secured(authority), ...options, kind: 'etcd' }) as const;
    const certificates = clientCertificates(authority.issue('client'));
    await using cluster = await Cluster.start([secured(authority), etcd(), etcd()]);
    using view = new ClusterView(certificates);
    const [member] = cluster.members as [MemberProcess];
    await withColdValue(member.endpoint, certificates);
    await using load = new WriteLoad({ endpoints: cluster.endpoints.slice(1), perSecond: 100, certificates });
    await damageColdValue(member);
    await repaired(member);
    await load.stop();
    await member.log.waitFor('members that run etcd are not compared before', 0);
    await view.expectNothingLost(load, cluster.members);
    await view.expectSame(cluster.members);
  });
});

it.concurrent.for([
  ['the leader compares', '--corrupt-check-time=1s'],
  ['it starts', '--feature-gates=InitialCorruptCheck=true'],
] as const)('with --auto-replace, keys that differ when %s are repaired', async ([, flag], { expect }) => {
  const options = { flags: ['--auto-replace', flag] };
  await using cluster = await Cluster.start([options, options, options]);
  const [odd] = cluster.members as [MemberProcess];
  const etcdctl = new Etcdctl('3.5', [odd.endpoint]);
  await etcdctl.output(['put', 'k', 'value']);
  await stopAndChange(odd);
  odd.restart();
  await repaired(odd);
  expect(await etcdctl.output(['get', 'k', '--print-value-only'])).toBe('value\n');
  await expect.poll(() => etcdctl.output(['alarm', 'list']), { timeout: waitMs }).toBe('');
  await etcdctl.output(['put', 'k', 'again']);
  expect(cluster.members.filter(({ log }) => log.raw.some((line) => line.includes(replaced)))).toEqual([odd]);
});

it.concurrent('an outvoted member that gets no database refuses key-value calls, also after a restart', async ({
  expect,
}) => {
  const flags = ['--auto-replace', '--feature-gates=InitialCorruptCheck=true'];
  const others = { flags: ['--auto-repair=false'] };
  await using cluster = await Cluster.start([{ flags }, others, others]);
  const [odd, other] = cluster.members as [MemberProcess, MemberProcess];
  const etcdctl = new Etcdctl('3.5', [odd.endpoint]);
  await etcdctl.output(['put', 'k', 'value']);
  await stopAndChange(odd);
  // Authentication also closes the way through the client ports of the others.
  for (const command of ['user add root:secret', 'role add root', 'user grant-role root root', 'auth enable']) {
    await new Etcdctl('3.5', [other.endpoint]).output(command.split(' '));
  }
  odd.restart();
  await odd.log.waitFor('cannot repair the damaged database yet', waitMs);
  await odd.bounce('SIGTERM', odd.kind, ['--feature-gates=InitialCorruptCheck=false']);
  expect(await (await fetch(`${odd.endpoint}/readyz`)).text()).toContain('its keys differ');
  for (const command of ['get k', 'get k --consistency=s', 'put k other']) {
    expect((await etcdctl.run(['--user=root:secret', ...command.split(' ')])).stderr).toContain('its keys differ');
  }
});
