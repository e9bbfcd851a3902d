import type { LogFields } from '@quorate/ports';
import { ReplacementCheck } from '../checks/replacement-check.ts';
import type { Life } from './member-life.ts';
import type { SimulatedCluster } from './simulated-cluster.ts';
import type { SimulatedMember } from './simulated-member.ts';

/** Watches members that replace themselves. A machine keeps its name and flags, and may get a new id. */
export class AutoReplace {
  readonly check: ReplacementCheck;
  /** The machines whose data directory is a mount point without its disk. */
  readonly unmounted = new Set<SimulatedMember>();
  /** Called with each line that a member logs. */
  onLine: (machine: SimulatedMember, message: string) => void = () => {};

  constructor(cluster: SimulatedCluster) {
    this.check = new ReplacementCheck(cluster);
  }

  logged(machine: SimulatedMember, life: Life, message: string, fields: LogFields): void {
    this.check.logged(machine, life, message, fields);
    this.onLine(machine, message);
  }
}
