import { encryptionOf, metadataOf } from '@quorate/kubernetes-objects';
import { RecoveryAction } from '@quorate/protocol';
import {
  batchesOf,
  groupedKeysMax,
  leaseToAttach,
  livingLeases,
  type WriteOptions,
  type WriteReport,
  writeKeys,
} from '@quorate/protocol/writing';
import { independentBatches } from './independent-batches.ts';
import type { KeyChange } from './key-changes.ts';
import { missingOwners } from './missing-owners.ts';
import { ownersFirst } from './owners-first.ts';
import type { GuardedPut, RunningCluster } from './running-cluster.ts';

/** What a recovery does with a key that is different. */
export interface PlannedRecovery {
  readonly key: Uint8Array;
  readonly action: RecoveryAction;
}

export interface RecoveryChoices {
  /** Whether keys that were changed since the recovery point are replaced too. */
  readonly overwrites: boolean;
  /** Whether keys whose lease has ended are recovered without one. */
  readonly withoutLeases: boolean;
}

/** What it takes to put keys back as they were, with the revision that each has now. */
export class RecoveryPlan {
  /** What happens to each key, in the order in which they were added. */
  readonly keys: PlannedRecovery[] = [];
  readonly puts: GuardedPut[] = [];
  readonly #cluster: Pick<RunningCluster, 'get' | 'txn'>;
  readonly #choices: RecoveryChoices;

  constructor(cluster: Pick<RunningCluster, 'get' | 'txn'>, choices: RecoveryChoices) {
    this.#cluster = cluster;
    this.#choices = choices;
  }

  /** Plans the changes for which `includes` is true. */
  static async of(
    cluster: RunningCluster,
    changes: AsyncIterable<KeyChange>,
    choices: RecoveryChoices,
    includes: (key: Uint8Array) => boolean,
  ): Promise<RecoveryPlan> {
    const plan = new RecoveryPlan(cluster, choices);
    const isAlive = livingLeases(cluster);
    for await (const change of changes) {
      if (!includes(change.key)) continue;
      plan.add(change, await isAlive(change.before?.lease ?? 0n));
    }
    return plan;
  }

  /** @param hasLease whether the lease that the key had still exists */
  add(change: KeyChange, hasLease: boolean): void {
    const { key, before, after } = change;
    const lease = leaseToAttach(before?.lease ?? 0n, hasLease, this.#choices.withoutLeases);
    const action = lease === 'ended' ? RecoveryAction.LeaseEnded : this.#actionFor(change);
    this.keys.push({ key, action });
    if (before === undefined || lease === 'ended' || action === RecoveryAction.Keep) return;
    this.puts.push({ key, value: before.value, lease, modRevision: after?.modRevision ?? 0 });
  }

  #actionFor({ before, after }: KeyChange): RecoveryAction {
    if (before === undefined) return RecoveryAction.KeepCreated;
    if (after === undefined) return RecoveryAction.PutBack;
    return this.#choices.overwrites ? RecoveryAction.Overwrite : RecoveryAction.Keep;
  }

  /** What to know before writing: which owners of Kubernetes objects are missing. */
  warnings(): Promise<readonly string[]> {
    return missingOwners(this.puts, this.#cluster);
  }

  /**
   * Writes the keys in as few transactions as the cluster accepts. Keys that were changed since they were planned stay.
   *
   * A transaction has at most one Kubernetes object of each kind: an API server takes the revision for the version of
   * all its objects of a kind, so after the first of several in a revision, its clients would not ask for the others.
   */
  write(options: Pick<WriteOptions, 'signal' | 'onWritten'>): Promise<WriteReport> {
    const cluster = this.#cluster;
    const read = (keys: readonly Uint8Array[]) => Promise.all(keys.map((key) => cluster.get(key)));
    const units = ownersFirst(this.puts).map((put) => [put]);
    const steps = independentBatches(batchesOf(units, { keysMax: groupedKeysMax, kindOf }));
    return writeKeys({ read, txn: (request) => cluster.txn(request) }, steps, { ...options, skipsChanged: true });
  }
}

/** The kind of a Kubernetes object; undefined for other values. All encrypted ones may be of the same kind. */
function kindOf({ value }: GuardedPut): string | undefined {
  if (encryptionOf(value) !== undefined) return 'encrypted';
  const metadata = metadataOf(value);
  return metadata && `${metadata.apiVersion} ${metadata.kind}`;
}
