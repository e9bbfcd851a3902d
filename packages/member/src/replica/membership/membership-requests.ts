import { adviceOf } from '@quorate/diagnosis/conditions';
import { pause } from '@quorate/ports';
import { type ConfChange, ConfChangeType } from '@quorate/protocol';
import { hexId } from '@quorate/protocol/conventions';
import type { RawNode } from '@quorate/raft';
import { clusterMember } from '@quorate/snapshot';
import { type ClusterMember, encodeConfigChangeContext, encodeMember } from '@quorate/snapshot/cluster';
import type { Membership } from '../../state/cluster/membership.ts';
import { MemberError } from '../../state/member-error.ts';
import type { Leadership } from '../leadership/leadership.ts';
import type { MemberOptions } from '../member-options.ts';
import type { PeerTransport } from '../peers/peer-transport.ts';
import type { EntrySupport } from '../version/entry-support.ts';

/** The share of the leader's log that a learner must have to become a voter. */
const readyShare = 0.9;

/** How long a member must have been reachable to count as connected. */
const connectedMs = 5000;

/** Pause before asking the leader again to promote a learner, in milliseconds. */
const retryMs = 50;

export interface MembershipRequestsOptions
  extends Pick<MemberOptions, 'remote' | 'clock' | 'logger' | 'strictReconfigCheck' | 'measures'> {
  readonly memberId: bigint;
  readonly membership: Membership;
  readonly node: RawNode;
  readonly transport: PeerTransport;
  readonly leadership: Leadership;
  readonly requestTimeoutMs: number;
  readonly support: Pick<EntrySupport, 'learnersMax' | 'mayIncludeEtcd35'>;
  /** Resolves when everything committed at the time of the call has been applied here. */
  readonly barrier: () => Promise<void>;
  /** Proposes a change through the log; resolves with the members after the change. */
  readonly propose: (change: Omit<ConfChange, 'id'>) => Promise<readonly ClusterMember[]>;
}

/**
 * Changes the cluster's members on request, with checks that keep an operator from losing the quorum. Whether a member
 * exists or its URLs are already in use is checked by all members when the entry is applied, because this one may not
 * know the latest changes yet.
 */
export class MembershipRequests {
  readonly #options: MembershipRequestsOptions;

  constructor(options: MembershipRequestsOptions) {
    this.#options = options;
  }

