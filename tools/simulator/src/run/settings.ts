import { SeededRandom } from '@quorate/ports/simulated';

/** The accidents that `RecoveryDrill` stages. */
export const recoveryDrills = [
  'lost disk in a bare quorum',
  'older log in a bare quorum',
  'hole in the log in a bare quorum',
  'flipped bit beside zeros',
  'zeroed page ends',
  'copy of a wrong member',
  'older directory',
  'older database',
  'deleted database directory',
  'member runs etcd',
  'torn write in a bare quorum',
  'move in a bare quorum',
  'backup of a running member',
  'older image in a bare quorum',
] as const;

/** The hardships that `LeaseDrill` stages. */
export const leaseDrills = [
  'distant leader',
  'distant leader that runs etcd',
  'stalled disks',
  'large revocation',
  'large deletion',
] as const;

export const workloadNames = ['default', 'sdk', 'proxy', 'updates'] as const;

/** Everything about a run except its faults. The seed decides all of it. */
export interface Settings {
  /** The programs that use the cluster; see `loadWorkload`. */
  readonly workload: (typeof workloadNames)[number];
  /**
   * 1 for a short run with many calls, in which disks cost little. Other runs spend their time on disks, snapshots and
   * recovery. It only changes how the other settings are drawn.
   */
  readonly busy: number;
  readonly members: number;
  /**
   * The chance of each extreme setting and lasting fault. Some runs thus have nearly all of them, which independent
   * draws would never give.
   */
  readonly extremePercent: number;
  /** The last entry of the log when the run begins; 0 for a new cluster. */
  readonly firstIndex: number;
  /** The revision at that entry. */
  readonly firstRevision: number;
  /** How long faults occur, in simulated milliseconds. */
  readonly faultsMs: number;
  readonly heartbeatMs: number;
  readonly electionMs: number;
  readonly preVote: boolean;
  readonly snapshotEntries: number;
  readonly catchUpEntries: number;
  readonly walSegmentBytes: number;
  /** How many segments and `.snap` files are kept. */
  readonly walSegmentsMax: number;
  readonly snapshotFilesMax: number;
  readonly databaseCacheBytes: number;
  readonly batchIntervalMs: number;
  readonly batchOperationsMax: number;
  readonly compactionBatchMax: number;
  /** Far more than the clients write. Only the operator's task of filling the database reaches it. */
  readonly quotaBytes: number;
  /** The number of clients of each kind. */
  readonly keyClients: number;
  readonly watchers: number;
  readonly leaseHolders: number;
  readonly lockers: number;
  readonly queueClients: number;
  readonly readers: number;
  readonly pastReaders: number;
  readonly txnClients: number;
  readonly burstClients: number;
  readonly stalkers: number;
  /** How fast each of `readers`, `pastReaders`, `txnClients` and `users` makes calls while faults occur. */
  readonly callsPerSecond: number;
  /** How many keys these share. */
  readonly keysMax: number;
  /** They compact once in so many times that they could. */
  readonly compactionOdds: number;
  /** The chance of each `knob` of the product to be far below its value in production. */
  readonly knobPercent: number;
  /** How long a token lasts after its last use. */
  readonly tokenTtlMs: number;
  /** 1 if tokens are signed, so that members need not remember them. */
  readonly signedTokens: number;
  /** 1 if a minority stays down for a while after all other faults have ended. */
  readonly outage: number;
  /** The largest value in a burst, in bytes. */
  readonly valueBytesMax: number;
  /** How many values of up to the limit of a request each client of the whole API may put. */
  readonly largeValues: number;
  /** A copy of a disk is recovered in one of so many new situations; see `DiskCheck`. */
  readonly recoveryOdds: number;
  /** The number of users whose permissions an administrator keeps changing. If it is 0, authentication stays off. */
  readonly users: number;
  /** How often a member loses its disk or log, and replaces itself. The run lasts until all that has happened. */
  readonly diskLosses: number;
  /** 1 if the members have different leader priorities. */
  readonly priorities: number;
  /** How many rounds of `FailoverDrills` come before the faults. */
  readonly drills: number;
  /** Which of `recoveryDrills` comes before the faults, counted from 1; 0 for none. It needs three members. */
  readonly recoveryDrill: number;
  /** Which of `leaseDrills` comes before the faults, counted from 1; 0 for none. */
  readonly leaseDrill: number;
  /** How many rounds of `StopDrills` come before the faults. They need three members. */
  readonly stopDrills: number;
  /** 1 if the cluster backs itself up continuously, which changes when databases are committed. */
  readonly backups: number;
  /** 1 if pages of databases are damaged, and members must find and repair that by themselves. */
  readonly repairs: number;
  /** 1 if any number of members may meet damage. The cluster may then stop, but must lose and misreport nothing. */
  readonly wreck: number;
  /** If above 0, the run is of another kind: so many days of backups, without raft. No other setting applies to it. */
  readonly backupDays: number;
  /** A client's longest pause between two requests, in milliseconds. */
  readonly thinkMsMax: number;
  /** How much too fast or slow clocks may run, as a fraction. */
  readonly driftMax: number;
  /** The longest TTL that lease holders request, in seconds. */
  readonly leaseTtlSecondsMax: number;
  /**
   * How often the remaining time of long leases is written to the log, in seconds. Either 300, as in production, or
   * short enough to happen during a run.
   */
  readonly leaseCheckpointSeconds: number;
  /** The memory that each member may use, from which its budgets follow. */
  readonly memoryBytes: number;
  /** The remaining settings are flags of the members, and 0 switches each off. This one limits two prefixes. */
  readonly prefixQuotaBytes: number;
  readonly versionHold: number;
  /** Automatic compaction keeps a time, or else a number of revisions. */
  readonly retentionMs: number;
  readonly retentionRevisions: number;
  readonly autoDefragRatio: number;
  readonly startDefragBytes: number;
  readonly initialCorruptCheck: number;
  /** Time between two comparisons of the members' keys, and of the hashes of their compactions. */
  readonly corruptCheckMs: number;
  /** `diskLosses` implies it. */
  readonly autoReplace: number;
  /** The flag stays in place, while the operator gives members further URLs. */
  readonly updatePeerUrls: number;
}

