import { fewClients, type Mutant } from './mutant.ts';

const install = 'packages/member/src/recovery/install-database.ts';
const record = 'if (!isRecorded) {';
const kinds = ['damaged-pages'] as const;
const settings = { ...fewClients, repairs: 1 };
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
];
