import type { SeededRandom } from '@quorate/ports/simulated';
import { AlarmAction, AlarmRequest, AlarmType } from '@quorate/protocol';
import { administer } from '../clients/exchange.ts';
import type { SimulatedCluster } from '../cluster/simulated-cluster.ts';

/** The ids for which `raiseAlarms` raises them. They never belong to a member. */
const alarmIds = [0xa1n, 0xa2n];

/**
 * Asks several members at once for changes of the members, above all around elections. They change nothing, but raft
 * must take them one at a time all the same. Returns a function that ends this.
 */
export function overlapChanges(cluster: SimulatedCluster, random: SeededRandom): () => void {
  const ask = () => {
    for (const machine of cluster.running) {
      if (random.oneIn(3) || machine.isLeaving) continue;
      const { id, url } = machine;
      machine.call((member) => administer(cluster, member, 'MemberUpdate', { id, peerUrls: [url] })).catch(() => {});
    }
  };
  let isOver = false;
  // The ones before a fault are left uncommitted for the next leader.
  const askSoon = () => cluster.clock.setTimer(random.below(4), () => isOver || ask());
  const repeat = () => {
    askSoon();
    if (!isOver) cluster.clock.setTimer(random.below(2_000), repeat);
  };
  repeat();
  cluster.onEvent.push((_machine, event) => /elected|vote|isolate|kill|pause|split/.test(event) && askSoon());
  return () => {
    isOver = true;
  };
}

/** Raises alarms, as an operator may. */
export function raiseAlarms(cluster: SimulatedCluster, random: SeededRandom): void {
  for (const memberId of alarmIds) {
    const alarm = random.oneIn(2) ? AlarmType.Nospace : AlarmType.Corrupt;
    if (!random.oneIn(3)) send(cluster, { action: AlarmAction.Activate, memberId, alarm });
  }
}

/** Tries to disarm the alarms of `raiseAlarms`, and on request those that members have raised for lack of space. */
export function disarmAlarms(cluster: SimulatedCluster, includesMembers: boolean): void {
  for (const { memberId, alarm } of cluster.model.latest.alarms) {
    const isDue = alarmIds.includes(memberId) || (includesMembers && alarm === AlarmType.Nospace);
    if (isDue) send(cluster, { action: AlarmAction.Deactivate, memberId, alarm });
  }
}

function send({ leader }: SimulatedCluster, request: AlarmRequest): void {
  leader?.call((member) => member.propose('alarm', request, AlarmRequest.encode(request))).catch(() => {});
}
