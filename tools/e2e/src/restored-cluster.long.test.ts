import { execFile } from 'node:child_process';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { realEtcdProgram } from '@quorate/real-etcd';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { ClusterView } from './cluster/cluster-view.ts';
import { change } from './cluster/membership.ts';
import { Etcdctl } from './etcdctl/etcdctl.ts';
import { MemberProcess } from './process/member-process.ts';
import { inRepository } from './programs/repository.ts';
import type { ServerKind } from './programs/server-program.ts';

const differ = 'restored from different data';
const ask = ({ endpoint }: MemberProcess) => new Etcdctl('3.5', [endpoint]);
const valueAt = async (member: MemberProcess) => (await ask(member).output(['get', 'a', '--print-value-only'])).trim();
let folder: string;

/** Saves `one` and `one-again` with `a=1`, in files that differ, and `two` with `a=2`. */
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'quorate-restored-'));
  await using source = await MemberProcess.single();
  const save = (name: string) => ['snapshot', 'save', join(folder, name)];
  const steps = [['put', 'a', '1'], save('one'), ['del', 'none'], ['defrag'], save('one-again')];
  for (const words of [...steps, ['put', 'a', '2'], save('two')]) await ask(source).output(words);
});

afterAll(() => rm(folder, { recursive: true, force: true }));

async function three(
  stack: AsyncDisposableStack,
  first: ServerKind = 'quorate',
): Promise<[MemberProcess, MemberProcess, MemberProcess]> {
  const prepare = async (name: string, kind: ServerKind = 'quorate') =>
    stack.use(await MemberProcess.prepare({ name, kind }));
  return [await prepare('m1', first), await prepare('m2'), await prepare('m3')];
}

async function restore(
  member: MemberProcess,
  members: readonly MemberProcess[],
  snapshot: string,
  program = inRepository('bin/quoratectl'),
  flags: readonly string[] = [],
): Promise<void> {
  await member.wipe();
  const words = ['snapshot', 'restore', join(folder, snapshot), ...member.restoreFlags(members), ...flags];
  await promisify(execFile)(program, words);
}

async function expectRefused(member: MemberProcess): Promise<void> {
  await expect(member.ready()).rejects.toThrow('ended (1) before it was ready');
  expect(member.log.parsed().findLast(({ level }) => level === 'fatal')).toMatchObject({
    error: expect.stringMatching(`${differ}.* Restore every member from the same snapshot`),
  });
}

it('a member with other data is refused, also by one that joined later, and the rest serve', async () => {
  await using stack = new AsyncDisposableStack();
  const members = await three(stack);
  const [m1, m2, m3] = members;
  await Promise.all([restore(m1, members, 'one'), restore(m2, members, 'one-again'), restore(m3, members, 'two')]);
  m3.start(members);
  for (const member of [m1, m2]) member.startWith(['--strict-reconfig-check=false']);
  await Promise.all([m1.ready(), m2.ready(), expectRefused(m3)]);
  expect([await valueAt(m1), await valueAt(m2)]).toEqual(['1', '1']);
  expect(m1.log.raw.join('\n')).toContain(differ);

  const joiner = stack.use(await MemberProcess.prepare({ name: 'm4' }));
  await change(members, ['member', 'add', joiner.name, `--peer-urls=${joiner.peerUrl}`, '--learner']);
  joiner.start([...members, joiner], 'existing');
  await joiner.ready();
  await restore(m3, members, 'two');
  // m3 exits as soon as the voters have answered, which may be before the joiner has called it.
  for (const voter of [m1, m2]) voter.signal('SIGSTOP');
  m3.restart();
  await joiner.log.waitFor(differ, 30_000).finally(() => {
    for (const voter of [m1, m2]) voter.signal('SIGCONT');
  });
  await expectRefused(m3);

  await restore(m3, members, 'one');
  m3.restart();
  await m3.ready();
  expect(await valueAt(m3)).toBe('1');
});

/** Starts two of three members from the same data, with etcd as their leader. */
async function ledByEtcd(
  stack: AsyncDisposableStack,
  ...flags: string[]
): Promise<[MemberProcess, MemberProcess, MemberProcess]> {
  const members = await three(stack, 'etcd');
  const [etcd, ours] = members;
  await Promise.all([etcd, ours].map((member) => restore(member, members, 'one', undefined, flags)));
  for (const member of [etcd, ours]) member.start(members);
  await Promise.all([etcd.ready(), ours.ready()]);
  using view = new ClusterView();
  await view.moveLeader([etcd, ours], etcd);
  return members;
}

it('etcd and a member that etcdutl restored serve together with ours', async () => {
  await using stack = new AsyncDisposableStack();
  const members = await ledByEtcd(stack, '--bump-revision=0');
  const [etcd, , late] = members;
  await restore(late, members, 'one-again', realEtcdProgram('etcdutl', '3.5'));
  late.start(members);
  await late.ready();
  await etcd.bounce('SIGTERM', 'quorate');
  expect(await Promise.all(members.map(valueAt))).toEqual(['1', '1', '1']);
});

it('an etcd member that etcdutl restored is kept out of a cluster whose revision was raised', async () => {
  await using stack = new AsyncDisposableStack();
  const members = await three(stack, 'etcd');
  const [etcd, ours, late] = members;
  await restore(etcd, members, 'one', realEtcdProgram('etcdutl', '3.5'));
  await Promise.all([ours, late].map((member) => restore(member, members, 'one')));
  for (const member of [etcd, ours]) member.start(members);
  await ours.log.waitFor('only one of them begins at revision', 60_000);
  late.start(members);
  await Promise.all([ours.ready(), late.ready()]);
  expect(await valueAt(late)).toBe('1');
  expect(etcd.log.raw.join('\n')).not.toContain('ready to serve');
});

it('a member with other data is refused even if the leader accepts it', async () => {
  await using stack = new AsyncDisposableStack();
  const members = await ledByEtcd(stack);
  const [, ours, late] = members;
  await restore(late, members, 'two');
  late.start(members);
  await expectRefused(late);
  expect(await valueAt(ours)).toBe('1');
});

it('a member with other data is refused even if it reaches that leader before another member calls it', async () => {
  await using stack = new AsyncDisposableStack();
  // A raised revision would give it away sooner.
  const members = await ledByEtcd(stack, '--bump-revision=0');
  const [, ours, late] = members;
  await restore(late, members, 'two', undefined, ['--bump-revision=0']);
  ours.signal('SIGSTOP');
  late.start(members);
  await late.ready('published local member').finally(() => ours.signal('SIGCONT'));
  await expectRefused(late);
  expect(await valueAt(ours)).toBe('1');
});

it('a member starts on a restore by etcdctl 3.4 only if the snapshot has the same members', async () => {
  await using member = await MemberProcess.prepare({ name: 'm1' });
  const oldEtcdctl = realEtcdProgram('etcdctl', '3.4');
  await restore(member, [member], 'one', oldEtcdctl);
  member.start([member]);
  await expect(member.ready()).rejects.toThrow('ended (1) before it was ready');
  expect(member.log.raw.join('\n')).toContain('a restore by etcdctl 3.4 or older');

  await restore(member, [member], 'one');
  member.restart();
  await member.ready();
  await ask(member).output(['snapshot', 'save', join(folder, 'own')]);
  await member.stop();
  await restore(member, [member], 'own', oldEtcdctl);
  member.restart();
  await member.ready();
  expect(await valueAt(member)).toBe('1');
});
