import type { SeededRandom, Survival } from '@quorate/ports/simulated';
import { type DiskPart, directories } from '../cluster/disk-trouble.ts';
import { between, type Weather } from '../cluster/link-weather.ts';
import type { SimulatedCluster } from '../cluster/simulated-cluster.ts';
import type { SimulatedMember } from '../cluster/simulated-member.ts';

/** Crashes at one of the next operations, or of the next syncs: a process is most exposed there, and they are few. */
export function crashInOperation({ trouble }: SimulatedMember, survival: Survival, random: SeededRandom): () => void {
  const directory = directories[diskPart(random)];
  const isAtSync = random.oneIn(2);
  let left = random.below(isAtSync ? 4 : 20);
  trouble.crashesAt = ({ kind, path }) => {
    const counts = path.startsWith(directory) && (isAtSync ? kind.startsWith('sync') : kind !== 'read');
    return counts && left-- === 0 ? survival : undefined;
  };
  return () => {
    trouble.crashesAt = undefined;
  };
}

export function coolCaches(machines: readonly SimulatedMember[], random: SeededRandom): () => void {
  for (const { disk, trouble } of machines) [disk.hasSlowReads, trouble.readMs] = [true, random.below(3)];
  return () => {
    for (const { disk, trouble } of machines) [disk.hasSlowReads, trouble.readMs] = [false, 0];
  };
}

export function makeBusy(machines: readonly SimulatedMember[], random: SeededRandom): () => void {
  const lateMsMax = 2 + random.below(20);
  const busy = machines.filter(() => !random.oneIn(4));
  for (const machine of busy) machine.lateMs = () => (random.oneIn(2) ? between(random, 0, lateMsMax) : 0);
  return () => {
    for (const machine of busy) machine.lateMs = undefined;
  };
}

export function diskPart(random: SeededRandom): DiskPart {
  return (['all', 'log', 'database'] as const)[random.below(3)] ?? 'all';
}

export function badWeather(random: SeededRandom): Weather {
  return {
    lossPerMille: random.below(3) === 0 ? random.below(700) : random.below(100),
    duplicatePerMille: random.below(300),
    delayMsMin: 0.2,
    delayMsMax: 5 + random.below(random.below(3) === 0 ? 500 : 50),
    latePerMille: random.below(100),
    lateMsMax: 1000 + random.below(5000),
  };
}

/**
 * Moves the wall clock forwards or backwards, by anything from a fraction of a second to weeks. In a quarter of the
 * cases, sets it back to where it started.
 */
export function jumpWall(cluster: SimulatedCluster, machine: SimulatedMember, random: SeededRandom): () => void {
  const magnitude = random.below(4);
  const byMs = random.below([50, 5_000, 86_400_000, 2 ** 31][magnitude] ?? 50);
  const livedMs = Math.round(cluster.clock.monotonicMs() - (machine.life?.startedMs ?? 0));
  machine.jumpWall(magnitude === 0 ? -livedMs : random.below(2) === 0 ? byMs : -byMs);
  return () => {};
}

/** Pauses the next member that receives a snapshot from the leader, while it is receiving it. */
export function pauseInSnapshot(cluster: SimulatedCluster, random: SeededRandom): () => void {
  const { network, clock } = cluster;
  let paused: SimulatedMember | undefined;
  let isOver = false;
  const afterMs = random.below(60);
  network.onSnapshotArriving = (receiver) =>
    clock.setTimer(afterMs, () => {
      if (isOver) return;
      paused = cluster.members.find(({ id }) => id === receiver);
      paused?.pause();
    });
  return () => {
    isOver = true;
    network.onSnapshotArriving = undefined;
    paused?.resume();
  };
}
