import assert from 'node:assert/strict';
import type { MemberProcess } from '../../process/member-process.ts';
import { call, eventually, put, writes } from '../suite/gateway.ts';
import type { World } from '../suite/world.ts';
import { type Fault, leaderFirst, metricAt, restart, trickle } from './fault.ts';
import { needsSteeredDisk, onSteeredDisks } from './steered-disk.ts';

/** Makes two machines drop, or pass again, what they send to each other. */
function route(world: World, action: 'add' | 'del', a: MemberProcess, b: MemberProcess): void {
  world.shell(`ip route ${action} blackhole ${b.host}`, a);
  world.shell(`ip route ${action} blackhole ${a.host}`, b);
}

/** Makes a machine drop the larger packets that reach it, without telling anybody. */
function limitPackets(world: World, members: readonly MemberProcess[], victim: MemberProcess, bytes: number): void {
  // Otherwise packets are not cut to size between virtual interfaces.
  for (const member of members) world.shell('ip link set eth0 gso_max_segs 1', member);
  world.shell(`ip link set eth0 mtu ${bytes}; ip route replace 10.0.0.0/16 dev eth0 advmss 1460`, victim);
}

const healthOf = async ({ endpoint }: MemberProcess) => (await fetch(`${endpoint}/health`)).status;

async function addLearner(through: MemberProcess, learner: MemberProcess): Promise<string> {
  const request = { peerURLs: [learner.peerUrl], isLearner: true };
  type Added = { member: { ID: string } };
  return (await eventually('learner', () => call<Added>(through, 'cluster/member/add', request))).member.ID;
}

