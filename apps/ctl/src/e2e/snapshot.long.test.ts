import { mkdirSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { EtcdClient } from '@quorate/client';
import { createConnection, currentEndpoint } from '@quorate/client/raw';
import { findRealEtcd, realEtcdProgram } from '@quorate/real-etcd';
import { expect, it } from 'vitest';
import { stopAndChange } from '../../../../tools/e2e/src/damage/stop-and-change.ts';
import { gaugeOf } from '../../../../tools/e2e/src/metrics/scrape.ts';
import { PeerNetwork } from '../../../../tools/e2e/src/network/peer-network.ts';
import { startProxy } from '../../../../tools/e2e/src/process/start-proxy.ts';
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
    save([lost.endpoint], 'stale.db --command-timeout 1s'),
    runTool('ours', 'etcdctl', ['--endpoints', lost.endpoint, 'snapshot', 'save', `${folder}/stale.db`]),
    save(aliases, 'stale.db --command-timeout 1s'),
    save([lost.endpoint], '{time}.db --keep 1 --command-timeout 1s'),
    save([lost.endpoint], 'room-{time}.db --make-room --command-timeout 1s'),
  ]);
  for (const { code, stdout, stderr } of refusals) {
    expect([code, `${stdout}`, stderr]).toEqual([5, '', expect.stringContaining('add --allow-stale')]);
  }
  expect(await save([lost.endpoint], '{time}.db --keep 1 --allow-stale')).toMatchObject({ code: 128 });
  expect(await save(aliases, 'stale.db --allow-stale')).toMatchObject({ code: 128 });
  expect(readdirSync(folder)).toEqual(good);
  expect(await save([lost.endpoint], 'stale.db --allow-stale')).toMatchObject({ code: 0 });
  expect(await revisionOf('stale.db')).toBeLessThan(2);

  await using client = new EtcdClient({ endpoints: lost.endpoint, callTimeoutMs: 1000 });
  await expect(client.maintenance.snapshot().next()).rejects.toThrow('pass allowStale');
  expect(await client.maintenance.snapshot({ allowStale: true }).next()).toMatchObject({ done: false });
});

it('says why it cannot connect if the flags for TLS are forgotten', async () => {
  await using member = await MemberProcess.single({ scheme: 'https', flags: ['--auto-tls'] });
  const lines = [member.endpoint, member.endpoint.replace('https://', '')].flatMap((endpoint) =>
    ['', ' --allow-stale'].map((flag) => `--endpoints ${endpoint} snapshot save ${member.folder}/db${flag}`),
  );
  for (const { code, stderr } of await Promise.all(lines.map(ctl))) {
    expect([code, stderr]).toEqual([5, expect.stringMatching(/--cacert|TLS/)]);
  }
});

it('a proxy takes the snapshot from a member that is up to date', async () => {
  await using network = new PeerNetwork();
  await using cluster = await Cluster.start([{}, {}, {}], network);
  const [lost, other] = cluster.members as [MemberProcess, MemberProcess];
  await using proxy = await startProxy('grpc-proxy', [`--endpoints=${lost.endpoint},${other.endpoint}`]);
  network.isolate([lost]);
  await expect.poll(async () => (await ctl(`--endpoints ${other.endpoint} put a 1`)).code).toBe(0);
  await expect.poll(() => gaugeOf(lost, 'etcd_server_has_leader')).toBe(0);
  const file = join(lost.folder, 'saved.db');
  // Without a check of its own, as etcd's `etcdctl` saves, the command would get each member in turn.
  for (const flag of [' --allow-stale', ' --allow-stale', '', '']) {
    expect(await ctl(`--endpoints ${proxy.endpoint} snapshot save ${file}${flag}`)).toMatchObject({ code: 0 });
    expect(JSON.parse((await ctl(`snapshot status ${file} -w json`)).stdout).revision).toBe(2);
  }
  await other.stop('SIGKILL');
  expect(await ctl(`--endpoints ${proxy.endpoint} snapshot save ${file} --allow-stale`)).toMatchObject({ code: 0 });
});

