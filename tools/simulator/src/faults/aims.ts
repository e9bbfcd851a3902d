import type { FaultKind } from './fault-plan.ts';

/** Faults that hit one member together. */
export type Blow = readonly FaultKind[];

export interface Opening {
  readonly at: 'leader' | 'follower' | 'anybody';
  readonly blow: Blow;
}

/** Each is likely to lead a healthy cluster into a rare state. */
export const openings: readonly Opening[] = [
  { at: 'anybody', blow: ['hung-database', 'late-turns', 'forced-commits', 'large-deletions'] },
  { at: 'leader', blow: ['hung-log', 'member-changes'] },
  { at: 'anybody', blow: ['full-database', 'writes'] },
  { at: 'follower', blow: ['left-behind', 'writes'] },
  { at: 'anybody', blow: ['failing-sync-once', 'writes'] },
  { at: 'leader', blow: ['lease-calls'] },
];

/** A member with damaged pages never counts as sound again, so these come last. */
export const lastOpenings: readonly Opening[] = [
  { at: 'anybody', blow: ['damaged-pages', 'database-copies'] },
  { at: 'anybody', blow: ['cold-bad-page'] },
];

const crashes: readonly Blow[] = [['kill'], ['power-cut'], ['kill-in-operation'], ['power-cut-in-operation']];

/** Any of these may follow any mark. */
export const blows: readonly Blow[] = [
  ...crashes,
  ['stop'],
  ['pause'],
  ['new-term'],
  ['new-term', 'hung-database'],
  ['new-term', 'hung-log', 'writes'],
  ['late-messages', 'writes'],
  ['failing-sync-once'],
  ['failing-requests'],
  ['database-copies'],
  ['defragment'],
  ['compact'],
  ['left-behind'],
  ['isolate', 'slow-log', 'writes'],
  ['slow-database', 'late-turns', 'forced-commits', 'large-deletions'],
  ...openings.filter(({ at }) => at !== 'follower').map(({ blow }) => blow),
];

const changes: readonly Blow[] = [
  ['overwrites'],
  ['overwrites'],
  ['overwrites', 'compact-all'],
  ['writes'],
  ['large-deletions'],
  ['compact-all'],
];

/** What happens while a pause is held: briefly, or until the member has another database. */
export const duringPause: Readonly<Record<'brief' | 'damage' | 'long', readonly Blow[]>> = {
  brief: [...changes, ...changes, ['defragment']],
  damage: lastOpenings.map(({ blow }) => blow),
  long: [['left-behind'], ['left-behind', 'writes']],
};

const duringInstallation: readonly Blow[] = [
  ['hung-database', 'new-term'],
  ['hung-database', 'new-term', 'writes'],
  ['hung-log', 'new-term', 'forced-commits'],
];

/**
 * The blows that are most likely to make a rare state rarer, by its mark. An empty one lets the state run its course.
 */
export const aims: Readonly<Record<string, readonly Blow[]>> = {
  'a large write begins while a forced commit waits': [...crashes.slice(2), ['database-copies'], ['stop'], []],
  'a leader is elected': [['slow-log', 'member-changes'], ['lease-calls'], [], []],
  'a forwarded change of members waits': [['forwarded-writes']],
  'a forwarded write passes a change of members': [['new-term'], [], []],
  'an accepted write exceeds the quota': [['large-deletions'], ['database-copies'], ['kill'], []],
  'a snapshot is accepted': duringInstallation,
  'a received snapshot is installed': [
    ...crashes,
    ['failing-sync-once'],
    ['forced-commits'],
    ['writes'],
    [],
    [],
    [],
    [],
  ],
  'the term changes while a snapshot is installed': [...crashes.slice(2), ['writes'], ['writes'], [], []],
  'a member starts after a failed sync': [['later-power-cut']],
  'an expired lease is revoked': [
    ['late-messages', 'hung-log', 'lease-calls'],
    ['late-messages', 'lease-calls'],
    ['late-messages', 'lease-calls', 'new-term'],
  ],
  'a renewal waits for a revocation': [['new-term'], [], [], []],
  'a running member fetches a database': [['failing-requests']],
};

/** A disk hangs to keep a window open. It goes on once the member reaches one of these marks. */
export const releases: ReadonlySet<string> = new Set([
  'a large write begins while a forced commit waits',
  'a forwarded write passes a change of members',
  'the term changes while a snapshot is installed',
  'a renewal waits for a revocation',
]);

/** A restart would hide it if a member were stuck after one of these marks, so that member is not aimed at again. */
export const lastMarks: ReadonlySet<string> = new Set(['a running member fails to fetch a database']);
