import type { Life } from '../cluster/member-life.ts';
import type { SimulatedCluster } from '../cluster/simulated-cluster.ts';

interface Hung {
  /** Which hang it is. Between two, the log is written. */
  readonly number: number;
  /** Entries after this one arrived while the log hung, so they are not on disk. */
  readonly lastIndex: number;
  /** The looks at which it had applied such entries, and how far at the second one. */
  looks: number;
  appliedIndex: number;
}

/**
 * Checks that a member whose log hangs goes on applying entries for a heartbeat at most, since operators take its index
 * for what is on its disk. Call `look` regularly, less often than heartbeats.
 */
export class HungLogCheck {
  readonly #cluster: SimulatedCluster;
  readonly #hung = new WeakMap<Life, Hung>();

  constructor(cluster: SimulatedCluster) {
    this.#cluster = cluster;
  }

  look(): void {
    for (const { name, life, member, trouble } of this.#cluster.members) {
      if (!life || !member) continue;
      const { appliedIndex } = member.status();
      const hung = this.#hung.get(life);
      if (!trouble.isLogHung || !life.clock.isRunning) {
        this.#hung.delete(life);
      } else if (hung?.number !== trouble.logHangs) {
        let lastIndex = Math.max(appliedIndex, member.raftStatus().hardState.commit);
        while (member.requestAt(lastIndex + 1)) lastIndex++;
        this.#hung.set(life, { number: trouble.logHangs, lastIndex, looks: 0, appliedIndex });
      } else if (appliedIndex > hung.lastIndex) {
        if (++hung.looks <= 2) hung.appliedIndex = appliedIndex;
        if (appliedIndex === hung.appliedIndex) continue;
        const detail = `${name} applies entry ${appliedIndex}, and has written none after ${hung.lastIndex}`;
        this.#cluster.violations.add('a member whose log hangs stops applying', detail);
      }
    }
  }
}
