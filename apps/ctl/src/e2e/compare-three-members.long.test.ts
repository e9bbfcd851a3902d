import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { comparable } from './comparable.ts';
import { bothDo } from './compare-step.ts';
import { Ground, threeMembers } from './ground.ts';
import { runTool, type ToolResult, type Whose } from './run-tool.ts';
import { threeMemberSteps } from './steps/three-members.ts';

let ground: Ground;

beforeAll(async () => {
  ground = await Ground.start(threeMembers);
  // etcd refuses to add a member until the others have been connected for five seconds.
  await sleep(5_500);
});

afterAll(() => ground[Symbol.asyncDispose]());

describe('as etcdctl, each with three members', () => {
  it.each(threeMemberSteps)('$name', async (step) => {
    const { etcd, ours } = await bothDo(ground, step);
    expect(ours).toEqual(etcd);
  });
});

/** Runs either tool against the same members. */
function run(whose: Whose, line: string, flags = ground.place('ours').flags): Promise<ToolResult> {
  return runTool(whose, 'etcdctl', [...flags, ...line.split(' ')]);
}

describe('as etcdctl, with the same three members', () => {
  it.each(['simple', 'table', 'fields', 'json'])('shows the status of each with -w %s', async (format) => {
    const [etcd, ours] = [
      await run('etcd', `-w ${format} endpoint status`),
      await run('ours', `-w ${format} endpoint status`),
    ];
    expect(ours.stdout.toString()).toBe(etcd.stdout.toString());
  });

  it('moves the leader', async () => {
    const lines = (await run('ours', 'endpoint status')).stdout.toString().trim().split('\n');
    const idOf = (line: string | undefined) => line?.split(', ')[1] ?? '';
    const leader = idOf(lines.find((line) => line.split(', ')[8] === 'true'));
    const other = idOf(lines.find((line) => line.split(', ')[8] === 'false'));
    const moved = await run('ours', `move-leader ${other}`);
    expect(moved.stdout.toString()).toBe(`Leadership transferred from ${leader} to ${other}\n`);
    const { members } = ground.place('ours');
    const follower = members.find((member) =>
      lines.some((line) => line.startsWith(member.endpoint) && idOf(line) === leader),
    );
    const [etcd, ours] = [
      await run('etcd', `move-leader ${leader}`, ['--endpoints', follower?.endpoint ?? '']),
      await run('ours', `move-leader ${leader}`, ['--endpoints', follower?.endpoint ?? '']),
    ];
    expect(comparable(ours)).toEqual(comparable(etcd));
  });

  it('reports a stopped member as etcdctl does', async () => {
    await ground.place('ours').members[2]?.stop();
    const requests = [
      'endpoint health',
      'endpoint hashkv',
      'endpoint health --cluster',
      'defrag',
      'member list',
      'get a',
    ];
    const slow = (line: string) => `--dial-timeout 1s --command-timeout 2s ${line}`;
    await Promise.all(
      requests.map(async (line) => {
        const [etcd, ours] = await Promise.all([run('etcd', slow(line)), run('ours', slow(line))]);
        const sorted = (text: string) => text.split('\n').sort();
        expect(ours.code, line).toBe(etcd.code);
        expect(sorted(comparable(ours).stderr), line).toEqual(sorted(comparable(etcd).stderr));
      }),
    );
  });
});
