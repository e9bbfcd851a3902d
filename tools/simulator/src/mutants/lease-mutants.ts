import { leaseDrills } from '../run/settings.ts';
import { fewClients, type Mutant, type Scenario } from './mutant.ts';

const forwarder = 'packages/member/src/replica/lease/renewal-forwarder.ts';
const parts = 'packages/member/src/replica/replica-parts.ts';
const known = 'our release 0.2.3';

function drill(name: (typeof leaseDrills)[number]): Scenario {
  const settings = { ...fewClients, faultsMs: 0, leaseDrill: leaseDrills.indexOf(name) + 1 };
  return { settings, promises: ['a renewed lease lives'] };
}

/** Bugs that cost clients the leases that they renew. */
export const leaseMutants: readonly Mutant[] = [
  {
    name: 'renewals-queue-up',
    bug: 'a distant follower forwards each renewal in a request of its own, 24 at a time',
    known,
    edits: [
      { file: forwarder, find: 'this.#requests + 1 <= requestsMax', replace: 'this.#requests < 24' },
      { file: forwarder, find: "kind === 'batching' ? leasesPerBatch.max : 1", replace: '1' },
    ],
    scenario: drill('distant leader'),
  },
  {
    name: 'renewals-queue-up-for-etcd',
    bug: 'a distant follower has only 24 renewals in flight to a leader that runs etcd',
    known,
    edits: [{ file: forwarder, find: 'limits.renewalsAtEtcd.max', replace: '24' }],
    scenario: drill('distant leader that runs etcd'),
  },
  {
    name: 'stalled-log-refuses-renewals',
    bug: 'a leader refuses renewals while all disks hang, and then revokes the leases',
    known,
    edits: [{ file: parts, find: 'leaseReads.leadership()', replace: 'parts.reads.leadership()' }],
    scenario: drill('stalled disks'),
  },
];
