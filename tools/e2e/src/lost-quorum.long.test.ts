import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { findRealEtcd } from '@quorate/real-etcd';
import { describe, expect, it, vi } from 'vitest';
import { gateway } from './browser/gateway.ts';
import { Cluster } from './process/cluster.ts';
import { MemberProcess } from './process/member-process.ts';
import { inRepository } from './programs/repository.ts';

type Three = [MemberProcess, MemberProcess, MemberProcess];

interface Step {
  readonly text: string;
  readonly command?: string;
}

const patience = { timeout: 60_000, interval: 500 };

/** Runs a line as if it were pasted into a shell. */
function paste(line: string, cwd?: string) {
  const path = `${dirname(inRepository('bin/quoratectl'))}:${process.env.PATH}`;
  return promisify(execFile)('sh', ['-c', line], { cwd, env: { ...process.env, PATH: path } }).then(
    (output) => ({ ...output, code: 0 }),
    (failure: { stdout: string; stderr: string; code: number }) => failure,
  );
}

const ctl = ({ endpoint }: MemberProcess, words: string) => paste(`quoratectl --endpoints=${endpoint} ${words}`);

const succeeds = (run: () => ReturnType<typeof paste>) =>
  vi.waitFor(async () => expect(await run()).toMatchObject({ code: 0 }), patience);

const prints = (run: () => ReturnType<typeof paste>, pattern: RegExp) =>
  vi.waitFor(async () => expect((await run()).stdout).toMatch(pattern), patience);

/** A busy machine causes these, and so does killing leaders. They are reported for minutes. */
const aftereffects = ['disk-slow', 'network-slow', 'busy', 'thread-stalled', 'not-scheduled', 'leader-unstable'];

/** Waits until all members vote, and `doctor` has nothing else to report. */
const isWhole = (doctor: () => ReturnType<typeof paste>) =>
  vi.waitFor(async () => {
    const report: { findings: Record<string, string>[]; members: { role?: string }[] } = JSON.parse(
      (await doctor()).stdout,
    );
    expect(
      report.findings.filter(({ level, condition = '' }) => level !== 'note' && !aftereffects.includes(condition)),
    ).toEqual([]);
    expect(report.members.filter(({ role }) => role !== 'leader' && role !== 'follower')).toEqual([]);
  }, patience);

/** Waits until `doctor` prints steps that contain a text. */
async function stepsFrom(asked: MemberProcess, text: string, flags = ''): Promise<Step[]> {
  let steps: Step[] = [];
  const read = async () => {
    const { stdout } = await ctl(asked, `doctor -w json ${flags}`);
    steps = (JSON.parse(stdout).findings as { steps?: Step[] }[]).flatMap((finding) => finding.steps ?? []);
    return steps.some((step) => step.text.includes(text)) ? text : stdout;
  };
  await vi.waitFor(async () => expect(await read()).toBe(text), patience);
  return steps;
}

/** Starts a member with the flags that it had, followed by pasted ones. */
async function startWith(member: MemberProcess, flags: string): Promise<void> {
  const { stdout } = await paste(`printf '%s\\0' ${flags}`, member.folder);
  member.restart(member.kind, stdout.split('\0').slice(0, -1));
  await member.ready();
}

/** Does what the steps say, and nothing else. */
async function follow(steps: readonly Step[], members: readonly MemberProcess[]): Promise<void> {
  let added = '';
  for (const { text, command = '' } of steps) {
    const started = members.find(({ name }) => text.startsWith(`Start ${name} with`));
    if (text.startsWith('Save these steps')) {
      await Promise.all(members.map((member) => member.stop()));
    } else if (started) {
      if (text.includes('empty data directory')) await started.wipe();
      await startWith(started, command);
      if (text.includes('remove the flag and restart it')) await started.bounce();
    } else if (text.startsWith('Wait until')) {
      const promotion = /run: (.* member promote \w+)/.exec(added)?.[1];
      if (promotion) await succeeds(() => paste(promotion));
      await prints(() => paste(command), /^(?!.* true ).* false /s);
    } else if (text.startsWith('Check the result')) {
      await isWhole(() => paste(`${command} -w json`));
    } else if (command.includes(' member ')) {
      const result = await paste(command, members[0]?.folder);
      expect(result).toMatchObject({ code: 0 });
      added = result.stdout;
    }
  }
}

async function lose(...members: MemberProcess[]): Promise<void> {
  for (const member of members) await member.stop('SIGKILL');
  for (const member of members) await member.wipe();
}

