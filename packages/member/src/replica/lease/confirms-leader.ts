import type { RawNode } from '@quorate/raft';
import type { Asker } from '../peers/peer-transport.ts';

type Node = Pick<RawNode, 'id' | 'role' | 'term' | 'committedIndex' | 'termAt'>;

/**
 * Whether a forwarded question shows that this member's commit index is a valid read index (thesis, section 6.4), which
 * saves a round of heartbeats. The asker was in this term after its client had called, and so was this leader. If the
 * two are a quorum, then nobody had been elected in a later term by then. As for every read index, the leader must have
 * committed an entry of its own term.
 */
export function confirmsLeader(
  asker: Asker,
  node: Node,
  members: readonly { readonly id: bigint; readonly isLearner: boolean }[],
): boolean {
  if (node.role !== 'leader' || asker.term !== node.term || node.termAt(node.committedIndex) !== node.term)
    return false;
  const voters = members.filter(({ isLearner }) => !isLearner);
  return 2 * voters.filter(({ id }) => id === node.id || id === asker.memberId).length > voters.length;
}
