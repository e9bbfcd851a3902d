import { findRealEtcd } from '@quorate/real-etcd';
import { describe, expect, it } from 'vitest';
import { ClusterView } from './cluster/cluster-view.ts';
import { droppedEntries } from './cluster/dropped-entries.ts';
import { Etcdctl } from './etcdctl/etcdctl.ts';
import { WriteLoad } from './load/write-load.ts';
import { Cluster } from './process/cluster.ts';
import type { MemberOptions, MemberProcess } from './process/member-process.ts';
import { hasManyCases } from './programs/cases.ts';
import type { ServerKind } from './programs/server-program.ts';

/** An etcd release that can form a cluster with our members. */
interface Release {
  readonly name: string;
  /** The command that runs it, if it is not Debian's version. */
  readonly program?: readonly string[];
}

const newer = findRealEtcd('etcd', '3.7');
const releases: readonly Release[] = [
  { name: '3.5' },
  // If Go is not available to build 3.7, uses 3.5 again, and the name says so.
  'path' in newer ? { name: '3.7', program: [newer.path] } : { name: `3.5 instead of 3.7 (${newer.missing})` },
];

/** One of our members, or a member of an etcd release. */
function memberOf(kind: ServerKind, release: Release): MemberOptions {
  return kind === 'etcd' && release.program ? { kind, program: release.program } : { kind };
}

/** Does the same with a log that keeps at most 100 entries. The flags depend on the server. */
function shortLog(kind: ServerKind, release: Release): MemberOptions {
  const isOld = kind === 'etcd' && !release.program;
  const catchUp = isOld ? '--experimental-snapshot-catchup-entries=100' : '--snapshot-catchup-entries=100';
  return { ...memberOf(kind, release), flags: ['--snapshot-count=500', catchUp] };
}

const endpointsOf = (members: readonly MemberProcess[]) => members.map((member) => member.endpoint);
const nameOf = ({ name, kind }: MemberProcess) => `${name} (${kind})`;

/** Our members must not log errors. etcd's may. */
function assertCleanLogs(members: readonly MemberProcess[]): void {
  for (const member of members) if (member.kind === 'quorate') member.assertCleanLog();
}

/** Grants, renews and reads a lease through every member. All but one have to ask the leader. */
async function expectLeases(members: readonly MemberProcess[]): Promise<void> {
  for (const member of members) {
    const etcdctl = new Etcdctl('3.5', [member.endpoint]);
    const granted = await etcdctl.output(['lease', 'grant', '60']);
    const id = /^lease ([0-9a-f]+) granted with TTL\(60s\)/.exec(granted)?.[1] ?? '';
    await etcdctl.output(['put', `leased/${member.name}`, 'x', `--lease=${id}`]);
    for (const asked of members) {
      const other = new Etcdctl('3.5', [asked.endpoint]);
      expect(await other.output(['lease', 'keep-alive', '--once', id]), nameOf(asked)).toContain(
        'keepalived with TTL(60)',
      );
      expect(await other.output(['lease', 'timetolive', '--keys', id]), nameOf(asked)).toMatch(
        new RegExp(
          `granted with TTL\\(60s\\), remaining\\((5\\d|60)s\\), attached keys\\(\\[leased/${member.name}\\]\\)`,
        ),
      );
    }
    await etcdctl.output(['lease', 'revoke', id]);
  }
}

const [old, current] = releases as [Release, Release];

const mixes = [
  { title: `two of etcd ${old.name} and one of ours`, release: old, kinds: ['etcd', 'etcd', 'quorate'] },
  { title: `one of etcd ${current.name} and two of ours`, release: current, kinds: ['etcd', 'quorate', 'quorate'] },
  { title: `one of etcd ${old.name} and two of ours`, release: old, kinds: ['etcd', 'quorate', 'quorate'] },
] as const;

