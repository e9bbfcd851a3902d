import { type Edit, fewClients, type Mutant, type Scenario } from './mutant.ts';

/** Short runs in which steering is the only fault, and all work pauses often. */
function steered(promises: readonly string[], settings: Scenario['settings']): Scenario {
  const log = { snapshotEntries: 5, catchUpEntries: 0, walSegmentBytes: 512 * 1024, electionMs: 500 };
  const few = { ...fewClients, leaseHolders: 0, lockers: 0, watchers: 0, recoveryOdds: 1_000, largeValues: 0 };
  const busy = { busy: 1, txnClients: 1, callsPerSecond: 40, keysMax: 8, knobPercent: 100, faultsMs: 10_000 };
  const history = { compactionOdds: 1_000, retentionMs: 0, retentionRevisions: 0 };
  return { kinds: ['steering'], settings: { ...few, ...log, ...busy, ...history, ...settings }, promises };
}

function mutant(name: string, bug: string, edit: Edit, scenario: Scenario): Mutant {
  return { name, bug, known: 'our own review', edits: [edit], scenario };
}

/** Bugs that show only if something happens while work has paused, as `PauseAims` arranges. */
export const pauseMutants: readonly Mutant[] = [
  mutant(
    'snapshot-drops-the-backlog',
    'watchers never get the events that the publisher had yet to read when a snapshot was installed',
    {
      file: 'packages/mvcc-store/src/watch/publisher.ts',
      find: 'this.#backlog?.revision ?? this.#seenRevision + 1',
      replace: 'this.#seenRevision + 1',
    },
    steered(['watch: ordered and unique', 'watch: reliable and atomic', 'watch: bookmarkable'], {
      watchers: 3,
      keyClients: 0,
      callsPerSecond: 10,
      faultsMs: 20_000,
    }),
  ),
  mutant(
    'reading-txn-compares-a-later-write',
    'a txn that only reads compares with a key that was written while it paused',
    {
      file: 'packages/mvcc-store/src/txn/compare.ts',
      find: ' && entries.main(entry) <= revision',
      replace: '',
    },
    steered(['no wrong answer'], { members: 1, pastReaders: 8 }),
  ),
  mutant(
    'refused-snapshot-acknowledges-the-tail',
    "a follower that refuses a snapshot acknowledges its whole log, although that conflicts with the leader's",
    {
      file: 'packages/raft/src/core/follower.ts',
      find: 'isRestored ? log.lastIndex() : log.committed',
      replace: 'log.lastIndex()',
    },
    steered(['a follower acknowledges only what it was sent', 'a member goes on'], {}),
  ),
  mutant(
    'compaction-takes-previous-values',
    'events that are being read lose their previous values to a compaction',
    {
      file: 'packages/mvcc-store/src/state/store-state.ts',
      find: 'if (revision < floor) return undefined;',
      replace: 'if (revision < Math.max(floor, this.compactRevision)) return undefined;',
    },
    steered(['watch: previous value'], { members: 1, watchers: 6 }),
  ),
];
