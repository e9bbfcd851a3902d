import type { Origin } from '../../boot/origin.ts';

/** A member, as far as it matters for whether it gives way. */
export interface Standing {
  readonly kind: Origin['kind'];
  /** Whether it has never served under its origin. */
  readonly isFresh: boolean;
  /** Whether its store has never had a key, a lease or a user, and no entry in its log is going to change that. */
  readonly isBlank: boolean;
  /** Whether it is the only voter. */
  readonly isAlone: boolean;
  /** Whether it was founded empty and alone, and has never had another member. */
  readonly wasAlwaysAlone: boolean;
  /** Whether its cluster takes writes, through this member or another one. */
  readonly isClusterServing: boolean;
}

/** A running member that claims this one or one of its peers' addresses, and does not belong to its cluster. */
export interface Rival {
  readonly kind: Origin['kind'];
  /** Whether its cluster has a member at this member's address. */
  readonly listsMember: boolean;
  readonly hasSameClusterId: boolean;
  /** Whether its cluster has this member's origin, and so is what this member's cluster has become. */
  readonly hasSameOrigin: boolean;
  readonly isBlank: boolean;
  /** Whether its cluster takes writes, or is about to. */
  readonly hasQuorum: boolean;
}

/**
 * Why a member stops for a rival.
 *
 *     empty        It has founded a cluster on an empty disk, where there is one with data.
 *     old-copy     Its files are from before the others were added.
 *     taken        It has never served, and the rival's cluster is there already.
 *     superseded   Its cluster has been restored or forced without it.
 */
export type Yielding = 'empty' | 'old-copy' | 'taken' | 'superseded';

/**
 * Decides which of two clusters that claim the same address gives way. Undefined if this member does not; the two then
 * only stay apart. The first three cases give up nothing that was written to the rival's cluster. The last two never
 * stop a cluster that serves.
 */
export function yieldsTo(member: Standing, rival: Rival): Yielding | undefined {
  if (member.kind === 'empty' && rival.listsMember && !rival.isBlank) {
    // The flags of a grown cluster's first member name only itself, and give the same ids again.
    if (member.isBlank || (member.wasAlwaysAlone && rival.hasSameClusterId)) return 'empty';
  }
  // Data never yields to emptiness.
  if (rival.kind === 'empty' && rival.isBlank && !member.isBlank) return undefined;
  // It needs nobody's vote, so nothing else would keep it from serving beside a cluster that regains its quorum.
  if (member.isFresh && member.isAlone && member.kind !== 'forced' && rival.listsMember) return 'taken';
  if (!rival.hasQuorum) return undefined;
  if (rival.hasSameOrigin) return 'old-copy';
  if (member.isClusterServing) return undefined;
  if (member.isFresh) return 'taken';
  return rival.kind === 'restored' || rival.kind === 'forced' ? 'superseded' : undefined;
}
