import { type Edit, fewClients, type Mutant } from './mutant.ts';

/** Enough for bugs that show quickly. */
const small = { members: 3, faultsMs: 12_000 };

const manyReads = { busy: 1, readers: 1, txnClients: 1, burstClients: 1, callsPerSecond: 160, keysMax: 200 };

/** Makes request ids start with the same value on every member. */
const equalIds: readonly Edit[] = [
  {
    file: 'packages/member/src/replica/write-path/request-ids.ts',
    find: 'this.#member = Number(BigInt.asUintN(16, memberId));',
    replace: 'this.#member = memberId > 0n ? 0 : 1;',
  },
  {
    file: 'packages/member/src/replica/write-path/request-ids.ts',
    find: 'random.bytes(6).reduce((value, byte) => value * 256 + byte, 0)',
    replace: 'random.bytes(6).length',
  },
];

/** Bugs that show when a disk is slow, hangs or fails, or when a member starts in a busy cluster. */
export const stressMutants: readonly Mutant[] = [
  {
    name: 'publishes-without-pause',
    bug: 'a member that starts with a long log retries publishing its name so often that it never applies the log',
    known: 'our own review',
    edits: [
      {
        file: 'packages/member/src/replica/membership/publish.ts',
        find: 'await pause(clock, retryMs);',
        replace: '',
      },
    ],
    scenario: {
      kinds: ['backlog'],
      settings: { ...small, snapshotEntries: 10_000 },
      promises: ['no attempt is repeated without a pause'],
    },
  },
  {
    name: 'log-forgets-lagging-member',
    bug: 'the leader drops the entries after a snapshot while a follower installs it, so the follower needs another one at once',
    known: 'our own review',
    edits: [
      {
        file: 'packages/member/src/replica/snapshots/log-snapshots.ts',
        find: 'lagging.compactableTo(wanted)',
        replace: 'wanted',
      },
      // Otherwise the entries come from the log on disk.
      {
        file: 'packages/member/src/replica/snapshots/log-catch-up.ts',
        find: 'bytesMax <= walSegmentBytes',
        replace: 'true',
      },
    ],
    scenario: {
      seed: 57,
      kinds: ['isolate', 'slow-disk'],
      settings: { members: 3, snapshotEntries: 20, catchUpEntries: 5, thinkMsMax: 20 },
      promises: ['one snapshot brings a member up'],
    },
  },
  {
    name: 'leader-with-hung-log-stays',
    bug: 'a leader whose log disk hangs keeps sending heartbeats and stays leader, although it can answer nobody',
    known: 'etcd #7970',
    edits: [
      {
        file: 'packages/raft/src/core/leader.ts',
        find: ' && this.#checkOwnDisk()',
        replace: '',
      },
    ],
    scenario: {
      kinds: ['hung-disk'],
      settings: { ...small, keyClients: 4 },
      promises: ['a leader whose log hangs gives way'],
    },
  },
  {
    name: 'failed-entry-counts',
    bug: 'an entry that failed to apply counts as applied, and is missing after a restart within the same process',
    known: 'our own review',
    edits: [
      {
        file: 'packages/member/src/replica/loop/entry-applier.ts',
        find: 'if (entry.index <= consistentIndex.index) continue;',
        replace:
          'if (entry.index <= consistentIndex.index) continue;\n      consistentIndex.index = entry.index;\n      consistentIndex.term = entry.term;',
      },
      {
        file: 'packages/member/src/state/member-state.ts',
        find: 'this.#backend.halt();',
        replace: '',
      },
    ],
    scenario: {
      kinds: ['failing-read'],
      settings: { ...small, databaseCacheBytes: 16_384 },
      promises: ['state machine safety', 'revisions', 'a member starts again'],
    },
  },
  {
    name: 'reads-without-fetching',
    bug: 'ranges and entries read each page from a slow disk synchronously',
    known: 'our own review',
    edits: [{ file: 'packages/mvcc-store/src/backend/backend.ts', find: 'this.database.isSlow', replace: 'false' }],
    scenario: {
      seed: 18,
      kinds: ['slow-disk'],
      settings: { ...fewClients, ...manyReads, faultsMs: 20_000, valueBytesMax: 1000, databaseCacheBytes: 65_536 },
      promises: ['a member does not stand still while it reads'],
    },
  },
  {
    name: 'equal-ids-mix-requests-up',
    bug: 'an entry is taken for a pending request with the same id, and the members diverge',
    known: 'our own review',
    edits: [
      ...equalIds,
      {
        file: 'packages/member/src/replica/write-path/pending-writes.ts',
        find: 'return Buffer.compare(write.data, data) === 0 ? write : undefined;',
        replace: 'return write;',
      },
    ],
    scenario: {
      kinds: ['kill'],
      settings: small,
      promises: ['state machine safety', 'all know the same members'],
    },
  },
  {
    name: 'equal-ids-share-an-answer',
    bug: 'two members assign the same ids, and of two equal requests both get the response to the first',
    known: 'found by this simulator',
    edits: equalIds,
    scenario: {
      seed: 17,
      kinds: ['power-cut-of-all'],
      settings: { ...fewClients, keyClients: 24, thinkMsMax: 10, electionMs: 500 },
      promises: ['no stale answer', 'no write is lost', 'no wrong answer', 'linearizable', 'at most once'],
    },
  },
];
