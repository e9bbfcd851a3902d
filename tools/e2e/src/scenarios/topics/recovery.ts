import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { realEtcdProgram } from '@quorate/real-etcd';
import type { MemberProcess } from '../../process/member-process.ts';
import { doctor } from '../suite/doctor.ts';
import { eventually, get, holds, listening, put, writes } from '../suite/gateway.ts';
import type { Scenario } from '../suite/scenario.ts';
import type { World } from '../suite/world.ts';

const kill = (...members: MemberProcess[]) => Promise.all(members.map((member) => member.stop('SIGKILL')));

/** As to another disk. */
function move(world: World, { dataDir }: MemberProcess): void {
  world.shell(`cp -a ${dataDir} moved; rm -r ${dataDir}; mv moved ${dataDir}`);
}

/** Appends the first sector of a large record, as a power cut leaves it. */
function tear({ dataDir }: MemberProcess): void {
  const names = readdirSync(`${dataDir}/member/wal`).filter((name) => name.endsWith('.wal'));
  const path = `${dataDir}/member/wal/${names.sort().at(-1)}`;
  const bytes = readFileSync(path);
  let end = 0;
  for (let length = 1; length > 0; end += length && 8 + Math.ceil(length / 8) * 8) length = bytes.readUInt32LE(end);
  const record = Buffer.alloc(8 + 4096, 'x');
  record.writeBigUInt64LE(4096n);
  record.set([0x08, 0x02, 0x10, 0x01, 0x1a, 0xf9, 0x1f], 8);
  record.copy(bytes, end, 0, 1024 - (end % 512));
  writeFileSync(path, bytes);
}

/** Backs up running members as rsync and restic do, by the names of the files, and restores them with `restore`. */
function runningBackups(
  how: string,
  restore: (backup: string, dataDir: string) => string,
  flags: string[] = [],
  order = ['snap/*', 'wal/*.wal', 'wal/*.tmp'],
): Scenario {
  return {
    name: `backups of the files of three running members start when they are restored ${how}`,
    async run(world) {
      const members = await world.cluster({ flags });
      await writes(members, 'before');
      for (const files of order) {
        for (const { name, dataDir } of members) {
          world.shell(
            `mkdir -p ${name}; cd ${dataDir}; cp -a --parents member/${files} ${world.folder}/${name} || true`,
          );
        }
        for (let at = 0; at < 4; at++) await writes(members, `during ${files}`);
        // What a member records about its log follows a little later.
        await world.run(['sleep', '0.5']);
      }
      await kill(...members);
      for (const member of members) {
        world.shell(restore(member.name, member.dataDir));
        member.restart();
      }
      await writes(members);
      await holds(members, ['before']);
    },
  };
}

const replace = (backup: string, dataDir: string) => `rm -r ${dataDir}; cp -r ${backup} ${dataDir}`;
const overwrite = (backup: string, dataDir: string) => `cp -a ${backup}/. ${dataDir}`;

/** Restores a snapshot of a running member over its own data, as a cluster of one. */
export async function restoreAlone(world: World, first: MemberProcess): Promise<void> {
  await world.tool('etcdctl', `--endpoints=${first.endpoint}`, 'snapshot', 'save', 'saved');
  await first.stop();
  await first.wipe();
  await world.tool('etcdutl', 'snapshot', 'restore', 'saved', ...first.restoreFlags());
}

