import { assert } from '@quorate/ports';
import { hexId } from '@quorate/protocol/conventions';
import type { ClusterMember } from '@quorate/snapshot/cluster';
import type { ReplacementRefusal } from '../../boot/join/joiner.ts';
import type { MemberOptions } from '../../replica/member-options.ts';
import {
  additionOf,
  type MembershipRequestsOptions,
  quorumOf,
  removalOf,
} from '../../replica/membership/membership-requests.ts';
import type { Membership } from '../../state/cluster/membership.ts';
import { isMarkedForPromotion, successorOf } from '../../state/cluster/successor.ts';
import { MemberError, type MemberErrorCode } from '../../state/member-error.ts';

/** How often to propose the successor. The caller may be gone by then, and the old member is already removed. */
const additionsMax = 3;

export interface ReplacementsOptions
  extends Pick<MemberOptions, 'learnersMax' | 'logger'>,
    Pick<MembershipRequestsOptions, 'memberId' | 'propose'> {
  readonly membership: Membership;
  /** Resolves when this member has applied all that a quorum has committed. */
  readonly barrier: () => Promise<void>;
  readonly isReachable: (id: bigint) => boolean;
  /** Whether this member's database is damaged. */
  readonly isDamaged: () => boolean;
  /** Whether the alarm CORRUPT is raised for a member or, with id 0, for the whole cluster. */
  readonly isCorrupt: (id: bigint) => boolean;
  /** Whether a member was found to have other keys, and no majority has outvoted it. */
  readonly mayBeRight: (id: bigint) => boolean | Promise<boolean>;
  /** The members that may run etcd 3.5, which refuses a second learner whatever `learnersMax` says. */
  readonly possibleEtcds35: () => readonly ClusterMember[];
  /** How many of the members have been connected for some seconds, this one included. */
  readonly countConnected: (members: readonly ClusterMember[]) => number;
}

/** The old member is removed, but its successor was not added. */
class UnfinishedError extends MemberError {}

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

  /** Throws unless all voters are connected. Otherwise a successor without a predecessor may be due to a wrong name. */
  requireAllVoters(): void {
    const { membership, countConnected } = this.#options;
    const missing = membership.voters().find((voter) => countConnected([voter]) === 0);
    if (!missing) return;
    const detail = `there is no member to remove, and ${labelOf(missing)} is unreachable: replace or start that one first`;
    throw new MemberError('unhealthy', { detail });
  }

  async #replace(claimed: ClusterMember): Promise<ClusterMember> {
    const { membership, barrier, isReachable, logger, propose } = this.#options;
    await barrier();
    // A member that still runs is refused below for that, so nobody needs to be asked about it.
    const mayBeRight =
      membership.get(claimed.id) && (isReachable(claimed.id) || (await this.#options.mayBeRight(claimed.id)));
    const lost = { ...claimed, isLearner: (membership.get(claimed.id) ?? claimed).isLearner };
    const successor = successorOf(lost);
    const added = membership.get(successor.id);
    if (added) return added;
    const isKnown = membership.get(lost.id) !== undefined || membership.isRemoved(lost.id);
    if (!isKnown || membership.isRemoved(successor.id)) throw new MemberError('member-not-found');
    const learnersMax = this.#requireRoom(lost, successor);
    if (membership.get(lost.id)) {
      this.#requireLost(lost);
      this.#requireIntact(lost, mayBeRight);
      assert(!mayBeRight || this.#options.isCorrupt(lost.id), 'disputed data is kept: its member is not removed');
      logger.warn('replacing a lost member', { 'member-id': hexId(lost.id), 'new-member-id': hexId(successor.id) });
      await propose(removalOf(lost.id)).catch(unless('member-not-found'));
    }
    for (let attempt = 1; ; attempt++) {
      try {
        await propose(additionOf(successor, learnersMax)).catch(unless('member-id-exists'));
        return successor;
      } catch (error) {
        if (attempt < additionsMax) continue;
        throw error instanceof MemberError ? new UnfinishedError(error.code, { cause: error }) : error;
      }
    }
  }

  /**
   * Nobody is removed whose successor would be refused, or while another successor is still catching up. Returns the
   * limit on learners to propose with.
   */
  #requireRoom(lost: ClusterMember, successor: ClusterMember): number {
    const { membership, learnersMax, possibleEtcds35 } = this.#options;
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
    // The lost member is removed first, so what it ran does not matter.
    const etcd = possibleEtcds35().find(({ id }) => id !== lost.id);
    if (etcd === undefined) return learnersMax;
    if (learners.length === 0) return 1;
    const detail = `${labelOf(etcd)} may run etcd 3.5, which allows only one learner: start it with Quorate, or promote or remove a learner`;
    throw new MemberError('too-many-learners', { detail });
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

  /** An alarm for the lost member itself is no obstacle: replacing it is the cure. */
  #requireIntact(lost: ClusterMember, mayBeRight = false): void {
    const { membership, isDamaged, isCorrupt } = this.#options;
    if (isDamaged()) throw new MemberError('unhealthy', { detail: 'the responding member has a damaged database' });
    if (isCorrupt(0n) || membership.list().some(({ id }) => id !== lost.id && isCorrupt(id))) {
      throw new MemberError('unhealthy', { detail: 'the alarm CORRUPT is raised' });
    }
    // If the other two of three share a mistake, removing this one would make them unanimous, and so pass for right.
    if (mayBeRight && !isCorrupt(lost.id)) {
      const detail = `${labelOf(lost)} had other keys, and no quorum says who is right: find that out before you use "member remove"`;
      throw new MemberError('unhealthy', { detail });
    }
  }
}

const notYetCodes: readonly MemberErrorCode[] = ['too-many-learners', 'peer-url-exists', 'unhealthy'];

/** What an error of `replace` means for the member that asked. Undefined if the request may have had an effect. */
export function refusalOf(error: MemberError): ReplacementRefusal | undefined {
  if (error instanceof UnfinishedError) return undefined;
  if (error.code === 'member-not-found') return { isFinal: true, reason: 'it was removed from the cluster' };
  return notYetCodes.includes(error.code) ? { isFinal: false, reason: error.message } : undefined;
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
