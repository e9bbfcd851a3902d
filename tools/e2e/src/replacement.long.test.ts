import { execFile } from 'node:child_process';
import { existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { findRealEtcd } from '@quorate/real-etcd';
import { describe, expect, it, vi } from 'vitest';
import { Authority, clientCertificates, secured } from './cluster/certificates.ts';
import { ClusterView } from './cluster/cluster-view.ts';
import { WriteLoad } from './load/write-load.ts';
import { Cluster } from './process/cluster.ts';
import { type MemberOptions, MemberProcess } from './process/member-process.ts';
import { inRepository } from './programs/repository.ts';

type Three = readonly [MemberProcess, MemberProcess, MemberProcess];

const etcd = findRealEtcd('etcd', '3.7');
const patience = { timeout: 120_000, interval: 250 };

async function quoratectl({ endpoint }: MemberProcess, ...words: string[]): Promise<string> {
  const flags = [`--endpoints=${endpoint}`, '--dial-timeout=10s', '--command-timeout=10s'];
  return (await promisify(execFile)(inRepository('bin/quoratectl'), [...flags, ...words])).stdout;
}

const idOf = async (view: ClusterView, member: MemberProcess) => (await view.status(member)).header?.memberId;

async function lose(member: MemberProcess): Promise<void> {
  await member.stop('SIGKILL');
  await member.wipe();
}

/** Waits until a member that is starting has a vote, and returns its id. */
async function votes(view: ClusterView, member: MemberProcess): Promise<bigint | undefined> {
  await member.ready();
  return vi.waitFor(async () => {
    const { isLearner, header } = await view.status(member);
    if (isLearner) throw new Error(`${member.name} is still a learner`);
    return header?.memberId;
  }, patience);
}

describe('with --auto-replace and mutual TLS', { timeout: 300_000 }, () => {
  it('a leader that lost its disk and a member with a damaged log come back, and no write is lost', async () => {
    using authority = new Authority();
    const certificates = clientCertificates(authority.issue('client'));
    const options = secured(authority, '--auto-replace');
    await using cluster = await Cluster.start([options, options, options]);
    using view = new ClusterView(certificates);
    const { member: empty } = await view.leader(cluster.members);
    const [damaged, staying] = cluster.members.filter((each) => each !== empty) as [MemberProcess, MemberProcess];
    const oldIds = [await idOf(view, empty), await idOf(view, damaged)];
    await using load = new WriteLoad({ endpoints: cluster.endpoints, perSecond: 100, certificates });
    await load.more(100);

    await lose(empty);
    empty.restart();
    await empty.log.waitFor('was replaced by', patience.timeout);
    await empty.stop('SIGKILL');
    empty.restart();
    expect(oldIds).not.toContain(await votes(view, empty));

    await damaged.stop('SIGKILL');
    const wal = join(damaged.dataDir, 'member/wal');
    const segment = readdirSync(wal).find((name) => name.endsWith('.wal')) ?? '';
    const bytes = readFileSync(join(wal, segment)).fill('damage', 2000, 2100);
    writeFileSync(join(wal, segment), bytes);
    damaged.restart();
    expect(oldIds).not.toContain(await votes(view, damaged));
    const kept = join(damaged.dataDir, 'member.damaged-1/wal', segment);
    expect(readFileSync(kept).equals(bytes)).toBe(true);

    // The two successors are a quorum.
    await staying.stop('SIGKILL');
    await load.more(50);
    await load.stop();
    await view.expectNothingLost(load, [empty, damaged]);
    cluster.assertCleanLogs();
  });

  it('nobody is removed for a disk that may be unmounted, or on the word of another certificate', async () => {
    using authority = new Authority();
    const options = secured(authority, '--auto-replace', '--peer-skip-client-san-verification');
    await using cluster = await Cluster.start([options, options, options]);
    const [lost, ...others] = cluster.members as Three;
    await lose(lost);
    const { cert, key } = authority.issue('another', 'DNS:another.example');
    lost.restart('quorate', [`--peer-client-cert-file=${cert}`, `--peer-client-key-file=${key}`]);
    expect(await lost.ended()).toMatchObject({ code: 1 });
    expect(lost.log.tail()).toContain('its peer certificate is neither valid for');

    await lost.wipe();
    rmSync(join(lost.folder, '.data.quorate'));
    lost.restart();
    expect(await lost.ended()).toMatchObject({ code: 1 });
    expect(lost.log.tail()).toContain(`nothing shows that the disk for ${lost.dataDir} is mounted`);
    expect(existsSync(lost.dataDir)).toBe(false);
    for (const other of others) expect(other.log.raw.join()).not.toContain('removed member');
  });

  it.runIf('path' in etcd)('a member comes back under a leader that runs etcd', async () => {
    using authority = new Authority();
    const certificates = clientCertificates(authority.issue('client'));
    const ours = secured(authority, '--auto-replace');
    const theirs: MemberOptions = { ...secured(authority), kind: 'etcd', program: 'path' in etcd ? [etcd.path] : [] };
    await using cluster = await Cluster.start([theirs, ours, ours]);
    const [leader, , lost] = cluster.members as Three;
    using view = new ClusterView(certificates);
    await view.moveLeader(cluster.members, leader);
    await using load = new WriteLoad({ endpoints: [leader.endpoint], perSecond: 100, certificates });
    await load.more(50);
    const oldId = await idOf(view, lost);
    await lose(lost);
    lost.restart();
    expect(await votes(view, lost)).not.toBe(oldId);
    await load.stop();
    await view.expectNothingLost(load, cluster.members);
  });
});

describe('quoratectl', { timeout: 300_000 }, () => {
  it('member replace lets a member start empty with its usual flags', async () => {
    // Without TLS, the flag is not enough.
    await using cluster = await Cluster.start([{ flags: ['--auto-replace'] }, { flags: ['--auto-replace'] }, {}]);
    const [asked, , lost] = cluster.members as Three;
    using view = new ClusterView();
    await expect(quoratectl(asked, 'member', 'replace', 'm3')).rejects.toThrow('member m3 is running: stop it first');
    await expect(quoratectl(asked, 'member', 'replace', 'm9')).rejects.toThrow('the cluster has no member m9');
    await lose(lost);
    lost.restart('quorate', ['--auto-replace']);
    await lost.ended();
    expect(lost.log.tail()).toMatch(/cannot replace itself.*quoratectl member replace/);
    await lost.wipe();

    const [, id] = /learner (\w+)\./.exec(await quoratectl(asked, 'member', 'replace', 'm3')) ?? [];
    expect(await quoratectl(asked, 'member', 'replace', 'm3')).toContain(`is waiting to start as the learner ${id}`);
    lost.restart();
    expect((await votes(view, lost))?.toString(16)).toBe(id);

    // Half of a replacement.
    await lose(lost);
    await quoratectl(asked, 'member', 'remove', `${id}`);
    lost.restart();
    await expect(lost.ready()).rejects.toThrow('this member was removed from the running cluster');
    const added = await quoratectl(asked, 'member', 'replace', 'm3', `--peer-urls=${lost.peerUrl}`);
    expect(added).toContain('nothing was removed');
    lost.restart();
    await lost.ready();
  });

  it('the files of a removed member are set aside once a new one has its URL, even without a quorum', async () => {
    const options = { flags: ['--auto-replace'] };
    await using cluster = await Cluster.start([options, options]);
    const [staying, returning] = cluster.members as Three;
    using view = new ClusterView();
    const change = (...words: string[]) => vi.waitFor(() => quoratectl(staying, 'member', ...words), patience);
    const oldId = await idOf(view, returning);
    await change('remove', `${oldId?.toString(16)}`);
    expect(await returning.ended()).toMatchObject({ code: 0 });
    returning.restart();
    expect(await returning.ended()).toMatchObject({ code: 0 });
    expect(readdirSync(returning.dataDir)).not.toContain('member.damaged-1');

    await vi.waitFor(() => quoratectl(staying, 'put', 'after', 'removal'), patience);
    await change('add', returning.name, `--peer-urls=${returning.peerUrl}`);
    returning.start(cluster.members, 'existing');
    expect(await votes(view, returning)).not.toBe(oldId);
    expect(await quoratectl(returning, 'get', 'after')).toBe('after\nremoval\n');
    expect(readdirSync(returning.dataDir)).toContain('member.damaged-1');
  });

  it('the first member of a cluster that grew does not found another one', async () => {
    await using first = await MemberProcess.single({ flags: ['--auto-replace'] });
    await using second = await MemberProcess.prepare({ name: 'm2' });
    await quoratectl(first, 'member', 'add', 'm2', '--learner', `--peer-urls=${second.peerUrl}`);
    await vi.waitFor(() => {
      expect(readFileSync(join(first.folder, '.data.quorate'), 'utf8')).toContain(second.peerUrl);
    }, patience);
    await lose(first);
    first.restart();
    await first.log.waitFor('this member has no usable data, and waits', patience.timeout);
    expect(first.log.tail()).toContain(`no response from ${second.peerUrl}`);
  });

  it('member add --learner --promote gives a vote to that learner only', async () => {
    const flags = ['--max-learners=2'];
    await using first = await MemberProcess.single({ flags });
    await using plain = await MemberProcess.prepare({ name: 'm2', flags });
    await using promoted = await MemberProcess.prepare({ name: 'm3', flags });
    using view = new ClusterView();
    await quoratectl(first, 'member', 'add', 'm2', '--learner', `--peer-urls=${plain.peerUrl}`);
    plain.start([first, plain], 'existing');
    await plain.ready();
    await quoratectl(first, 'member', 'add', 'm3', '--learner', '--promote', `--peer-urls=${promoted.peerUrl}`);
    promoted.start([first, plain, promoted], 'existing');
    await votes(view, promoted);
    expect((await view.status(plain)).isLearner).toBe(true);
  });

  it.runIf('path' in etcd)('member replace uses the calls of etcd where that is the server', async () => {
    const theirs: MemberOptions = { kind: 'etcd', program: 'path' in etcd ? [etcd.path] : [] };
    await using cluster = await Cluster.start([theirs, theirs, {}]);
    const [asked, , lost] = cluster.members as Three;
    await expect(quoratectl(asked, 'member', 'replace', 'm3')).rejects.toThrow('member m3 is running: stop it first');
    await lose(lost);
    const [, id] = /member promote (\w+)/.exec(await quoratectl(asked, 'member', 'replace', 'm3')) ?? [];
    lost.restart();
    await lost.ready();
    await vi.waitFor(() => quoratectl(asked, 'member', 'promote', `${id}`), patience);
  });
});
