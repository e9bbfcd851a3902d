/** Whether a member's hash is an opinion of its own. etcd says nothing about that. */
export interface Provenance {
  /** Its database came from another member, and no independent member has confirmed it since. */
  readonly isCopy?: boolean;
  /** That other member, if it is known. */
  readonly sourceId?: bigint | undefined;
  /** It knows that a majority has other keys. */
  readonly isOutvoted?: boolean;
}

/** The hash of a member's keys at one revision. */
export interface MemberHash extends Provenance {
  readonly hash: number;
  /** Revision at which that member was last compacted; -1 if never. */
  readonly compactRevision: number;
  /** The member's own revision when it answered. */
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
  /** The members, learners included, whose hash has the voices of a majority of the voters. Empty if none has. */
  readonly majorityIds: readonly bigint[];
  /** The members that differ from that majority. `[0n]` if members differ and there is none; empty if all agree. */
  readonly suspectIds: readonly bigint[];
  /** The members that have a voice: all but outvoted ones, and copies that this comparison does not confirm. */
  readonly independentIds: readonly bigint[];
}

/** Decides whose data is right. Every comparison of members, whatever its cause and its hash, ends here. */
export function judge(opinions: readonly Opinion[], voterIds: readonly bigint[]): Verdict {
  const groups = [...Map.groupBy(opinions, ({ hash }) => hash).values()];
  const independentIds = groups.flatMap((same) =>
    idsOf(same.filter((one) => !one.isOutvoted && (!one.isCopy || isConfirmed(one, same, opinions, voterIds)))),
  );
  const hasVoice = (id: bigint) => voterIds.includes(id) && independentIds.includes(id);
  const majorityIds = groups.map(idsOf).find((ids) => ids.filter(hasVoice).length > voterIds.length / 2) ?? [];
  const comparedIds = idsOf(opinions);
  const outvotedIds = comparedIds.filter((id) => !majorityIds.includes(id));
  const suspectIds = groups.length < 2 ? [] : majorityIds.length > 0 ? outvotedIds : [0n];
  return { comparedIds, majorityIds, suspectIds, independentIds };
}

/**
 * B repairs itself from A, whose keys are wrong, while C is down. A and B must not outvote C when it returns. So a copy
 * counts only beside an original that cannot be its source, or if no voter is left that could differ.
 */
function isConfirmed(
  { sourceId }: Opinion,
  same: readonly Opinion[],
  all: readonly Opinion[],
  voterIds: readonly bigint[],
): boolean {
  if (voterIds.every((id) => idsOf(same).includes(id))) return true;
  // A learner's database is nearly always a copy, and etcd does not say so.
  const originals = same.filter((one) => !one.isCopy && !one.isOutvoted && voterIds.includes(one.memberId));
  if (originals.length !== 1) return originals.length > 1;
  if (sourceId === undefined || sourceId === originals[0]?.memberId) return false;
  // The source may itself be a copy of that one member. Among three voters, nobody would be left to outvote then.
  const source = all.find(({ memberId }) => memberId === sourceId);
  return source ? !source.isCopy : voterIds.length <= 3;
}

function idsOf(opinions: readonly Opinion[]): bigint[] {
  return opinions.map(({ memberId }) => memberId);
}
