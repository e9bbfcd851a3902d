import { type Cluster, Fault } from './cluster.ts';
import type { Machine } from './machine.ts';
import { putNew } from './writes.ts';

/** How long a minority is asked to write, in milliseconds: enough for one that miscounts to elect a leader. */
const minorityMs = 2_500;

/** Freezes a minority of the voters, and requires that each of the others acknowledges a write. */
export async function checkMajority(cluster: Cluster, frozen: readonly Machine[]): Promise<void> {
  cluster.tell(`freeze ${frozen.join(' and ')}: the others must serve`);
  for (const machine of frozen) machine.freeze(true);
  for (const machine of cluster.servers) {
    await cluster.until(`${machine} acknowledges a write`, () => putNew(cluster, machine, 1_500));
  }
  for (const machine of frozen) machine.freeze(false);
}

/** Freezes all voters but a minority, and requires that it acknowledges no write. Learners keep running. */
export async function checkMinority(cluster: Cluster, minority: readonly Machine[]): Promise<void> {
  cluster.tell(`freeze all voters but ${minority.join(' and ')}: no write may succeed`);
  const frozen = cluster.voters.filter((machine) => !minority.includes(machine));
  for (const machine of frozen) machine.freeze(true);
  const end = Date.now() + minorityMs;
  await cluster.until('the time is over', async () => {
    const acknowledges = (machine: Machine) => putNew(cluster, machine, 700).then(() => machine);
    const machine = await Promise.any(minority.map(acknowledges)).catch(() => undefined);
    if (machine !== undefined) throw new Fault(`${machine} has acknowledged a write without a quorum`);
    if (Date.now() < end) throw new Error('it is not');
  });
  for (const machine of frozen) machine.freeze(false);
}
