import type { SeededRandom } from '@quorate/ports/simulated';
import type { Settings } from '../run/settings.ts';

/** Faults and calls that `Steering` aims at a member for a moment. A plan has them only on request. */
const briefKinds = [
  'slow-database',
  'slow-log',
  'hung-database',
  'hung-log',
  /** Each turn of the process is late, so that the disk finishes things between the slices of a request. */
  'late-turns',
  /** Raft's messages to the member are held back. */
  'late-messages',
  /** Its requests to other members fail, such as those for a database. Raft's messages pass. */
  'failing-requests',
  /** Another member becomes the leader. */
  'new-term',
  /** The power goes when the fault ends, so that the member has made promises by then. */
  'later-power-cut',
  'failing-sync-once',
  /** A damaged page that no request needs, so that the member runs on while it repairs itself. */
  'cold-bad-page',
  /** Its database alone reaches the quota. */
  'full-database',
  /** It misses so much that it needs a snapshot. A leader also keeps a tail of entries that nobody else has. */
  'left-behind',
  'writes',
  /** Nearly all keys that requests read change at once. */
  'overwrites',
  /** At the latest revision. */
  'compact-all',
  /** At the other members. */
  'forwarded-writes',
  'large-deletions',
  'forced-commits',
  'database-copies',
  'member-changes',
  /** Short leases are granted, and those that have expired are renewed. */
  'lease-calls',
] as const;

export type BriefKind = (typeof briefKinds)[number];

export const isBrief = (kind: string): kind is BriefKind => briefKinds.some((brief) => brief === kind);

export const faultKinds = [
  /** The process ends between two callbacks. */
  'kill',
  /** The same, and data that was not synced is lost or torn, sector by sector. */
  'power-cut',
  /** The power fails before or after a certain disk operation. */
  'power-cut-in-operation',
  /** The process is killed before or after a certain disk operation, and the next one finds unsynced data. */
  'kill-in-operation',
  'power-cut-of-all',
  /** Only as many members run as a quorum needs, and they keep changing. */
  'bare-quorum',
  /** Processes are late, so that what arrives within some milliseconds is handled as one batch. */
  'busy-process',
  /** Processes are held up right after they reach a mark. */
  'stalls',
  /** Some types of messages are slow, and one member after another misses its appends. */
  'bad-streams',
  /** Messages take about as long as a heartbeat. */
  'far-apart',
  /** Leaders send further entries without waiting for a response. Raft allows that, and ours rarely does it. */
  'eager-leaders',
  /** Nothing is in the system's cache, so members fetch pages before they read them. */
  'cold-caches',
  /** Messages to or from one member after another are held back, and then arrive all at once. */
  'stalled-links',
  /** Some messages arrive once more, up to several election timeouts late. */
  'echoes',
  /** One member after another is deaf, deposed or restarted, and an election is held around its return. */
  'comebacks',
  /** Single activities, such as applying or a compaction, wait while the rest of the member goes on. */
  'hold-ups',
  /** Nothing of the process runs for a while, then everything that has become due at once. */
  'pause',
  'isolate',
  /** Often into halves. */
  'split',
  /** Some directions of the network carry nothing. */
  'one-way',
  /** Messages are lost, duplicated, delayed and reordered. */
  'bad-weather',
  /** Writes take up to 15 s, and reads a fiftieth of that. */
  'slow-disk',
  'full-disk',
  'failing-sync',
  /** Blocks of any file are flipped, zeroed, lost or misdirected, or files are rolled back or deleted. */
  'damaged-files',
  /** An older copy of the log or of the whole data directory is put back. */
  'older-log',
  /** One member has a wrong record in an intact page. */
  'wrong-record',
  'replace-member',
  /** Several members are asked for changes of the members at the same time. */
  'overlapping-changes',
  /** An operator raises alarms for a while. */
  'alarms',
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
  'failing-read-once',
  /** Killed with more unapplied entries in the log than a member that accepts requests may have. */
  'backlog',
  /** Hands over leadership and closes its files, as after SIGTERM. */
  'stop',
  /** Forwarded proposals are delayed by seconds and duplicated, while leadership moves. */
  'late-proposals',
  /** In the database of a running or a crashed member, which repairs it. Only with the setting `repairs`. */
  'damaged-pages',
  /** The entry behind a large deletion fails after it has changed the database. */
  'failing-entries',
  /** Aims further faults at rare states. Once the plan is over, also leads the healed cluster into such states. */
  'steering',
  ...briefKinds,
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
  /** If given, the fault waits from `atMs` on until a member reaches this mark, and mostly hits that member. */
  readonly after?: Trigger;
  /** A second fault that hits the same member at the same time, and lasts `lastsMs` longer. */
  readonly also?: { readonly kind: FaultKind; readonly lastsMs: number };
}

/** The marks after which faults are aimed. */
export const triggers = [
  'a member starts',
  'a vote is granted',
  'a leader is elected',
  'the members change',
  'entries are overwritten',
  'a segment begins',
  'a snapshot begins',
  'a snapshot is recorded',
  'a snapshot is sent',
  'a snapshot is accepted',
  'a snapshot is received',
  'a received snapshot is installed',
] as const;

export type Trigger = (typeof triggers)[number];

/** Faults that change how everything else goes, and last until all faults end. */
const lasting: ReadonlySet<FaultKind> = new Set([
  'bare-quorum',
  'busy-process',
  'stalls',
  'bad-streams',
  'far-apart',
  'eager-leaders',
  'echoes',
  'cold-caches',
  'stalled-links',
  'comebacks',
  'hold-ups',
  'overlapping-changes',
  'failing-entries',
  'steering',
]);

