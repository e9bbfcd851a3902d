import type { SimulatedCluster } from '../cluster/simulated-cluster.ts';
import type { SimulatedMember } from '../cluster/simulated-member.ts';
import { hasWrongRecord } from '../faults/wrong-record.ts';

/**
 * Checks that no member takes good data for damaged or wrong: a repair would throw a good copy away, and a dispute
 * would stop its clients.
 */
export function checkNoFalseAlarm({ members, violations, hasDecoy, idsBeforeDecoy }: SimulatedCluster): void {
  // Once no voter with the right record is left, the wrong one is the cluster's data. A newcomer that replays the whole
  // log is then outvoted. The bug `copy-is-a-second-opinion` is still found.
  const isLoneNewcomer = ({ id, member }: SimulatedMember) =>
    !idsBeforeDecoy.includes(id) &&
    members.every((other) => other.id === id || !member?.state.membership.get(other.id) || hasWrongRecord(other));
  const mayDiffer = hasDecoy || members.some(({ isDamaged }) => isDamaged);
  for (const machine of members) {
    const dispute = machine.member?.agreement.dispute;
    if (dispute && !mayDiffer) violations.add('good data raises no alarm', `${machine.name}: ${dispute}`);
    const found = machine.member?.state.damage.found;
    machine.wasWrong ||=
      hasDecoy && found?.kind === 'content' && (hasWrongRecord(machine) !== false || isLoneNewcomer(machine));
    // A member that cannot read its notes assumes that its keys are wrong.
    const isTrue = found?.kind === 'content' ? machine.wasWrong || machine.isDamaged : machine.mayNeedRepair;
    if (found?.trustedIds && !isTrue && hasDecoy)
      violations.add('a copy is no second opinion', `${machine.name} has the right record, but ${found.problem}`);
    if (found && !isTrue) violations.add('good data raises no alarm', `${machine.name}: ${found.problem}`);
    for (const [part, ids] of Object.entries(machine.member?.agreement.differingIn ?? {})) {
      if (ids.size > 0) violations.add('good data raises no alarm', `${machine.name}: others have other ${part}`);
    }
  }
}

/** Whether members with different records still run beside each other, and none of them knows. */
export function isDifferenceUnknown({ running }: SimulatedCluster): boolean {
  const records = running.map(hasWrongRecord);
  const knows = running.some(({ member }) => member?.state.damage.found || member?.agreement.differingIds.length);
  return records.includes(true) && records.includes(false) && !knows;
}
