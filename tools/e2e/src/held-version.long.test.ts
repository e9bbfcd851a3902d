import { execFile, execFileSync } from 'node:child_process';
import { appendFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { findRealEtcd } from '@quorate/real-etcd';
import { describe, expect, it, vi } from 'vitest';
import { ClusterView } from './cluster/cluster-view.ts';
import { addMember, removeMember } from './cluster/membership.ts';
import { Etcdctl } from './etcdctl/etcdctl.ts';
import { Cluster } from './process/cluster.ts';
import { type MemberOptions, MemberProcess } from './process/member-process.ts';
import { inRepository } from './programs/repository.ts';
import type { ServerKind } from './programs/server-program.ts';

/** kubeadm's flags, and raft snapshots so frequent that a joining member gets one. */
const flags = [
  '--experimental-initial-corrupt-check=true',
  '--experimental-watch-progress-notify-interval=5s',
  '--snapshot-count=10',
  '--experimental-snapshot-catchup-entries=5',
  '--bcrypt-cost=4',
];
const patience = { timeout: 60_000 };
/** A trial starts twenty processes. That takes seconds, or minutes on a busy machine. */
const trialMsMax = 400_000;
const root = '--user=root:secret';

function etcdctl(members: readonly MemberProcess[], ...words: string[]): Promise<string> {
  return new Etcdctl('3.5', [members[0]?.endpoint ?? '']).output(words);
}

async function write(members: readonly MemberProcess[], prefix: string, count: number): Promise<void> {
  for (let at = 0; at < count; at++) {
    const body = JSON.stringify({ key: btoa(`${prefix}${at}`), value: btoa(`value ${at}`) });
    const url = `${members[at % members.length]?.endpoint}/v3/kv/put`;
    expect((await fetch(url, { method: 'POST', body, headers: { connection: 'close' } })).status).toBe(200);
  }
}

/** Replaces the program of one member after the other, and changes nothing else. */
async function switchTo(kind: ServerKind, members: readonly MemberProcess[], signal: NodeJS.Signals = 'SIGTERM') {
  for (const member of members) {
    await member.bounce(signal, kind);
  }
}

/** Starts etcd with a configuration file and nothing else. */
function startFromFile(member: MemberProcess, members: readonly MemberProcess[]): void {
  const settings = {
    name: member.name,
    'data-dir': member.dataDir,
    'listen-client-urls': member.endpoint,
    'advertise-client-urls': member.endpoint,
    'listen-peer-urls': member.peerUrl,
    'initial-advertise-peer-urls': member.peerUrl,
    'initial-cluster': members.map(({ name, peerUrl }) => `${name}=${peerUrl}`).join(','),
  };
  const lines = Object.entries(settings).map(([key, value]) => `${key}: ${value}\n`);
  writeFileSync(fileOf(member), lines.join(''));
  member.startWithOnly([`--config-file=${fileOf(member)}`]);
}

const fileOf = ({ folder }: MemberProcess) => join(folder, 'etcd.yml');

function doctor({ endpoint }: MemberProcess): Promise<string> {
  const words = ['doctor', `--endpoints=${endpoint}`, '--command-timeout=30s'];
  return new Promise((resolve) => execFile(inRepository('bin/quoratectl'), words, (_, stdout) => resolve(stdout)));
}

async function versionsOf({ endpoint }: MemberProcess): Promise<unknown> {
  return (await fetch(`${endpoint}/version`, { headers: { connection: 'close' } })).json();
}

/** Everything that clients have stored, as one member serves it. */
async function contentOf(member: MemberProcess): Promise<unknown> {
  const ask = (...words: string[]) => etcdctl([member], root, ...words);
  const { header, kvs } = JSON.parse(await ask('get', '--prefix', '', '-w', 'json'));
  const leases = (await ask('lease', 'list')).split('\n').sort();
  return [header.revision, kvs, leases, await ask('user', 'get', 'app', '--detail'), await ask('auth', 'status')];
}

async function useEverything(members: readonly MemberProcess[]): Promise<void> {
  const run = (...words: string[]) => etcdctl(members, ...words);
  const [kept = '', revoked = ''] = [await run('lease', 'grant', '3600'), await run('lease', 'grant', '3600')].map(
    (line) => line.split(' ')[1],
  );
  await run('put', 'kept', 'leased', `--lease=${kept}`);
  await run('put', 'revoked', 'leased', `--lease=${revoked}`);
  await run('lease', 'revoke', revoked);
  await write(members, 'ours', 25);
  const { header } = JSON.parse(await run('del', '--prefix', 'ours1', '-w', 'json'));
  await run('compact', '--physical', `${header.revision}`);
  for (const member of members) await etcdctl([member], 'defrag');
  await write(members, 'later', 3);
}

async function enableAuth(members: readonly MemberProcess[]): Promise<void> {
  for (const command of [
    'user add root:secret',
    'user grant-role root root',
    'user add app:password',
    'role add reader',
    'role grant-permission reader --prefix read ours',
    'user grant-role app reader',
    'auth enable',
    `${root} put guarded value`,
  ]) {
    await etcdctl(members, ...command.split(' '));
  }
}

for (const release of ['3.5', '3.6'] as const) {
  const etcd = findRealEtcd('etcd', release);
  const program = ['path' in etcd ? etcd.path : ''];
  const options: MemberOptions = { kind: 'etcd', program, flags };
  const held = { etcdserver: '3.7.1', etcdcluster: `${release}.0`, storage: release === '3.5' ? 'unknown' : '3.6.0' };

  /** The leader checks the versions when its term begins, so a write later the hold has been put to the test. */
  async function expectHeld(members: readonly MemberProcess[]): Promise<void> {
    await write(members, 'check', 3);
    // etcd 3.6 may have left before it recorded its storage version.
    for (const member of members)
      await vi.waitFor(async () => expect(await versionsOf(member)).toEqual(held), patience);
  }

  async function startEtcd(size: number): Promise<Cluster> {
    const cluster = await Cluster.start(Array.from({ length: size }, () => options));
    await versionDecided(cluster.members);
    return cluster;
  }

  async function versionDecided(members: readonly MemberProcess[]): Promise<void> {
    for (const member of members) {
      await vi.waitFor(
        async () => expect(await versionsOf(member)).toMatchObject({ etcdcluster: held.etcdcluster }),
        patience,
      );
    }
  }

  describe.runIf('path' in etcd).concurrent(`without any setting, etcd ${release} takes over again`, () => {
    it.each([1, 3])(
      'from %i members that did everything, and from their restored snapshot',
      { timeout: trialMsMax },
      async (size) => {
        await using cluster = await startEtcd(size);
        await using joiner = await MemberProcess.prepare({ name: 'joiner', flags });
        await using restored = await MemberProcess.prepare({ name: 'restored', flags });
        for (const member of [joiner, restored]) member.runAs('etcd', program);
        let { members } = cluster;
        await write(members, 'etcd', 15);
        await switchTo('quorate', members);
        await useEverything(members);
        await expectHeld(members);
        if (size > 1) {
          using view = new ClusterView();
          await addMember(members, joiner);
          await joiner.log.waitFor('applied snapshot', patience.timeout);
          await view.moveLeader([...members, joiner], joiner);
          const [leaving = joiner, ...staying] = members;
          members = [...staying, joiner];
          await removeMember(members, leaving);
        }
        await switchTo('quorate', members.slice(-1), 'SIGKILL');
        await expectHeld(members);
        await enableAuth(members);
        const snapshot = join(restored.folder, 'snapshot.db');
        await etcdctl(members, root, 'snapshot', 'save', snapshot);
        const content = await contentOf(members[0] ?? joiner);
        for (const member of members) member.assertCleanLog();

        // After a kill, etcd has to apply the end of our log too.
        await switchTo('etcd', members, 'SIGKILL');
        for (const member of members) expect(await contentOf(member)).toEqual(content);
        await etcdctl(members, root, 'put', 'etcd', 'again');
        expect(await etcdctl(members, '--user=app:password', 'get', 'ours0')).toBe('ours0\nvalue 0\n');
        expect(await etcdctl(members, root, 'alarm', 'list')).toBe('');

        const restore = ['snapshot', 'restore', snapshot, '--bump-revision=0', ...restored.restoreFlags()];
        execFileSync(inRepository('bin/quoratectl'), restore, { stdio: 'pipe' });
        restored.start([restored]);
        await restored.ready();
        expect(await contentOf(restored)).toEqual(content);
        await vi.waitFor(async () => expect(await versionsOf(restored)).toEqual(held), patience);
        await switchTo('etcd', [restored]);
        expect(await contentOf(restored)).toEqual(content);
      },
    );

    if (release !== '3.5' && process.env.QUORATE_CASES !== 'many') return;
    it('from members with a configuration file, until the trial is ended', { timeout: trialMsMax }, async () => {
      await using first = await MemberProcess.prepare({ ...options, name: 'm1' });
      await using second = await MemberProcess.prepare({ ...options, name: 'm2' });
      await using third = await MemberProcess.prepare({ ...options, name: 'm3' });
      const members = [first, second, third];
      for (const member of members) startFromFile(member, members);
      await versionDecided(members);
      await switchTo('quorate', members);
      await third.stop();
      rmSync(join(third.dataDir, 'member/snap/db'));
      await switchTo('quorate', [third]);
      using view = new ClusterView();
      for (const leader of [first, third]) await view.moveLeader(members, leader);
      await expectHeld(members);
      expect(await doctor(first)).toContain(`version is ${release}. The way back to etcd ${release} is open.`);
      await switchTo('etcd', members);
      expect(await etcdctl([third], 'get', 'check2')).toBe('check2\nvalue 2\n');

      for (const member of members) appendFileSync(fileOf(member), 'hold-cluster-version: false\n');
      await switchTo('quorate', [first]);
      await vi.waitFor(async () => expect(await doctor(first)).toContain('WARNING: No member holds'), patience);
      await switchTo('quorate', [second, third]);
      await first.log.waitFor('"new-storage-version":"3.7.0"', patience.timeout);
      expect(await doctor(first)).toContain('The way back to an etcd older than 3.7 is closed.');
    });
  });

  if (release !== '3.5') continue;
  it.runIf('path' in etcd)(`one member holds ${release} against the leader, until it is told not to`, async () => {
    await using cluster = await startEtcd(3);
    using view = new ClusterView();
    const { members } = cluster;
    const [holder, leader, other] = members as [MemberProcess, MemberProcess, MemberProcess];
    for (const member of [leader, other]) member.setEnvironment('ETCD_HOLD_CLUSTER_VERSION', 'false');
    await switchTo('quorate', members);
    await view.moveLeader(members, other);
    await view.moveLeader(members, leader);
    await expectHeld(members);
    holder.setEnvironment('ETCD_HOLD_CLUSTER_VERSION', 'false');
    await switchTo('quorate', [holder]);
    await holder.log.waitFor('"new-storage-version":"3.7.0"', 60_000);
    holder.setEnvironment('ETCD_HOLD_CLUSTER_VERSION', 'true');
    await switchTo('quorate', [holder]);
    await holder.log.waitFor('an older etcd cannot start on this data', 60_000);
  });
}
