import { fewClients, type Mutant } from './mutant.ts';

const install = 'packages/member/src/recovery/install-database.ts';
const record = 'if (!isRecorded) {';
const kinds = ['damaged-pages'] as const;
const settings = { ...fewClients, repairs: 1 };
const replay = 'packages/wal/src/replay/segment-replay.ts';
const earlier = 'earlier releases of Quorate';
const stuck = ['a member starts again', 'live again', 'whole again without an operator'];

/** Bugs in finding and repairing a damaged database. */
export const repairMutants: readonly Mutant[] = [
  {
    name: 'repair-drops-later-entries',
    bug: 'a repaired member forgets the entries that it has acknowledged after the fetched database',
    known: 'tigerbeetle#2767',
    edits: [
      {
        file: install,
        find: record,
        replace: `if (isRecorded) await wal.append({ ...hardState, commit: index }, log.entries.filter((e) => e.index === index));
          else {`,
      },
    ],
    scenario: { seed: 1, kinds, settings, promises: ['a member goes on', 'live again', 'clients are served again'] },
  },
  {
    name: 'repair-ahead-of-log',
    bug: 'a fetched database that is ahead of the log is not recorded there',
    known: 'our own review',
    edits: [{ file: install, find: record, replace: 'if (false) {' }],
    scenario: { seed: 1, kinds, settings, promises: stuck },
  },
  {
    name: 'repair-renames-first',
    bug: 'a crash between putting a fetched database in place and recording it leaves a member that cannot start',
    known: 'our own review',
    edits: [
      { file: install, find: record, replace: 'const record = async () => { if (isRecorded) return;' },
      { file: install, find: 'const advice =', replace: 'await record(); const advice =' },
    ],
    scenario: { seed: 3, kinds, settings, promises: stuck },
  },
  {
    name: 'scrub-hides-damage',
    bug: 'the scrub takes a damaged page for a passing error, so the damage shows only at the next start',
    known: 'our own review',
    edits: [
      {
        file: 'packages/member/src/recovery/scrubber.ts',
        find: '(isUnreadable || damageIn(error))',
        replace: 'isUnreadable',
      },
    ],
    scenario: { seed: 1, kinds, settings, promises: ['the scrub finds all damage'] },
  },
  {
    name: 'damaged-log-passes-for-torn',
    bug: 'zeros in the newest segment pass for a torn write, so that a member drops entries that it has acknowledged',
    known: earlier,
    edits: [
      { file: replay, find: 'later === undefined ? undefined', replace: 'true ? undefined' },
      { file: replay, find: 'synced && lackOf(end, synced)', replace: 'undefined' },
    ],
    scenario: {
      seed: 1,
      kinds: ['damaged-files'],
      settings: { ...fewClients, burstClients: 1 },
      promises: ['a disk keeps what was acknowledged', 'a disk keeps term and vote'],
    },
  },
  {
    name: 'parent-vouches-for-nothing',
    bug: 'a page whose checksum was zeroed, or whose last write was lost, is served',
    known: earlier,
    edits: [
      {
        file: 'packages/bbolt/src/pages/page.ts',
        find: 'if (expected !== 0 && expected !== this.#checksum) {',
        replace: 'if (false) {',
      },
    ],
    scenario: {
      seed: 1,
      kinds,
      settings: { ...settings, burstClients: 1 },
      promises: ['a database reads back as it was written', 'a member starts again'],
    },
  },
  {
    name: 'one-failed-read-is-damage',
    bug: 'a read that fails once makes a sound member unready',
    known: earlier,
    edits: [{ file: 'packages/bbolt/src/storage/rereading.ts', find: 'attemptsMax = 2', replace: 'attemptsMax = 1' }],
    scenario: { seed: 1, kinds: ['failing-read-once'], settings, promises: ['good data raises no alarm'] },
  },
  {
    name: 'copy-is-a-second-opinion',
    bug: 'a member with wrong data and a copy of it outvote the only correct member',
    known: earlier,
    edits: [
      {
        file: 'packages/member/src/corruption/hash-comparison.ts',
        find: '(!one.isCopy || isConfirmed(one, same, opinions, voterIds))',
        replace: 'true',
      },
    ],
    scenario: {
      seed: 25,
      kinds: ['wrong-record', 'bare-quorum', 'damaged-pages'],
      settings: { ...settings, watchers: 0, leaseHolders: 0, lockers: 0, electionMs: 500, initialCorruptCheck: 0 },
      promises: ['good data raises no alarm'],
    },
  },
  {
    name: 'members-never-compare',
    bug: 'without a feature gate, members never find out that their keys differ',
    known: earlier,
    edits: [
      {
        file: 'packages/member/src/corruption/corruption-checks.ts',
        find: 'if (ranges) this.#compareRanges(ranges);',
        replace: '',
      },
    ],
    scenario: {
      seed: 1,
      kinds: ['wrong-record'],
      settings: { ...fewClients, autoReplace: 0, corruptCheckMs: 0, initialCorruptCheck: 0 },
      promises: ['members find out that they differ'],
    },
  },
];
