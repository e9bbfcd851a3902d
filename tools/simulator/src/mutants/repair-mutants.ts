import { fewClients, lostCommit, type Mutant, recoveryDrill } from './mutant.ts';

const install = 'packages/member/src/boot/repair/install-database.ts';
const record = 'if (!isRecorded) await recordAsSnapshot(files, fetched);';
const kinds = ['damaged-pages'] as const;
const settings = { ...fewClients, repairs: 1 };
const replay = 'packages/wal/src/replay/segment-replay.ts';
const findings = 'packages/member/src/boot/findings.ts';
const lostEntries = ['a disk keeps what was acknowledged', 'a disk keeps term and vote', ...lostCommit];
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
        replace: `if (isRecorded) await log.wal.append({ ...hardState, commit: index }, log.entries.filter((e) => e.index === index));
          else await recordAsSnapshot(files, fetched);`,
      },
    ],
    scenario: {
      seed: 28,
      kinds,
      settings,
      promises: ['repair keeps promises', 'a disk keeps what was acknowledged', 'a member goes on', 'live again'],
    },
  },
  {
    name: 'repair-ahead-of-log',
    bug: 'a fetched database that is ahead of the log is not recorded there',
    known: 'our own review',
    edits: [{ file: install, find: record, replace: '' }],
    scenario: { kinds, settings, promises: stuck },
  },
  {
    name: 'repair-renames-first',
    bug: 'a crash between putting a fetched database in place and recording it leaves a member that cannot start',
    known: 'our own review',
    edits: [
      { file: install, find: record, replace: '' },
      { file: install, find: 'const advice =', replace: `${record} const advice =` },
    ],
    scenario: { seed: 20, kinds, settings, promises: stuck },
  },
  {
    name: 'scrub-hides-damage',
    bug: 'the scrub takes a damaged page for a passing error, so the damage shows only at the next start',
    known: 'our own review',
    edits: [
      {
        file: 'packages/member/src/tasks/repair/scrubber.ts',
        find: '(isUnreadable || damageIn(error))',
        replace: 'isUnreadable',
      },
    ],
    scenario: recoveryDrill('zeroed page ends', ['the scrub finds all damage'], {
      repairs: 1,
      databaseCacheBytes: 2 ** 22,
    }),
  },
  {
    name: 'damaged-log-passes-for-torn',
    bug: 'zeros in the newest segment pass for a torn write, so that a member drops entries that it has acknowledged',
    known: earlier,
    edits: [
      { file: replay, find: 'later === undefined ? undefined', replace: 'true ? undefined' },
      { file: replay, find: 'synced && lackOf(end, synced)', replace: 'undefined' },
    ],
    scenario: { ...recoveryDrill('hole in the log in a bare quorum', lostEntries), seed: 2 },
  },
  {
    name: 'flipped-bit-passes-for-torn',
    bug: 'a flipped bit passes for a torn write if the value of the entry has a sector of zeros',
    known: earlier,
    edits: [{ file: replay, find: 'chain.isOneBitOff(reader, lastWrite)', replace: 'false' }],
    scenario: recoveryDrill('flipped bit beside zeros', lostEntries),
  },
  {
    name: 'torn-write-passes-for-damage',
    bug: 'after an ordinary power cut, members refuse their logs',
    known: 'our own review',
    edits: [
      {
        file: replay,
        find: 'const isTorn = !isFlipped &&',
        replace: "const isTorn = outcome === 'end' &&",
      },
    ],
    scenario: {
      kinds: ['power-cut-of-all', 'power-cut-in-operation'],
      settings: { ...fewClients, burstClients: 1, valueBytesMax: 1500 },
      promises: ['a member starts again'],
    },
  },
  {
    name: 'torn-write-waits',
    bug: 'while one member is down, a power cut at another leaves the cluster without a leader',
    known: earlier,
    edits: [{ file: 'packages/member/src/boot/boot-log.ts', find: "if (doubt === 'torn') return;", replace: '' }],
    scenario: recoveryDrill('torn write in a bare quorum', ['clients are served again']),
  },
  {
    name: 'rollback-seen-in-vain',
    bug: 'a member on an older image of its disk elects one that lags, although that one has seen it further on',
    known: earlier,
    edits: [
      {
        file: 'packages/member/src/replica/voting/position-exchange.ts',
        find: '!isBehind(end, seen)',
        replace: 'true',
      },
    ],
    scenario: recoveryDrill('older image in a bare quorum', lostCommit),
  },
  {
    name: 'running-backup-passes-for-damage',
    bug: "a backup of a running member's files does not start",
    known: earlier,
    edits: [{ file: replay, find: "provenance !== 'own'", replace: 'false' }],
    scenario: recoveryDrill('backup of a running member', [...stuck, 'whole again']),
  },
  {
    name: 'unknown-position-votes',
    bug: 'a member whose database cannot show that its log is complete votes with that log',
    known: earlier,
    edits: [
      {
        file: 'packages/member/src/boot/boot-member.ts',
        find: 'this.#doubtLog().then(',
        replace: 'Promise.resolve().then(',
      },
    ],
    scenario: recoveryDrill('older log in a bare quorum', lostCommit),
  },
  {
    name: 'older-database-stops',
    bug: 'a member with an older database exits at every start',
    known: earlier,
    edits: [
      {
        file: findings,
        find: "term === foundingTerm ? 'foreign' : wasCopied ? 'behind' : 'old'",
        replace: "'foreign'",
      },
    ],
    scenario: recoveryDrill('older database', stuck, { snapshotEntries: 5 }),
  },
  {
    name: 'deleted-database-stops',
    bug: 'a member whose `member/snap` was deleted exits at every start',
    known: earlier,
    edits: [{ file: findings, find: "isThere ? 'present' : 'unproven'", replace: "'unproven'" }],
    scenario: recoveryDrill('deleted database directory', stuck, { snapshotEntries: 5 }),
  },
  {
    name: 'missing-checksum-passes',
    bug: "a page whose end was zeroed passes for one of etcd's, and its last value is served with zeros",
    known: earlier,
    edits: [
      {
        file: 'packages/bbolt/src/pages/page.ts',
        find: 'this.#checksum = checksum || 1;',
        replace: "this.#checksum = checksum || 1; if (trailer === 'absent') expected = 0;",
      },
    ],
    scenario: recoveryDrill('zeroed page ends', ['a database reads back as it was written']),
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
    scenario: { seed: 2, kinds: ['failing-read-once'], settings, promises: ['good data raises no alarm'] },
  },
  {
    name: 'copy-is-a-second-opinion',
    bug: 'a member with wrong data and a copy of it outvote the only correct member',
    known: earlier,
    edits: [
      {
        file: 'packages/member/src/state/hash-comparison.ts',
        find: '(!one.isCopy || confirmsCopies)',
        replace: 'true',
      },
    ],
    scenario: recoveryDrill('copy of a wrong member', ['a copy is no second opinion']),
  },
  {
    name: 'copy-is-never-confirmed',
    bug: 'without `--auto-replace`, a member that has caught up by a snapshot never gets its voice back',
    known: earlier,
    edits: [
      {
        file: 'packages/member/src/tasks/comparison/range-check.ts',
        find: 'this.#confirmed.upTo >= this.#firstRevision',
        replace: 'false',
      },
    ],
    scenario: recoveryDrill('older database', ['every copy is confirmed'], { snapshotEntries: 5 }),
  },
  {
    name: 'repair-deletes-set-aside',
    bug: 'a second repair deletes the database that the first has set aside, which may be the last good copy',
    known: earlier,
    edits: [{ file: 'packages/member/src/boot/repair/fetch-database.ts', find: 'recovery.copy ? [] : ', replace: '' }],
    scenario: { kinds, settings, promises: ['disputed data is kept'] },
  },
  {
    name: 'snapshot-overwrites-disputed',
    bug: "a leader's snapshot destroys a disputed database, which is the last with the right keys",
    known: 'our own review',
    edits: [
      {
        file: 'packages/member/src/boot/repair/set-database-aside.ts',
        find: 'if (!disputed) return;',
        replace: 'if (layout) return;',
      },
    ],
    scenario: recoveryDrill('copy of a wrong member', ['disputed data is kept'], {
      snapshotEntries: 5,
      catchUpEntries: 2,
    }),
  },
  {
    name: 'disputed-member-serves',
    bug: 'members that know that they differ keep taking writes and answering linearizable reads',
    known: earlier,
    edits: [
      {
        file: 'apps/server/src/auth/authorize.ts',
        find: 'agreement.requireUndisputed();',
        replace: 'agreement.requireNotOutvoted();',
      },
    ],
    scenario: recoveryDrill('copy of a wrong member', ['disputed data is not served']),
  },
  {
    name: 'etcd-member-goes-unnoticed',
    bug: 'beside etcd, a txn may delete from a key on and put a key there, which etcd loses in a compaction',
    known: 'etcd #22376',
    edits: [
      { file: 'packages/member/src/replica/replica.ts', find: 'this.parts.support.mayIncludeEtcd', replace: 'false' },
    ],
    scenario: recoveryDrill('member runs etcd', ['members know who runs etcd']),
  },
  {
    name: 'members-never-compare',
    bug: 'without a feature gate, members never find out that their keys differ',
    known: earlier,
    edits: [
      {
        file: 'packages/member/src/tasks/comparison/corruption-checks.ts',
        find: 'this.#compareRanges(ranges);',
        replace: '',
      },
    ],
    scenario: {
      kinds: ['wrong-record'],
      settings: { ...fewClients, autoReplace: 0, corruptCheckMs: 0, initialCorruptCheck: 0 },
      promises: ['members find out that they differ'],
    },
  },
];
