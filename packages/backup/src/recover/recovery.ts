import type { KeyChange } from './key-changes.ts';
import { type PlannedRecovery, RecoveryPlan } from './recovery-plan.ts';
import type { RunningCluster } from './running-cluster.ts';

/** The result of writing keys: how many were written, and the revision of the last write. */
export interface Recovered {
  readonly written: number;
  readonly revision: number;
}

/** Puts keys back into a running cluster as they were. First it plans, then it writes. */
export class Recovery {
  /** What happens to each key, in the order in which they were added. */
  readonly plan: PlannedRecovery[];
  readonly #planned: RecoveryPlan;
  readonly #leases: ReadonlySet<bigint>;

  private constructor(planned: RecoveryPlan, leases: ReadonlySet<bigint>) {
    this.plan = planned.keys;
    this.#planned = planned;
    this.#leases = leases;
  }

  /**
   * With `overwrites`, keys that were changed since are replaced too. With `withoutLeases`, keys whose lease has ended
   * are recovered without one.
   */
  static async begin(cluster: RunningCluster, overwrites: boolean, withoutLeases = false): Promise<Recovery> {
    return new Recovery(new RecoveryPlan(cluster, { overwrites, withoutLeases }), new Set(await cluster.leases()));
  }

  /** The number of keys to write. */
  get size(): number {
    return this.#planned.puts.length;
  }

  add(change: KeyChange): void {
    this.#planned.add(change, this.#leases.has(change.before?.lease ?? 0n));
  }

  /** What to know before writing: which owners of Kubernetes objects are missing. */
  warnings(): Promise<readonly string[]> {
    return this.#planned.warnings();
  }

  /**
   * Writes the keys in as few transactions as the cluster accepts. Keys that somebody has changed since they were added
   * stay. `onProgress` gets the number of keys that have been written.
   */
  async write(onProgress?: (written: number) => void): Promise<Recovered> {
    let written = 0;
    const { revision, error } = await this.#planned.write({
      onWritten: ({ length }) => {
        written += length;
        onProgress?.(written);
      },
    });
    if (error !== undefined) throw error;
    return { written, revision };
  }
}
