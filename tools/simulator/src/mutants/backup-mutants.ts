import { fewClients, type Mutant, type Scenario } from './mutant.ts';

const days = { settings: { backupDays: 0.2 } } as const;
const cluster = { kinds: ['kill'], settings: { ...fewClients, users: 1, backups: 1 } } as const;

function mutant(
  name: string,
  bug: string,
  [file, find, replace]: readonly [string, string, string],
  run: Pick<Scenario, 'kinds' | 'settings'>,
  ...promises: string[]
): Mutant {
  const edits = [{ file: `packages/backup/src/${file}.ts`, find, replace }];
  return { name, bug, known: 'our own review', edits, scenario: { ...run, promises } };
}

/** Also disables the assertion that would end the run first, so that the simulator's own check must find the bug. */
function withoutAssertion(planted: Mutant, file: string, condition: string): Mutant {
  const edit = { file: `packages/backup/src/${file}.ts`, find: condition, replace: 'true' };
  return { ...planted, edits: [...planted.edits, edit] };
}

const wrongState = 'a recovery point has its users, roles and leases';

/** Bugs in continuous backups. */
export const backupMutants: readonly Mutant[] = [
  mutant(
    'backup-state-one-entry-early',
    'a recovery point has the lease or the user of the entry after it',
    ['source/database-source', '? 0 : appliedIndex + 1 }', '? 0 : appliedIndex }'],
    days,
    wrongState,
  ),
  mutant(
    'backup-forgets-deletions',
    'revoked leases come back with a restore',
    ['restore/state-replay', 'kind === entryKind.delete && bucket.delete(key)', 'false'],
    days,
    wrongState,
  ),
  mutant(
    'backup-timeline-per-leader',
    'each leader begins a timeline of its own',
    ['writer/begin-shipping', 'if (end?.summary !== undefined && !hasSuspects) {', 'if (false) {'],
    { ...cluster, settings: { ...cluster.settings, firstIndex: 2 ** 31, firstRevision: 2 ** 31 } },
    'one cluster has one timeline',
  ),
  withoutAssertion(
    mutant(
      'backup-continues-any-timeline',
      'a second cluster with the same id writes to the timeline of the first',
      ['ancestry/own-timeline', "if (isApplied === false) return 'foreign';", "if (summary) return 'own';"],
      days,
      'a timeline has one cluster',
    ),
    'writer/begin-shipping',
    'timeline.clusterId === source.clusterId && !isBehind',
  ),
  mutant(
    'backup-hides-gaps',
    'a restore does not say that users and leases are those of an earlier point',
    ['restore/replay', 'hasExactState: !isInGap && ', 'hasExactState: '],
    days,
    wrongState,
  ),
  mutant(
    'backup-guesses-a-time',
    'a time at which no writer ran gives the last state before it',
    ['restore/require-certain', 'if (unobserved !== undefined) {', 'if (false) {'],
    days,
    'a time gives the state of that time',
  ),
  mutant(
    'backup-gauge-trusts-shipping',
    'the gauge is green while no base backup leads to the stored changes',
    ['writer/backup-writer', 'if (audit?.isCovered) {', 'if (audit) {'],
    days,
    'the gauge is true',
  ),
  mutant(
    'backup-expires-by-wall-clock',
    'a clock that is set ahead makes backups expire',
    ['catalog/expired', 'return ageMs >= keepMs && (', 'return ('],
    days,
    'nothing expires early',
  ),
  mutant(
    'backup-trusts-the-leader',
    'a leader with a wrong value stores a base backup',
    ['writer/base-backups', 'if (isLast && (await confirming) === false) throw', 'if (false) throw'],
    days,
    'only confirmed base backups count',
  ),
  mutant(
    'backup-marks-no-suspect',
    'the segments of a member that was repaired stay as good as any',
    ['writer/suspects', 'if (tags.length === 0) return;', 'return memory.update({ suspects: [] });'],
    days,
    'what a member with wrong data has stored is marked',
  ),
  mutant(
    'backup-overlooks-clones',
    'a clone and its original go on writing to one timeline',
    ['writer/shipping', "isAhead || relation === 'foreign'", 'false'],
    days,
    'clones part ways',
  ),
  mutant(
    'backup-trusts-the-head',
    'the gauge stays green after a clone has stored a segment and died before its head',
    ['writer/audit', 'await this.shipping.hasForeignSegment(segments);', ''],
    days,
    'a recovery point has its keys',
  ),
  mutant(
    'backup-restores-the-empty-cluster',
    'after a lost disk, a restore takes the cluster that began empty',
    ['restore/find-point', 'if (rivals.length > 0) throw', 'if (false) throw'],
    days,
    'a lost disk makes the operator choose',
  ),
  mutant(
    'backup-forgets-the-choice',
    'a clone that still runs takes the place of the cluster that an operator has made the default',
    ['writer/begin-shipping', '{ rivals: [], chosen: timeline.id }', '{ rivals: [] }'],
    days,
    'the newest state is restored',
  ),
  mutant(
    'backup-gauge-counts-from-election',
    'each election during an outage of the target resets the gauge',
    ['writer/backup-writer', ', this.#saved.unsavedSinceMs ?? nowMs)', ')'],
    days,
    'the gauge is true',
  ),
  mutant(
    'backup-trusts-a-listing',
    'a restore gives old data because segments were merged during its listing',
    ['restore/find-point', '.runMs) heads.push(head);', '.runMs) break;'],
    days,
    'a recovery point has its keys',
    'the gauge is true',
  ),
  mutant(
    'backup-raises-once',
    'a restore of an early point gives out revisions that clients have seen',
    ['restore/restore-backup', '(highestRevision - revision) / bumpRevision + 0.5', '0'],
    days,
    'raised revisions never go back',
  ),
];
