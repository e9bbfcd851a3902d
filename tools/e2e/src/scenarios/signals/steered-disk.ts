import { existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import type { MemberProcess } from '../../process/member-process.ts';
import { inRepository } from '../../programs/repository.ts';
import type { World } from '../suite/world.ts';

/** Fails on a machine that cannot build and mount the disk. */
export const needsSteeredDisk = 'exec 3<>/dev/fuse && command -v cc && test -f /usr/include/fuse3/fuse.h';

/** A real file system whose syncs can hang or be slow, and whose reads can be slow. */
export interface SteeredDisk {
  set(habit: 'stall' | 'slow' | 'hang', isOn: boolean): void;
  delayReads(ms: number): void;
}

/** Mounts such a disk on the folder of a member that has not started. */
export function steeredDisk(world: World, { name, folder }: Pick<MemberProcess, 'name' | 'folder'>): SteeredDisk {
  const backing = `${world.folder}/disk-${name}`;
  mkdirSync(backing);
  const source = inRepository('tools/e2e/src/backup-fuse/network-folder.c');
  if (!existsSync(`${world.folder}/fuse`)) world.shell(`cc ${source} -I/usr/include/fuse3 -lfuse3 -o fuse`);
  world.shell(`touch ${backing}/roomy; ./fuse ${backing} ${folder} >/dev/null 2>&1 &
    until test -e ${folder}/roomy; do kill -0 $!; sleep 0.05; done`);
  return {
    set: (habit, isOn) => (isOn ? writeFileSync(`${backing}/${habit}`, '') : rmSync(`${backing}/${habit}`)),
    delayReads: (ms) => writeFileSync(`${backing}/delay`, `${ms}`),
  };
}

/** Starts a cluster of three on such disks. Returns the members, and the disk of each. */
export async function onSteeredDisks(world: World) {
  const members = await world.three();
  const disks = new Map(members.map((member) => [member, steeredDisk(world, member)]));
  for (const member of members) member.start(members);
  await Promise.all(members.map((member) => member.ready()));
  return { members, diskOf: (member: MemberProcess) => disks.get(member) as SteeredDisk };
}