function pick<T>(random: SeededRandom, choices: readonly [T, ...T[]]): T {
  return choices[random.below(choices.length)] ?? choices[0];
}

/** Draws all settings. Of those that are `given`, it only looks at whether they ask for a run that is not busy. */
export function settingsOf(random: SeededRandom, given: Partial<Settings> = {}): Settings {
  const isAboutDisks = Object.keys(lengthy).some((name) => given[name as keyof typeof lengthy]);
  const busy = given.busy ?? (isAboutDisks || random.fork('busy').oneIn(3) ? 0 : 1);
  const extremePercent = pick(random, [10, 10, 40, 90, 90]);
  const extremeOr = (extreme: number, choices: readonly [number, ...number[]]) =>
    random.below(100) < extremePercent ? extreme : pick(random, choices);
  return {
    workload: 'default',
    busy,
    extremePercent,
    members: pick(random, [1, 2, 3, 3, 3, 3, 3, 3, 4, 5, 5]),
    faultsMs: 8_000 + random.below(14_000),
    heartbeatMs: 100,
    electionMs: pick(random, [500, 1000, 1000]),
    preVote: random.below(4) !== 0,
    snapshotEntries: extremeOr(0, [1, 5, 20, 50, 300, 10_000]),
    catchUpEntries: extremeOr(0, [1, 5, 20, 100]),
    // A member that is behind gets the log instead of the database only if its segments are smaller.
    walSegmentBytes: pick(random, [1, 4, 16, 64, 512, 512]) * 1024,
    walSegmentsMax: extremeOr(1, [3, 5]),
    snapshotFilesMax: extremeOr(1, [2, 5]),
    databaseCacheBytes: extremeOr(16, [64, 512, 4096]) * 1024,
    batchIntervalMs: pick(random, [10, 100, 500, 500]),
    batchOperationsMax: pick(random, [1, 20, 10_000, 10_000, 10_000]),
    compactionBatchMax: extremeOr(1, [5, 50, 1000]),
    keyClients: 1 + random.below(2),
    watchers: random.below(3),
    leaseHolders: random.below(3),
    lockers: pick(random, [0, 0, 0, 2]),
    queueClients: pick(random.fork('queue clients'), [0, 0, 3]),
    readers: random.below(2),
    pastReaders: random.below(2),
    txnClients: 1,
    callsPerSecond: pick(random, [5, 10, 20]),
    keysMax: pick(random, [8, 24, 60, 200]),
    compactionOdds: pick(random, [1, 1, 2, 5, 1_000]),
    knobPercent: pick(random, [0, 30, 60, 90]),
    tokenTtlMs: pick(random, [1_000, 3_000, 300_000]),
    signedTokens: pick(random, [0, 0, 0, 1]),
    outage: random.below(2),
    stalkers: random.fork('stalkers').below(2),
    burstClients: extremeOr(2, [0, 1, 1]),
    valueBytesMax: extremeOr(1500, [1, 300]),
    recoveryOdds: 8,
    thinkMsMax: pick(random, [100, 300, 500, 500]),
    driftMax: pick(random, [0, 0.02, 0.1]),
    leaseTtlSecondsMax: pick(random, [4, 8, 20]),
    leaseCheckpointSeconds: pick(random, [1, 1, 3, 300]),
    users: pick(random, [0, 0, 1]),
    diskLosses: pick(random, [0, 0, 0, 0, 0, 0, 1, 2, 3]),
    priorities: pick(random.fork('priorities'), [0, 0, 1]),
    drills: random.oneIn(12) ? 1 : 0,
    backups: random.oneIn(5) ? 1 : 0,
    repairs: random.oneIn(4) ? 1 : 0,
    wreck: random.oneIn(5) ? 1 : 0,
    backupDays: 0,
    ...drillOf(random.fork('recovery drill')),
    ...ageOf(random.fork('age')),
    leaseDrill: leaseDrillOf(random.fork('lease drill')),
    stopDrills: random.fork('stop drills').oneIn(6) ? 3 : 0,
    ...flagsOf(random.fork('flags')),
    ...largeValuesOf(random.fork('large values'), given),
    ...(busy > 0 ? busyOf(random.fork('busy settings')) : random.below(100) < extremePercent / 2 ? quiet : {}),
  };
}

