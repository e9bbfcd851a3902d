import assert from 'node:assert/strict';
import type { MemberProcess } from '../../process/member-process.ts';
import { call, eventually, put, type Target, writes } from '../suite/gateway.ts';
import type { Scenario } from '../suite/scenario.ts';
import type { World } from '../suite/world.ts';
import { type Expected, Signals } from './signals.ts';

/** A way to bring about a condition of the catalogue on real members. */
export interface Fault extends Expected, Pick<Scenario, 'needs'> {
  /** What happens, as a sentence. */
  readonly name: string;
  /** Whether `doctor` finds it on etcd too. */
  readonly isOnEtcd?: boolean;
  /** Watches healthy members, causes the fault, waits until it is raised, and follows the advice. */
  run(world: World, signals: Signals): Promise<void>;
}

/** The scenario in which a fault is reported by both signals, and both are quiet after its cure. */
export function scenarioOf(fault: Fault): Scenario {
  return {
    name: `signal ${fault.condition}: ${fault.name}`,
    needs: ['command -v prometheus', fault.needs ?? 'true'].join(' && '),
    isVariation: true,
    isOnlyOurs: !fault.isOnEtcd,
    async run(world) {
      const signals = new Signals(world, fault);
      await fault.run(world, signals);
      assert.ok(signals.wasNamed && signals.hasFired, 'the fault was never raised');
      await signals.quiet();
    },
  };
}

/** The members with their leader first. */
export async function leaderFirst<Members extends readonly MemberProcess[]>(members: Members): Promise<Members> {
  type Status = { leader?: string; header: { member_id: string } };
  const leader = await eventually('leader', async () => {
    const statuses = await Promise.all(members.map((member) => call<Status>(member, 'maintenance/status')));
    return members[statuses.findIndex((status) => status.leader === status.header.member_id)] ?? false;
  });
  return [leader, ...members.filter((member) => member !== leader)] as unknown as Members;
}

/** Writes five times a second until it is disposed, whether or not that succeeds. */
export function trickle(target: Target, key = 'trickle', value = 'x'): Disposable {
  const timer = setInterval(() => put(target, key, value).catch(() => {}), 200);
  return { [Symbol.dispose]: () => clearInterval(timer) };
}

/** Restarts the members one after the other, with more flags. */
export async function restart(members: readonly MemberProcess[], ...flags: string[]): Promise<void> {
  for (const member of members) {
    await member.stop();
    member.restart(member.kind, flags);
    await writes([member]);
  }
}

/** The value of a member's metric, given with its labels; NaN if it has none. */
export async function metricAt({ endpoint }: Target, series: string): Promise<number> {
  const lines = (await (await fetch(`${endpoint}/metrics`)).text()).split('\n');
  return Number(lines.find((line) => line.startsWith(`${series} `))?.split(' ')[1]);
}
