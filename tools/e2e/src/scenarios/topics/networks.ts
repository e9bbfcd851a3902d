import { setTimeout as sleep } from 'node:timers/promises';
import { call, eventually, holds, writes } from '../suite/gateway.ts';
import type { Scenario } from '../suite/scenario.ts';

/** What operators report about the network between members. */
export const networks: readonly Scenario[] = [
  {
    name: 'members with two peer URLs use the second if the first network is down',
    async run(world) {
      const members = [await world.member(), await world.member()];
      const both = ({ host }: { host: string }) => [`http://${host}0:2380`, `http://${host}:2380`];
      const cluster = members.flatMap((member) => both(member).map((url) => `${member.name}=${url}`));
      for (const member of members) {
        member.startWith([`--initial-cluster=${cluster}`, `--initial-advertise-peer-urls=${both(member)}`]);
      }
      await world.timed('the start', () => writes(members));
    },
  },
  {
    name: 'a quorum holds if a firewall lets only one member open connections',
    async run(world) {
      const members = [await world.member(), await world.member()];
      world.shell('ip rule add ipproto tcp dport 2380 prohibit', members[1]);
      for (const member of members) member.start(members);
      await writes(members);
    },
  },
  {
    name: 'a founder may be restarted before the others have ever run',
    async run(world) {
      const [a, b, c] = await world.three();
      a.start([a, b, c]);
      await a.log.waitFor('became pre-candidate', 90_000);
      await a.stop('SIGKILL');
      a.restart();
      b.start([a, b, c]);
      await writes([a, b]);
    },
  },
  {
    name: 'a cluster serves again after its switch was off, and after its machines were suspended',
    async run(world) {
      const members = [await world.member(), await world.member()];
      for (const member of members) member.start(members);
      await writes(members, 'before');
      for (const member of members) world.setCable(member, 'down');
      await sleep(8_000);
      for (const member of members) world.setCable(member, 'up');
      await world.timed('the outage after the switch', () => writes(members));
      for (const member of members) member.signal('SIGSTOP');
      await sleep(6_000);
      for (const member of members) member.signal('SIGCONT');
      await world.timed('the outage after the suspension', () => writes(members));
      await holds(members, ['before']);
    },
  },
  {
    name: 'a learner with a mistyped URL does no harm, even through a restart, and can be removed',
    async run(world) {
      const member = await world.single();
      const learner = { peerURLs: ['http://10.0.0.2.2380:2380'], isLearner: true };
      const added = await eventually('learner', () =>
        call<{ member: { ID: string } }>(member, 'cluster/member/add', learner),
      );
      await writes([member]);
      await member.stop('SIGKILL');
      member.restart();
      await writes([member]);
      await call(member, 'cluster/member/remove', { ID: added.member.ID });
    },
  },
];