/** Busy clients compact so often that a writer of backups or a watcher could seldom continue where it was. */
export const longHistory = { compactionOdds: 1_000, retentionMs: 0 } satisfies Partial<Settings>;

/** What a busy run has no time for. */
const lengthy = { diskLosses: 0, drills: 0, recoveryDrill: 0, leaseDrill: 0, stopDrills: 0, repairs: 0, wreck: 0 };

function busyOf(random: SeededRandom): Partial<Settings> {
  return {
    members: pick(random, [1, 2, 3, 3, 3, 3, 3, 4]),
    faultsMs: 8_000 + random.below(6_000),
    electionMs: 500,
    snapshotEntries: pick(random, [20, 50, 200]),
    catchUpEntries: pick(random, [0, 5, 20]),
    walSegmentBytes: pick(random, [16, 512, 512]) * 1024,
    batchIntervalMs: pick(random, [100, 500]),
    batchOperationsMax: pick(random, [100, 10_000]),
    compactionBatchMax: pick(random, [5, 5, 50, 1000]),
    recoveryOdds: 40,
    callsPerSecond: pick(random, [80, 160]),
    keyClients: 1,
    thinkMsMax: 300,
    watchers: 1 + random.below(3),
    leaseHolders: pick(random, [1, 2, 4]),
    pastReaders: 1,
    burstClients: Number(!random.oneIn(4)),
    stalkers: 1,
    users: pick(random, [0, 1, 2, 2, 2]),
    corruptCheckMs: 0,
    ...lengthy,
    ...(random.oneIn(4) ? { backups: 1, ...(!random.oneIn(3) && longHistory) } : { backups: 0 }),
  };
}

