import { hasRun } from '@quorate/member';
import { LeaseGrantRequest } from '@quorate/protocol';
import { asRoot } from '../clients/as-root.ts';
import type { SimulatedCluster } from '../cluster/simulated-cluster.ts';
import type { SimulatedMember } from '../cluster/simulated-member.ts';
import { stallMsMax } from '../faults/stalls.ts';
import { passTime } from './pass-time.ts';

/** The id of a lease that no client uses. */
const id = 0x0dd_1ea5en;

/**
 * The largest minority of a cluster whose other voters have lost nothing, with the members that are down or that lead.
 * Empty if the cluster is in the middle of something that needs all of them.
 */
export function dispensableOf(cluster: SimulatedCluster): SimulatedMember[] {
  const machines = cluster.members.filter(({ isGone }) => !isGone);
  const views = cluster.running.map(({ member }) => member?.state.membership.list() ?? []);
  const isSettled = (view: (typeof views)[number]) =>
    view.length === machines.length && view.every((each) => hasRun(each) && !each.isLearner);
  if (cluster.hasDecoy || views.length === 0 || !views.every(isSettled)) return [];
  const { leader } = cluster;
  const rank = (machine: SimulatedMember) =>
    machine.mayNeedRepair ? 0 : !machine.member ? 1 : machine === leader ? 2 : 3;
  const minority = machines.toSorted((one, other) => rank(one) - rank(other)).slice(0, (machines.length - 1) >> 1);
  return machines.some((machine) => machine.mayNeedRepair && !minority.includes(machine)) ? [] : minority;
}

/**
 * Keeps a minority away for good, as far as the others know. They must commit a write, the grant of a lease, and let
 * that lease expire. Members that run are cut off and paused: a restart would hide it if they were stuck.
 */
export async function checkOutage(
  cluster: SimulatedCluster,
  minority: readonly SimulatedMember[],
  until: (promise: string, condition: () => boolean) => Promise<void>,
): Promise<void> {
  const { members, network } = cluster;
  const others = members.filter((machine) => !minority.includes(machine));
  const unblocks = minority.flatMap(({ id }) =>
    others.flatMap((other) => [network.block(id, other.id), network.block(other.id, id)]),
  );
  for (const machine of minority) machine.heldDown++;
  // The end of a stall would resume them.
  await passTime(cluster.clock, stallMsMax, cluster.violations);
  for (const machine of minority) machine.pause();
  const grant = LeaseGrantRequest.create({ id, ttl: 2 });
  let state: 'due' | 'sent' | 'granted' = 'due';
  await until('a majority commits without the others', () => {
    const { leader } = cluster;
    if (state !== 'due' || !leader) return state === 'granted';
    state = 'sent';
    leader
      .call((member) => member.propose('leaseGrant', grant, LeaseGrantRequest.encode(grant), asRoot(member)))
      .then(
        () => (state = 'granted'),
        () => (state = 'due'),
      );
    return false;
  });
  await until('leases expire without the others', () => !cluster.model.latest.leases.has(id));
  for (const machine of minority) machine.heldDown--;
  for (const machine of minority) machine.resume();
  for (const unblock of unblocks) unblock();
}
