import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { existsSync, writeFileSync } from 'node:fs';
import type { MemberProcess } from '../../process/member-process.ts';
import { doctor } from '../suite/doctor.ts';
import { call, eventually, holds, listening, put, writes } from '../suite/gateway.ts';
import type { Scenario } from '../suite/scenario.ts';
import { chart } from '../suite/setups.ts';
import type { World } from '../suite/world.ts';
import { restoreAlone } from './recovery.ts';

type Members = readonly MemberProcess[];

const kill = (...members: Members) => Promise.all(members.map((member) => member.stop('SIGKILL')));
const ours = (world: World, flag: string) => (world.kind === 'quorate' ? [flag] : []);
const hasLogged = (member: MemberProcess, text: RegExp) => !member.isRunning || text.test(member.log.tail(50));

async function listedAt(member: MemberProcess) {
  const { members } = await call<{ members: { ID: string; peerURLs: string[] }[] }>(member, 'cluster/member/list');
  return members.map(({ ID, peerURLs }) => ({ id: BigInt(ID).toString(16), url: `${peerURLs}` }));
}

const idOf = async ({ peerUrl }: MemberProcess, asked: MemberProcess) =>
  (await listedAt(asked)).find(({ url }) => url === peerUrl)?.id ?? '';

/** Runs `etcdctl member …`, which a cluster refuses until its members have been connected for some seconds. */
function change(world: World, asked: MemberProcess, ...words: string[]): Promise<string> {
  return eventually(`${words[0]}`, () => world.tool('etcdctl', `--endpoints=${asked.endpoint}`, 'member', ...words));
}

const add = (world: World, asked: MemberProcess, { name, peerUrl }: MemberProcess) =>
  change(world, asked, 'add', name, `--peer-urls=${peerUrl}`);

/** Waits until each member takes writes, and restarts those that exit, as a service manager does. */
async function serveSupervised(members: Members): Promise<void> {
  for (const member of members) {
    await eventually(`write at ${member.name}`, () => {
      for (const each of members) if (!each.isRunning) each.restart();
      return put(member, 'supervised');
    });
  }
}

function lateMount(count: 1 | 2): Scenario {
  return {
    name: `after a power cut, ${count} of 3 members start before their disks are mounted, and keep their data`,
    setup: chart,
    async run(world) {
      const members = await world.cluster();
      const [a, b, c] = members;
      await writes(members, 'before');
      const before = await listedAt(a);
      await kill(...members);
      const late = members.slice(-count);
      a.restart();
      await listening([a]);
      for (const member of late) {
        world.shell(`umount ${member.folder}`);
        member.restart();
      }
      for (const member of late) await eventually('wait', () => hasLogged(member, /has no usable data, and waits/));
      world.shell(late.map(({ name, folder }) => `mount --bind volume-${name} ${folder}`).join(';'));
      if (!late.includes(b)) b.restart();
      await serveSupervised(members);
      await holds(members, ['before']);
      assert.deepEqual(await listedAt(c), before);
    },
  };
}

function addedAgain(way: string, recover: (world: World, first: MemberProcess) => Promise<void>): Scenario {
  return {
    name: `after ${way}, a plain member add works on the old machines`,
    setup: chart,
    async run(world) {
      const members = await world.cluster();
      const [a, b, c] = members;
      await writes(members, 'before');
      await recover(world, a);
      await kill(b, c);
      await writes([a]);
      for (const joined of [[a, b], members]) {
        const last = joined.at(-1) as MemberProcess;
        await last.wipe();
        await add(world, a, last);
        last.start(joined, 'existing');
        await writes(joined);
      }
      await holds(members, ['before']);
    },
  };
}

/** Only a leader that has seen its longer log turns a member away, so the next one takes it back. */
function olderCopy(obstacle: string, flags: (world: World) => string[], prepare?: typeof takeSlot): Scenario {
  return {
    name: `a member on an older copy catches up under the next leader if ${obstacle}`,
    async run(world) {
      const members = await world.cluster({ flags: flags(world) });
      const [a, b, c] = members;
      await prepare?.(world, a);
      await c.stop();
      world.shell(`cp -a ${c.dataDir} old`);
      await writes([a, b]);
      c.restart();
      for (let at = 0; at < 5; at++) await writes(members, 'later');
      await kill(c);
      world.shell(`rm -r ${c.dataDir}; mv old ${c.dataDir}`);
      c.restart();
      await eventually('refusal', () => hasLogged(c, /has no usable data, and waits/));
      await kill(a, b);
      await serveSupervised(members);
      await holds([c], ['later']);
    },
  };
}

async function takeSlot(world: World, asked: MemberProcess): Promise<void> {
  await change(world, asked, 'add', 'learner', '--learner', '--peer-urls=https://10.0.0.6:2380');
}

