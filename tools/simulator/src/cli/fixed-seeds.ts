import { comebackMutants } from '../mutants/comeback-mutants.ts';
import { leaseDrills, recoveryDrills, type Settings } from '../run/settings.ts';
import type { RunOptions } from '../run/simulate.ts';

const runs = (seeds: readonly number[], settings?: Partial<Settings>) => seeds.map((seed) => ({ seed, settings }));
const from = (first: number, count: number) => Array.from({ length: count }, (_, at) => first + at);

/** Each drill, followed by a few faults. */
const drills = (name: 'recoveryDrill' | 'leaseDrill', { length }: readonly string[], more?: Partial<Settings>) =>
  from(1, length).map((at) => ({ seed: at, settings: { members: 3, faultsMs: 4_000, [name]: at, ...more } }));

/**
 * What `npm run simulate -- --seed fixed` runs, the longest first. Together they must reach every coverage mark.
 *
 * Add each seed that finds a fault. Any change of the product or the simulator may give a seed another course, so add
 * the settings and kinds that matter too, or a mutant.
 */
export const fixedSeeds: readonly RunOptions[] = [
  // These have found a fault in the product or in a check.
  ...runs([78210], { backupDays: 30 }),
  // A month takes seven minutes, most of them in calm hours.
  ...runs([302, 303, 3291463734], { backupDays: 3 }),
  ...runs([3297769980], { workload: 'sdk' }),
  ...runs([41037], { workload: 'proxy' }),
  ...runs([3300539931, 3304141905], { backups: 1 }),
  ...runs([14, 86, 252, 2018, 5018, 31014, 31027, 700039, 941221, 3067422764, 3291244798, 3293407849, 3293407855]),
  ...runs([3299353799, 3300168756, 3300396106, 3301771123, 3309625204, 3309780172, 3310953801]),
  // These reach their marks whichever course they take.
  ...drills('recoveryDrill', recoveryDrills, { autoReplace: 0, diskLosses: 0 }),
  ...drills('recoveryDrill', recoveryDrills, { autoReplace: 1 }),
  ...drills('leaseDrill', leaseDrills),
  ...runs(from(1, 4), { stopDrills: 6, faultsMs: 4_000 }),
  // These reach theirs in most runs.
  ...comebackMutants.flatMap(({ scenario: { kinds, settings } }) =>
    from(1, 3).map((seed) => ({ seed, kinds, settings })),
  ),
  ...runs(from(1, 4), { workload: 'sdk' }),
  ...runs(from(700000, 30)),
];