  /** Adds a member that has not started yet; resolves with all members. */
  async add(member: ClusterMember): Promise<readonly ClusterMember[]> {
    const { membership, support, barrier, propose } = this.#options;
    this.checkAddition(member.isLearner);
    if (!member.isLearner && membership.voters().length === 1) {
      this.#options.logger.warn('adding a second voter: there is no quorum until it runs', {
        'what-to-do': adviceOf({ key: 'member-down/second-voter', founder: 'this member' }),
      });
    }
    if (!member.isLearner) return propose(additionOf(member));
    // A learner too many stays out of the log, because etcd applies its own limit there, which may be higher.
    await barrier();
    const { learnersMax } = support;
    membership.validate({ kind: 'add', member, learnersMax });
    return propose(additionOf(member, learnersMax));
  }

  /** Removes a member permanently; resolves with the remaining ones. */
  async remove(id: bigint): Promise<readonly ClusterMember[]> {
    const { propose } = this.#options;
    this.checkRemoval(id);
    return propose(removalOf(id));
  }

  /** Changes a member's peer URLs; resolves with all members. */
  async update(id: bigint, peerUrls: readonly string[]): Promise<readonly ClusterMember[]> {
    const { membership, propose } = this.#options;
    // etcd 3.5 takes the member's role from the entry too. If the role known here was outdated, another entry follows.
    for (let isLearner = membership.get(id)?.isLearner === true; ; isLearner = !isLearner) {
      const members = await propose(updateOf(id, peerUrls, isLearner));
      if (!members.some((member) => member.id === id && member.isLearner !== isLearner)) return members;
    }
  }

  /**
   * Asks the leader to promote a learner to a voter; resolves with all members. If another member leads, it checks the
   * caller's `authorization`, which is the token as received. Rejects with `timeout` or `no-leader` if no leader does
   * it in time.
   */
  async promote(id: bigint, authorization?: string): Promise<readonly ClusterMember[]> {
    const { clock, leadership, membership, remote, requestTimeoutMs } = this.#options;
    const deadlineMs = clock.monotonicMs() + requestTimeoutMs;
    while (clock.monotonicMs() < deadlineMs) {
      if (leadership.isLeader) return this.promoteHere(id);
      const leader = membership.get(leadership.leaderId);
      try {
        if (leader) return await remote.promote(leader.peerUrls, id, authorization);
      } catch (error) {
        if (error instanceof MemberError) throw error;
      }
      await pause(clock, retryMs);
    }
    throw new MemberError(leadership.hasLeader ? 'timeout' : 'no-leader');
  }

  /**
   * Promotes a learner to a voter. This member must be the leader, because only the leader knows how far the learner
   * has caught up.
   */
  async promoteHere(id: bigint): Promise<readonly ClusterMember[]> {
    const { leadership, measures } = this.#options;
    if (!leadership.isLeader) throw new MemberError('not-leader');
    try {
      const members = await this.#promote(id);
      measures.learnersPromoted++;
      return members;
    } catch (error) {
      const reason = error instanceof Error ? error.message : String(error);
      measures.promotionsFailed.set(reason, (measures.promotionsFailed.get(reason) ?? 0) + 1);
      throw error;
    }
  }

  async #promote(id: bigint): Promise<readonly ClusterMember[]> {
    const { membership, node, strictReconfigCheck, propose } = this.#options;
    // Refused through the log, as by etcd. That corrects a member which takes this voter for a learner.
    if (membership.get(id)?.isLearner === false) return propose(promotionOf(id));
    membership.validate({ kind: 'promote', id });
    const { progress } = node.status();
    const learner = progress.find((one) => one.id === id);
    const leader = progress.find((one) => one.id === this.#options.memberId);
    if (!learner || !leader || learner.matchIndex < leader.matchIndex * readyShare) {
      throw new MemberError('learner-not-ready');
    }
    if (strictReconfigCheck && !membership.isReadyFor('promote')) {
      throw this.#refusal('promote', 'not-enough-started-members');
    }
    // After an update of its own, etcd 3.5 lists a learner as a voter, and would refuse what the others accept.
    const mayBeMisfiled = this.#options.support.mayIncludeEtcd35 || membership.misfiled.has(id);
    if (mayBeMisfiled) await this.update(id, membership.get(id)?.peerUrls ?? []);
    return propose(promotionOf(id));
  }

  /** Throws if another member could cost the quorum, as far as this one knows. */
  checkAddition(isLearner: boolean): void {
    const { membership, strictReconfigCheck } = this.#options;
    if (!strictReconfigCheck) return;
    if (!isLearner && !membership.isReadyFor('add')) throw this.#refusal('add', 'not-enough-started-members');
    // The new member counts as not connected. A single member may always add another one, or no cluster could grow.
    const voters = membership.voters();
    if (voters.length > 1 && this.countConnected(voters) < quorumOf(voters.length + 1)) {
      throw this.#refusal('add', 'unhealthy');
    }
  }

  /** The same for a member less. */
  checkRemoval(id: bigint): void {
    const { membership, strictReconfigCheck, transport, memberId } = this.#options;
    if (!strictReconfigCheck || membership.get(id)?.isLearner) return;
    if (!membership.isReadyFor({ remove: id })) throw this.#refusal('remove', 'not-enough-started-members');
    // A member that is down may always be removed, because that makes a quorum easier to reach.
    if (id !== memberId && transport.activeSinceMs(id) === undefined) return;
    const voters = membership.voters();
    if (this.countConnected(voters) - 1 < quorumOf(voters.length - 1)) throw this.#refusal('remove', 'unhealthy');
  }

  /** How many of the members, including this one, have been connected for long enough. */
  countConnected(members: readonly ClusterMember[]): number {
    const { memberId, transport, clock } = this.#options;
    const nowMs = clock.monotonicMs();
    return members.filter(({ id }) => {
      if (id === memberId) return true;
      const sinceMs = transport.activeSinceMs(id);
      return sinceMs !== undefined && nowMs - sinceMs >= connectedMs;
    }).length;
  }

  #refusal(change: 'add' | 'remove' | 'promote', code: keyof typeof refusals): MemberError {
    const { logger, memberId } = this.#options;
    const error = new MemberError(code);
    logger.warn(`rejecting member ${change} request; ${refusals[code]}`, {
      'local-member-id': hexId(memberId),
      error: error.message,
    });
    return error;
  }
}

/** Log messages for refused changes. */
const refusals = {
  'not-enough-started-members': 'not enough healthy members',
  unhealthy: 'local member has not been connected to enough members for 5s, the change could cost the quorum',
} as const;

export function quorumOf(voters: number): number {
  return Math.floor(voters / 2) + 1;
}

/** A learner's entry carries the limit on learners, so that members with different flags decide alike. */
export function additionOf(member: ClusterMember, learnersMax?: number): Omit<ConfChange, 'id'> {
  const limit = learnersMax === undefined ? {} : { learnersMax };
  return {
    type: member.isLearner ? ConfChangeType.ConfChangeAddLearnerNode : ConfChangeType.ConfChangeAddNode,
    nodeId: member.id,
    context: new TextEncoder().encode(encodeConfigChangeContext({ member, isPromote: false, ...limit })),
  };
}

export function updateOf(id: bigint, peerUrls: readonly string[], isLearner: boolean): Omit<ConfChange, 'id'> {
  const context = new TextEncoder().encode(encodeMember(clusterMember({ id, peerUrls, isLearner })));
  return { type: ConfChangeType.ConfChangeUpdateNode, nodeId: id, context };
}

export function removalOf(id: bigint): Omit<ConfChange, 'id'> {
  return { type: ConfChangeType.ConfChangeRemoveNode, nodeId: id, context: new Uint8Array(0) };
}

export function promotionOf(id: bigint): Omit<ConfChange, 'id'> {
  const member = clusterMember({ id, peerUrls: [] });
  return {
    type: ConfChangeType.ConfChangeAddNode,
    nodeId: id,
    context: new TextEncoder().encode(encodeConfigChangeContext({ member, isPromote: true })),
  };
}