describe('following the steps of doctor', { timeout: 300_000 }, () => {
  it('bringing one member back is offered first, and ends the outage', async () => {
    await using cluster = await Cluster.start([{}, {}, {}]);
    const [a, b, c] = cluster.members as Three;
    await Promise.all([b.stop('SIGKILL'), c.stop('SIGKILL')]);
    const [first] = await stepsFrom(a, 'First try to start at least 1 of m2 and m3');
    expect((await ctl(a, 'doctor')).stdout).toContain(`  1. ${first?.text}\n       ${first?.command}\n`);
    c.restart();
    await c.ready();
    expect((await paste(`${first?.command}`)).stdout).toContain(c.endpoint);
    expect((await ctl(a, 'doctor')).stdout).not.toContain('force-new-cluster');
  });

  it('of two restarted survivors, the one with the last write is named, and the steps regrow the cluster', async () => {
    const name = "db$(touch ran) 'x'";
    await using cluster = await Cluster.start([{}, {}, { name }, {}]);
    const [behind, ahead, ...lost] = cluster.members as [MemberProcess, MemberProcess, ...MemberProcess[]];
    await succeeds(() => ctl(behind, 'endpoint health --cluster'));
    await behind.stop();
    await succeeds(() => ctl(ahead, 'put last acknowledged'));
    await lose(...lost);
    await ahead.stop('SIGKILL');
    for (const member of [behind, ahead]) member.restart();
    // Neither is ready, so neither lists the members.
    const steps = await stepsFrom(behind, 'go on from m2');
    expect(steps[1]?.text).toContain('It has every write that was acknowledged.');
    await follow(steps, cluster.members);
    expect((await ctl(behind, 'get last --print-value-only')).stdout).toBe('acknowledged\n');
    expect((await ctl(behind, 'member list')).stdout).toContain(`started, ${name},`);
    expect(cluster.members.filter(({ folder }) => existsSync(join(folder, 'ran')))).toEqual([]);
  });

  it('a learner can be the survivor, although it lists no members and no password can be checked', async () => {
    const options = { flags: ['--bcrypt-cost=4'] };
    await using voter = await MemberProcess.single(options);
    await using learner = await MemberProcess.prepare({ name: 'm2', ...options });
    await succeeds(() => ctl(voter, `member add m2 --learner --peer-urls=${learner.peerUrl}`));
    learner.start([voter, learner], 'existing');
    await learner.ready();
    await gateway(voter.endpoint, 'auth/user/add', { name: 'root', password: 'secret' });
    await gateway(voter.endpoint, 'auth/user/grant', { user: 'root', role: 'root' });
    await gateway(voter.endpoint, 'auth/enable', {});
    await succeeds(() => ctl(voter, '--user=root:secret put k v'));
    const metrics = async () => (await fetch(`${learner.endpoint}/metrics`)).text();
    await vi.waitFor(async () => expect(await metrics()).toContain('etcd_debugging_mvcc_current_revision 2'), patience);
    await lose(voter);
    const steps = await stepsFrom(learner, 'It keeps the writes up to revision 2. Any later', '--user=root:secret');
    // The commands ask for the password.
    const typed = steps.map((step) => ({ ...step, command: step.command?.replace('root', 'root:secret') ?? '' }));
    await follow(typed, [voter, learner]);
    expect((await ctl(voter, '--user=root:secret get k --print-value-only')).stdout).toBe('v\n');
  });

  it.runIf('path' in findRealEtcd('etcd', '3.5'))('the steps also work for a cluster of etcd', async () => {
    await using cluster = await Cluster.start([{ kind: 'etcd' }, { kind: 'etcd' }, { kind: 'etcd' }]);
    const [a, b, c] = cluster.members as Three;
    await succeeds(() => ctl(c, 'put k v'));
    await lose(a, b);
    const steps = await stepsFrom(c, 'go on from m3');
    expect(steps[1]?.text).toMatch(/go on from m3.* up to revision 2\..* It runs etcd/);
    await follow(steps, cluster.members);
    expect((await ctl(a, 'get k --print-value-only')).stdout).toBe('v\n');
  });

  it('a first member whose flags name only itself joins with those of doctor, and of member replace', async () => {
    await using first = await MemberProcess.single();
    await using others = new AsyncDisposableStack();
    const members = [first];
    for (const name of ['m2', 'm3']) {
      const member = others.use(await MemberProcess.prepare({ name }));
      await succeeds(() => ctl(first, `member add ${name} --peer-urls=${member.peerUrl}`));
      members.push(member);
      member.start(members, 'existing');
      await member.ready();
    }
    const [, second] = members as Three;
    await succeeds(() => ctl(second, 'put k v'));
    const hasJoined = async () => {
      await prints(() => ctl(first, 'get k --print-value-only'), /^v\n$/);
      await isWhole(() => ctl(first, 'doctor -w json'));
    };

    await lose(first);
    await follow(await stepsFrom(second, 'Only if the data of m1 is lost'), members);
    await hasJoined();

    await lose(first);
    const { stdout } = await ctl(second, 'member replace m1');
    await startWith(first, /^ {2}(--name.*)/m.exec(stdout)?.[1] ?? '');
    await hasJoined();
  });
});
