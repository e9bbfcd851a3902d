import { mark } from '@quorate/ports';
import { LeaseCheckpointRequest, LeaseRevokeRequest } from '@quorate/protocol';
import { nobody, root } from '../../state/auth/caller.ts';
import type { AuthStore } from '../../state/auth/store/auth-store.ts';
import type { Lessor } from '../../state/lease/lessor/lessor.ts';
import type { Checkpoint } from '../../state/lease/lessor/lessor-options.ts';
import type { MemberMeasures } from '../../state/member-measures.ts';
import type { RaftLoop } from '../loop/raft-loop.ts';
import type { EntrySupport } from '../version/entry-support.ts';
import type { WritePath } from '../write-path/write-path.ts';
import { ReusedLeaseIds, type ReusedLeaseIdsOptions } from './reused-lease-ids.ts';

export interface LeaseProposalsOptions extends ReusedLeaseIdsOptions {
  readonly writes: Pick<WritePath, 'proposeAsLeader' | 'queued'>;
  readonly lessor: Pick<Lessor, 'has' | 'isExpired'>;
  readonly loop: Pick<RaftLoop, 'term'>;
  readonly auth: Pick<AuthStore, 'revision'>;
  readonly support: Pick<EntrySupport, 'includesEtcd'>;
  readonly measures: MemberMeasures;
  /** The gate `LeaseCheckpoint`. */
  readonly checkpoints: boolean;
}

/**
 * What the leader decides about leases by itself. It counts only if this member still leads in the same term, because a
 * later leader may have renewed the leases. Nor is it proposed behind a grant that gives the id to another lease.
 */
export class LeaseProposals {
  readonly #options: LeaseProposalsOptions;
  readonly #reused: ReusedLeaseIds;

  constructor(options: LeaseProposalsOptions) {
    this.#options = options;
    this.#reused = new ReusedLeaseIds(options);
  }

  /** Revokes an expired lease. */
  revoke(id: bigint): Promise<unknown> {
    const { writes, loop, auth, lessor, measures } = this.#options;
    measures.leasesExpired++;
    mark('an expired lease is revoked');
    const request = LeaseRevokeRequest.create({ id });
    const caller = { name: root, revision: auth.revision };
    const raw = LeaseRevokeRequest.encode(request);
    const isOutdated = () => !lessor.isExpired(id) || this.#reused.before(request)(id);
    return writes.proposeAsLeader(loop.term, 'leaseRevoke', request, raw, caller, isOutdated);
  }

  /**
   * Whether the remaining times of leases are replicated. etcd without the gate applies a checkpoint, never cancels
   * it, and renews the lease only to that time. So they must not be left where such an etcd may lead: in the files
   * unless the flags have the gate, and in a cluster with etcd members, whose flags are not known. The cluster
   * version does not matter, because etcd 3.5 reads them too.
   */
  get usesCheckpoints(): boolean {
    return this.#options.checkpoints && !this.#options.support.includesEtcd;
  }

  /** Makes all members know the remaining times of leases. */
  checkpoint(checkpoints: readonly Checkpoint[]): Promise<unknown> {
    const { writes, loop } = this.#options;
    const request = LeaseCheckpointRequest.create({ checkpoints: this.#harmless(checkpoints) });
    const raw = LeaseCheckpointRequest.encode(request);
    const isOutdated = () => this.#harmless(request.checkpoints, request).length < request.checkpoints.length;
    return writes.proposeAsLeader(loop.term, 'leaseCheckpoint', request, raw, nobody, isOutdated);
  }

  /** Those that cannot shorten another lease with the same id. A cancellation never does. */
  #harmless(checkpoints: readonly Checkpoint[], request?: object): Checkpoint[] {
    const isReused = this.#reused.before(request);
    return checkpoints.filter(({ id, remainingTtl }) => remainingTtl === 0 || !isReused(id));
  }
}