describe.each(hasManyCases ? mixes : mixes.slice(0, 2))('$title', ({ release, kinds }) => {
  it('write, lead, renew leases, are killed and come back, each kind of them', async () => {
    await using cluster = await Cluster.start(kinds.map((kind) => memberOf(kind, release)));
    using view = new ClusterView();
    await using load = new WriteLoad({ endpoints: cluster.endpoints, perSecond: 300 });
    await load.more(100);
    // The first member is etcd's, and the last one is ours.
    for (const leader of hasManyCases ? cluster.members : cluster.members.toSpliced(1, 1)) {
      await view.moveLeader(cluster.members, leader);
      await load.more(100);
      await expectLeases(cluster.members);
      const staying = cluster.members.filter((member) => member !== leader);
      load.target(endpointsOf(staying));
      await leader.stop('SIGKILL');
      await load.more(120);
      leader.restart();
      await leader.ready();
      load.target(cluster.endpoints);
      await load.more(100);
    }
    await load.stop();
    await view.expectNothingLost(load, cluster.members);
    assertCleanLogs(cluster.members);
  });

  it('catch each other up by snapshot, from etcd to ours and from ours to etcd', async () => {
    await using cluster = await Cluster.start(kinds.map((kind) => shortLog(kind, release)));
    using view = new ClusterView();
    await using load = new WriteLoad({ endpoints: cluster.endpoints, perSecond: 1000 });
    for (const kind of ['etcd', 'quorate'] as const) {
      const leader = cluster.members.find((member) => member.kind === kind) as MemberProcess;
      const slow = cluster.members.find((member) => member.kind !== kind) as MemberProcess;
      await view.moveLeader(cluster.members, leader);
      load.target(endpointsOf(cluster.members.filter((member) => member !== slow)));
      await slow.stop('SIGKILL');
      // Up to 2,000 puts were under way, and may be in its log.
      await load.more(3000);
      await droppedEntries(cluster.members);
      const from = slow.log.raw.length;
      slow.restart();
      await slow.ready();
      await slow.log.waitFor('"msg":"applied snapshot"', 60_000, from);
      await load.more(100);
      // The data it received must survive a crash.
      await slow.bounce('SIGKILL');
      load.target(cluster.endpoints);
      await load.more(100);
    }
    await load.stop();
    await view.expectNothingLost(load, cluster.members);
    assertCleanLogs(cluster.members);
  });
});

describe.each(releases)('three members of etcd $name', (release) => {
  it('become ours on the same data directories, and go back until the cluster is too new for them', async () => {
    // Each server finds the other's snapshot in its directory, with a log that continues after it.
    const each = { ...memberOf('etcd', release), flags: ['--snapshot-count=500'] };
    await using cluster = await Cluster.start([each, each, each]);
    const { members } = cluster;
    using view = new ClusterView();
    await using load = new WriteLoad({ endpoints: cluster.endpoints, perSecond: 1000 });
    await load.more(800);
    const become = async (member: MemberProcess, kind: ServerKind) => {
      load.target(endpointsOf(members.filter((other) => other !== member)));
      await member.bounce('SIGTERM', kind);
      load.target(cluster.endpoints);
      await load.more(800);
    };
    const [first, second, third] = members as [MemberProcess, MemberProcess, MemberProcess];
    await become(first, 'quorate');
    await become(second, 'quorate');
    const version = release.program ? '3.7.0' : '3.5.0';
    await expectClusterVersion(members, version);
    await become(first, 'etcd');
    await become(second, 'etcd');
    await view.expectSame(members);
    for (const member of members) member.setEnvironment('ETCD_HOLD_CLUSTER_VERSION', 'false');
    for (const member of members) await become(member, 'quorate');
    await expectClusterVersion(members, '3.7.0');
    await load.stop();
    await view.expectNothingLost(load, members);
    assertCleanLogs(members);
    await third.stop('SIGTERM');
    third.restart('etcd');
    // etcd 3.5 cannot join a 3.7 cluster.
    if (release.program) await third.ready();
    else expect((await third.ended()).code).not.toBe(0);
  });
});

/** Waits until all members report this cluster version. */
async function expectClusterVersion(members: readonly MemberProcess[], etcdcluster: string): Promise<void> {
  const versions = () => Promise.all(members.map(async ({ endpoint }) => (await fetch(`${endpoint}/version`)).json()));
  await expect.poll(versions, { timeout: 60_000, interval: 100 }).toMatchObject(members.map(() => ({ etcdcluster })));
}
