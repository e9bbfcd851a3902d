import type { Edit, Mutant } from './mutant.ts';

const proxy = 'apps/server/src/grpc-proxy';
const leasedKeys = 'packages/client-core/src/leasing/leased-keys.ts';

/** Any seeds of the proxy's workload find these. None has a scenario of its own. */
function mutant(name: string, bug: string, promises: readonly string[], ...edits: Edit[]): Mutant {
  const scenario = { settings: { workload: 'proxy' }, promises } as const;
  return { name, bug, known: 'ours, in the gRPC proxy or the services behind it', edits, scenario };
}

export const proxyMutants: readonly Mutant[] = [
  mutant(
    'proxy-leases-expiring-key',
    'a leased key is served after its lease has ended',
    ['a leased key is never stale', 'no wrong answer'],
    {
      file: leasedKeys,
      find: ', attachedTo(key, 0n)];',
      replace: '];',
    },
  ),
  mutant(
    'proxy-forgets-revocation',
    'a key is served from a response that came after its revocation was forgotten',
    ['a leased key is never stale', 'no wrong answer'],
    {
      file: leasedKeys,
      find: 'if (taking.endedRevision > revision)',
      replace: 'if (taking.endedRevision > revision && this.#cooling.has(id))',
    },
  ),
  mutant(
    'proxy-doubles-event',
    'a watcher from the past gets an event twice after a watch was reopened',
    ['watch: ordered and unique'],
    {
      file: `${proxy}/watch/range-watch.ts`,
      find: 'const first = revisions.findIndex((each) => each >= this.next);',
      replace: 'const first = 0;',
    },
  ),
  mutant(
    'proxy-progress-ignores-new-watcher',
    'progress precedes the events of a watcher that was created after the request',
    ['watch: bookmarkable'],
    {
      file: `${proxy}/watch/stream-progress.ts`,
      find: 'this.#waiting?.add(watcher);',
      replace: 'Object.assign(watcher, { isLate: !!this.#waiting });',
    },
    {
      file: `${proxy}/watch/stream-progress.ts`,
      find: '(watcher) => reachedBy(watcher) < revision',
      replace: '(watcher) => !watcher.isLate && reachedBy(watcher) < revision',
    },
  ),
  mutant(
    'proxy-progress-goes-back',
    'progress is that of the slowest watcher, although others have later events',
    ['watch: progress never goes back'],
    {
      file: `${proxy}/watch/stream-progress.ts`,
      find: 'const revision = watchers.reduce((highest, watcher) => Math.max(highest, reachedBy(watcher)), revisionMin);',
      replace: 'const revision = Math.min(...watchers.map(reachedBy));',
    },
  ),
  mutant(
    'proxy-progress-stops',
    'no progress is reported after a compaction and the loss of a member',
    ['a progress request is answered'],
    {
      file: `${proxy}/watch/range-watch.ts`,
      find: 'const lacksEvents = next < this.recent.coveredFrom ||',
      replace: 'const lacksEvents = next < this.next ||',
    },
  ),
  mutant(
    'proxy-cache-leaks-watch',
    'concurrent reads of one key leave watches behind',
    ['nothing is left after the clients'],
    {
      file: `${proxy}/cache/range-cache.ts`,
      find: '    this.#forget(id);\n    // Both',
      replace: '    // Both',
    },
  ),
  mutant(
    'proxy-shares-earlier-renewal',
    'a renewal is answered by one that the member has made long before',
    ['no lease expires early', 'no live lease is denied'],
    {
      file: `${proxy}/lease/keep-alives.ts`,
      find: 'const renewal = this.#waiting.get(id) ??',
      replace: 'if (this.#sent.has(id)) return this.#sent.get(id).promise; const renewal = this.#waiting.get(id) ??',
    },
  ),
  mutant(
    'observe-ends-at-compaction',
    'an observer fails if the leader is older than the last compaction',
    ['an observer goes on'],
    {
      file: 'packages/grpc-server/src/etcd/concurrency/observe-leaders.ts',
      find: 'leader, revision + 1, call',
      replace: 'leader, leader.modRevision + 1, call',
    },
    {
      file: 'packages/grpc-server/src/etcd/concurrency/key-events.ts',
      find: 'isCompacted = true;',
      replace: "failure = new Error('compacted');",
    },
  ),
];
