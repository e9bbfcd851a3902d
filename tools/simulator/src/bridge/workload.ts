import type { SeededRandom } from '@quorate/ports/simulated';
import type { Observed } from '../clients/observed.ts';
import type { SimulatedCluster } from '../cluster/simulated-cluster.ts';
import type { Settings } from '../run/settings.ts';
import type { ClientNetwork } from './client-network.ts';

export interface WorkloadParts {
  readonly cluster: SimulatedCluster;
  readonly network: ClientNetwork;
  readonly observed: Observed;
}

/** Programs that use the cluster, beside the clients that the settings ask for. */
export interface Workload {
  start(): void;
  /** Called when the faults have ended and the cluster serves again. Stops the programs, and makes the last checks. */
  finish(): Promise<void>;
}

export interface WorkloadKind {
  /** Replaces settings of the seed. */
  settings(random: SeededRandom): Partial<Settings>;
  create(parts: WorkloadParts): Workload;
}