/** Recoveries in which an option of ours, or what it has left on a disk, could stand in the way. */
export const options: readonly Scenario[] = [
  lateMount(2),
  { ...lateMount(1), isVariation: true },
  addedAgain('--force-new-cluster', async (_, first) => {
    await kill(first);
    first.restart(first.kind, ['--force-new-cluster']);
  }),
  {
    ...addedAgain('a restore', async (world, first) => {
      await restoreAlone(world, first);
      first.start([first]);
    }),
    isVariation: true,
  },
  {
    name: 'a member that was added again on its old machine makes a quorum while another is down',
    setup: chart,
    isVariation: true,
    async run(world) {
      const members = await world.cluster();
      const [a, b, c] = members;
      await kill(c);
      await change(world, a, 'remove', await idOf(c, a));
      await c.wipe();
      await add(world, a, c);
      await writes([a, b], 'before');
      await kill(b);
      c.start(members, 'existing');
      await writes([a, c]);
      await holds([c], ['before']);
    },
  },
  {
    name: 'a member that was added three times on its old volume still replaces itself, and its old files are reported',
    setup: chart,
    isVariation: true,
    isOnlyOurs: true,
    async run(world) {
      const members = await world.cluster();
      const [a, , c] = members;
      for (let round = 0; round < 3; round++) {
        await change(world, a, 'remove', await idOf(c, a));
        await c.stop();
        await add(world, a, c);
        c.start(members, 'existing');
        await writes(members, 'before');
      }
      await kill(c);
      world.shell(`printf damage | dd of=$(ls ${c.dataDir}/member/wal/*.wal) bs=1 seek=40 conv=notrunc`);
      c.restart();
      await writes(members);
      await holds([c], ['before']);
      await c.log.waitFor('member.damaged-4"],"bytes"', 60_000);
      const report = /m3 keeps .* of files/;
      assert.match(await doctor(world, [a]), report);
      world.shell(`rm -r ${c.dataDir}/member.damaged-*`);
      await eventually('end of the report', async () => assert.doesNotMatch(await doctor(world, [a]), report));
    },
  },
  { ...olderCopy("the learner's slot is taken", () => [], takeSlot), setup: chart, isVariation: true },
  olderCopy('--auto-replace cannot work', (world) => ours(world, '--auto-replace')),
  {
    name: 'a forgotten --update-peer-urls lets all members move, one by one, with member update',
    async run(world) {
      const members = await world.cluster({ flags: ours(world, '--update-peer-urls') });
      const list = `--initial-cluster=${members.map(({ name, peerUrl }) => `${name}=${peerUrl}`)}`;
      for (const [at, member] of members.entries()) {
        const [id, oldUrl] = [await idOf(member, member), member.peerUrl];
        world.shell(`ip address add 10.0.1.${at + 1}/16 dev eth0`, member);
        await change(world, member, 'update', id, `--peer-urls=${oldUrl.replace('10.0.0.', '10.0.1.')}`);
        await member.stop();
        member.host = `10.0.1.${at + 1}`;
        // With data, a member needs neither flag, so operators leave one or both as they are.
        member.startWith([list, ...(at < 2 ? [`--initial-advertise-peer-urls=${oldUrl}`] : [])]);
        await writes(members);
      }
      const urls = (await listedAt(members[0])).map(({ url }) => url);
      assert.deepEqual(
        urls.sort(),
        members.map(({ peerUrl }) => peerUrl),
      );
    },
  },
  {
    name: 'two members return from backups of their files that are older than the replacement of the third',
    etcdFails: 'The two elect one of themselves, and lose the later writes.',
    async run(world) {
      const members = await world.cluster();
      const [a, b, c] = members;
      await kill(...members);
      for (const member of [a, b]) {
        world.shell(`cp -a ${member.dataDir} old-${member.name}`);
        member.restart();
      }
      await writes([a, b]);
      await change(world, a, 'remove', await idOf(c, a));
      await c.wipe();
      await add(world, a, c);
      c.start(members, 'existing');
      await writes(members, 'later');
      await kill(...members);
      for (const { name, dataDir } of [a, b]) world.shell(`rm -r ${dataDir}; mv old-${name} ${dataDir}`);
      for (const member of members) member.restart();
      await holds(members, ['later']);
      await writes(members);
    },
  },
  {
    name: 'after member replace, the usual flags work although the others respond late',
    etcdFails: 'It has no member replace.',
    async run(world) {
      assert.equal(world.kind, 'quorate', 'etcdctl has no member replace');
      const members = await world.cluster();
      const [a, b, c] = members;
      await writes(members, 'before');
      await kill(c);
      await c.wipe();
      await change(world, a, 'replace', c.name);
      for (const member of [a, b]) member.signal('SIGSTOP');
      c.restart();
      await eventually('start', () => existsSync(`${c.dataDir}/member/wal`) || hasLogged(c, /no usable data/));
      for (const member of [a, b]) member.signal('SIGCONT');
      await c.ready();
      await call(c, 'kv/range', { key: btoa('before'), serializable: true }).then((response) =>
        assert.match(JSON.stringify(response), new RegExp(btoa('before'))),
      );
    },
  },
  {
    name: 'a member that an earlier release kept with --force-new-cluster goes on while a former peer calls',
    foundsAnew: true,
    async run(world) {
      const [first, other] = [await world.single(), await world.member()];
      await add(world, first, other);
      other.start([first, other], 'existing');
      await writes([first, other]);
      await kill(first, other);
      // It has lost its disk, and what shows that it had one.
      world.shell(`rm -rf ${first.dataDir} ${first.folder}/.data.quorate ${world.folder}/backups/*`);
      first.restart();
      await writes([first], 'kept');
      await first.stop();
      const notes = '{"isForced":true}';
      const text = `${notes}\n${createHash('sha256').update(notes).digest('hex')}\n`;
      if (world.kind === 'quorate') writeFileSync(`${first.dataDir}/member/recovery`, text);
      other.restart();
      await listening([other]);
      first.restart();
      await first.ready();
      // A peer calls ten times a second.
      await world.run(['sleep', '2']);
      assert.ok(first.isRunning, 'it has exited');
      await holds([first], ['kept']);
    },
  },
];
