import type { SeededRandom } from '@quorate/simulated-ports';

export const faultKinds = [
  /** The process ends between two callbacks. */
  'kill',
  /** The same, and data that was not synced is lost or torn, sector by sector. */
  'power-cut',
  /** The power fails before or after a certain disk operation. */
  'power-cut-in-operation',
  'power-cut-of-all',
  /** Nothing of the process runs for a while, then everything that has become due at once. */
  'pause',
  'isolate',
  'split',
  /** Some directions of the network carry nothing. */
  'one-way',
  /** Messages are lost, duplicated, delayed and reordered. */
  'bad-weather',
  /** Writes take up to 15 s, and reads a fiftieth of that. */
  'slow-disk',
  'full-disk',
  'failing-sync',
  /** In closed log segments or the database: the member refuses to start or exits, and is replaced. */
  'flipped-bits',
  'replace-member',
  'move-leader',
  'compact',
  'defragment',
  'jump-wall',
  'pause-in-snapshot',
  'add-learner',
  /** Writes must be refused until space has been freed and the alarm disarmed. */
  'fill-space',
  /** Somebody who is not a member tells a member that it was removed. */
  'stranger',
  /** Writes hang without failing. */
  'hung-disk',
  'failing-read',
  /** Killed with more unapplied entries in the log than a member that accepts requests may have. */
  'backlog',
  /** Runs an old version for a while, and clients ask for what it cannot apply: the others refuse. */
  'old-member',
  /** Hands over leadership and closes its files, as after SIGTERM. */
  'stop',
  /** Forwarded proposals are delayed by seconds and duplicated, while leadership moves. */
  'late-proposals',
  /** In the database of a running or a crashed member, which repairs it. Only with the setting `repairs`. */
  'damaged-pages',
] as const;

export type FaultKind = (typeof faultKinds)[number];

/**
 * A planned fault, or an action by the operator. Its own random numbers decide whom it affects, at the time it happens.
 */
export interface PlannedFault {
  /** Its position in the plan, starting from 1, as used by `--faults`. */
  readonly number: number;
  readonly kind: FaultKind;
  readonly atMs: number;
  readonly lastsMs: number;
}

const laterKinds: ReadonlySet<FaultKind> = new Set(['old-member', 'stop', 'late-proposals']);

/** How long the cluster gets to start before the first fault. */
const firstMs = 3_000;

/** The relative probability of each kind, if it is not 10. */
const weights: Partial<Record<FaultKind, number>> = {
  'power-cut-of-all': 4,
  'flipped-bits': 4,
  'failing-sync': 4,
  'full-disk': 4,
  'replace-member': 6,
  'add-learner': 6,
  'fill-space': 4,
  'failing-read': 4,
  backlog: 2,
  'old-member': 6,
  'damaged-pages': 30,
};

/**
 * Plans a run's faults. Each run uses only some kinds, so that one kind cannot hide the effects of another (swarm
 * testing, Groce and others 2012). `only` selects exactly these kinds, to search for something specific.
 */
export function planFaults(
  random: SeededRandom,
  durationMs: number,
  only: readonly FaultKind[] | undefined = undefined,
  hasRepairs = false,
): PlannedFault[] {
  // Its own random numbers, so that the recorded seeds still find the bugs that they are known for.
  const upgrades = random.fork('upgrades');
  const drawnKinds = faultKinds.filter((kind) =>
    kind === 'damaged-pages' ? hasRepairs : (laterKinds.has(kind) ? upgrades : random).below(2) === 0,
  );
  const kinds = only ?? drawnKinds;
  const drawn = kinds.flatMap((kind) => Array.from({ length: weights[kind] ?? 10 }, () => kind));
  if (drawn.length === 0) return [];
  // When searching for something specific, cause it often.
  const count = (only ? 20 : 3) + random.below(20);
  const faults = Array.from({ length: count }, () => {
    const kind = drawn[random.below(drawn.length)] as FaultKind;
    // Pauses are most interesting when they outlast leases and elections.
    const isLong = random.below(kind === 'pause' || kind === 'hung-disk' ? 2 : 4) === 0;
    return {
      kind,
      atMs: firstMs + random.below(Math.max(1, durationMs - firstMs)),
      lastsMs: isLong ? 3_000 + random.below(12_000) : 50 + random.below(3_000),
    };
  });
  faults.sort((a, b) => a.atMs - b.atMs);
  return faults.map((fault, at) => ({ number: at + 1, ...fault }));
}

export function describeFault({ number, kind, atMs, lastsMs }: PlannedFault): string {
  return `${number}: ${kind} at ${(atMs / 1000).toFixed(3)} s for ${(lastsMs / 1000).toFixed(3)} s`;
}
