import { execFile } from 'node:child_process';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { Etcdctl } from './etcdctl/etcdctl.ts';
import { MemberProcess } from './process/member-process.ts';
import { inRepository } from './programs/repository.ts';
import type { ServerKind } from './programs/server-program.ts';

type Three = readonly [MemberProcess, MemberProcess, MemberProcess];

/** Only the clock takes a revision this far. */
const clockedMin = 1e11;
const ask = ({ endpoint }: MemberProcess) => new Etcdctl('3.5', [endpoint]);
let folder: string;

const save = (member: MemberProcess, name: string) => ask(member).output(['snapshot', 'save', join(folder, name)]);

async function put(member: MemberProcess, value: string): Promise<number> {
  return ((await ask(member).json(['put', 'a', value])) as { header: { revision: number } }).header.revision;
}

/** Saves `plain` at revision 2, and `clocked` from a cluster that was restored from it. etcd 3.5 can start on both. */
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'quorate-raised-'));
  await using source = await MemberProcess.single({ kind: 'etcd' });
  await put(source, 'saved');
  await save(source, 'plain');
  await restore([source], 'plain');
  await serve([source], [source]);
  await save(source, 'clocked');
});

afterAll(() => rm(folder, { recursive: true, force: true }));

async function three(stack: AsyncDisposableStack, last: ServerKind = 'quorate'): Promise<Three> {
  const prepare = async (name: string, kind: ServerKind = 'quorate') =>
    stack.use(await MemberProcess.prepare({ name, kind }));
  return [await prepare('m1'), await prepare('m2'), await prepare('m3', last)];
}

/** Stops the members, and restores one after the other. */
async function restore(members: readonly MemberProcess[], snapshot: string, ...flags: string[]): Promise<void> {
  await Promise.all(members.filter(({ isRunning }) => isRunning).map((member) => member.stop('SIGKILL')));
  for (const member of members) {
    await member.wipe();
    const words = ['snapshot', 'restore', join(folder, snapshot), ...member.restoreFlags(members), ...flags];
    await promisify(execFile)(inRepository('bin/quoratectl'), words);
  }
}

async function serve(some: readonly MemberProcess[], all: readonly MemberProcess[]): Promise<void> {
  for (const member of some) member.start(all);
  await Promise.all(some.map((member) => member.ready()));
}

async function expectSameKeys(members: readonly MemberProcess[]): Promise<void> {
  const hashOf = async (member: MemberProcess) => {
    // A linearizable read, so that it has caught up.
    await ask(member).output(['get', 'a']);
    const [{ HashKV }] = (await ask(member).json(['endpoint', 'hashkv'])) as [
      { HashKV: { header: { revision: number }; hash: number; compact_revision: number } },
    ];
    return [HashKV.header.revision, HashKV.compact_revision, HashKV.hash];
  };
  const hashes = await Promise.all(members.map(hashOf));
  expect(hashes).toEqual(members.map(() => hashes[0]));
}

it('three restores agree, each later one lands above all that was given out, and a watcher is told', async () => {
  await using stack = new AsyncDisposableStack();
  const members = await three(stack);
  const [m1, m2, m3] = members;
  let highest = clockedMin;
  for (const snapshot of ['clocked', 'clocked', 'plain']) {
    await restore(members, snapshot);
    await serve([m1, m2], members);
    expect(await put(m2, 'first')).toBeGreaterThan(highest + 1);
    await serve([m3], members);
    const { stdout, stderr } = await ask(m3).run(['watch', 'a', `--rev=${highest + 1}`]);
    expect([stdout, stderr]).toEqual(['', expect.stringContaining('required revision has been compacted')]);
    highest = await put(m3, 'last');
    await expectSameKeys(members);
  }
  expect(m3.log.raw.join('\n')).not.toContain('applied snapshot');
});

it('a late member that runs etcd gets the database, and etcd starts on a log with the entry', async () => {
  await using stack = new AsyncDisposableStack();
  const members = await three(stack, 'etcd');
  const [m1, m2, etcd] = members;
  await restore(members, 'plain');
  await serve([m1, m2], members);
  const revision = await put(m1, 'before');
  expect(revision).toBeGreaterThan(clockedMin);
  await serve([etcd], members);
  expect(await put(etcd, 'after')).toBe(revision + 1);
  await expectSameKeys(members);
  for (const member of [m1, m2]) await member.bounce('SIGKILL', 'etcd');
  expect(await put(m1, 'under etcd')).toBe(revision + 2);
  await expectSameKeys(members);
});

it('beside etcd, a restore without a jump is refused, and the flag that the error names helps', async () => {
  await using stack = new AsyncDisposableStack();
  const members = await three(stack, 'etcd');
  const [ours, , etcd] = members;
  await restore(members, 'clocked');
  for (const member of [etcd, ours]) member.start(members);
  await expect(ours.ready()).rejects.toThrow('ended (1) before it was ready');
  const flags = /each of them again with (--bump-revision 1000000000)/.exec(ours.log.raw.join('\n'))?.[1] ?? '';
  await restore(members, 'clocked', ...flags.split(' '));
  await serve([etcd, ours], members);
  await put(ours, 'after');
  await expectSameKeys([etcd, ours]);
});

it('a forced start from a survivor that was behind tells a watcher, and etcd starts on it and joins it', async () => {
  await using stack = new AsyncDisposableStack();
  const source = stack.use(await MemberProcess.prepare({ name: 'm1', kind: 'etcd' }));
  const [, m2, m3] = await three(stack, 'etcd');
  const members = [source, m2, m3];
  // etcd founds it, so that it can go back to etcd.
  await serve(members, members);
  // If a founder was late, the cluster has no version of its own until the leader looks again.
  await m2.log.waitFor('holding the cluster version', 30_000);
  await put(m2, 'kept');
  await m2.stop('SIGKILL');
  const lost = await vi.waitFor(() => put(source, 'lost'), { timeout: 30_000 });
  await Promise.all([source, m3].map((member) => member.stop('SIGKILL')));
  m2.restart('quorate', ['--force-new-cluster']);
  await m2.ready();
  const revision = await put(m2, 'forced');
  expect(revision).toBeGreaterThan(clockedMin);
  const { stderr } = await ask(m2).run(['watch', 'a', `--rev=${lost + 1}`]);
  expect(stderr).toContain('required revision has been compacted');
  await m3.wipe();
  await m2.bounce('SIGKILL', 'etcd');
  await ask(m2).output(['member', 'add', m3.name, `--peer-urls=${m3.peerUrl}`]);
  m3.start([m2, m3], 'existing');
  await m3.ready();
  expect(await put(m3, 'joined')).toBe(revision + 1);
  await expectSameKeys([m2, m3]);
});
