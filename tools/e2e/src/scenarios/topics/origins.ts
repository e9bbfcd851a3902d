import assert from 'node:assert/strict';
import { existsSync, mkdirSync } from 'node:fs';
import { realEtcdProgram } from '@quorate/real-etcd';
import type { MemberProcess } from '../../process/member-process.ts';
import { eventually, get, holds, listening, put, writes } from '../suite/gateway.ts';
import type { Scenario } from '../suite/scenario.ts';
import { chart } from '../suite/setups.ts';
import type { World } from '../suite/world.ts';

const stop = (...members: MemberProcess[]) => Promise.all(members.map((member) => member.stop()));

const save = (world: World, { endpoint }: MemberProcess, file = 'saved') =>
  world.tool('etcdctl', `--endpoints=${endpoint}`, 'snapshot', 'save', file);

async function restore(world: World, member: MemberProcess, flags: readonly string[], file = 'saved'): Promise<void> {
  await member.wipe();
  await world.tool('etcdutl', 'snapshot', 'restore', file, ...flags);
}

/** Waits until the member has exited with an error that says this. */
async function refuses(member: MemberProcess, found: RegExp): Promise<void> {
  await eventually(`end of ${member.name}`, () => !member.isRunning);
  assert.equal((await member.ended()).code, 1);
  assert.match(member.log.tail(3), found);
}

/** The member has not served since the line `from` of its log. */
function assertNeverServed(member: MemberProcess, from: number): void {
  assert.ok(!member.log.raw.slice(from).some((line) => line.includes('ready to serve')), `${member.name} has served`);
}

/** A stopped cluster that has `before` in the file `saved`, and `after` only in its members. */
async function savedCluster(world: World, members?: readonly [MemberProcess, MemberProcess, MemberProcess]) {
  const [a, b, c] = members ?? (await world.cluster({ flags: ['--snapshot-count=5'] }));
  await writes([a, b, c], 'before');
  await save(world, a);
  for (let at = 0; at < 5; at++) await writes([a, b, c], 'after');
  await stop(a, b, c);
  return [a, b, c] as const;
}

/** As kubeadm makes one: the flags of each member name those that were there before it. */
async function grownCluster(world: World) {
  const [first, second, third] = [await world.single(), await world.member(), await world.member()];
  const members = [first];
  for (const added of [second, third]) {
    const add = ['member', 'add', added.name, `--peer-urls=${added.peerUrl}`];
    await eventually('addition', () => world.tool('etcdctl', `--endpoints=${first.endpoint}`, ...add));
    members.push(added);
    added.start(members, 'existing');
    await writes(members);
  }
  return [first, second, third] as const;
}

/** Two members are restored, and the third returns with its old files. */
function thirdReturns(when: string, prepare?: (world: World, members: readonly MemberProcess[]) => Promise<void>) {
  return async (world: World) => {
    const members = await savedCluster(world);
    const [a, b, c] = members;
    await prepare?.(world, members);
    for (const member of [a, b]) await restore(world, member, member.restoreFlags(members));
    if (when === 'first') c.restart();
    if (when === 'first') await listening([c]);
    for (const member of [a, b]) member.restart();
    await writes([a, b], 'restored');
    if (when !== 'first') c.restart();
    await refuses(c, /another cluster has this place|restored from different data/);
    // The next election is the one that it could win.
    await stop(a);
    c.restart();
    await b.log.waitFor('different', 60_000, b.log.raw.length - 50);
    a.restart();
    await holds([a, b], ['before', 'restored']);
    assert.equal(await get(b, 'after'), undefined);
  };
}

