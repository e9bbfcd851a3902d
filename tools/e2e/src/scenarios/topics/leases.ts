import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { globSync, readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { realEtcdProgram } from '@quorate/real-etcd';
import type { MemberProcess } from '../../process/member-process.ts';
import { startApart } from '../suite/distance.ts';
import { call, eventually, put, writes } from '../suite/gateway.ts';
import { LeaseHolders } from '../suite/lease-holders.ts';
import type { Scenario } from '../suite/scenario.ts';
import type { World } from '../suite/world.ts';

const ttlSeconds = 5;
const roundTripMs = 150;

/** Long enough for a lease to run out twice. */
const holdMs = 12_000;

/** Also fetches etcd, which cannot be done from within a scenario. */
export const hasEtcd: string = `'${process.execPath}' --conditions=@quorate/source --eval "require('${fileURLToPath(import.meta.resolve('@quorate/real-etcd'))}').realEtcdProgram('etcd', '3.7')"`;

/** Hands leadership to a member. */
export async function lead(member: MemberProcess, members: readonly MemberProcess[]): Promise<void> {
  await writes(members);
  await eventually(`leadership of ${member.name}`, async () => {
    const { header, leader } = await call<{ header: { member_id: string }; leader: string }>(
      member,
      'maintenance/status',
    );
    if (leader === header.member_id) return true;
    await Promise.any(
      members.map((each) => call(each, 'maintenance/transfer-leadership', { targetID: header.member_id })),
    );
    return false;
  });
  await writes(members);
}

/** The first member leads. At the second, 1,000 clients keep a lease each. */
async function keepAtDistance(members: readonly MemberProcess[]): Promise<void> {
  const [leader, follower] = members as [MemberProcess, MemberProcess];
  await startApart(members, roundTripMs);
  await lead(leader, members);
  using holders = new LeaseHolders(follower, 1_000);
  await holders.grant(1_000, ttlSeconds);
  await sleep(holdMs);
  await holders.expectAliveAt(leader);
}

export function etcdMember(world: World): Promise<MemberProcess> {
  return world.member({ kind: 'etcd', program: [realEtcdProgram('etcd', '3.7')] });
}

/** Makes the members' syncs and positioned writes hang until the returned function is called. */
async function hangDisks(members: readonly MemberProcess[]): Promise<() => void> {
  const calls = 'fsync,fdatasync,pwrite64,pwritev';
  const words = ['-f', `--trace=${calls}`, `--inject=${calls}:delay_enter=200s`];
  const tracer = spawn('strace', [...words, ...members.map(({ pid }) => `--attach=${pid}`)], { stdio: 'ignore' });
  // Each thread is attached separately.
  const isTraced = ({ pid }: MemberProcess) =>
    globSync(`/proc/${pid}/task/*/status`).every((path) => !readFileSync(path, 'utf8').includes('TracerPid:\t0\n'));
  await eventually('tracer', () => members.every(isTraced));
  return () => tracer.kill('SIGKILL');
}

/** What operators report about leases that their clients keep alive. */
export const leases: readonly Scenario[] = [
  {
    name: '1,000 clients keep their leases at a follower 150 ms from the leader',
    run: async (world) => keepAtDistance(await world.three()),
  },
  {
    name: '1,000 clients keep their leases at a follower 150 ms from a leader that runs etcd',
    needs: hasEtcd,
    isVariation: true,
    run: async (world) => keepAtDistance([await etcdMember(world), await world.member()]),
  },
  {
    name: '1,000 clients keep their leases at a follower that runs etcd, 150 ms from the leader',
    needs: hasEtcd,
    isVariation: true,
    run: async (world) => keepAtDistance([await world.member(), await etcdMember(world)]),
  },
  {
    name: 'leases that are renewed through followers outlast a stall of all disks',
    needs: 'strace --inject=fsync:delay_enter=1ms true',
    async run(world) {
      const members = await world.three();
      const [leader, ...followers] = members;
      for (const member of members) member.start(members);
      await lead(leader, members);
      const holders = followers.map((follower) => new LeaseHolders(follower, 4));
      for (const each of holders) await each.grant(4, ttlSeconds);
      // etcd renews nothing while it has a committed entry to apply, as it does shortly after its start.
      await sleep(5_000);
      const release = await hangDisks(members);
      await Promise.all([assert.rejects(put(leader, 'stalled')), sleep(holdMs)]);
      release();
      await writes(members);
      // Whatever ran out during the stall is revoked by then.
      await sleep(3_000);
      for (const each of holders) await each.expectAliveAt(leader);
    },
  },
];
