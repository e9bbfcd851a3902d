import assert from 'node:assert/strict';
import { existsSync, statSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import type { MemberProcess } from '../../process/member-process.ts';
import { call, eventually, holds, put, writes } from '../suite/gateway.ts';
import type { Scenario } from '../suite/scenario.ts';
import type { World } from '../suite/world.ts';

/** Stops a member that serves, runs a script, and expects the member to come back with its data. */
async function restartsAfter(world: World, member: MemberProcess, script: string): Promise<void> {
  await writes([member], 'before');
  await member.stop();
  world.shell(script);
  member.restart();
  await writes([member]);
  await holds([member], ['before']);
}

/** Mounts what looks like a new ext4 volume. */
const newVolume = (path: string) =>
  `mkdir -p ${path}; mount -t tmpfs -o mode=2775 volume ${path}; mkdir -m 0 ${path}/lost+found`;

/** What operators report about volumes and the files on them. */
export const disks: readonly Scenario[] = [
  {
    name: 'the data directory may be a volume with lost+found, a home folder, and writable by its group',
    async run(world) {
      const member = await world.member();
      world.shell(`${newVolume(member.dataDir)}; touch ${member.dataDir}/.bashrc`);
      member.start([member]);
      await restartsAfter(world, member, `chmod -R g+rw ${member.dataDir}/member`);
    },
  },
  {
    name: '--wal-dir may be a folder on a volume of its own',
    async run(world) {
      const member = await world.member({ flags: [`--wal-dir=${world.folder}/fast/wal`] });
      world.shell(newVolume('fast'));
      member.start([member]);
      await member.ready();
      await restartsAfter(world, member, 'true');
    },
  },
  {
    name: 'what crashes, full disks and careful operators leave in the data directory does not stop the start',
    async run(world) {
      const member = await world.single();
      const script = `cd ${member.dataDir}/member
        cp snap/db snap/db.bak; head -c 5000 snap/db > snap/db.tmp.123456; echo x > snap/tmp987654
        touch snap/0000000000000002-0000000000000003.snap snap/0000000000000001-0000000000000002.snap.broken
        for file in wal/*.wal; do head -c 300 $file > $file.broken; done
        touch wal/1.tmp wal/.nfs000000000001 snap/.DS_Store; mkdir wal/old`;
      await restartsAfter(world, member, script);
    },
  },
  {
    name: 'the data of a single member may move to another disk, behind a symbolic link',
    async run(world) {
      const member = await world.single();
      const moved = `${world.folder}/big/etcd`;
      await restartsAfter(
        world,
        member,
        `${newVolume('big')}; mv ${member.dataDir} ${moved}; ln -s ${moved} ${member.dataDir}`,
      );
    },
  },
  {
    name: 'a member that is killed during its first start comes up at the next',
    async run(world) {
      const member = await world.member();
      member.start([member]);
      while (member.isRunning && !existsSync(`${member.dataDir}/member`)) await sleep(1);
      await member.stop('SIGKILL');
      member.restart();
      await writes([member]);
    },
  },
  {
    name: 'a defragmentation without room for its copy fails, and the member carries on',
    async run(world) {
      const member = await world.member({ flags: [`--wal-dir=${world.folder}/wal`] });
      world.shell(`mkdir ${member.dataDir}; mount -t tmpfs -o size=100m small ${member.dataDir}`);
      member.start([member]);
      await writes([member]);
      for (const key of 'abcdef') await eventually('large write', () => put(member, key, 'x'.repeat(1_000_000)));
      await call(member, 'maintenance/hash');
      await eventually('commit', () => statSync(`${member.dataDir}/member/snap/db`).blocks * 512 > 6_000_000);
      const filler = `${member.dataDir}/filler`;
      world.shell(`cat /dev/zero > ${filler} || truncate -s -2M ${filler}`);
      await assert.rejects(call(member, 'maintenance/defragment'));
      await writes([member]);
      await holds([member], ['f']);
    },
  },
  {
    name: 'a database above a lowered quota starts, serves reads, and takes writes after the usual cleanup',
    async run(world) {
      const member = await world.single();
      for (const key of 'abcd') await eventually('large write', () => put(member, key, 'x'.repeat(1_000_000)));
      await member.stop();
      member.restart(world.kind, ['--quota-backend-bytes=2000000']);
      await holds([member], ['d']);
      await assert.rejects(put(member, 'more'), /space exceeded/);
      type Header = { header: { revision: string; member_id: string } };
      const { header } = await call<Header>(member, 'kv/deleterange', { key: btoa('a'), range_end: btoa('e') });
      await call(member, 'kv/compaction', { revision: header.revision, physical: true });
      await call(member, 'maintenance/defragment');
      await call(member, 'maintenance/alarm', { action: 'DEACTIVATE', memberID: header.member_id, alarm: 'NOSPACE' });
      await writes([member]);
    },
  },
];
