import { longHistory } from '../run/settings.ts';
import type { Edit, Mutant, Scenario } from './mutant.ts';

const wrongState = 'a recovery point has its users, roles and leases';
const plain = { busy: 1, members: 3, faultsMs: 12_000, firstIndex: 0, backups: 0, burstClients: 1, knobPercent: 0 };

/** The default search finds these too. Their scenarios only leave out what would take time. */
function mutant(name: string, bug: string, promise: string, more: Scenario['settings'], ...edits: Edit[]): Mutant {
  const scenario = { kinds: ['comebacks'], settings: { ...plain, ...more }, promises: [promise] } as const;
  return { name, bug, known: 'our own review', edits, scenario };
}

/** Bugs that show only when a member returns around an election, or in a cluster that is years old. */
export const comebackMutants: readonly Mutant[] = [
  mutant(
    'longer-log-wins',
    'a deposed leader is elected for its uncommitted tail, and replaces committed entries',
    'a vote needs an up-to-date log',
    {},
    {
      file: 'packages/raft/src/log/raft-log.ts',
      find: '(lastTerm === ownTerm && lastIndex >= this.lastIndex())',
      replace: 'lastIndex >= this.lastIndex() + Number(lastTerm < ownTerm)',
    },
  ),
  mutant(
    'fence-overlooks-earlier-snapshot',
    'a write is proposed again although a snapshot included it before its term ended',
    'at most once',
    { snapshotEntries: 50, catchUpEntries: 20, walSegmentBytes: 512 * 1024 },
    {
      file: 'packages/member/src/replica/write-path/proposal-fence.ts',
      find: '    const isOpen = ',
      replace: `for (const write of this.#undecided) {
        write.seen ??= write.proposedAfterIndex = Math.max(write.proposedAfterIndex, applied().skippedIndex);
      }
      const isOpen = `,
    },
  ),
  mutant(
    'restart-shortens-retention',
    'a member that has not run for one retention compacts all that was there when it started',
    'automatic compaction keeps the retention',
    { retentionMs: 5_000 },
    {
      file: 'packages/member/src/tasks/compaction/periodic-schedule.ts',
      find: 'undefined : last?.revision;',
      replace: 'undefined : (last ?? this.#notes[0]).revision;',
    },
  ),
  mutant(
    'backup-misses-changes-before-restart',
    'a writer that has restarted takes the changes of leases and users that it has seen since for all',
    wrongState,
    { ...longHistory, backups: 1, snapshotEntries: 10_000, callsPerSecond: 20, users: 1 },
    {
      file: 'packages/backup/src/source/state-journal.ts',
      find: 'this.#start = start;',
      replace: 'this.#start = { revision: 0, step: 0 };',
    },
  ),
  mutant(
    'stored-revision-has-32-bits',
    'a revision of 2³² or more is read back without its upper half',
    'good data raises no alarm',
    { firstIndex: 1_000, firstRevision: 2 ** 32 - 100 },
    {
      file: 'packages/protocol/src/revision-key.ts',
      find: 'return readUint64(bytes, start);',
      replace: 'return readUint64(bytes, start) >>> 0;',
    },
  ),
  mutant(
    'commit-index-has-32-bits',
    'a commit index of 2³¹ or more passes for a negative one, and nothing more is committed',
    'a majority commits without the others',
    { firstIndex: 2 ** 31 - 100, firstRevision: 1_000 },
    {
      file: 'packages/raft/src/log/raft-log.ts',
      find: '  commitTo(index',
      replace: '  commitTo(wide) { this.commitToNarrow(wide | 0); }\n  commitToNarrow(index',
    },
  ),
];