export const ofQuorum: readonly Fault[] = [
  {
    condition: 'member-down',
    name: 'a member is killed',
    alerts: ['QuorateMemberDown'],
    isOnEtcd: true,
    async run(world, signals) {
      const [a, b, c] = await signals.watch(await world.cluster());
      await signals.canStopOnly(a, b, c);
      await c.stop('SIGKILL');
      await signals.raised(/m3 is not responding/);
      await signals.canStopOnly(c);
      c.restart();
    },
  },
  {
    condition: 'member-down',
    name: 'two members are killed, which only their own machines can tell',
    alerts: ['QuorateMemberDown'],
    isOnEtcd: true,
    async run(world, signals) {
      const [a, b, c] = await signals.watch(await world.cluster());
      await Promise.all([b.stop('SIGKILL'), c.stop('SIGKILL')]);
      await signals.raised(/m2 and m3 are not responding/);
      await eventually('loss of the leader', async () => (await metricAt(a, 'etcd_server_has_leader')) === 0);
      await signals.answers((member) => (member === a ? 1 : 2));
      signals.host = b;
      await signals.canStopOnly(b, c);
      for (const member of [b, c]) member.restart();
    },
  },
  {
    condition: 'no-leader',
    name: 'a firewall rejects whatever one machine sends to the others, and doctor runs there',
    alerts: ['QuorateNoLeader'],
    needs: 'command -v nft',
    async run(world, signals) {
      const [a, b, c] = await signals.watch(await world.cluster());
      const rule = `ip daddr { ${b.host}, ${c.host} } meta l4proto tcp reject with tcp reset`;
      world.shell(`nft 'table ip wall { chain output { type filter hook output priority 0; ${rule}; }; }'`, a);
      await signals.raised(/m1 responds, but knows of no leader/);
      await writes([b, c]);
      signals.host = a;
      await signals.answers((member) => (member === a ? 1 : 2));
      signals.host = undefined;
      await signals.canStopOnly(a);
      world.shell('nft delete table ip wall', a);
    },
  },
  {
    condition: 'member-down',
    name: 'a pod is gone, and so is its scrape target',
    alerts: ['QuorateMemberMissing'],
    async run(world, signals) {
      const [a, b, c] = await signals.watch(await world.cluster());
      signals.prometheus?.scrape([a, b]);
      await c.stop();
      await signals.raised(/m3 is not responding/);
      c.restart();
      signals.prometheus?.scrape([a, b, c]);
    },
  },
  {
    condition: 'member-down',
    name: 'all scrape targets are gone',
    alerts: ['QuorateClusterMissing'],
    async run(world, signals) {
      const members = await signals.watch(await world.cluster());
      signals.prometheus?.scrape([]);
      for (const member of members.slice(1)) await member.stop();
      await signals.named(/m2 and m3 are not responding/);
      await members[0].stop();
      await signals.fired();
      assert.equal((await signals.ctl('doctor')).status, 2);
      for (const member of members) member.restart();
      signals.prometheus?.scrape(members);
    },
  },
  {
    condition: 'member-down',
    name: 'a member is killed again and again',
    alerts: ['QuorateMemberRestarts'],
    minuteSeconds: 4,
    async run(world, signals) {
      const [, , member] = await leaderFirst(await signals.watch(await world.cluster()));
      for (let starts = 1; starts <= 4; starts++) {
        await member.stop('SIGKILL');
        member.restart();
        await member.ready();
        const seen = `process_start_time_seconds == ${await metricAt(member, 'process_start_time_seconds')}`;
        await eventually('scrape', async () => (await signals.prometheus?.query(seen))?.length === 1);
      }
      await signals.fired();
      await member.stop('SIGKILL');
      await signals.named(/is not responding/);
      member.restart();
    },
  },
  {
    condition: 'member-down',
    name: 'a voter is added, and never started',
    alerts: ['QuorateMemberMissing'],
    isOnEtcd: true,
    async run(world, signals) {
      const [a] = await signals.watch(await world.cluster());
      type Added = { member: { ID: string } };
      const request = { peerURLs: ['http://10.0.0.9:2380'] };
      const { member } = await eventually('addition', () => call<Added>(a, 'cluster/member/add', request));
      await signals.raised(/was added, but never started/);
      await signals.canStopOnly();
      await call(a, 'cluster/member/remove', { ID: member.ID });
    },
  },
  {
    condition: 'no-leader',
    name: 'no member reaches another',
    alerts: ['QuorateNoLeader'],
    isOnEtcd: true,
    async run(world, signals) {
      const [a, b, c] = await signals.watch(await world.cluster());
      const pairs = [
        [a, b],
        [a, c],
        [b, c],
      ] as const;
      for (const pair of pairs) route(world, 'add', ...pair);
      await signals.raised(/There is no leader/);
      await signals.canStopOnly();
      for (const pair of pairs) route(world, 'del', ...pair);
    },
  },
  {
    condition: 'vote-withheld',
    name: 'a moved member waits for one that is down',
    alerts: ['QuorateMemberDown'],
    async run(world, signals) {
      const [, b, c] = await signals.watch(await world.cluster());
      await Promise.all([b.stop('SIGKILL'), c.stop('SIGKILL')]);
      world.shell(`cp -a ${b.dataDir} moved; rm -r ${b.dataDir}; mv moved ${b.dataDir}`);
      b.restart();
      await signals.raised(/does not vote until it has heard from m3/);
      c.restart();
    },
  },
  // etcd goes on counting such a peer as active.
  {
    condition: 'link-broken',
    name: 'the two followers cannot reach each other',
    alerts: ['QuorateLinkBroken'],
    async run(world, signals) {
      const [leader, b, c] = await leaderFirst(await signals.watch(await world.cluster()));
      route(world, 'add', b, c);
      await signals.raised(new RegExp(`${b.name} and ${c.name} cannot reach each other`));
      await signals.canStopOnly(b, c);
      await b.stop('SIGKILL');
      await writes([leader, c]);
      route(world, 'del', b, c);
      b.restart();
    },
  },
  {
    condition: 'link-broken',
    name: 'large packets are dropped while nothing is written',
    alerts: ['QuorateLinkBroken'],
    async run(world, signals) {
      const members = await signals.watch(await world.cluster());
      const [, , c] = await leaderFirst(members);
      limitPackets(world, members, c, 1400);
      await signals.raised(new RegExp(`${c.name}.* cannot reach each other`));
      await signals.canStopOnly(c);
      limitPackets(world, members, c, 1500);
    },
  },
  {
    condition: 'member-behind',
    name: 'packets over 1,400 bytes to a follower are dropped',
    alerts: ['QuorateMemberBehind'],
    isOnEtcd: true,
    async run(world, signals) {
      const members = await signals.watch(await world.cluster());
      const [leader, , c] = await leaderFirst(members);
      limitPackets(world, members, c, 1400);
      using _ = trickle(leader, 'pod', 'x'.repeat(10_000));
      await signals.raised(new RegExp(`${c.name} responds, but has not stored`));
      await signals.canStopOnly(c);
      const failures = 'increase(etcd_network_peer_sent_failures_total[1m]) > 0';
      await eventually('failed send', async () => (await signals.prometheus?.query(failures))?.length !== 0);
      limitPackets(world, members, c, 1500);
    },
  },
  ...(['follower', 'leader'] as const).map(
    (role): Fault => ({
      condition: 'disk-hangs',
      name: `the disk of a ${role} hangs`,
      alerts: ['QuorateDiskHangs'],
      needs: needsSteeredDisk,
      async run(world, signals) {
        const { members, diskOf } = await onSteeredDisks(world);
        const [leader, b, c] = await leaderFirst(await signals.watch(members));
        const sick = role === 'leader' ? leader : c;
        diskOf(sick).set('stall', true);
        using _ = trickle(b);
        await signals.raised(new RegExp(`The disk of ${sick.name} has finished no write`));
        await signals.canStopOnly(sick);
        await writes([b]);
        diskOf(sick).set('stall', false);
      },
    }),
  ),
  {
    condition: 'writes-fail',
    name: 'the disks of both followers hang',
    alerts: ['QuorateWritesStall', 'QuorateProposalsFail', 'QuorateRequestsFail'],
    needs: needsSteeredDisk,
    async run(world, signals) {
      const { members, diskOf } = await onSteeredDisks(world);
      const [leader, ...followers] = await leaderFirst(await signals.watch(members));
      for (const follower of followers) diskOf(follower).set('stall', true);
      // This client waits for the member's own timeout, or the call would count as cancelled.
      const timer = setInterval(() => call(leader, 'kv/deleterange', { key: 'YQ==' }).catch(() => {}), 200);
      await signals.raised(/no write gets through/).finally(() => clearInterval(timer));
      assert.equal(await healthOf(leader), 503);
      await signals.canStopOnly();
      for (const follower of followers) diskOf(follower).set('stall', false);
      await eventually('health', async () => (await healthOf(leader)) === 200);
    },
  },
  {
    condition: 'leader-unstable',
    name: 'one leader after the other is paused',
    alerts: ['QuorateManyLeaderChanges'],
    async run(world, signals) {
      const members = await signals.watch(await world.cluster());
      for (let pauses = 0; pauses < 4; pauses++) {
        const [leader, ...others] = await leaderFirst(members);
        leader.signal('SIGSTOP');
        await eventually('another leader', () => put(others[0], 'elected'));
        leader.signal('SIGCONT');
        await writes(members);
      }
      await signals.raised(/The leader has failed \d+ times/);
      await restart(members, '--election-timeout=2000');
    },
  },
  {
    condition: 'voters-missing',
    name: 'the successor of a removed member is never promoted',
    alerts: ['QuorateVotersMissing'],
    isOnEtcd: true,
    async run(world, signals) {
      const [a, b, c] = await signals.watch(await world.cluster());
      const { header } = await call<{ header: { member_id: string } }>(c, 'maintenance/status');
      await c.stop();
      await eventually('removal', () => call(a, 'cluster/member/remove', { ID: header.member_id }));
      const d = await world.member();
      const id = await addLearner(a, d);
      d.start([a, b, d], 'existing');
      await d.ready();
      signals.members = [a, b, d];
      signals.prometheus?.scrape([a, b, d]);
      await signals.raised(/until a learner is promoted: m4/);
      await signals.canStopOnly(d);
      await eventually('promotion', () => call(a, 'cluster/member/promote', { ID: id }));
    },
  },
  {
    condition: 'peer-urls-differ',
    name: 'a member advertises another peer URL',
    alerts: ['QuoratePeerUrlsDiffer'],
    async run(world, signals) {
      const [, , c] = await signals.watch(await world.cluster());
      world.file('hosts', `127.0.0.1 localhost\n${c.host} third\n`);
      await restart([c], '--initial-advertise-peer-urls=http://third:2380');
      await signals.follow(await signals.raised(/m3 advertises the peer URLs http:\/\/third:2380/));
    },
  },
  {
    condition: 'two-clusters',
    name: 'a member loses its disk, and founds a cluster with another id',
    alerts: ['QuorateCalledByOtherCluster'],
    async run(world, signals) {
      const [a, b, c] = await signals.watch(await world.cluster());
      await a.stop();
      await a.wipe();
      // It would found nothing while they call, and give way to them while it is empty.
      for (const other of [b, c]) route(world, 'add', other, a);
      a.start([a]);
      await writes([a]);
      for (const other of [b, c]) route(world, 'del', other, a);
      await signals.raised(/^m1 does not belong to the cluster of m2 and m3/);
      signals.members = [a];
      await signals.named(/takes m1 for one of its members/);
      await a.stop();
      await a.wipe();
      signals.members = [b, c];
      await eventually('replacement', async () => (await signals.ctl('member', 'replace', 'm1')).status === 0);
      a.start([a, b, c]);
      signals.members = [a, b, c];
    },
  },
  {
    condition: 'two-clusters',
    name: 'a member is forced into a cluster of its own',
    alerts: ['QuorateTwoLeaders'],
    async run(world, signals) {
      const [a, b, c] = await signals.watch(await world.cluster());
      await c.stop();
      world.shell(`mv ${c.dataDir} kept; cp -a kept ${c.dataDir}`);
      for (const other of [a, b]) route(world, 'add', other, c);
      c.restart(c.kind, ['--force-new-cluster']);
      await writes([a, b, c]);
      await signals.raised(/each claim to be the leader|does not belong to the cluster/);
      assert.notEqual((await signals.ctl('doctor', '--can-stop=m1')).status, 0);
      await c.stop();
      world.shell(`rm -r ${c.dataDir}; mv kept ${c.dataDir}`);
      for (const other of [a, b]) route(world, 'del', other, c);
      c.restart();
    },
  },
];
