import { fewClients, type Mutant } from './mutant.ts';

/** Bugs that etcd has had according to its own issues, and those that Jepsen found in etcd and its clients. */
export const etcdMutants: readonly Mutant[] = [
  {
    name: 'acknowledge-before-sync',
    bug: 'a power cut loses acknowledged writes',
    known: 'etcd #14370',
    edits: [
      {
        file: 'packages/wal/src/append/flusher.ts',
        find: 'await this.#files.write(batch.records.content, true);',
        replace: 'await this.#files.write(batch.records.content);',
      },
      {
        file: 'packages/wal/src/append/flusher.ts',
        find: 'else if (needsSync) await this.#files.sync();',
        replace: '',
      },
    ],
    scenario: { kinds: ['power-cut', 'power-cut-of-all'], promises: ['a member starts again'] },
  },
  {
    name: 'index-behind-data',
    bug: 'entries are applied twice after a crash, because their index was not committed with them',
    known: 'etcd #13766',
    edits: [
      {
        file: 'packages/member/src/state/consistent-index.ts',
        find: 'encodeCounter(index));',
        replace: 'encodeCounter(Math.max(1, index - 3)));',
      },
    ],
    scenario: {
      kinds: ['kill', 'power-cut'],
      promises: ['state machine safety', 'a member starts again', 'revisions'],
    },
  },
  {
    name: 'index-ahead-of-data',
    bug: 'entries are skipped after a crash, because their index was committed before them',
    known: 'etcd #13766, the other way round',
    edits: [
      {
        file: 'packages/member/src/state/consistent-index.ts',
        find: 'encodeCounter(index));',
        replace: 'encodeCounter(index + 1));',
      },
    ],
    scenario: { kinds: ['kill', 'power-cut'], promises: ['a member starts again', 'state machine safety'] },
  },
  {
    name: 'progress-ahead-of-events',
    bug: 'a progress notification overtakes events',
    known: 'etcd #15220',
    edits: [
      {
        file: 'packages/mvcc-store/src/watch/publisher.ts',
        find: 'return waiting === undefined ? this.#store.revision : waiting - 1;',
        replace: 'return this.#store.revision + (waiting === undefined ? 1 : 0);',
      },
    ],
    scenario: { promises: ['watch: ordered and unique'] },
  },
  {
    name: 'watch-goes-back',
    bug: 'a watch repeats old events after a snapshot is installed',
    known: 'etcd #15271',
    edits: [
      {
        file: 'packages/mvcc-store/src/watch/watch-hub.ts',
        find: 'const next = this.#publisher.reset();',
        replace:
          'this.#publisher.reset(); const next = 1; for (const stream of this.#streams) for (const watcher of stream.watchers()) watcher.nextRevision = 1;',
      },
    ],
    scenario: {
      kinds: ['isolate', 'one-way'],
      settings: { snapshotEntries: 20, catchUpEntries: 5 },
      promises: ['watch: ordered and unique'],
    },
  },
  {
    name: 'watch-loses-when-slow',
    bug: 'a stream that is not read for a while loses events',
    known: 'etcd #17529',
    edits: [
      {
        file: 'packages/mvcc-store/src/watch/hub-stream.ts',
        find: 'this.#kept.set(watcher, offer);',
        replace: 'watcher.nextRevision = offer.nextRevision;',
      },
    ],
    scenario: { seed: 2, promises: ['watch: ordered and unique'] },
  },
  {
    name: 'watch-from-the-future',
    bug: 'a watch that starts at a future revision gets earlier events',
    known: 'etcd #20221, events',
    edits: [
      {
        file: 'packages/mvcc-store/src/watch/watch-hub.ts',
        find: 'startRevision === 0 ? next : startRevision);',
        replace: 'startRevision === 0 ? next : Math.min(startRevision, next));',
      },
    ],
    scenario: {
      seed: 2,
      kinds: ['isolate', 'one-way', 'bad-weather'],
      settings: { watchers: 4 },
      promises: ['watch: ordered and unique'],
    },
  },
  {
    name: 'watch-repeats-itself',
    bug: 'the events of a transaction are delivered twice',
    known: 'etcd #17247',
    edits: [
      {
        file: 'packages/mvcc-store/src/watch/event-pack.ts',
        find: 'new Delivery(this.#memory, parts,',
        replace: 'new Delivery(this.#memory, this.#count - count > 1 ? [...parts, ...parts] : parts,',
      },
    ],
    scenario: { seed: 2, promises: ['watch: ordered and unique'] },
  },
  {
    name: 'revision-goes-back',
    bug: 'the revision goes back after a crash if a compaction removed the last record',
    known: 'etcd #17780',
    edits: [
      {
        file: 'packages/mvcc-store/src/store/load-state.ts',
        find: 'state.revision = Math.max(restored.revision, finished, scheduled);',
        replace: 'state.revision = restored.revision;',
      },
      {
        file: 'packages/mvcc-store/src/tree-index/key-entries.ts',
        find: ' && this.mainAt(entry, position) < revision',
        replace: '',
      },
    ],
    scenario: { kinds: ['compact', 'power-cut'], promises: ['a member has the state of the model'] },
  },
  {
    name: 'tombstone-at-compaction-goes',
    bug: 'a watch that starts at the compacted revision misses a deletion at that revision',
    known: 'etcd #18089, #19179',
    edits: [
      {
        file: 'packages/mvcc-store/src/tree-index/key-entries.ts',
        find: ' && this.mainAt(entry, position) < revision',
        replace: '',
      },
    ],
    scenario: {
      kinds: ['compact', 'isolate'],
      settings: { watchers: 5 },
      promises: ['a member has the state of the model'],
    },
  },
  {
    name: 'stale-read',
    bug: 'a follower answers a linearizable read without asking the leader',
    known: 'Jepsen, etcd 0.4.1',
    edits: [
      {
        file: 'packages/member/src/replica/read/linearizable-reads.ts',
        find: 'return this.#gather().promise;',
        replace: 'return Promise.resolve();',
      },
    ],
    scenario: { kinds: ['isolate', 'split', 'bad-weather'], promises: ['no stale answer'] },
  },
  {
    name: 'lease-ended-by-old-leader',
    bug: 'a paused leader wakes up and renews or ends leases that a new leader manages by now',
    known: 'etcd #15247',
    edits: [
      {
        file: 'packages/member/src/replica/lease/lease-requests.ts',
        find: 'return clock.monotonicMs() - this.#confirmedMs < electionMs / 2;',
        replace: 'return clock.monotonicMs() > electionMs / 1e9;',
      },
    ],
    scenario: {
      seed: 4,
      kinds: ['pause'],
      settings: { ...fewClients, leaseHolders: 40, leaseTtlSecondsMax: 2, electionMs: 500, thinkMsMax: 50 },
      promises: ['no lease expires early', 'no live lease is denied'],
    },
  },
  {
    name: 'state-not-taken-over',
    bug: 'a member keeps using its old state after it installs a snapshot',
    known: 'etcd #14571, for leases',
    edits: [
      { file: 'packages/member/src/state/member-state.ts', find: 'this.lessor.restore(backend, leases);', replace: '' },
    ],
    scenario: {
      kinds: ['isolate', 'pause'],
      settings: { snapshotEntries: 20, catchUpEntries: 5, leaseHolders: 4 },
      promises: ['a member goes on'],
    },
  },
  {
    name: 'defragmentation-not-durable',
    bug: 'a crash during defragmentation leaves a truncated database',
    known: 'etcd #14685',
    edits: [
      { file: 'packages/bbolt/src/defragment/defragment.ts', find: 'await store.commits.flushed();', replace: '' },
    ],
    scenario: {
      seed: 27,
      kinds: ['defragment', 'power-cut-in-operation', 'slow-disk'],
      settings: { thinkMsMax: 100 },
      promises: ['a member starts again'],
    },
  },
  {
    name: 'second-snapshot-removes-first',
    bug: 'an arriving snapshot deletes the one that is being installed',
    known: 'etcd #18055',
    edits: [
      {
        file: 'packages/snapshot/src/database/save-snapshot.ts',
        find: 'if ((await disk.kind(path)) !== undefined) return path;',
        replace:
          'if ((await disk.kind(path)) !== undefined) return path; await purgeReceivedDatabases(disk, directory, index);',
      },
    ],
    scenario: {
      seed: 3,
      kinds: ['isolate', 'pause-in-snapshot', 'move-leader', 'slow-disk'],
      settings: { snapshotEntries: 20, catchUpEntries: 5 },
      promises: ['a member goes on'],
    },
  },
  {
    name: 'txn-reads-what-is-compacted',
    bug: 'a transaction reads a compacted revision, and each member gets a different result',
    known: 'etcd #18667',
    edits: [
      {
        file: 'packages/mvcc-store/src/txn/apply-txn.ts',
        find: "if (revision < state.compactRevision) throw new StoreError('compacted');",
        replace: '',
      },
    ],
    scenario: {
      kinds: ['compact'],
      settings: { pastReaders: 3 },
      promises: ['a request is refused exactly if it must be', 'a member goes on'],
    },
  },
  {
    name: 'progress-before-its-start',
    bug: 'a watch that starts at a future revision gets progress notifications for earlier ones',
    known: 'etcd #20221, notifications',
    edits: [
      {
        file: 'packages/mvcc-store/src/watch/hub-stream.ts',
        find: 'return revision + 1 >= watcher.startRevision ? revision : undefined;',
        replace: 'return revision;',
      },
    ],
    scenario: {
      seed: 2,
      kinds: ['isolate', 'one-way', 'bad-weather'],
      settings: { watchers: 4 },
      promises: ['watch: progress never goes back'],
    },
  },
  {
    name: 'snapshot-not-synced',
    bug: 'a received database is installed before it is synced, and misses pages after a crash',
    known: 'etcd #20271',
    edits: [
      {
        file: 'packages/snapshot/src/database/files.ts',
        find: 'if (measures) await measures.syncs.time(measures.clock, () => file.sync());\n    else await file.sync();',
        replace: '',
      },
    ],
    scenario: {
      seed: 55,
      kinds: ['isolate', 'power-cut', 'power-cut-of-all'],
      settings: {
        ...fewClients,
        snapshotEntries: 50,
        catchUpEntries: 5,
        keyClients: 3,
        thinkMsMax: 50,
        batchIntervalMs: 5_000,
      },
      promises: ['a member starts again'],
    },
  },
  {
    name: 'read-contexts-repeat',
    bug: 'a late response to one read index request is taken for the response to another',
    known: 'etcd #20418',
    edits: [
      {
        file: 'packages/member/src/replica/replica-parts.ts',
        find: 'nextContext: () => ids.nextId(),',
        replace: 'nextContext: () => 1n,',
      },
    ],
    scenario: {
      seed: 2,
      kinds: ['bad-weather', 'pause', 'isolate'],
      settings: { keyClients: 6, thinkMsMax: 50 },
      promises: ['no stale answer'],
    },
  },
  {
    name: 'put-under-ended-lease',
    bug: 'a key, such as a lock’s, is attached to an expired lease',
    known: 'Jepsen, locks of etcd 3.4.3',
    edits: [
      {
        file: 'packages/mvcc-store/src/write/apply-write.ts',
        find: "if (lease !== 0n && !leases.has(lease)) throw new StoreError('lease-not-found');",
        replace: 'void lease; void leases;',
      },
      {
        file: 'packages/member/src/state/lease/lessor/lessor.ts',
        find: 'const lease = this.#require(leaseId);',
        replace: 'const lease = this.#leases.get(leaseId) ?? new Lease(leaseId, 1, 0);',
      },
    ],
    scenario: {
      settings: { leaseHolders: 4, thinkMsMax: 50 },
      promises: ['a request is refused exactly if it must be'],
    },
  },
  {
    name: 'watch-from-zero-tells-the-past',
    bug: 'a watch from revision 0 gets events from before it was created',
    known: 'Jepsen, etcd 3.4.3',
    edits: [
      {
        file: 'packages/mvcc-store/src/watch/watch-hub.ts',
        find: 'startRevision === 0 ? next : startRevision);',
        replace: 'startRevision === 0 ? 1 : startRevision);',
      },
    ],
    scenario: { seed: 2, promises: ['watch: ordered and unique', 'watch: reliable'] },
  },
  {
    name: 'permissions-before-a-snapshot',
    bug: 'a member keeps its old permissions after it installs a snapshot, and accepts different writes than the others',
    known: 'etcd #14571',
    edits: [
      {
        file: 'packages/member/src/state/auth/store/auth-records.ts',
        find: 'this.#isEnabled = backend.get',
        replace: 'if (this.#revision > 0) return; this.#isEnabled = backend.get',
      },
    ],
    scenario: {
      seed: 3,
      kinds: ['isolate', 'pause'],
      settings: { users: 3, snapshotEntries: 20, catchUpEntries: 5 },
      promises: [
        'state machine safety',
        'a member has the state of the model',
        'a request is refused exactly if it must be',
      ],
    },
  },
  {
    name: 'permissions-checked-at-the-door',
    bug: 'a write takes effect although its user lost the permission while it was in the log',
    known: 'the reason why etcd checks permissions when it applies a write',
    edits: [
      {
        file: 'packages/member/src/state/apply/applier.ts',
        find: 'permissions.requireLogged(logged);',
        replace: '',
      },
    ],
    scenario: {
      seed: 33,
      kinds: ['compact'],
      settings: { ...fewClients, faultsMs: 20_000, users: 4, thinkMsMax: 5 },
      promises: ['a request is refused exactly if it must be'],
    },
  },
];
