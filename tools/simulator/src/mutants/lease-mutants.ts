import { leaseDrills } from '../run/settings.ts';
import { fewClients, type Mutant, type Scenario } from './mutant.ts';

const forwarder = 'packages/member/src/replica/lease/lease-forwarder.ts';
const requests = 'packages/member/src/replica/lease/lease-requests.ts';
const parts = 'packages/member/src/replica/replica-parts.ts';
const watch = 'packages/mvcc-store/src/watch';
const frozen = [
  'a renewed lease lives',
  'a large request causes no election',
  'a member does not stand still while it reads',
];
const known = 'our release 0.2.3';

function drill(name: (typeof leaseDrills)[number], promises = ['a renewed lease lives']): Scenario {
  const settings = { ...fewClients, faultsMs: 0, leaseDrill: leaseDrills.indexOf(name) + 1 };
  return { settings, promises };
}

/** Bugs that cost clients the leases that they renew. */
export const leaseMutants: readonly Mutant[] = [
  {
    name: 'renewals-queue-up',
    bug: 'a distant follower forwards each renewal in a request of its own, 24 at a time',
    known,
    edits: [
      { file: forwarder, find: 'this.#requests < requestsMax', replace: 'this.#requests < 24' },
      { file: forwarder, find: 'isBatch ? leasesPerBatch.max : 1', replace: '1' },
    ],
    scenario: drill('distant leader'),
  },
  {
    name: 'renewals-queue-up-for-etcd',
    bug: 'a distant follower has only 24 renewals in flight to a leader that runs etcd',
    known,
    edits: [{ file: requests, find: 'limits.renewalsAtEtcd.max', replace: '24' }],
    scenario: drill('distant leader that runs etcd'),
  },
  {
    name: 'stalled-log-refuses-renewals',
    bug: 'a leader refuses renewals while all disks hang, and then revokes the leases',
    known,
    edits: [{ file: parts, find: 'leaseReads.leadership()', replace: 'parts.reads.leadership()' }],
    scenario: drill('stalled disks'),
  },
  {
    name: 'revocation-freezes-member',
    bug: 'the previous values of all keys of a revoked lease are read in one turn',
    known: 'our release 0.3.0',
    edits: [{ file: `${watch}/publisher.ts`, find: 'if (gathered > 0 && source.slice?.isOver) break;', replace: '' }],
    scenario: drill('large revocation', frozen),
  },
  {
    name: 'catching-up-freezes-member',
    bug: 'a watcher that catches up reads a whole revision in one turn',
    known: 'our release 0.3.0',
    edits: [
      { file: `${watch}/history-reader.ts`, find: 'records > 0 && (', replace: 'records > 0 && this.sub === 0 && (' },
    ],
    scenario: drill('large deletion', frozen),
  },
  {
    name: 'half-a-revision-is-delivered',
    bug: 'watchers get the events of a large revision that have been gathered so far',
    known: 'our own review',
    edits: [{ file: `${watch}/publisher.ts`, find: 'this.#isWithinRevision || ', replace: '' }],
    scenario: drill('large revocation', ['watch: reliable and atomic']),
  },
];