/** A cluster that is idle most of the time is in states that a busy one leaves at once. Bursts end them suddenly. */
const quiet = {
  keyClients: 1,
  leaseHolders: 0,
  lockers: 0,
  queueClients: 0,
  readers: 0,
  txnClients: 0,
  callsPerSecond: 5,
  users: 0,
  burstClients: 2,
  thinkMsMax: 500,
} satisfies Partial<Settings>;

/** Only a backup of a running member leads to uneven copies, so it is every third drill. */
function drillOf(random: SeededRandom): Pick<Settings, 'recoveryDrill'> & Partial<Settings> {
  if (!random.oneIn(3)) return { recoveryDrill: 0 };
  const uneven = recoveryDrills.indexOf('backup of a running member');
  return { members: 3, recoveryDrill: 1 + (random.oneIn(3) ? uneven : random.below(recoveryDrills.length)) };
}

/** Most runs write several hundred revisions, so they cross the limit in the middle of their faults. */
function ageOf(random: SeededRandom): Pick<Settings, 'firstIndex' | 'firstRevision'> {
  const nearLimit = () => pick(random, [2 ** 31, 2 ** 32]) - 1 - random.below(pick(random, [30, 300]));
  return random.oneIn(3)
    ? { firstIndex: nearLimit(), firstRevision: nearLimit() }
    : { firstIndex: 0, firstRevision: 1 };
}

/** They make a run slow, and need a larger quota. */
function largeValuesOf(random: SeededRandom, given: Partial<Settings>): Pick<Settings, 'largeValues' | 'quotaBytes'> {
  const largeValues = given.largeValues ?? (random.oneIn(10) ? 4 : 0);
  return { largeValues, quotaBytes: (3 + 6 * largeValues) * 2 ** 20 };
}

/** Those at a distance take seconds. */
function leaseDrillOf(random: SeededRandom): number {
  return random.oneIn(12) ? pick(random, [1, 1, 2, 3, 3, 3]) : 0;
}

function flagsOf(random: SeededRandom) {
  return {
    memoryBytes: pick(random, [200, 200, 1024, 16_384]) * 2 ** 20,
    prefixQuotaBytes: pick(random, [0, 0, 1000, 8000]),
    versionHold: pick(random, [0, 0, 0, 1]),
    retentionMs: pick(random, [0, 0, 0, 1000, 5000]),
    retentionRevisions: pick(random, [0, 0, 1, 50]),
    autoDefragRatio: pick(random, [0, 0, 0.5, 0.9]),
    startDefragBytes: pick(random, [0, 0, 1, 65_536]),
    initialCorruptCheck: pick(random, [0, 0, 1]),
    corruptCheckMs: pick(random, [0, 0, 1000, 5000]),
    autoReplace: pick(random, [0, 0, 1]),
    updatePeerUrls: pick(random, [0, 0, 0, 1]),
  };
}

/** Parses settings given as `name=value,name=value`. Throws an Error that explains the problem. */
export function parseSettings(text: string): Partial<Settings> {
  const known = settingsOf(new SeededRandom(0));
  const given = text.split(',').map((part): [string, number | boolean | string] => {
    const [name = '', value = ''] = part.split('=', 2);
    if (!Object.hasOwn(known, name))
      throw new Error(`there is no setting ${name}; there are ${Object.keys(known).join(', ')}`);
    if (name === 'workload' && workloadNames.some((each) => each === value)) return [name, value];
    if (name === 'preVote' && (value === 'true' || value === 'false')) return [name, value === 'true'];
    if (name === 'preVote' || name === 'workload' || !/^\d+(\.\d+)?$/.test(value))
      throw new Error(`${name} does not take ${value || 'nothing'}`);
    return [name, Number(value)];
  });
  return Object.fromEntries(given);
}
