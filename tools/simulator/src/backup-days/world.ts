import { type Compression, EncryptionKey } from '@quorate/backup';
import { type SeededRandom, VirtualClock } from '@quorate/ports/simulated';
import { Violations } from '../checks/violation.ts';
import { Trace } from '../trace/trace.ts';
import { Calendar, hourMs } from './calendar.ts';
import type { ClusterModel } from './cluster-model.ts';
import { TroubledTarget } from './troubled-target.ts';

/** Compressing would take most of the time of a run. */
const noCompression: Compression = { compress: async (block) => block, decompress: async (block) => block };

/** What the clusters of a run share: time, the target, and the settings of their backups. */
export class World {
  readonly clock: VirtualClock = new VirtualClock();
  readonly calendar: Calendar = new Calendar(this.clock);
  readonly violations: Violations = new Violations();
  readonly random: SeededRandom;
  readonly trace: Trace;
  readonly target: TroubledTarget;
  readonly format: { readonly compression: Compression; readonly key: EncryptionKey | undefined };
  readonly schedule: { readonly keepMs: number; readonly copyEveryMs: number; readonly sizeBytesMax?: number };
  readonly verifyEveryMs: number;
  /** The cluster that has begun each timeline, by the timeline's id. */
  readonly owners: Map<string, ClusterModel> = new Map();
  /** The cluster of each writer, by the id in the names of its objects. */
  readonly writers: Map<string, ClusterModel> = new Map();
  /** Segments with a wrong value, by name, until their timeline is marked as suspect. */
  readonly unmarked: Set<string> = new Set();
  /** Likewise, segments that may hold one before their range: changes are stored in whole blocks. */
  readonly overlapping: Set<string> = new Set();
  /** The ids of the timelines that have had such segments. */
  readonly tainted: Set<string> = new Set();
  /** The last true time at which each cluster has stored a segment. */
  readonly storedMs: Map<ClusterModel, number> = new Map();
  /** The last true time at which each cluster has verified its backups. */
  readonly verifiedMs: Map<ClusterModel, number> = new Map();
  /** Whether too few members run to confirm a base backup. */
  isDegraded = false;
  readonly models: ClusterModel[] = [];
  /** How often each fault has occurred, and each outcome of a check. */
  readonly counts: Map<string, number> = new Map();

  constructor(random: SeededRandom, listener: ((line: string) => void) | undefined) {
    this.random = random;
    this.trace = new Trace(this.clock, listener);
    this.target = new TroubledTarget(this.clock, random.fork('target'));
    const key = random.oneIn(3) ? EncryptionKey.parse(random.bytes(32)) : undefined;
    this.format = { compression: noCompression, key };
    const times = { keepMs: this.pick([6, 12, 24]) * hourMs, copyEveryMs: this.pick([1, 2, 4]) * hourMs };
    this.schedule = random.oneIn(3) ? { ...times, sizeBytesMax: 400_000 } : times;
    this.verifyEveryMs = this.pick([3, 6]) * hourMs;
  }

  get nowMs(): number {
    return this.clock.monotonicMs();
  }

  pick<Item>(items: readonly Item[], random: SeededRandom = this.random): Item {
    return items[random.below(items.length)] as Item;
  }

  count(what: string): void {
    this.counts.set(what, (this.counts.get(what) ?? 0) + 1);
  }
}