/** How long the cluster gets to start before the first fault, in most runs. */
const firstMs = 2_000;

/** The relative probability of each kind, if it is not 10. */
const weights: Partial<Record<FaultKind, number>> = {
  'kill-in-operation': 20,
  isolate: 20,
  'hung-disk': 20,
  'power-cut-of-all': 4,
  'wrong-record': 4,
  'failing-sync': 4,
  'full-disk': 4,
  'replace-member': 6,
  'add-learner': 6,
  'fill-space': 4,
  'failing-read': 4,
  alarms: 4,
  backlog: 2,
  'damaged-pages': 15,
};

/**
 * Plans a run's faults. Each run uses only some kinds, so that one kind cannot hide the effects of another (swarm
 * testing, Groce and others 2012). `only` selects exactly these kinds, to search for something specific.
 */
export function planFaults(
  random: SeededRandom,
  { faultsMs: durationMs, repairs, wreck, extremePercent, busy, workload }: Settings,
  only: readonly FaultKind[] | undefined = undefined,
): PlannedFault[] {
  if (durationMs === 0) return [];
  // A run with only two or three kinds repeats them often enough to go deep.
  const odds = random.oneIn(3) ? 12 : 2 + random.below(3);
  const isDrawn = (kind: FaultKind) => {
    if (isBrief(kind)) return false;
    if (kind === 'steering') return workload === 'default' && !random.fork(kind).oneIn(5);
    // It leaves no member that could fall behind while it runs.
    if (kind === 'bare-quorum') return random.oneIn(4);
    if (kind === 'stalled-links' && busy === 0) return random.oneIn(4);
    if (kind === 'overlapping-changes' || kind === 'cold-caches') return random.oneIn(4);
    if (kind === 'comebacks') return workload === 'default' && random.below(3) < 1 + busy;
    if (kind === 'hold-ups') return workload === 'default' && random.oneIn(busy > 0 ? 2 : 6);
    // Otherwise work takes no time, and no request meets it half done.
    if (kind === 'busy-process' && busy > 0) return !random.oneIn(3);
    if (kind === 'failing-entries') return workload === 'default' && busy > 0 && random.fork(kind).oneIn(3);
    // It hinders nobody, so it hides nothing.
    if (kind === 'eager-leaders') return !random.oneIn(4);
    if (lasting.has(kind)) return random.below(100) < extremePercent;
    // Only a leader that is cut off gets a tail that is replaced.
    if (kind === 'isolate') return !random.oneIn(3);
    // Short runs need their restarts, new leaders and learners.
    if (busy > 0 && /^(kill|pause|move-leader|add-learner|defragment|hung-disk)$/.test(kind)) return random.oneIn(2);
    // These take long, or leave a cluster that serves few clients.
    if (busy > 0 && /^(backlog|damaged-files|older-log|wrong-record|fill-space)$/.test(kind)) return false;
    if (kind === 'damaged-pages') return repairs > 0;
    return (kind === 'damaged-files' && wreck > 0) || random.oneIn(odds);
  };
  const kinds = only ?? faultKinds.filter(isDrawn);
  const drawn = kinds.flatMap((kind) =>
    Array.from({ length: lasting.has(kind) ? 0 : (weights[kind] ?? 10) }, () => kind),
  );
  const marks = triggers.filter(() => random.oneIn(3));
  const fromMs = random.oneIn(8) ? 0 : firstMs;
  // Many faults meet each other, and few let the cluster make progress. Something specific is caused often.
  const count =
    drawn.length === 0 ? 0 : only ? 20 + random.below(25) : 3 + random.below(random.oneIn(2) || busy > 0 ? 6 : 20);
  const faults: Omit<PlannedFault, 'number'>[] = Array.from({ length: count }, () => {
    const kind = drawn[random.below(drawn.length)] as FaultKind;
    // Pauses are most interesting when they outlast leases and elections.
    const isLong = !(busy > 0 && random.oneIn(2)) && random.oneIn(kind === 'pause' || kind === 'hung-disk' ? 2 : 5);
    const lastsMs = isLong ? 3_000 + random.below(12_000) : 50 + random.below(3_000);
    const atMs = fromMs + random.below(Math.max(1, durationMs - fromMs));
    const after = marks.length > 0 && random.oneIn(2) ? marks[random.below(marks.length)] : undefined;
    // A fault that waits for a mark may be ready for the very first start.
    return after ? { kind, atMs: fromMs === 0 && random.oneIn(3) ? 0 : atMs, lastsMs, after } : { kind, atMs, lastsMs };
  });
  for (const kind of kinds)
    if (lasting.has(kind)) faults.push({ kind, atMs: fromMs + random.below(firstMs), lastsMs: durationMs });
  faults.sort((a, b) => a.atMs - b.atMs);
  return faults.map((fault, at) => {
    const isPair = !lasting.has(fault.kind) && random.oneIn(4);
    const kind = isPair ? drawn[random.below(drawn.length)] : undefined;
    const also = kind && kind !== fault.kind ? { also: { kind, lastsMs: random.below(1_000) } } : {};
    return { number: at + 1, ...fault, ...also };
  });
}

export const isIn = ({ kind, also }: PlannedFault, wanted: FaultKind): boolean => [kind, also?.kind].includes(wanted);

export function describeFault({ number, kind, atMs, lastsMs, after, also }: PlannedFault): string {
  const when = after ? `when ${after} after` : 'at';
  return `${number}: ${kind}${also ? ` and ${also.kind}` : ''} ${when} ${(atMs / 1000).toFixed(3)} s for ${(lastsMs / 1000).toFixed(3)} s`;
}
