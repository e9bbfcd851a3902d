import { execFile } from 'node:child_process';
import { chmodSync, chownSync, readdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, it } from 'vitest';
import { Cluster } from './process/cluster.ts';
import { MemberProcess } from './process/member-process.ts';
import { inRepository } from './programs/repository.ts';

const run = (...words: string[]) => promisify(execFile)(inRepository('bin/quoratectl'), words);
const ask = async ({ endpoint }: MemberProcess, ...words: string[]) =>
  (await run(`--endpoints=${endpoint}`, ...words)).stdout;
const revisionAfterPut = async (member: MemberProcess): Promise<number> =>
  JSON.parse(await ask(member, 'put', 'a', 'later', '-w', 'json')).header.revision;
const inPlace = ({ name, dataDir }: MemberProcess) => [`--member=${name}`, `--data-dir=${dataDir}`];

async function restart(members: readonly MemberProcess[]): Promise<void> {
  for (const member of members) member.restart();
  await Promise.all(members.map((member) => member.ready()));
}

it.each(['quorate', 'etcd'] as const)(
  'two of three members of %s are restored, and the third cannot undo it',
  async (kind) => {
    await using cluster = await Cluster.start([{ kind }, { kind }, { kind }]);
    const [first, second, third] = cluster.members as [MemberProcess, MemberProcess, MemberProcess];
    const file = join(first.folder, 'snapshot.db');
    await ask(first, 'put', 'a', 'saved');
    await ask(first, 'snapshot', 'save', file);
    const given = await revisionAfterPut(first);
    await expect(run('snapshot', 'restore', file, ...inPlace(first))).rejects.toThrow('a member is running on');
    await Promise.all(cluster.members.map((member) => member.stop('SIGKILL')));
    await second.wipe();
    const { stderr } = await run('snapshot', 'restore', file, ...inPlace(first));
    expect(stderr).toContain(`The old files are in ${first.dataDir}/member.before-restore-1.\nRestore m2, m3 in`);
    await run('snapshot', 'restore', file, ...inPlace(second));
    third.restart();
    await restart([first, second]);
    expect(await ask(second, 'get', 'a')).toBe('a\nsaved\n');
    await third.stop('SIGKILL');
    await run('snapshot', 'restore', file, ...inPlace(third));
    await restart([third]);
    expect(await ask(third, 'get', 'a')).toBe('a\nsaved\n');
    expect(await revisionAfterPut(third)).toBeGreaterThan(given);
  },
);

it('three members are restored from their backups with one command each', async () => {
  await using holder = await MemberProcess.prepare();
  const target = join(holder.folder, 'backups');
  const options = { flags: [`--backup-to=${target}`] };
  await using cluster = await Cluster.start([options, options, options]);
  const first = cluster.members[0] as MemberProcess;
  await ask(first, 'put', 'a', 'saved');
  await expect.poll(() => ask(first, 'backup', 'base'), { timeout: 60_000 }).toContain('Stored');
  await Promise.all(cluster.members.map((member) => member.stop('SIGKILL')));
  for (const member of cluster.members) await run('backup', 'restore', `--from=${target}`, ...inPlace(member));
  await restart(cluster.members);
  for (const member of cluster.members) expect(await ask(member, 'get', 'a')).toBe('a\nsaved\n');
});

it('a member that is restored without flags, and twice, repeats no revision and stores its peer URL', async () => {
  await using member = await MemberProcess.single();
  const file = join(member.folder, 'snapshot.db');
  await ask(member, 'put', 'a', 'saved');
  await ask(member, 'snapshot', 'save', file);
  for (let round = 0; round < 2; round++) {
    const given = await revisionAfterPut(member);
    await member.stop();
    await member.wipe();
    const { stderr } = await run(`--data-dir=${member.dataDir}`, 'snapshot', 'restore', file);
    expect(stderr).toContain('Raised the revision from 2 to');
    await restart([member]);
    await expect(ask(member, 'get', 'a', `--rev=${given}`)).rejects.toThrow('has been compacted');
    expect(await ask(member, 'member', 'list')).toContain(`, ${member.peerUrl},`);
  }
});

it('a log on another disk is replaced too, owner and mode stay, and no member starts halfway', async () => {
  await using holder = await MemberProcess.prepare();
  const wal = join(holder.folder, 'log');
  await using member = await MemberProcess.single({ flags: [`--wal-dir=${wal}`] });
  const [file, directory] = [join(member.folder, 'snapshot.db'), join(member.dataDir, 'member')];
  await ask(member, 'put', 'a', 'saved');
  await ask(member, 'snapshot', 'save', file);
  await revisionAfterPut(member);
  await member.stop();
  if (process.geteuid?.() === 0) chownSync(directory, 1234, 5678);
  chmodSync(directory, 0o750);
  const { uid, gid, mode } = statSync(directory);
  const restore = () => run('snapshot', 'restore', file, ...inPlace(member), `--wal-dir=${wal}/`);
  await restore();
  for (const path of [directory, wal]) expect(statSync(path)).toMatchObject({ uid, gid, mode });
  expect(statSync(join(directory, 'snap/db'))).toMatchObject({ uid, gid, mode: 0o100600 });
  expect(readdirSync(holder.folder)).toContain('log.before-restore-1');
  await restart([member]);
  expect(await ask(member, 'get', 'a')).toBe('a\nsaved\n');

  await member.stop();
  for (const path of [directory, wal]) rmSync(path, { recursive: true });
  writeFileSync(join(member.dataDir, 'restore-unfinished'), '');
  await expect(restart([member])).rejects.toThrow('has not finished');
  await restore();
  await restart([member]);
  expect(await ask(member, 'get', 'a')).toBe('a\nsaved\n');
});
