import type { Edit, Mutant } from './mutant.ts';

const wrongState = 'a member has the state of the model';

function mutant(name: string, bug: string, edit: Edit, promise: string): Mutant {
  const scenario = { seed: 32_000, promises: [promise] };
  return { name, bug, known: 'written without knowing the simulator', edits: [edit], scenario };
}

/** Bugs that the default search must find, without a choice of faults or settings. */
export const blindMutants: readonly Mutant[] = [
  mutant(
    'fence-repeats-write-inside-snapshot',
    'a write that a snapshot may include is proposed again',
    {
      file: 'packages/member/src/replica/write-path/proposal-fence.ts',
      find: 'return number > writeNumber && skippedIndex <= proposedAfterIndex;',
      replace: 'return number > writeNumber;',
    },
    'at most once',
  ),
  mutant(
    'empty-append-finishes-before-earlier-ones',
    'an append without a write completes before earlier ones are durable',
    {
      file: 'packages/member/src/replica/loop/append-queue.ts',
      find: '    // Responses without a write of their own still depend on all earlier appends.\n    if (hardState || append.entries.length > 0) this.#last = log.append(hardState, append.entries);',
      replace:
        '    this.#last = hardState || append.entries.length > 0 ? log.append(hardState, append.entries) : Promise.resolve();',
    },
    'a member goes on',
  ),
  mutant(
    'range-compare-last-key-decides',
    'only the last key of a range decides a comparison',
    {
      file: 'packages/mvcc-store/src/txn/compare.ts',
      find: '    allHeld = keyHolds(state, compare, entry, revision, slice);\n    return allHeld;',
      replace: '    allHeld = keyHolds(state, compare, entry, revision, slice);\n    return true;',
    },
    'a request writes what it says',
  ),
  mutant(
    'first-compaction-not-resumed',
    "a database's first compaction is not resumed after a restart",
    {
      file: 'packages/mvcc-store/src/store/load-state.ts',
      find: 'if (scheduled > finished) {',
      replace: 'if (finished >= 0 && scheduled > finished) {',
    },
    wrongState,
  ),
  mutant(
    'get-sees-unfinished-deletion',
    'a get sees a deletion that takes several turns before it is complete',
    {
      file: 'packages/mvcc-store/src/range/range.ts',
      find: 'if (entry !== 0 && entries.main(entry) > revision) return scanAtOnce(state, request, revision);',
      replace:
        'if (entry !== 0 && !entries.isDeleted(entry) && entries.main(entry) > revision)\n    return scanAtOnce(state, request, revision);',
    },
    'no wrong answer',
  ),
  mutant(
    'snapshot-skips-events-of-synced-watchers',
    'watchers miss the events that a snapshot includes',
    {
      file: 'packages/mvcc-store/src/watch/publisher.ts',
      find: '    let next = this.#backlog?.revision ?? this.#seenRevision + 1;\n    this.#seenRevision = Math.max(this.#seenRevision, this.#store.revision);',
      replace:
        '    this.#seenRevision = Math.max(this.#seenRevision, this.#store.revision);\n    let next = this.#backlog?.revision ?? this.#seenRevision + 1;',
    },
    'watch: bookmarkable',
  ),
  mutant(
    'snapshot-keeps-revoked-leases',
    'leases that were revoked before a snapshot stay',
    {
      file: 'packages/member/src/state/lease/lessor/lessor.ts',
      find: '    this.demote();\n    this.#leases = (stored as LeaseTable).byId;',
      replace: '    this.demote();\n    for (const lease of stored.byId.values()) this.#leases.set(lease.id, lease);',
    },
    wrongState,
  ),
  mutant(
    'checkpoint-cancellation-not-stored',
    'the cancellation of a checkpoint is not stored',
    {
      file: 'packages/member/src/state/lease/lessor/lessor.ts',
      find: '      lease.checkpointedTtl = remainingTtl;\n      saveLease(this.#backend, lease);',
      replace:
        '      lease.checkpointedTtl = remainingTtl;\n      if (remainingTtl > 0) saveLease(this.#backend, lease);',
    },
    wrongState,
  ),
  mutant(
    'leadership-counts-as-confirmed-when-asked',
    'a leader renews leases although nobody has confirmed it',
    {
      file: 'packages/member/src/replica/lease/lease-requests.ts',
      find: '    await confirmLeadership().catch((cause) => {',
      replace:
        '    // Concurrent renewals share one confirmation.\n    this.#confirmedMs = askedMs;\n    await confirmLeadership().catch((cause) => {',
    },
    'a read waits for a quorum',
  ),
  mutant(
    'lease-key-check-outlives-permission',
    'a user who has lost access to the keys of a lease may still use it',
    { file: 'packages/member/src/state/auth/entry-permissions.ts', find: '{this.#auth.revision}', replace: '{0}' },
    wrongState,
  ),
  mutant(
    'deleted-role-stays-in-stored-users',
    'a deleted role stays in the stored records of its users',
    {
      file: 'packages/member/src/state/auth/store/role-administration.ts',
      find: 'records.saveUser(userName, { ...user, roles: user.roles.filter((role) => role !== name) });',
      replace: 'Object.assign(user, { roles: user.roles.filter((role) => role !== name) });',
    },
    wrongState,
  ),
  mutant(
    'login-notes-revision-after-password-check',
    'a password that is changed while it is checked still gives a token',
    {
      file: 'packages/member/src/state/auth/logins.ts',
      find: '        revision = auth.revision;\n        const hash = auth.passwordOf(name);\n        const matches = await passwords.matches(password, hash ?? this.#decoy);\n',
      replace:
        '        const hash = auth.passwordOf(name);\n        const matches = await passwords.matches(password, hash ?? this.#decoy);\n        revision = auth.revision;\n',
    },
    'no wrong answer',
  ),
  mutant(
    'read-retry-takes-newer-reads',
    'reads that arrive later share a repeated request for a read index',
    {
      file: 'packages/member/src/replica/read/linearizable-reads.ts',
      find: '    const context = source.nextContext();\n',
      replace:
        '    // The reads gathered in the meantime can share the new request.\n    if (this.#gathering) {\n      this.#asked.batch.promise.then(this.#gathering.resolve, this.#gathering.reject);\n      this.#gathering = undefined;\n    }\n    const context = source.nextContext();\n',
    },
    'no stale answer',
  ),
  mutant(
    'late-append-acknowledges-whole-log',
    'a follower responds to an old append with its last index',
    {
      file: 'packages/raft/src/core/follower.ts',
      find: '      response.index = log.committed;\n',
      replace: '      response.index = log.lastIndex();\n',
    },
    'a follower acknowledges only what it was sent',
  ),
  mutant(
    'replay-keeps-overwritten-tail',
    'a start brings back the entries after an overwritten one',
    {
      file: 'packages/wal/src/replay/log-contents.ts',
      find: '    if (place < this.#entries.length) this.#entries.length = place;\n    this.#entries.push(entry);',
      replace: '    this.#entries[place] = entry;',
    },
    'a log reads back as it was written',
  ),
  mutant(
    'stalled-watcher-rewinds-to-batch-start',
    'a watcher whose stream is paused goes back before its start',
    {
      file: 'packages/mvcc-store/src/watch/publisher.ts',
      find: 'watcher.nextRevision = Math.max(watcher.nextRevision, firstRevision);',
      replace: 'watcher.nextRevision = firstRevision;',
    },
    'watch: ordered and unique',
  ),
  mutant(
    'time-to-live-does-not-wait-for-apply',
    'a leader tells of a lease before it has applied what is committed',
    {
      file: 'packages/member/src/replica/lease/lease-requests.ts',
      find: '    const { barrier, failpoints } = this.#options;\n    await barrier(asker);',
      replace: '    const { confirmLeadership, failpoints } = this.#options;\n    await confirmLeadership();',
    },
    'no wrong answer',
  ),
  mutant(
    'snapshot-keeps-cached-permissions',
    'cached permissions outlive a snapshot',
    {
      file: 'packages/member/src/state/auth/store/auth-store.ts',
      find: '    this.#records.restore(backend);',
      replace: `const cached = this.#records.userNames().map((name) => [name, this.#accessOf(name)]);
        this.#records.restore(backend);
        for (const [name, access] of cached) {
          const user = this.#records.user(name);
          if (user) this.#access.set(user, { ...access, revision: this.#records.revision });
        }`,
    },
    wrongState,
  ),
];
