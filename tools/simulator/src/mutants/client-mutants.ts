import type { Edit, Mutant } from './mutant.ts';

const client = 'packages/client/src';
const leasedKeys = 'packages/client-core/src/leasing/leased-keys.ts';

/** The applications find these with the settings and faults that each seed draws. */
function inClient(name: string, bug: string, promises: readonly string[], ...edits: Edit[]): Mutant {
  const scenario = { settings: { workload: 'sdk' }, promises } as const;
  return { name, bug, known: 'an earlier release', edits, scenario };
}

const stale = ['leased keys are never stale'];

/** Bugs in `@quorate/client`. */
export const clientMutants: readonly Mutant[] = [
  inClient(
    'client-forgets-its-holder',
    'When the last waiter of a session gives up, the next one finds the queue empty and shares the lock.',
    ['one holder at a time', 'tokens rise'],
    {
      file: `${client}/session/local-queue.ts`,
      find: 'turn.reject(signal.reason);',
      replace: '{ this.#isTaken = this.#waiting.size > 0; turn.reject(signal.reason); }',
    },
  ),
  inClient(
    'client-skips-unfinished-catch-up',
    'A resumed watch that breaks again continues from where the store was when it resumed.',
    ['a watch misses nothing', 'progress follows the events', 'errors name their cause'],
    {
      file: `${client}/watch/resuming-watcher.ts`,
      find: '    this.#createdRevision ??= this.#nextRevision;',
      replace:
        'if (this.#createdRevision) this.resumedAt = header.revision + 1; this.#createdRevision ??= this.#nextRevision;',
    },
    {
      file: `${client}/watch/resuming-watcher.ts`,
      find: 'startRevision: this.#nextRevision };',
      replace: 'startRevision: Math.max(this.#nextRevision, this.resumedAt ?? 0) };',
    },
  ),
  inClient(
    'client-reads-at-two-revisions',
    'Reads of a transaction that are sent before the first response are at revisions of their own.',
    ['transactions are serializable'],
    {
      file: `${client}/stm/stm-attempt.ts`,
      find: 'while (this.#firstRead !== undefined) await this.#firstRead;',
      replace: '',
    },
  ),
  inClient(
    'client-postpones-renewals',
    'Each grant postpones the one timer that renews all leases and reports their loss.',
    ['a signal comes before the lease expires', 'a lease is kept without faults', 'one holder at a time'],
    {
      file: `${client}/lease/lease-keeper.ts`,
      find: 'if (this.#leases.has(lease.id)) this.#tickBy(Math.min(lease.lostMs, this.#nextStepMs(lease)));',
      replace: 'this.#stopTimer(); this.#schedule();',
    },
  ),
  inClient('client-owns-keys-with-leases', 'A leased key is served after its own lease has ended.', stale, {
    file: leasedKeys,
    find: ', attachedTo(key, 0n)]',
    replace: ']',
  }),
  inClient('client-keeps-late-response', 'A response is kept although the key was released meanwhile.', stale, {
    file: leasedKeys,
    find: 'if (taking.endedRevision > revision)',
    replace: 'if (taking.endedRevision > revision && this.#cooling.has(id))',
  }),
  inClient('client-trusts-its-timer', 'A process that was blocked serves leased keys until its timer fires.', stale, {
    file: `${client}/leasing/create-leasing.ts`,
    find: 'KeptLease.isAlive(session.lease)',
    replace: '!session.signal.aborted',
  }),
  inClient(
    'client-waiter-fails-on-compaction',
    'A waiter fails if its watch is compacted.',
    ['errors name their cause'],
    {
      file: `${client}/session/place-in-queue.ts`,
      find: 'if (!isHistoryGone(error)) throw error;',
      replace: 'throw error;',
    },
  ),
  inClient(
    'client-leaves-past-its-deadline',
    'A waiter that has timed out waits for the cluster.',
    ['a deadline holds'],
    {
      file: `${client}/session/held-place.ts`,
      find: 'const giveUpMsMax = 500;',
      replace: 'const giveUpMsMax = 30_000;',
    },
  ),
  inClient(
    'client-abandons-late-key',
    'A request that takes effect after its caller has left blocks the queue as long as the session lasts.',
    ['everybody gets a turn', 'a waiter leaves no key behind'],
    {
      file: `${client}/session/session-key.ts`,
      find: "if (event.type === 'put') this.#found(event.kv.createRevision);",
      replace: '',
    },
  ),
  inClient(
    'client-cache-misses-resync',
    'A cache keeps its keys when it reads them again.',
    ['a cache equals the store'],
    {
      file: `${client}/cache/watched-cache.ts`,
      find: 'this.#keys.replace(found);',
      replace: 'if (!this.#isReady) this.#keys.replace(found);',
    },
  ),
  inClient('client-copy-splits-revision', 'A copy shows half of a transaction.', ['a copy has states of its source'], {
    file: `${client}/mirror/copy-mirror.ts`,
    find: 'batchesOf(units, {',
    replace: 'batchesOf(units.flat().map((one) => [one]), {',
  }),
  inClient(
    'client-asks-progress-once',
    'A progress request that the server drops is not repeated.',
    ['everybody gets a turn'],
    {
      file: `${client}/watch/resuming-watcher.ts`,
      find: 'if (this.#progressTimer === undefined) this.#repeatProgressRequest(progressFailuresMin);',
      replace: '',
    },
  ),
  inClient(
    'client-writer-outlives-close',
    'A writer goes on waiting after `close()`.',
    ['nothing is left after close'],
    {
      file: `${client}/leasing/create-leasing.ts`,
      find: '    closed,\n',
      replace: '',
    },
  ),
];
