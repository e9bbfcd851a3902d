import { execFile } from 'node:child_process';
import { cpSync, renameSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { it } from 'vitest';
import { Etcdctl } from './etcdctl/etcdctl.ts';
import { Cluster } from './process/cluster.ts';
import { MemberProcess } from './process/member-process.ts';
import { inRepository } from './programs/repository.ts';

const patience = { timeout: 60_000, interval: 250 };
const etcdctl = ({ endpoint }: MemberProcess, ...words: string[]) => new Etcdctl('3.5', [endpoint]).output(words);

function quoratectl(...words: string[]): Promise<string> {
  return new Promise((resolve) => execFile(inRepository('bin/quoratectl'), words, (_, stdout) => resolve(stdout)));
}

/** A cluster of two that has grown as kubeadm's does: the first member's `--initial-cluster` names only itself. */
async function grown() {
  const members = new AsyncDisposableStack();
  const first = members.use(await MemberProcess.single({ flags: ['--snapshot-count=5'] }));
  const other = members.use(await MemberProcess.prepare({ name: 'm2' }));
  await etcdctl(first, 'member', 'add', other.name, `--peer-urls=${other.peerUrl}`);
  other.start([first, other], 'existing');
  await other.ready();
  await etcdctl(other, 'put', 'k', 'old');
  return { first, other, [Symbol.asyncDispose]: () => members.disposeAsync() };
}

const restart = (member: MemberProcess, ...flags: string[]) => member.bounce('SIGTERM', member.kind, flags);

/** Resolves when the former peer has called for a second, ten times or so. */
async function calledBy(first: MemberProcess, other: MemberProcess): Promise<void> {
  const from = first.log.raw.length;
  other.restart();
  await first.log.waitFor('rejected a request of a peer', patience.timeout, from);
  await sleep(1000);
}

it.concurrent('a founder that has applied only its own entry so far does not take itself for alone', async ({
  expect,
}) => {
  await using one = await MemberProcess.prepare();
  await using other = await MemberProcess.prepare({ name: 'm2' });
  const both = [one, other];
  // The ids decide whose entry is the first.
  for (const slow of both) {
    for (const member of both) {
      member.setEnvironment('GOFAIL_FAILPOINTS', member === slow ? 'beforeApplyOneConfChange=sleep("1500ms")' : '');
      member.start(both);
    }
    await Promise.all(both.map((member) => member.ready()));
    expect(await etcdctl(slow, 'put', 'k', 'v')).toBe('OK\n');
    await Promise.all(both.map((member) => member.stop('SIGKILL').then(() => member.wipe())));
  }
});

it.concurrent('the only member does not give out the revisions again that a copy of its files lacks', async ({
  expect,
}) => {
  await using only = await MemberProcess.single();
  const put = async (value: string) => JSON.parse(await etcdctl(only, 'put', 'k', value, '-wjson')).header.revision;
  const [copy, synced] = [join(only.folder, 'copy'), 'member/wal/synced.tmp'];
  await put('copied');
  await only.stop();
  cpSync(only.dataDir, copy, { recursive: true });
  only.restart();
  await only.ready();
  const lost = await put('v'.repeat(5000));
  await only.stop();
  cpSync(join(only.dataDir, synced), join(copy, synced));
  await only.wipe();
  renameSync(copy, only.dataDir);
  for (const _ of ['first', 'second']) {
    only.restart();
    await expect(only.ready()).rejects.toThrow('is a copy that lacks later writes');
  }
  only.restart(only.kind, ['--force-new-cluster']);
  await only.ready();
  expect(await put('after')).toBeGreaterThan(lost);
});

it.concurrent('a forced member does not start again beside those that it left behind', async ({ expect }) => {
  await using cluster = await Cluster.start([{}, {}, {}]);
  const [forced, ...others] = cluster.members as [MemberProcess, MemberProcess, MemberProcess];
  const force = ['--force-new-cluster'];
  await Promise.all(cluster.members.map((member) => member.stop('SIGKILL')));
  forced.restart(forced.kind, force);
  await forced.ready();
  await etcdctl(forced, 'put', 'k', 'forced');
  await forced.stop();
  for (const other of others) other.restart();
  await Promise.all(others.map((other) => other.ready()));
  for (const flags of [[], force]) {
    forced.restart(forced.kind, flags);
    await expect(forced.ready()).rejects.toThrow('has a quorum without');
  }
  await Promise.all(others.map((other) => other.stop()));
  forced.restart();
  await forced.ready();
  expect(await etcdctl(forced, 'get', 'k', '--print-value-only')).toBe('forced\n');
});

it.concurrent('a flag that was left in place does not force a restored member out of its cluster', async ({
  expect,
}) => {
  await using pair = await grown();
  const { first } = pair;
  const file = join(first.folder, 'snapshot.db');
  await etcdctl(first, 'snapshot', 'save', file);
  await first.stop();
  await quoratectl('snapshot', 'restore', file, '--member=m1', `--data-dir=${first.dataDir}`);
  first.restart(first.kind, ['--force-new-cluster']);
  await expect(first.ready()).rejects.toThrow('was just restored with others');
});

it.concurrent('of two restores, the one that starts later has the later revisions', async ({ expect }) => {
  await using only = await MemberProcess.single();
  const file = join(only.folder, 'snapshot.db');
  await etcdctl(only, 'snapshot', 'save', file);
  const directories = ['earlier', 'later'].map((name) => join(only.folder, name));
  for (const each of directories) await quoratectl('snapshot', 'restore', file, ...only.restoreFlags([only], each));
  const revisions: number[] = [];
  for (const each of directories.toReversed()) {
    await restart(only, `--data-dir=${each}`);
    revisions.push(JSON.parse(await etcdctl(only, 'put', 'k', 'v', '-wjson')).header.revision);
  }
  expect(revisions[1]).toBeGreaterThan(revisions[0] as number);
});

it.concurrent('a founder that lost its disk stops when a former peer calls, until the operator decides', async ({
  expect,
}) => {
  await using cluster = await grown();
  const { first, other } = cluster;
  await Promise.all([first.stop(), other.stop()]);
  await first.wipe();
  await restart(first);
  // Its log no longer begins at the first entry after this restart.
  for (let at = 0; at < 10; at++) await etcdctl(first, 'put', 'k', 'new');
  await restart(first);
  other.restart();
  for (const isRestart of [false, true]) {
    if (isRestart) await other.stop().then(() => first.restart());
    expect(await first.ended()).toEqual({ code: 1, signal: null });
    expect(first.log.parsed().at(-1)?.error).toMatch(new RegExp(`founded a second cluster .*${other.peerUrl}`));
  }
  await restart(first, '--force-new-cluster');
  await restart(first);
  await calledBy(first, other);
  expect(await etcdctl(first, 'get', 'k', '--print-value-only')).toBe('new\n');
});

it.concurrent.for(['--force-new-cluster', 'quoratectl', 'etcdctl'])(
  'an old member does not stop a cluster that was recovered with %s',
  async (way, { expect }) => {
    await using cluster = await grown();
    const { first, other } = cluster;
    const saved = join(first.folder, 'saved');
    await etcdctl(first, 'get', 'k');
    await etcdctl(first, 'snapshot', 'save', saved);
    await Promise.all([first.stop(), other.stop()]);
    if (way === '--force-new-cluster') await restart(first, way);
    else {
      await first.wipe();
      const words = ['snapshot', 'restore', saved, ...first.restoreFlags()];
      await (way === 'etcdctl' ? etcdctl(first, ...words) : quoratectl(...words));
    }
    await restart(first);
    first.assertCleanLog();
    await calledBy(first, other);
    expect(await etcdctl(first, 'get', 'k', '--print-value-only')).toBe('old\n');
  },
);

it.concurrent('doctor says how far the members agree, and finds an endpoint of another cluster', async ({ expect }) => {
  await using cluster = await grown();
  await using stranger = await MemberProcess.single();
  const doctor = (...members: MemberProcess[]) =>
    quoratectl('doctor', `--endpoints=${members.map(({ endpoint }) => endpoint)}`);
  await expect
    .poll(() => doctor(cluster.first, cluster.other), patience)
    .toContain('All members agree up to revision 2.');
  expect(await doctor(stranger, cluster.other)).toMatch(/CRITICAL: \S+ does not belong to the cluster of /);
});
