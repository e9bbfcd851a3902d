import type { FaultKind } from '../faults/fault-plan.ts';
import { recoveryDrills, type Settings } from '../run/settings.ts';

/** A piece of source code and its replacement. */
export interface Edit {
  /** A path in the repository. */
  readonly file: string;
  readonly find: string;
  readonly replace: string;
}

/**
 * Runs that detect a bug. With the bug, a guarantee breaks in the first seed or one soon after. Without it, all
 * guarantees hold.
 */
export interface Scenario {
  /** Default: 1. */
  readonly seed?: number;
  readonly kinds?: readonly FaultKind[];
  readonly settings?: Partial<Settings>;
  /** The guarantees that may break. Which one does depends on the run, and any of them counts. */
  readonly promises: readonly string[];
}

/**
 * Short runs with one client of most kinds. The clients that a bug needs are added to these. This way, more runs fit
 * into the same time.
 */
export const fewClients = {
  busy: 0,
  recoveryOdds: 4,
  members: 3,
  firstIndex: 0,
  extremePercent: 0,
  faultsMs: 12_000,
  keyClients: 1,
  watchers: 1,
  leaseHolders: 1,
  leaseTtlSecondsMax: 8,
  lockers: 1,
  queueClients: 0,
  readers: 0,
  pastReaders: 0,
  txnClients: 0,
  burstClients: 0,
  stalkers: 0,
  users: 0,
  knobPercent: 0,
  outage: 0,
  signedTokens: 0,
  diskLosses: 0,
  drills: 0,
  recoveryDrill: 0,
  leaseDrill: 0,
  stopDrills: 0,
  backups: 0,
  repairs: 0,
  wreck: 0,
} satisfies Partial<Settings>;

/** What breaks when a member helps to elect a leader that lacks committed entries. */
export const lostCommit = [
  'state machine safety',
  'election safety',
  'one vote a term',
  'a log calls only committed entries committed',
  'no quorum of disks loses a write',
];

/** One drill and no faults, with a long log and none of the flags that change how a member recovers. */
export function recoveryDrill(
  drill: (typeof recoveryDrills)[number],
  promises: readonly string[],
  more: Partial<Settings> = {},
): Scenario {
  const log = {
    snapshotEntries: 10_000,
    walSegmentBytes: 512 * 1024,
    retentionMs: 0,
    retentionRevisions: 0,
    autoDefragRatio: 0,
  };
  const flags = { autoReplace: 0, initialCorruptCheck: 0, corruptCheckMs: 0, priorities: 0 };
  const only = { faultsMs: 0, thinkMsMax: 500, recoveryDrill: recoveryDrills.indexOf(drill) + 1 };
  return { settings: { ...fewClients, ...log, ...flags, ...only, ...more }, promises };
}

/** A bug to introduce into our code. */
export interface Mutant {
  readonly name: string;
  /** The consequence of the bug. */
  readonly bug: string;
  /** Where the bug is known from. */
  readonly known: string;
  readonly edits: readonly Edit[];
  /** The settings that narrow the search, and a run that detects the bug. */
  readonly scenario: Scenario;
}
