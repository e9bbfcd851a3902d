import { fewClients, type Mutant } from './mutant.ts';

const replay = 'packages/wal/src/replay/log-contents.ts';
const loop = 'packages/member/src/replica/loop/raft-loop.ts';
const known = 'earlier releases of Quorate';

/** No kinds and no settings: the search as it runs by default has to find these. */
function anyRun(seed: number, ...promises: string[]): Mutant['scenario'] {
  return { seed, promises };
}

/** Bugs that show only after several rare events in a row, unless the disks themselves are checked. */
export const durabilityMutants: readonly Mutant[] = [
  {
    name: 'stale-tail-returns',
    bug: 'entries that were replaced below a snapshot are read back, so that a member votes away acknowledged writes',
    known,
    edits: [{ file: replay, find: 'this.#areReplaced ? [] : this.#entries', replace: 'this.#entries' }],
    scenario: anyRun(
      4,
      'a log reads back as it was written',
      'no quorum of disks loses a write',
      'a member starts again',
    ),
  },
  {
    name: 'database-not-synced-at-start',
    bug: 'a member builds on a commit that a killed process has not synced, and a power cut corrupts the database',
    known,
    edits: [
      {
        file: 'packages/bbolt/src/storage/open-store.ts',
        find: 'if (!created && !readOnly && !noSync) await settle(',
        replace: 'if (false) await settle(',
      },
    ],
    scenario: anyRun(3, 'what a start has read is durable', 'a member starts again'),
  },
  {
    name: 'entries-before-their-snapshot',
    bug: 'a snapshot and entries are written at once, and a member whose write tears never starts again',
    known,
    edits: [
      { file: loop, find: 'if (hardState && message.entries.length > 0) {', replace: 'if (false) {' },
      { file: replay, find: 'entry !== undefined && this.#continuesReceived(entry)', replace: 'false' },
    ],
    scenario: {
      kinds: ['eager-leaders', 'bad-streams'],
      settings: {
        ...fewClients,
        burstClients: 2,
        snapshotEntries: 5,
        catchUpEntries: 0,
        valueBytesMax: 1500,
        walSegmentBytes: 512 * 1024,
        thinkMsMax: 50,
      },
      promises: ['a member starts again', 'a log reads back as it was written'],
    },
  },
  {
    name: 'applies-with-hung-log',
    bug: 'a follower whose log hangs goes on applying, so that its index overstates what is on its disk',
    known,
    edits: [{ file: loop, find: 'this.#appending.unwrittenMs > this.#tickMs', replace: 'false' }],
    scenario: { ...anyRun(4, 'a member whose log hangs stops applying'), kinds: ['hung-disk'] },
  },
  {
    name: 'half-an-entry-is-stored',
    bug: 'a commit that has waited for a large deletion stores half of the failed entry behind it',
    known,
    edits: [{ file: loop, find: '|| this.#applyOrFail(entries)', replace: '|| this.#delegate.applyEntries(entries)' }],
    scenario: {
      seed: 3,
      kinds: ['failing-entries', 'busy-process'],
      settings: { busy: 1, compactionBatchMax: 5 },
      promises: ['a member has the state of the model'],
    },
  },
  {
    name: 'copied-log-is-trusted',
    bug: 'a member votes with an older copy of its data directory',
    known: 'our own review',
    edits: [
      {
        file: 'packages/wal/src/open-log.ts',
        find: "files.provenance === 'copied' || isRecordLost || end.isPartialCopy",
        replace: 'false',
      },
    ],
    scenario: { kinds: ['older-log'], settings: fewClients, promises: ['no blind vote'] },
  },
];
