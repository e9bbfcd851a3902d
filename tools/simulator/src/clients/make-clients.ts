import type { SimulatedCluster } from '../cluster/simulated-cluster.ts';
import type { Settings } from '../run/settings.ts';
import { AccessAdministrator } from './access-administrator.ts';
import { AimedClient } from './aimed-client.ts';
import { ApiClient } from './api-client.ts';
import { BurstClient } from './burst-client.ts';
import type { Client } from './client.ts';
import { KeyClient } from './key-client.ts';
import { LeaseClient } from './lease-client.ts';
import { LockClient } from './lock-client.ts';
import type { Observed } from './observed.ts';
import { QueueClient } from './queue-client.ts';
import { Stalker } from './stalker.ts';
import { UserClient } from './user-client.ts';
import { WatchClient } from './watch-client.ts';

/** A run's clients, by kind. */
export interface Clients {
  readonly all: readonly Client[];
  readonly watchers: readonly WatchClient[];
  readonly lockers: readonly LockClient[];
}

/** Creates a run's clients without starting them. */
export function makeClients(cluster: SimulatedCluster, observed: Observed, settings: Settings): Clients {
  const make = <T>(count: number, kind: string, create: (name: string) => T): T[] =>
    Array.from({ length: count }, (_, at) => create(`${kind}${at + 1}`));
  const keys = make(settings.keyClients, 'client', (name) => new KeyClient(cluster, observed, name));
  const watchers = make(settings.watchers, 'watcher', (name) => new WatchClient(cluster, observed, name));
  const leases = make(settings.leaseHolders, 'lessee', (name) => new LeaseClient(cluster, observed, name));
  const lockers = make(settings.lockers, 'locker', (name) => new LockClient(cluster, observed, name));
  const queued = make(settings.queueClients, 'queued', (name) => new QueueClient(cluster, observed, name));
  const past = make(settings.pastReaders, 'past', (name) => new ApiClient(cluster, observed, name, 'reader'));
  const txns = make(settings.txnClients, 'txn', (name) => new ApiClient(cluster, observed, name, 'writer'));
  const readers = make(settings.readers, 'reader', (name) => new ApiClient(cluster, observed, name, 'linearizable'));
  const bursts = make(settings.burstClients, 'burst', (name) => new BurstClient(cluster, observed, name));
  const stalkers = make(settings.stalkers, 'stalker', (name) => new Stalker(cluster, observed, name));
  const users = make(settings.users, 'user', (name) => new UserClient(cluster, observed, name));
  const names = users.map(({ name }) => name);
  const administrators = make(
    Math.min(1, users.length),
    'admin',
    (name) => new AccessAdministrator(cluster, observed, name, names),
  );
  return {
    all: [
      ...users,
      ...administrators,
      ...keys,
      ...watchers,
      ...leases,
      ...lockers,
      ...queued,
      ...past,
      ...txns,
      ...readers,
      ...bursts,
      ...stalkers,
      new AimedClient(cluster, observed, 'aimed'),
    ],
    watchers,
    lockers,
  };
}