/** A member's directory is copied while it is alone, and put back after two others have joined. */
function oldCopy(when: string, prepare: typeof restoreAlone, putBack = replace): Scenario {
  return {
    name: `a copy from when ${when} stops, and acknowledges nothing`,
    async run(world) {
      const first = await world.single();
      await prepare(world, first);
      await first.stop();
      world.shell(`cp -a ${first.dataDir} old`);
      first.restart(first.kind, []);
      const members = [first];
      for (const added of [await world.member(), await world.member()]) {
        const add = ['member', 'add', added.name, `--peer-urls=${added.peerUrl}`];
        await eventually('addition', () => world.tool('etcdctl', `--endpoints=${first.endpoint}`, ...add));
        members.push(added);
        added.start(members, 'existing');
        await writes(members);
      }
      const others = members.slice(1);
      await first.stop();
      await writes(others);
      // The leader learns how much the member has.
      first.restart();
      await writes(members, 'later');
      await first.stop();
      world.shell(putBack('old', first.dataDir));
      first.restart();
      await eventually('end of the member', async () => {
        const isAcknowledged = await put(first, 'astray').then(
          () => true,
          () => false,
        );
        return isAcknowledged || !first.isRunning;
      });
      // With --auto-replace it is replaced instead if the leader reaches it first. The write is then the cluster's.
      const isReplaced = first.log.raw.some((line) => line.includes('set the damaged files aside'));
      if (first.isRunning && isReplaced) return holds(others, ['astray']);
      assert.equal(first.isRunning, false, 'it has acknowledged a write');
      await writes(others);
      // A restore that has served nobody may start once the others are stopped.
      if (world.kind === 'etcd' || prepare === restoreAlone) return;
      // A service manager starts it again, when nobody calls.
      await kill(...others);
      first.restart();
      await eventually('second end of the member', () => !first.isRunning);
    },
  };
}

