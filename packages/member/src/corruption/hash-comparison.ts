/** The hash of a member's keys at one revision. */
export interface MemberHash {
  readonly hash: number;
  /** Revision at which that member was last compacted; -1 if never. */
  readonly compactRevision: number;
  /** The member's own revision when it answered. */
  readonly revision: number;
  /** Whether its database came from another member and is unconfirmed. Its hash is no second opinion then. */
  readonly isCopy?: boolean;
}

/** A member's answer, or the reason why there is none. */
export interface PeerHash {
  readonly memberId: bigint;
  readonly answer: MemberHash | undefined;
  readonly error: string | undefined;
}

/** A member suspected of damaged data, and the evidence. */
export interface Suspicion {
  /** 0 if it is unknown whose data is damaged. */
  readonly memberId: bigint;
  readonly reason: string;
  readonly hash: number;
  readonly expected: number;
}

/**
 * Returns the members that the leader suspects of damaged data. The leader hashes its keys before and after asking the
 * others, and confirms its leadership before the second time. It suspects itself if its hash at the same revision has
 * changed. It suspects another member that is ahead of the leader, or whose hash after the same compaction differs.
 * Followers may lag behind in entries and compactions, but can never be ahead.
 */
export function suspectsOf(
  leaderId: bigint,
  before: MemberHash,
  after: MemberHash,
  peers: readonly PeerHash[],
): Suspicion[] {
  const suspects: Suspicion[] = [];
  const suspect = (memberId: bigint, reason: string, hash: number) =>
    suspects.push({ memberId, reason, hash, expected: before.hash });
  if (
    before.hash !== after.hash &&
    before.revision === after.revision &&
    before.compactRevision === after.compactRevision
  ) {
    suspect(leaderId, 'found hash mismatch', after.hash);
  }
  for (const { memberId, answer } of peers) {
    if (answer === undefined) continue;
    if (answer.revision > after.revision) {
      suspect(memberId, "revision from follower must be less than or equal to leader's", answer.hash);
    } else if (answer.compactRevision > after.compactRevision) {
      suspect(memberId, "compact revision from follower must be less than or equal to leader's", answer.hash);
    } else if (answer.compactRevision === before.compactRevision && answer.hash !== before.hash) {
      suspect(memberId, 'same compact revision then hashes must match', answer.hash);
    }
  }
  return suspects;
}

export interface CompactionVerdict {
  readonly suspects: readonly Suspicion[];
  /** Number of other members whose hash could be compared. */
  readonly compared: number;
}

/**
 * Compares the leader's hash of a compaction with the hashes that other members have for the same revision and
 * compaction. Members whose hash differs from that of a quorum are suspected. If no quorum agrees, the suspicion names
 * no particular member (id 0).
 */
export function judgeCompaction(
  leaderId: bigint,
  leader: Omit<MemberHash, 'revision'>,
  peers: readonly PeerHash[],
): CompactionVerdict {
  const holders = new Map<number, bigint[]>([[leader.hash, [leaderId]]]);
  let compared = 0;
  for (const { memberId, answer } of peers) {
    if (answer?.compactRevision !== leader.compactRevision) continue;
    compared++;
    const same = holders.get(answer.hash);
    if (same) same.push(memberId);
    else holders.set(answer.hash, [memberId]);
  }
  if (holders.size === 1) return { suspects: [], compared };
  const quorum = Math.floor((peers.length + 1) / 2) + 1;
  const isCopy = (id: bigint) =>
    (id === leaderId ? leader : peers.find((peer) => peer.memberId === id)?.answer)?.isCopy;
  const agreed = [...holders].find(([, members]) => members.filter((id) => !isCopy(id)).length >= quorum)?.[0];
  const reason = 'Detected compaction hash mismatch';
  if (agreed === undefined) {
    return { suspects: [{ memberId: 0n, reason, hash: leader.hash, expected: leader.hash }], compared };
  }
  const suspects = [...holders]
    .filter(([hash]) => hash !== agreed)
    .flatMap(([hash, members]) => members.map((memberId) => ({ memberId, reason, hash, expected: agreed })));
  return { suspects, compared };
}

/** The voters that agree on another hash than `own` after the same compaction, if they are a majority of all voters. */
export function votersAgainst(
  own: Omit<MemberHash, 'revision'>,
  peers: readonly PeerHash[],
  voters: readonly { readonly id: bigint }[],
): bigint[] | undefined {
  const differing = peers.filter(
    ({ memberId, answer }) =>
      answer?.compactRevision === own.compactRevision &&
      answer.hash !== own.hash &&
      !answer.isCopy &&
      voters.some(({ id }) => id === memberId),
  );
  return differing
    .map(({ answer }) => differing.filter((other) => other.answer?.hash === answer?.hash))
    .find((same) => same.length > voters.length / 2)
    ?.map(({ memberId }) => memberId);
}
