import type { Course } from '../scenarios/measure-endurance.ts';
import { median } from '../statistics/median.ts';

export interface Verdict {
  readonly must: string;
  readonly isMet: boolean;
  readonly found: string;
}

const compactionMBMax = 100;

/**
 * The load keeps the number and size of its objects, so the data explains no growth. This much is noise: a share of
 * memory and disk, and the descriptors of a few connections.
 */
const resources = [
  { name: 'memory', key: 'memoryMB', unit: ' MB', noise: (before: number) => before / 10 },
  { name: 'descriptors', key: 'descriptors', unit: '', noise: () => 3 },
  { name: 'disk', key: 'diskMB', unit: ' MB', noise: (before: number) => before / 10 },
] as const;

/** Growth is judged between this many rounds at the start of the second half, and as many at its end. */
const comparedRounds = 2;

/** Judges Quorate's endurance run. A figure that is missing fails its verdict. */
export function enduranceVerdicts(ours: Course, etcd: Course): Verdict[] {
  const addedMB = Math.max(...ours.compactionMB);
  const failures = Object.entries(ours.failures).map(([error, count]) => `${count} × ${error}`);
  return [
    {
      must: `a compaction adds at most ${compactionMBMax} MB`,
      isMet: ours.compactionMB.length > 0 && addedMB <= compactionMBMax,
      found: `${addedMB.toFixed(0)} MB, etcd ${Math.max(...etcd.compactionMB).toFixed(0)}`,
    },
    ...resources.map((resource) => growthVerdict(ours, resource)),
    { must: 'no request fails while all members run', isMet: failures.length === 0, found: failures.join('; ') || '0' },
    ...['pod write', 'lease write', 'consistent read'].map((request) => {
      const [ms = Number.NaN, etcdMs = Number.NaN] = [ours.lastP99Ms[request], etcd.lastP99Ms[request]];
      return {
        must: `p99 of a ${request} in the last sixth is at most etcd’s`,
        isMet: ms <= etcdMs,
        found: `${ms.toFixed(1)} ms, etcd ${etcdMs.toFixed(1)}`,
      };
    }),
  ];
}

function growthVerdict({ samples }: Course, { name, key, unit, noise }: (typeof resources)[number]): Verdict {
  const rounds = (samples.at(-1)?.round ?? 0) + 1;
  const level = (member: number, from: number) => {
    const within = samples.filter(({ round }) => round >= from && round < from + comparedRounds);
    return within.length === 0 ? Number.NaN : median(within.map((sample) => sample[key][member] ?? Number.NaN));
  };
  const members = (samples[0]?.[key] ?? []).map((_, member) => ({
    before: level(member, rounds / 2),
    after: level(member, rounds - comparedRounds),
  }));
  return {
    must: `no growth of ${name} in the second half`,
    isMet:
      members.length > 0 &&
      members.every(({ before, after }) => before > 0 && after > 0 && after <= before + noise(before)),
    found: members.map(({ before, after }) => `${before.toFixed(0)} → ${after.toFixed(0)}`).join(', ') + unit,
  };
}