const scenarios: readonly Scenario[] = [
  { name: 'two members are restored with the same token, and the third returns', run: thirdReturns('last') },
  {
    name: 'two members are restored from the same snapshot again, while the third runs',
    run: thirdReturns('first', async (world, members) => {
      for (const member of members) await restore(world, member, member.restoreFlags(members));
      for (const member of members) member.restart();
      await writes(members, 'after');
      await stop(...members);
    }),
  },
  {
    name: 'two members are restored with the same token, and the third returns as etcd',
    async run(world) {
      const members = await savedCluster(world);
      const [a, b, c] = members;
      for (const member of [a, b]) await restore(world, member, [...member.restoreFlags(members), '--bump-revision=0']);
      c.runAs('etcd', [realEtcdProgram('etcd', '3.7')]);
      c.restart('etcd');
      await listening([c]);
      a.restart();
      await a.log.waitFor('one has run before the other was restored', 60_000);
      b.restart();
      await writes([a, b], 'restored');
      await stop(a, b);
      b.restart();
      await b.log.waitFor('one has run before the other was restored', 60_000, b.log.raw.length);
      a.restart();
      await holds([a, b], ['before', 'restored']);
      assert.equal(await get(b, 'after'), undefined);
    },
  },
  {
    name: 'one member is restored with a new token, and two that start empty join it',
    async run(world) {
      const members = await savedCluster(world);
      const [a, b, c] = members;
      await restore(world, a, [...a.restoreFlags(members), '--initial-cluster-token=restored']);
      await Promise.all([b.wipe(), c.wipe()]);
      a.restart();
      await a.log.waitFor('added remote peer', 60_000, a.log.raw.length);
      for (const member of [b, c]) member.restart();
      await holds(members, ['before']);
    },
  },
  {
    name: 'two members start empty, and give way to the restored one that starts later',
    async run(world) {
      const members = await savedCluster(world);
      const [a, b, c] = members;
      await restore(world, a, a.restoreFlags(members));
      await Promise.all([b.wipe(), c.wipe()]);
      for (const member of [b, c]) member.restart();
      await Promise.all([b.ready(), c.ready()]);
      a.restart();
      for (const member of [b, c]) await refuses(member, /Nothing was written to it.*move \S+ aside/);
      await Promise.all([b.wipe(), c.wipe()]);
      for (const member of [b, c]) member.restart();
      await holds(members, ['before']);
    },
  },
  {
    name: 'the first of three control planes is restored without --initial-cluster, while the others run',
    async run(world) {
      const [first, ...others] = await grownCluster(world);
      await save(world, first);
      await first.stop();
      await restore(world, first, [`--data-dir=${first.dataDir}`]);
      const from = first.log.raw.length;
      for (let start = 0; start < 2; start++) {
        first.restart();
        await refuses(first, /another cluster has this place.*member replace m1.*snapshot restore FILE --member m1/);
      }
      assertNeverServed(first, from);
      await writes(others);
      // Without them, it is the operator's new cluster, and they are the ones that come too late.
      await stop(...others);
      first.restart();
      await writes([first]);
      for (const other of others) other.restart();
      for (const other of others) await refuses(other, /another cluster has this place/);
      await writes([first]);
    },
  },
  {
    name: 'all three members are restored without --initial-cluster, and follow the advice',
    async run(world) {
      const members = await savedCluster(world);
      for (const member of members) {
        await restore(world, member, [`--data-dir=${member.dataDir}`]);
        member.restart();
        await refuses(member, /restored as a cluster of one/);
        const command = /quoratectl (snapshot restore FILE [^\\]+)/.exec(member.log.tail(3))?.[1] ?? '';
        await world.tool('etcdctl', ...command.replace('FILE', 'saved').split(' '));
      }
      for (const member of members) member.restart();
      await writes(members);
      await holds(members, ['before']);
    },
  },
  {
    name: "members that etcd's etcdutl has restored from different snapshots do not serve together",
    async run(world) {
      const members = await world.cluster();
      const [a, b, c] = members;
      const byEtcdutl = async (member: MemberProcess, file: string) => {
        await member.wipe();
        const words = ['snapshot', 'restore', file, ...member.restoreFlags(members)];
        assert.equal((await world.run([realEtcdProgram('etcdutl', '3.7'), ...words])).status, 0);
        member.restart();
      };
      for (const { name } of members) await put(a, 'from', name).then(() => save(world, a, name));
      await stop(...members);
      const lines = members.map(({ log }) => log.raw.length);
      for (const member of members) await byEtcdutl(member, member.name);
      for (const member of members) await member.log.waitFor('restored from different data', 60_000);
      await world.run(['sleep', '3']);
      for (const [at, member] of members.entries()) assertNeverServed(member, lines[at] ?? 0);
      await b.stop().then(() => byEtcdutl(b, a.name));
      await refuses(c, /restored from different data/);
      for (const member of [a, b]) assert.equal(await eventually('read', () => get(member, 'from')), a.name);
    },
  },
  {
    name: '--force-new-cluster is refused beside a quorum, and applies once if it is left in the flags',
    async run(world) {
      const [a, b, c] = await world.cluster();
      const force = () => a.restart(a.kind, ['--force-new-cluster']);
      await a.stop();
      await writes([b, c]);
      force();
      await refuses(a, /has a quorum without this one/);
      await stop(b, c);
      force();
      await writes([a]);
      b.restart();
      await refuses(b, /another cluster has this place.*began with --force-new-cluster/);
      const members = [a];
      for (const added of [b, c]) {
        const add = ['member', 'add', added.name, `--peer-urls=${added.peerUrl}`];
        await eventually('addition', () => world.tool('etcdctl', `--endpoints=${a.endpoint}`, ...add));
        members.push(added);
        await added.wipe();
        added.start(members, 'existing');
        await writes(members);
      }
      await a.stop();
      await writes([b, c], 'latest');
      await stop(b, c);
      force();
      await a.log.waitFor('ignoring --force-new-cluster', 60_000);
      for (const member of [b, c]) member.restart();
      await holds(members, ['latest']);
    },
  },
  {
    name: "with the chart's restore.file left set, two pods lose their volumes while the third is down",
    setup: chart,
    async run(world) {
      const members = await world.three();
      const [a, b, c] = members;
      const source = await world.single({ flags: ['--initial-cluster-token=source'] });
      await save(world, source);
      await source.stop();
      const startPod = async (pod: MemberProcess) => {
        await world.tool('etcdutl', 'snapshot', 'restore', 'saved', '--if-missing', ...pod.restoreFlags(members));
        pod.start(members);
      };
      const loseVolume = (pod: MemberProcess) => world.shell(`find ${pod.folder} -mindepth 1 -delete`);
      await Promise.all(members.map(startPod));
      await writes(members, 'later');
      // One lost volume is replaced.
      await a.stop();
      loseVolume(a);
      await startPod(a);
      await holds([a], ['later']);
      await a.log.waitFor('promoting it', 60_000);
      await stop(...members);
      const lines = [a.log.raw.length, b.log.raw.length];
      for (const pod of [a, b]) loseVolume(pod);
      await Promise.all([a, b].map(startPod));
      await Promise.all([a, b].map((pod, at) => pod.log.waitFor('no usable data, and waits', 60_000, lines[at])));
      await startPod(c);
      await world.run(['sleep', '4']);
      for (const [at, pod] of [a, b].entries()) assertNeverServed(pod, lines[at] ?? 0);
      assert.ok(c.isRunning && !existsSync(`${c.dataDir}/member/snap/db.damaged`), 'the third has given up its data');
    },
  },
  {
    name: 'the first member, whose flags name only itself, loses its disk and is replaced',
    async run(world) {
      const members = await grownCluster(world);
      const [first, second, third] = members;
      await first.stop();
      await writes([second, third], 'before');
      await first.wipe();
      first.restart();
      await refuses(first, /already been bootstrapped.*member replace m1/);
      const replace = ['member', 'replace', first.name];
      await eventually('replacement', () => world.tool('etcdctl', `--endpoints=${second.endpoint}`, ...replace));
      first.restart();
      await holds(members, ['before']);
    },
  },
  {
    name: 'the only member starts without its disk, beside its backups, and follows the advice',
    async run(world) {
      mkdirSync(`${world.folder}/backups`);
      const member = await world.single({ flags: [`--backup-to=${world.folder}/backups`] });
      await eventually('backup', () => world.tool('etcdctl', `--endpoints=${member.endpoint}`, 'backup', 'base'));
      await member.stop();
      await member.wipe();
      for (let start = 0; start < 2; start++) {
        member.restart();
        await refuses(member, /has backups of this cluster up to revision 2/);
      }
      const command = /quoratectl (backup restore [^\\]+)/.exec(member.log.tail(3))?.[1] ?? '';
      await world.tool('etcdctl', ...command.split(' '));
      member.restart();
      await holds([member], ['probe']);
      // After a restore, the flags may give an id that has no backups.
      await eventually('backup', () => world.tool('etcdctl', `--endpoints=${member.endpoint}`, 'backup', 'base'));
      await writes([member], 'later');
      await member.stop();
      await member.wipe();
      member.restart(member.kind, ['--initial-cluster-token=other']);
      await refuses(member, /has backups of this cluster/);
    },
  },
];

/** Mistakes after a loss, with which etcd serves two clusters, or the wrong data. */
export const origins: readonly Scenario[] = scenarios.map((scenario) => ({ ...scenario, isOnlyOurs: true }));