/** Crashes, copies and backups of data directories. */
export const recovery: readonly Scenario[] = [
  {
    name: 'a member with a torn last write makes a quorum while the third is down',
    async run(world) {
      const [a, b, c] = await world.cluster();
      await kill(c);
      await writes([a, b], 'before');
      await kill(b);
      tear(b);
      b.restart();
      await world.timed('the outage', () => writes([a, b]));
      await holds([a, b], ['before']);
    },
  },
  {
    name: 'a member whose disk was full makes a quorum while the third is down',
    async run(world) {
      const members = await world.three();
      const [a, b, c] = members;
      world.shell(`mount -t tmpfs -o size=200m tmpfs ${b.folder}`);
      for (const member of members) member.start(members);
      await writes(members, 'before');
      await kill(c);
      world.shell(`cat /dev/zero > ${b.folder}/filler || truncate -s -300K ${b.folder}/filler`);
      const fill = () => put(a, 'large', randomBytes(200_000).toString('hex')).catch(() => {});
      await eventually('end of the member', () => fill().then(() => !b.isRunning));
      world.shell(`rm ${b.folder}/filler`);
      b.restart();
      await writes([a, b]);
      await holds([a, b], ['before']);
    },
  },
  runningBackups('into empty directories', replace),
  {
    ...runningBackups('with a database from before the last snapshot', replace, ['--snapshot-count=5']),
    etcdFails: 'All three panic.',
  },
  runningBackups('over the old files', overwrite),
  runningBackups(
    'over the old files, with a database from after the log',
    overwrite,
    [],
    ['wal/*.tmp', 'wal/*.wal', 'snap/*'],
  ),
  {
    name: 'a restore by etcdutl starts when it is copied over the old directories',
    async run(world) {
      const members = await world.cluster();
      const [a, b, c] = members;
      await writes(members, 'before');
      await world.tool('etcdctl', `--endpoints=${a.endpoint}`, 'snapshot', 'save', 'saved');
      await writes(members, 'after');
      await Promise.all(members.map((member) => member.stop()));
      for (const member of members) {
        const words = ['snapshot', 'restore', 'saved', ...member.restoreFlags(members, member.name)];
        assert.equal((await world.run([realEtcdProgram('etcdutl', '3.7'), ...words])).status, 0);
        world.shell(`cp -r ${member.name}/. ${member.dataDir}`);
      }
      for (const member of [a, b]) member.restart();
      await writes([a, b]);
      c.restart();
      await holds(members, ['before']);
      assert.equal(await get(c, 'after'), undefined);
    },
  },
  {
    name: 'a restore that is copied over a log of several segments says why it does not start',
    etcdFails: 'It does not start either, and reports a checksum.',
    async run(world) {
      const member = await world.single();
      await world.tool('etcdctl', `--endpoints=${member.endpoint}`, 'snapshot', 'save', 'saved');
      for (let count = 0; count < 70; count++) await put(member, 'large', 'x'.repeat(1_000_000));
      await member.stop();
      const words = ['snapshot', 'restore', 'saved', ...member.restoreFlags([member], 'restored')];
      assert.equal((await world.run([realEtcdProgram('etcdutl', '3.7'), ...words])).status, 0);
      world.shell(`cp -r restored/. ${member.dataDir}`);
      member.restart();
      await eventually('an exit', () => assert.ok(!member.isRunning));
      assert.match(member.log.tail(), /copied over an older directory/);
      world.shell(`rm -r ${member.dataDir}/member; cp -r restored/. ${member.dataDir}`);
      member.restart();
      await holds([member], ['probe']);
    },
  },
  {
    name: 'a moved member does not wait for a founder that has never run',
    async run(world) {
      const members = await world.three();
      const [a, b, c] = members;
      for (const member of [a, b]) member.start(members);
      if (world.replacesMembers) {
        // The two could have lost their disks, so there is no cluster without the third.
        await a.log.waitFor('this member has no usable data, and waits', 60_000);
        c.start(members);
        return writes(members);
      }
      await writes([a, b], 'before');
      await b.stop();
      move(world, b);
      b.restart();
      await writes([a, b]);
      await holds([b], ['before']);
    },
  },
  ...(['a move', 'a power cut'] as const).map(
    (accident): Scenario => ({
      name: `after ${accident} of all members, the cluster serves as soon as they are back`,
      async run(world) {
        const members = await world.cluster();
        await kill(...members);
        if (accident === 'a move') for (const member of members) move(world, member);
        for (const member of members) member.restart();
        await listening(members);
        await world.timed('the election', () => writes(members, 'after'));
        await holds(members, ['probe']);
      },
    }),
  ),
  {
    name: 'a moved member makes a quorum while the third is down',
    difference: { listedAs: 'A member whose directory is a copy', failsWith: /it waits for the third/ },
    async run(world) {
      const [a, b, c] = await world.cluster();
      await kill(b, c);
      move(world, b);
      b.restart();
      const waits = () => b.log.tail(50).includes('waits for all voters');
      await eventually('write', async () => waits() || put(a, 'after'));
      assert.ok(!waits(), 'it waits for the third');
    },
  },
  {
    name: 'doctor says why a moved member waits, and its way out needs no restart',
    etcdFails: 'It has no doctor, and does not wait.',
    async run(world) {
      const [a, b, c] = await world.cluster();
      await kill(b, c);
      move(world, b);
      b.restart();
      await doctor(world, [a]);
      for (const asked of [a, b]) {
        const cause =
          /does not vote until it has heard from m3, because its data directory is a copy.*member\/up-to-date/;
        await eventually('cause', async () => assert.match(await doctor(world, [asked]), cause));
      }
      writeFileSync(`${b.dataDir}/member/up-to-date`, '');
      await writes([a, b], 'after');
      c.restart();
      await holds([a, b, c], ['probe', 'after']);
    },
  },
  oldCopy('a restored member was alone', async (world, first) => {
    await restoreAlone(world, first);
    first.restart();
    await writes([first]);
  }),
  oldCopy('a restored member had not yet run', restoreAlone),
  oldCopy(
    'a forced member was alone, put back over its files,',
    async (_, first) => {
      await first.stop();
      first.restart(first.kind, ['--force-new-cluster']);
      await writes([first]);
    },
    overwrite,
  ),
  {
    name: 'a member that was given up and returns with newer writes is turned away',
    etcdFails: 'Both other members exit.',
    async run(world) {
      const [a, b, c] = await world.cluster();
      await kill(b, c);
      world.shell(`cp -a ${b.dataDir} old`);
      b.restart();
      for (let at = 0; at < 20; at++) await writes([a, b], 'given up');
      await kill(a, b);
      world.shell(`rm -r ${b.dataDir}; mv old ${b.dataDir}`);
      c.restart();
      b.restart();
      if (world.kind === 'quorate') {
        const advice = await eventually('advice', () => /--lost-members=\w+/.exec(b.log.tail(50))?.[0] ?? false);
        await b.stop();
        b.restart(b.kind, [`${advice}`]);
      }
      await writes([b, c], 'after');
      a.restart();
      if (world.replacesMembers) {
        await writes([a, b, c]);
        await holds([a, b, c], ['after']);
        return assert.ok(existsSync(`${a.dataDir}/member.damaged-1`), 'the writes that only it had are gone');
      }
      await eventually('end of a member', () => [a, b, c].some(({ isRunning }) => !isRunning));
      assert.equal(a.isRunning, false, 'the others have ended');
      await writes([b, c]);
      await holds([b, c], ['after']);
    },
  },
];
