import { comebackMutants } from '../mutants/comeback-mutants.ts';
import { fewClients } from '../mutants/mutant.ts';
import { leaseDrills, recoveryDrills, type Settings } from '../run/settings.ts';
import type { RunOptions } from '../run/simulate.ts';

const runs = (seeds: readonly number[], settings?: Partial<Settings>) => seeds.map((seed) => ({ seed, settings }));
const from = (first: number, count: number) => Array.from({ length: count }, (_, at) => first + at);

/** Each drill, followed by a few faults. */
const drills = (name: 'recoveryDrill' | 'leaseDrill', { length }: readonly string[], more?: Partial<Settings>) =>
  from(1, length).map((at) => ({ seed: at, settings: { members: 3, faultsMs: 4_000, [name]: at, ...more } }));

const oneClient = { ...fewClients, recoveryOdds: 40, lockers: 0, watchers: 0, leaseHolders: 0, electionMs: 500 };
const largeSegments = { walSegmentBytes: 512 * 1024 };
const shortLog = { snapshotEntries: 0, catchUpEntries: 0, retentionMs: 0, retentionRevisions: 0, autoDefragRatio: 0 };
const manySnapshots = { snapshotEntries: 5, walSegmentsMax: 5, snapshotFilesMax: 5 };

/** Short runs with few requests, in which the writer of backups changes often. */
export const changingWriters: Omit<RunOptions, 'seed'> = {
  kinds: ['comebacks', 'kill', 'pause', 'isolate', 'move-leader', 'jump-wall', 'compact', 'hold-ups', 'stalled-links'],
  settings: {
    backups: 1,
    faultsMs: 7000,
    busy: 0,
    drills: 0,
    stopDrills: 0,
    leaseDrill: 0,
    recoveryDrill: 0,
    keyClients: 1,
    watchers: 0,
    lockers: 0,
    queueClients: 0,
    readers: 0,
    pastReaders: 0,
    txnClients: 0,
    burstClients: 0,
    stalkers: 0,
  },
};

/** By the mark that each is for, which few other runs reach. */
const rare: Record<string, Omit<RunOptions, 'seed'>> = {
  'a copied database is behind the snapshot of its log': {
    settings: {
      ...fewClients,
      ...largeSegments,
      ...manySnapshots,
      faultsMs: 0,
      recoveryDrill: recoveryDrills.indexOf('backup of a running member') + 1,
    },
  },
  'a snapshot has only entries of the log': {
    kinds: ['one-way', 'bad-streams', 'bad-weather'],
    settings: { ...oneClient, ...largeSegments, ...shortLog, thinkMsMax: 4000, faultsMs: 40_000 },
  },
  'entries are overwritten while they are being written': {
    kinds: ['comebacks', 'hold-ups', 'slow-disk', 'pause'],
    settings: { ...oneClient, thinkMsMax: 100 },
  },
};

/**
 * What `npm run simulate -- --seed fixed` runs, the longest first. Together they must reach every coverage mark.
 *
 * Add each seed that finds a fault. Any change of the product or the simulator may give a seed another course, so add
 * the settings and kinds that matter too, or a mutant.
 */
export const fixedSeeds: readonly RunOptions[] = [
  // These have found a fault in the product or in a check.
  // The first four did so within a month, which takes seven minutes. The search runs whole months.
  ...runs([302, 303, 78210, 3291463734], { backupDays: 3 }),
  ...runs([3297769980], { workload: 'sdk' }),
  ...runs([41037], { workload: 'proxy' }),
  ...runs([3300539931, 3304141905], { backups: 1 }),
  ...runs([14, 86, 252, 2018, 5018, 31014, 31027, 700039, 941221, 3067422764, 3291244798, 3293407849, 3293407855]),
  ...runs([3299353799, 3300168756, 3300396106, 3301771123, 3309625204, 3309780172, 3310953801]),
  ...runs([5200023, 6002065, 6003093, 6009222, 6015103, 6022149, 6027261, 6034341]),
  ...runs([7000163, 7021265, 7041756, 7050883, 9000685, 9010229, 9031201, 9061056, 9080493, 9090650]),
  ...runs([9101721, 9110240, 9130660, 9140212, 9150337, 9201885, 9210978, 9220327, 9250180, 9261245]),
  ...runs([9271119, 9281446, 9282055, 12200019, 12300138, 13301107, 820049]),
  ...runs([850173, 850317, 850589, 850600, 860242, 860280, 860423, 860545, 860670, 861680, 861950]),
  ...[9300301, 9301039, 9302151, 9303047, 9304148].map((seed) => ({ seed, ...changingWriters })),
  // These reach their marks whichever course they take.
  ...drills('recoveryDrill', recoveryDrills, { autoReplace: 0, diskLosses: 0 }),
  ...drills('recoveryDrill', recoveryDrills, { autoReplace: 1 }),
  ...drills('leaseDrill', leaseDrills),
  ...runs(from(1, 4), { stopDrills: 6, faultsMs: 4_000 }),
  // These reach theirs in most runs.
  ...comebackMutants.flatMap(({ scenario: { kinds, settings } }) =>
    from(1, 3).map((seed) => ({ seed, kinds, settings })),
  ),
  ...Object.values(rare).flatMap((run) => from(1, 5).map((seed) => ({ seed, ...run }))),
  ...runs(from(1, 4), { workload: 'sdk' }),
  ...runs(from(1, 3), { workload: 'updates' }),
  ...runs(from(1, 4), { largeValues: 4 }),
  ...runs(from(700000, 30)),
];
