import type { Observed } from '../clients/observed.ts';
import type { SimulatedCluster } from '../cluster/simulated-cluster.ts';
import type { Settings } from '../run/settings.ts';
import type { Workload, WorkloadKind } from './workload.ts';

/** Each is loaded only by the runs that use it. */
const workloads: Partial<Record<Settings['workload'], () => Promise<{ readonly workload: WorkloadKind }>>> = {
  proxy: () => import('../proxy/proxy-workload.ts'),
  sdk: () => import('../applications/applications.ts'),
  updates: () => import('../large-updates/large-updates.ts'),
};

/** What all workloads leave out: users, the loss of a cluster, and checks that cost time and concern members only. */
const common = {
  users: 0,
  wreck: 0,
  drills: 0,
  recoveryDrill: 0,
  leaseDrill: 0,
  stopDrills: 0,
  diskLosses: 0,
  backups: 0,
  repairs: 0,
  prefixQuotaBytes: 0,
  recoveryOdds: 1_000_000,
  keyClients: 1,
  watchers: 0,
  leaseHolders: 0,
  lockers: 0,
  queueClients: 0,
  readers: 0,
  pastReaders: 0,
  txnClients: 0,
  burstClients: 0,
} satisfies Partial<Settings>;

interface LoadedWorkload extends Pick<WorkloadKind, 'settings'> {
  create(cluster: SimulatedCluster, observed: Observed): Workload & { heal(): void };
}

/** Returns undefined for the default workload, which consists of the clients in the settings. */
export async function loadWorkload(name: Settings['workload'] = 'default'): Promise<LoadedWorkload | undefined> {
  const kind = (await workloads[name]?.())?.workload;
  if (!kind) return undefined;
  const { ClientNetwork } = await import('./client-network.ts');
  return {
    settings: (random) => ({ ...common, ...kind.settings(random) }),
    create(cluster, observed) {
      const network = new ClientNetwork(cluster);
      const workload = kind.create({ cluster, network, observed });
      return { start: () => workload.start(), heal: () => network.heal(), finish: () => workload.finish() };
    },
  };
}
