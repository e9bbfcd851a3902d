import type { SimulatedCluster } from '../cluster/simulated-cluster.ts';
import type { SimulatedMember } from '../cluster/simulated-member.ts';

/**
 * Whether a fault may take data from this machine, or an operator its vote. A cluster's guarantees hold only while a
 * majority keeps both, whichever faults have hit the others.
 */
export function mayLoseData(cluster: SimulatedCluster, machine: SimulatedMember): boolean {
  const others = cluster.members.filter((each) => each !== machine && each.mayLackData && mayBeMember(cluster, each));
  return !machine.isGone && 2 * (others.length + 1) < cluster.settings.members;
}

/** While no member is running, nothing can confirm that one was removed. */
export function mayBeMember({ running }: SimulatedCluster, { isGone, id }: SimulatedMember): boolean {
  return !isGone || running.length === 0 || running.some(({ member }) => member?.state.membership.get(id));
}