it('of several members, passes over one that is outvoted or that the alarm CORRUPT names', async () => {
  await using cluster = await Cluster.start([{}, {}, {}]);
  const [sound, odd, named] = cluster.members as [MemberProcess, MemberProcess, MemberProcess];
  await ctl(`--endpoints ${sound.endpoint} put k value`);
  await stopAndChange(odd);
  odd.restart();
  await odd.log.waitFor('its keys differ from those of', 120_000);
  const post = (path: string, body: object) =>
    fetch(`${named.endpoint}/v3/maintenance/${path}`, { method: 'POST', body: JSON.stringify(body) });
  const { header } = (await (await post('status', {})).json()) as { header: { member_id: string } };
  await post('alarm', { action: 'ACTIVATE', memberID: header.member_id, alarm: 'CORRUPT' });
  const chosenOf = async (...members: MemberProcess[]) => {
    const { transport, close } = createConnection({ endpoints: members.map(({ endpoint }) => endpoint) });
    return currentEndpoint(transport).finally(close);
  };
  for (let round = 0; round < 10; round++) expect(await chosenOf(odd, named, sound)).toBe(sound.endpoint);
  expect(await chosenOf(named)).toBe(named.endpoint);
});

for (const release of [undefined, '3.4', '3.5'] as const) {
  const title = `saves from ${release ? `etcd ${release}` : 'Quorate'} despite alarms, and without a quorum only on request`;
  it.runIf(release === undefined || 'path' in findRealEtcd('etcd', release))(title, async () => {
    const options = release && {
      kind: 'etcd' as const,
      program: [realEtcdProgram('etcd', release)],
      flags: ['--logger=zap'],
    };
    await using cluster = await Cluster.start([options ?? {}, options ?? {}]);
    const [member, other] = cluster.members as [MemberProcess, MemberProcess];
    const run = (line: string) => ctl(`--endpoints ${member.endpoint} ${line}`);
    const save = (rest: string) => run(`snapshot save ${member.folder}/saved.db ${rest}`);
    for (const line of ['user add root:pw', 'user grant-role root root', 'user add u:pw', 'auth enable'])
      await run(line);
    expect(await save('--user root:pw')).toMatchObject({ code: 0 });
    const denied = await save('--user u:pw');
    expect(denied.stderr).toContain('permission denied');
    expect(denied.stderr).not.toContain('--allow-stale');
    expect(await run('auth disable --user root:pw')).toMatchObject({ code: 0 });
    for (const alarm of ['NOSPACE', 'CORRUPT']) {
      const body = JSON.stringify({ action: 'ACTIVATE', memberID: '1', alarm });
      expect((await fetch(`${member.endpoint}/v3/maintenance/alarm`, { method: 'POST', body })).ok).toBe(true);
      expect(await save('--command-timeout 20s')).toMatchObject({ code: 0 });
    }
    await other.stop('SIGKILL');
    expect(await save('--command-timeout 1s')).toMatchObject({
      code: 5,
      stderr: expect.stringContaining('--allow-stale'),
    });
    expect(await save('--allow-stale')).toMatchObject({ code: 0 });
  });
}

it('keeps the snapshots of a learner, as long as it has a leader', async () => {
  await using voter = await MemberProcess.single();
  await using learner = await MemberProcess.prepare({ name: 'learner' });
  await ctl(`--endpoints ${voter.endpoint} member add learner --learner --peer-urls ${learner.peerUrl}`);
  learner.start([voter, learner], 'existing');
  await learner.ready();
  const saved = await ctl(`--endpoints ${learner.endpoint} snapshot save ${learner.folder}/{time}.db --keep 1`);
  expect(saved).toMatchObject({ code: 0, stderr: '' });
  await voter.stop('SIGKILL');
  const refused = await ctl(`--endpoints ${learner.endpoint} snapshot save ${learner.folder}/db --command-timeout 1s`);
  expect(refused).toMatchObject({ code: 5, stderr: expect.stringContaining('--allow-stale') });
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
