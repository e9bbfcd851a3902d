import { assert } from '@quorate/ports';

/** Whether a member's hash is an opinion of its own. etcd says nothing about that. */
export interface Provenance {
  /** Its database came from another member, and no independent member has confirmed it since. */
  readonly isCopy?: boolean;
  /** It knows that a majority has other keys. */
  readonly isOutvoted?: boolean;
}

/** The hash of a member's keys at one revision. */
export interface MemberHash extends Provenance {
  readonly hash: number;
  /** Revision at which that member was last compacted; -1 if never. */
  readonly compactRevision: number;
  /** The member's own revision when it responded. */
  readonly revision: number;
}

/** A member's hash of the same records that the others have hashed. */
export interface Opinion extends Provenance {
  readonly memberId: bigint;
  readonly hash: number;
}

export interface Verdict {
  /** The members that were compared. */
  readonly comparedIds: readonly bigint[];
  /** The members, learners included, with the hash of a majority of independent voters. Empty if there is none. */
  readonly majorityIds: readonly bigint[];
  /** The members that differ from that majority. `[0n]` if members differ and there is none; empty if all agree. */
  readonly suspectIds: readonly bigint[];
  /** The members whose hash counts: all but outvoted ones, and copies that this comparison does not confirm. */
  readonly independentIds: readonly bigint[];
}

/** A verdict, and what it rests on. */
export interface Compared extends Verdict {
  /** The last revision that was compared. */
  readonly revision: number;
  readonly opinions: readonly Opinion[];
  /** The other members whose hash is not this one's. */
  readonly differingIds: readonly bigint[];
  /** Whether every member, learners included, has this one's hash. */
  readonly isUnanimous: boolean;
  /** Why each of the other members was not compared. */
  readonly errors: readonly string[];
}

/**
 * Decides whose data is right. Every comparison of members, whatever its cause and its hash, ends here.
 *
 * B repairs itself from A, whose keys are wrong, while C is down. A and B must not outvote C when it returns. So a copy
 * counts only beside two originals, which cannot both be its source, or if no voter is left that could differ.
 */
export function judge(opinions: readonly Opinion[], voterIds: readonly bigint[]): Verdict {
  const groups = [...Map.groupBy(opinions, ({ hash }) => hash).values()];
  // A learner's database is nearly always a copy, and etcd does not say so.
  const isOriginal = (one: Opinion) => !one.isCopy && !one.isOutvoted && voterIds.includes(one.memberId);
  const independentIds = groups.flatMap((same) => {
    const confirmsCopies = same.filter(isOriginal).length > 1 || voterIds.every((id) => idsOf(same).includes(id));
    return idsOf(same.filter((one) => !one.isOutvoted && (!one.isCopy || confirmsCopies)));
  });
  const counts = (id: bigint) => voterIds.includes(id) && independentIds.includes(id);
  const majorityIds = groups.map(idsOf).find((ids) => ids.filter(counts).length > voterIds.length / 2) ?? [];
  const comparedIds = idsOf(opinions);
  const outvotedIds = comparedIds.filter((id) => !majorityIds.includes(id));
  const suspectIds = groups.length < 2 ? [] : majorityIds.length > 0 ? outvotedIds : [0n];
  const originals = opinions.filter((one) => isOriginal(one) && majorityIds.includes(one.memberId)).length;
  const outvotesVoter = majorityIds.length > 0 && outvotedIds.some((id) => voterIds.includes(id));
  assert(!outvotesVoter || originals > 1, 'a copy is no second opinion: it takes two originals to outvote a voter');
  return { comparedIds, majorityIds, suspectIds, independentIds };
}

function idsOf(opinions: readonly Opinion[]): bigint[] {
  return opinions.map(({ memberId }) => memberId);
}
