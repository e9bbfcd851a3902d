import type { SeededRandom } from '@quorate/ports/simulated';
import type { SimulatedCluster } from '../cluster/simulated-cluster.ts';
import type { SimulatedMember } from '../cluster/simulated-member.ts';

/**
 * Keeps as many members down as a quorum allows, and keeps changing which. Every write then depends on every disk that
 * has it, and members that have missed much take part in elections. Returns a function that ends this.
 */
export function keepBareQuorum(cluster: SimulatedCluster, random: SeededRandom): () => void {
  const down: SimulatedMember[] = [];
  const release = (count: number) => {
    for (const machine of down.splice(0, count)) machine.heldDown--;
  };
  const change = () => {
    const machines = cluster.members.filter(({ isGone }) => !isGone);
    const up = machines.filter((machine) => !down.includes(machine));
    release(1 + random.below(2));
    while (down.length < Math.floor((machines.length - 1) / 2)) {
      const [machine] = up.splice(random.below(up.length), 1);
      if (!machine) break;
      machine.crash(random.oneIn(2) ? 'all' : 'some', 'only a bare quorum stays');
      machine.heldDown++;
      down.push(machine);
    }
    timer = cluster.clock.setTimer(300 + random.below(4 * cluster.settings.electionMs), change);
  };
  let timer = cluster.clock.setTimer(0, change);
  return () => {
    timer.cancel();
    release(down.length);
  };
}
