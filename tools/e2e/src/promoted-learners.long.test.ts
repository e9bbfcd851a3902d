import { execFile } from 'node:child_process';
import { findRealEtcd, realEtcdProgram } from '@quorate/real-etcd';
import { describe, expect, it } from 'vitest';
import { change, memberRow } from './cluster/membership.ts';
import { Etcdctl } from './etcdctl/etcdctl.ts';
import { MemberProcess } from './process/member-process.ts';
import { findEarlierRelease } from './programs/earlier-release.ts';
import { inRepository } from './programs/repository.ts';
import { serverProgram } from './programs/server-program.ts';

const oldEtcd = findRealEtcd('etcd', '3.5.16');
/** The last release that trusted the `members` bucket. */
const earlier = findEarlierRelease('890d8e86');
const patience = { timeout: 90_000, interval: 500 };
const trialMsMax = 600_000;
const flags = ['--strict-reconfig-check=false', '--snapshot-count=10'];
const environment = { ETCD_HOLD_CLUSTER_VERSION: 'true' };

const etcdctl = ({ endpoint }: MemberProcess) => new Etcdctl('3.5', [endpoint]);

/** Each member's role and peer URL, as one member lists them. */
async function listAt(member: MemberProcess): Promise<string[]> {
  const rows = (await etcdctl(member).output(['member', 'list'])).trim().split('\n');
  return rows
    .map((row) => row.split(', '))
    .map((row) => `${row[3]} ${row[5] === 'true' ? 'learner' : 'voter'}`)
    .sort();
}

const voters = (members: readonly MemberProcess[]) => members.map(({ peerUrl }) => `${peerUrl} voter`).sort();

/** One founder and two promoted learners, as kubeadm builds a cluster. The last one has moved. */
async function grownOnOldEtcd(stack: AsyncDisposableStack) {
  const members: MemberProcess[] = [];
  for (const name of ['m1', 'm2', 'm3']) {
    const program = [realEtcdProgram('etcd', '3.5.16')];
    const member = stack.use(await MemberProcess.prepare({ kind: 'etcd', name, program, flags, environment }));
    if (name !== 'm1') await change(members, ['member', 'add', name, '--learner', `--peer-urls=${member.peerUrl}`]);
    members.push(member);
    member.start(members, name === 'm1' ? 'new' : 'existing');
    await member.ready();
    const [id = ''] = await memberRow(members, member);
    const promote = async () => (await etcdctl(members[0] ?? member).run(['member', 'promote', id])).stderr;
    if (name !== 'm1') await expect.poll(promote, patience).toBe('');
  }
  const [founder, second, moved] = members as [MemberProcess, MemberProcess, MemberProcess];
  const [id = ''] = await memberRow(members, moved);
  await moved.stop();
  moved.host = '127.0.0.2';
  await change(members, ['member', 'update', id, `--peer-urls=${moved.peerUrl}`]);
  moved.start(members, 'existing');
  await moved.ready();
  return { members, founder, second, moved };
}

async function switchTo(program: string, member: MemberProcess): Promise<void> {
  await member.stop();
  member.runAs('quorate', [program]);
  member.restart('quorate');
  await member.ready();
}

async function expectNoWriteAlone(member: MemberProcess, members: readonly MemberProcess[]): Promise<void> {
  const others = members.filter((other) => other !== member);
  for (const other of others) other.signal('SIGSTOP');
  const { status } = await etcdctl(member).run(['put', 'alone', 'x', '--command-timeout=3s']);
  for (const other of others) other.signal('SIGCONT');
  expect(status).not.toBe(0);
}

function doctor({ endpoint }: MemberProcess): Promise<string> {
  const words = ['doctor', `--endpoints=${endpoint}`, '--command-timeout=30s'];
  return new Promise((resolve) => execFile(inRepository('bin/quoratectl'), words, (_, stdout) => resolve(stdout)));
}

describe.runIf('path' in oldEtcd)('a cluster in which etcd 3.5.16 has promoted and moved members', () => {
  it(
    'keeps its voters and peer URLs, and a learner stays one for etcd when it moves',
    async () => {
      await using stack = new AsyncDisposableStack();
      const { members, founder, second } = await grownOnOldEtcd(stack);
      await expect.poll(() => doctor(second), patience).toContain('keeps promotions');
      await switchTo(serverProgram('quorate'), founder);
      expect(await listAt(founder)).toEqual(voters(members));
      await expectNoWriteAlone(founder, members);

      const add = () => etcdctl(founder).output(['member', 'add', 'm4', '--learner', '--peer-urls=http://127.0.0.1:1']);
      await expect.poll(() => etcdctl(founder).output(['put', 'k', 'v']), patience).toContain('OK');
      const [, id = ''] = /Member\s+(\w+) added/.exec(await add()) ?? [];
      await change([founder], ['member', 'update', id, '--peer-urls=http://127.0.0.1:2']);
      const expected = [...voters(members), 'http://127.0.0.1:2 learner'].sort();
      for (const member of members) await expect.poll(() => listAt(member), patience).toEqual(expected);
    },
    trialMsMax,
  );

  it.runIf('path' in earlier)(
    'is reported and corrected after an earlier release has migrated it',
    async () => {
      await using stack = new AsyncDisposableStack();
      const { members, founder, second, moved } = await grownOnOldEtcd(stack);
      // That release takes the right roles from a snapshot if no entry follows it.
      await second.log.waitFor('saved snapshot', patience.timeout);
      await etcdctl(second).output(['put', 'after', 'the snapshot', '--command-timeout=30s']);
      await switchTo((earlier as { path: string }).path, second);
      await expect.poll(() => doctor(founder), patience).toMatch(/The members disagree about m2/);
      await switchTo(serverProgram('quorate'), founder);
      await founder.log.waitFor('members have different members', patience.timeout);
      await switchTo(serverProgram('quorate'), second);
      await second.log.waitFor('an earlier release has run with voters as learners', patience.timeout);
      await switchTo(serverProgram('quorate'), moved);
      for (const member of members) await expect.poll(() => listAt(member), patience).toEqual(voters(members));
      await expect.poll(() => doctor(founder), patience).not.toMatch(/disagree|different lists/);
      await expectNoWriteAlone(founder, members);
    },
    trialMsMax,
  );
});
