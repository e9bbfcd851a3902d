import { fewClients, type Mutant } from './mutant.ts';

const urlUpdate = 'packages/member/src/tasks/before-serving/peer-url-update.ts';
const leftInPlace = 'a flag that was left in place does nothing';

/** Bugs that any system of this kind may have, and one that this one had. */
export const otherMutants: readonly Mutant[] = [
  {
    name: 'read-before-apply',
    bug: 'a linearizable read does not wait until committed entries are applied',
    known: 'not seen yet',
    edits: [
      {
        file: 'packages/member/src/replica/read/linearizable-reads.ts',
        find: 'if (index <= this.#appliedIndex) batch.resolve();',
        replace: 'if (index >= 0) batch.resolve();',
      },
    ],
    scenario: {
      kinds: ['isolate', 'one-way', 'bad-weather'],
      settings: { readers: 6, thinkMsMax: 30 },
      promises: ['no stale answer'],
    },
  },
  {
    name: 'read-without-quorum',
    bug: 'a leader answers reads without confirming that it still leads',
    known: 'not seen yet',
    edits: [
      {
        file: 'packages/raft/src/core/leader-reads.ts',
        find: "if (isAlone || config.readOnly === 'lease-based') {",
        replace: 'if (isAlone || config.readOnly) {',
      },
    ],
    scenario: {
      seed: 15,
      kinds: ['isolate', 'split', 'one-way'],
      settings: { readers: 6, thinkMsMax: 30 },
      promises: ['no stale answer'],
    },
  },
  {
    name: 'read-before-term',
    bug: 'a new leader answers reads before it has committed anything in its term',
    known: 'not seen yet',
    edits: [
      {
        file: 'packages/raft/src/core/leader-reads.ts',
        find: 'if (this.#hasCommittedInTerm()) this.#start(request);',
        replace: 'if (this.#host.ballot.term > 0) this.#start(request);',
      },
    ],
    scenario: {
      kinds: ['one-way', 'kill'],
      settings: { ...fewClients, keyClients: 6, readers: 6, thinkMsMax: 10, electionMs: 500 },
      promises: ['no stale answer'],
    },
  },
  {
    name: 'lease-not-extended',
    bug: 'a new leader expires leases by the deadlines it computed long ago',
    known: 'not seen yet',
    edits: [
      {
        file: 'packages/member/src/state/lease/lessor/lease.ts',
        find: 'return term.startMs + (term.usesCheckpoints ? this.remainingTtl : this.ttl) * 1000;',
        replace: 'return 0;',
      },
    ],
    scenario: {
      kinds: ['kill', 'move-leader'],
      settings: { ...fewClients, leaseHolders: 8 },
      promises: ['no lease expires early', 'no live lease is denied'],
    },
  },
  {
    name: 'renewal-without-effect',
    bug: 'a renewed lease expires anyway',
    known: 'not seen yet',
    edits: [
      {
        file: 'packages/member/src/state/lease/lessor/lessor.ts',
        find: '    this.#extend(lease);\n    const takenBack',
        replace: '    const takenBack',
      },
      {
        file: 'packages/member/src/state/lease/lessor/lessor.ts',
        find: '    this.#extend(lease);\n    this.counters',
        replace: '    this.counters',
      },
    ],
    scenario: { promises: ['no lease expires early', 'no live lease is denied'] },
  },
  {
    name: 'answer-before-durable',
    bug: 'a follower acknowledges entries that it has not written yet',
    known: 'not seen yet',
    edits: [
      {
        file: 'packages/member/src/replica/loop/append-queue.ts',
        find: 'this.#last.then(',
        replace: 'this.#last.catch(() => {});\n    Promise.resolve().then(',
      },
    ],
    scenario: { kinds: ['power-cut-of-all', 'slow-disk'], promises: ['a member starts again', 'state machine safety'] },
  },
  {
    name: 'database-ahead-of-log',
    bug: "a follower's database becomes durable with entries that its log does not have yet",
    known: 'not seen yet',
    edits: [{ file: 'packages/bbolt/src/storage/commit-queue.ts', find: 'await this.writeAhead?.();', replace: '' }],
    scenario: { kinds: ['power-cut', 'kill', 'slow-disk'], promises: ['a member starts again', 'a member goes on'] },
  },
  {
    name: 'vote-forgotten',
    bug: 'a vote is not persisted, so a restarted member votes again',
    known: 'not seen yet',
    edits: [
      {
        file: 'packages/member/src/boot/open-state.ts',
        find: 'storage.setHardState({ ...hardState,',
        replace: 'storage.setHardState({ ...hardState, vote: 0n,',
      },
    ],
    scenario: {
      seed: 375,
      kinds: ['bad-weather', 'power-cut-of-all'],
      settings: { ...fewClients, members: 5, preVote: false, electionMs: 1000, thinkMsMax: 500 },
      promises: ['one vote a term'],
    },
  },
  {
    name: 'defragmentation-over-snapshot',
    bug: 'a defragmentation overwrites a newly installed snapshot with old data',
    known: 'found by this simulator',
    edits: [
      {
        file: 'packages/member/src/state/member-state.ts',
        find: 'await this.#backend.database.releasePath();',
        replace: '',
      },
    ],
    scenario: {
      seed: 3,
      kinds: ['isolate', 'defragment', 'slow-disk'],
      settings: { snapshotEntries: 10, catchUpEntries: 5, thinkMsMax: 50 },
      promises: ['a member starts again', 'a member goes on'],
    },
  },
  {
    name: 'renewal-before-grant',
    bug: 'a leader that has not applied a grant yet reports that the lease does not exist',
    known: 'our own review',
    edits: [
      {
        file: 'packages/member/src/replica/lease/lease-requests.ts',
        find: '    await this.#catchUp();\n',
        replace: '',
      },
    ],
    scenario: {
      seed: 3,
      kinds: ['slow-disk'],
      settings: { ...fewClients, leaseHolders: 24, thinkMsMax: 50 },
      promises: ['no live lease is denied'],
    },
  },
  {
    name: 'checkpoint-outlives-renewal',
    bug: 'a change of leader cuts a renewed lease to the remaining time of an older checkpoint',
    known: 'our own review',
    edits: [
      {
        file: 'packages/member/src/state/lease/lessor/checkpoints.ts',
        find: '(lease.checkpointedTtl !== 0 || lease.isCheckpointSent)',
        replace: '!lease',
      },
    ],
    scenario: {
      kinds: ['move-leader', 'bad-weather'],
      settings: {
        members: 3,
        electionMs: 1000,
        driftMax: 0,
        keyClients: 1,
        readers: 0,
        pastReaders: 0,
        txnClients: 0,
        leaseHolders: 16,
        leaseTtlSecondsMax: 40,
        leaseCheckpointSeconds: 1,
      },
      promises: ['no lease expires early', 'no live lease is denied'],
    },
  },
  {
    name: 'answer-tells-later-revision',
    bug: 'the response to a revoked lease carries the revision at the time of sending',
    known: 'our own review',
    edits: [
      {
        file: 'packages/member/src/state/apply/applier.ts',
        find: 'lessor.revoke(id);\n    return { revision: store.revision };',
        replace: 'lessor.revoke(id);\n    return { get revision() { return store.revision; } };',
      },
    ],
    scenario: {
      kinds: ['slow-disk', 'pause'],
      settings: { leaseHolders: 12, keyClients: 6, thinkMsMax: 20 },
      promises: ['answers tell their own revision', 'a response is that of its entry'],
    },
  },
  {
    name: 'stranger-is-believed',
    bug: 'a member stops for good because a non-member told it that it was removed',
    known: 'our own review',
    edits: [
      {
        file: 'packages/member/src/replica/peers/peer-receiver.ts',
        find: 'if (this.#options.peers.has(from)) ',
        replace: '',
      },
    ],
    scenario: { kinds: ['stranger'], promises: ['a member goes on'] },
  },
  {
    name: 'refused-database-stays',
    bug: 'the files of rejected snapshots fill the disk',
    known: 'our own review',
    edits: [
      {
        file: 'packages/member/src/replica/snapshots/snapshot-exchange.ts',
        find: 'if (refused) await disk.remove(refused);',
        replace: '',
      },
      {
        file: 'packages/member/src/replica/snapshots/snapshot-exchange.ts',
        find: 'await purgeReceivedDatabases(disk, layout.snapDirectory, state.consistentIndex.index);',
        replace: '',
      },
      {
        file: 'packages/member/src/replica/snapshots/snapshot-exchange.ts',
        find: 'await purgeReceivedDatabases(disk, layout.snapDirectory, index + 1);',
        replace: '',
      },
    ],
    scenario: {
      seed: 12,
      kinds: ['isolate'],
      settings: { ...fewClients, snapshotEntries: 20, catchUpEntries: 5, keyClients: 4, thinkMsMax: 50 },
      promises: ['no received database is left'],
    },
  },
  {
    name: 'deleted-by-version',
    bug: 'a record whose version is 0 counts as a deletion, so hashes differ from etcd after some restores',
    known: 'a mixed cluster',
    edits: [
      {
        file: 'packages/mvcc-store/src/restore/restored-keys.ts',
        find: 'const isTombstone = kvStart - start > revisionKeyBytes;',
        replace: 'const isTombstone = kvStart - start > revisionKeyBytes || reader.version === 0;',
      },
    ],
    scenario: { kinds: ['compact'], settings: fewClients, promises: ['a restored snapshot is hashed as in etcd'] },
  },
  {
    name: 'peer-urls-applied-again',
    bug: '--update-peer-urls forgets the list that it has applied, and undoes a later `member update`',
    known: 'our own review',
    edits: [{ file: urlUpdate, find: 'return applied !== undefined &&', replace: 'return false &&' }],
    scenario: { kinds: ['kill'], settings: { ...fewClients, updatePeerUrls: 1 }, promises: [leftInPlace] },
  },
];
