import type { Logger } from '@quorate/ports';
import { hexId } from '@quorate/protocol';
import type { ClusterMember } from '@quorate/snapshot';
import type { Membership } from '../cluster/membership.ts';
import { additionOf, type MembershipRequestsOptions, quorumOf, removalOf } from '../cluster/membership-requests.ts';
import { MemberError, type MemberErrorCode } from '../member-error.ts';
import type { ReplacementRefusal } from './rejoin-options.ts';
import { isMarkedForPromotion, successorOf } from './successor.ts';

/** How often to propose the successor. The caller may be gone by then, and the old member is already removed. */
const additionsMax = 3;

export interface ReplacementsOptions extends Pick<MembershipRequestsOptions, 'memberId' | 'propose'> {
  readonly membership: Membership;
  readonly learnersMax: number;
  readonly logger: Logger;
  /** Resolves when this member has applied all that a quorum has committed. */
  readonly barrier: () => Promise<void>;
  readonly isReachable: (id: bigint) => boolean;
  /** How many of the members have been connected for some seconds, this one included. */
  readonly countConnected: (members: readonly ClusterMember[]) => number;
}

/**
 * Replaces lost members on request: removes one, and adds its successor as a learner. Both are etcd's own log entries,
 * so the leader and the other members may be etcd. Nothing here acts on its own, however long a member is gone.
 */
export class Replacements {
  readonly #options: ReplacementsOptions;
  #current: { readonly lost: ClusterMember; readonly done: Promise<ClusterMember> } | undefined;

  constructor(options: ReplacementsOptions) {
    this.#options = options;
  }

  /**
   * Resolves with the successor, which gets the name and peer URLs of `lost`. Call it again after any failure: it
   * continues where the last call ended, at whichever member that was. Rejects with a MemberError.
   */
  async replace(lost: ClusterMember): Promise<ClusterMember> {
    if (this.#current && this.#current.lost.id !== lost.id) throw isBeingReplaced(this.#current.lost);
    this.#current ??= {
      lost,
      done: this.#replace(lost).finally(() => {
        this.#current = undefined;
      }),
    };
    return this.#current.done;
  }

  async #replace(lost: ClusterMember): Promise<ClusterMember> {
    const { membership, barrier, logger, propose } = this.#options;
    const successor = successorOf(lost);
    await barrier();
    const added = membership.get(successor.id);
    if (added) return added;
    const isKnown = membership.get(lost.id) !== undefined || membership.isRemoved(lost.id);
    if (!isKnown || membership.isRemoved(successor.id)) throw new MemberError('member-not-found');
    this.#requireRoom(lost, successor);
    if (membership.get(lost.id)) {
      this.#requireLost(lost);
      logger.warn('replacing a lost member', { 'member-id': hexId(lost.id), 'new-member-id': hexId(successor.id) });
      await propose(removalOf(lost.id)).catch(unless('member-not-found'));
    }
    for (let attempt = 1; ; attempt++) {
      try {
        await propose(additionOf(successor)).catch(unless('member-id-exists'));
        return successor;
      } catch (error) {
        if (attempt === additionsMax) throw error;
      }
    }
  }

  /** Nobody is removed whose successor would be refused, or while another successor is still catching up. */
  #requireRoom(lost: ClusterMember, successor: ClusterMember): void {
    const { membership, learnersMax } = this.#options;
    const others = membership.list().filter(({ id }) => id !== lost.id);
    if (others.some(({ peerUrls }) => peerUrls.some((url) => successor.peerUrls.includes(url)))) {
      throw new MemberError('peer-url-exists');
    }
    const learners = others.filter(({ isLearner }) => isLearner);
    const joining = learners.find(({ id }) => isMarkedForPromotion(id));
    if (joining) throw isBeingReplaced(joining);
    if (learners.length >= learnersMax) {
      throw new MemberError('too-many-learners', { detail: 'promote or remove a learner, or raise --max-learners' });
    }
  }

  #requireLost(lost: ClusterMember): void {
    const { memberId, membership, isReachable, countConnected } = this.#options;
    if (lost.id === memberId || isReachable(lost.id)) {
      throw new MemberError('peer-url-exists', { detail: `${labelOf(lost)} is running: stop it first` });
    }
    const voters = membership.voters();
    if (countConnected(voters) < quorumOf(voters.length)) {
      throw new MemberError('unhealthy', { detail: 'no quorum of the other members has been connected for 5s' });
    }
  }
}

/** What an error of `replace` means for the member that asked. Undefined if another member may do better. */
export function refusalOf({ code, message }: MemberError): ReplacementRefusal | undefined {
  if (code === 'member-not-found') return { isFinal: true, reason: 'it was removed from the cluster' };
  return code === 'too-many-learners' || code === 'peer-url-exists' ? { isFinal: false, reason: message } : undefined;
}

function isBeingReplaced(other: ClusterMember): MemberError {
  return new MemberError('too-many-learners', { detail: `one at a time: ${labelOf(other)} has not finished joining` });
}

function labelOf({ id, name }: ClusterMember): string {
  return `member ${name || hexId(id)}`;
}

/** Ignores the error which says that a change was made before. */
function unless(code: MemberErrorCode): (error: unknown) => void {
  return (error) => {
    if (!(error instanceof MemberError && error.code === code)) throw error;
  };
}
