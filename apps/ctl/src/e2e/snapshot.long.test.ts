import { mkdirSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { PeerNetwork } from '../../../../tools/e2e/src/network/peer-network.ts';
import { Cluster, MemberProcess } from './harness.ts';
import { runTool } from './run-tool.ts';

async function ctl(line: string) {
  const { code, stdout, stderr } = await runTool('ours', 'quoratectl', line.split(' '));
  return { code, stdout: stdout.toString(), stderr };
}

it('saves from a member that is up to date, and deletes nothing for the snapshot of one that is cut off', async () => {
  await using network = new PeerNetwork();
  await using cluster = await Cluster.start([{}, {}, {}], network);
  const [lost, other] = cluster.members as [MemberProcess, MemberProcess];
  const folder = join(lost.folder, 'saved');
  mkdirSync(folder);
  const save = (endpoints: readonly string[], rest: string) =>
    ctl(`--endpoints ${endpoints} snapshot save ${folder}/${rest}`);
  const revisionOf = async (file: string) =>
    JSON.parse((await ctl(`snapshot status ${folder}/${file} -w json`)).stdout).revision;
  network.isolate([lost]);
  await expect.poll(async () => (await ctl(`--endpoints ${other.endpoint} put a 1`)).code).toBe(0);

  // Whichever endpoint the client would pick, it is nearly always the member that is cut off.
  const aliases = [lost.endpoint, lost.endpoint.replace('127.0.0.1', 'localhost')];
  for (let round = 0; round < 3; round++) {
    expect(await save([...aliases, other.endpoint], '{time}.db --keep 1')).toMatchObject({ code: 0 });
    expect(await revisionOf(readdirSync(folder).join())).toBeGreaterThan(1);
  }

  const good = readdirSync(folder);
  const refusals = await Promise.all([
    save(aliases, 'stale.db --command-timeout 1s'),
    save([lost.endpoint], '{time}.db --keep 1 --command-timeout 1s'),
    save([lost.endpoint], 'room-{time}.db --make-room --command-timeout 1s'),
  ]);
  for (const refusal of refusals) expect(refusal).toMatchObject({ code: 5, stdout: '' });
  expect(readdirSync(folder)).toEqual(good);
  expect(await save([lost.endpoint], 'stale.db')).toMatchObject({ code: 0 });
  expect(await revisionOf('stale.db')).toBeLessThan(2);
});

it('keeps the snapshots of a learner', async () => {
  await using voter = await MemberProcess.single();
  await using learner = await MemberProcess.prepare({ name: 'learner' });
  await ctl(`--endpoints ${voter.endpoint} member add learner --learner --peer-urls ${learner.peerUrl}`);
  learner.start([voter, learner], 'existing');
  await learner.ready();
  const saved = await ctl(`--endpoints ${learner.endpoint} snapshot save ${learner.folder}/{time}.db --keep 1`);
  expect(saved).toMatchObject({ code: 0, stderr: '' });
});

it('restores --if-missing into an empty --wal-dir, once', async () => {
  await using source = await MemberProcess.single();
  const [file, wal] = [join(source.folder, 'saved.db'), join(source.folder, 'log')];
  await ctl(`--endpoints ${source.endpoint} put a 1`);
  await ctl(`--endpoints ${source.endpoint} snapshot save ${file}`);
  mkdirSync(wal);
  await using member = await MemberProcess.prepare({ flags: [`--wal-dir=${wal}`] });
  const identity = `--name ${member.name} --initial-cluster ${member.name}=${member.peerUrl} --initial-advertise-peer-urls ${member.peerUrl}`;
  const restore = (log: string) =>
    ctl(`snapshot restore ${file} --if-missing --data-dir ${member.dataDir} --wal-dir ${log} ${identity}`);
  expect(await restore(wal)).toMatchObject({ code: 0 });
  expect(await restore(wal)).toMatchObject({ code: 0, stderr: expect.stringContaining('nothing was restored') });
  // The disk with the log is not mounted.
  mkdirSync(`${wal}-empty`);
  expect(await restore(`${wal}-empty`)).toMatchObject({ code: 1, stderr: expect.stringContaining('not empty') });
  member.start([member]);
  await member.ready();
  expect((await ctl(`--endpoints ${member.endpoint} get a`)).stdout).toBe('a\n1\n');
});
