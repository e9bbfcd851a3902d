import { isConfChange, type RawNode } from '@quorate/raft';

/**
 * Whether a membership change must wait until this leader has applied more, because raft would silently drop it: after
 * an election, or if a quicker member has applied the last change and forwards the next. A change does not wait for one
 * that its proposer cannot know of, since the checks that protect the quorum were made without that.
 */
export function isTooEarlyForConfChange(node: RawNode, origin: 'own' | 'forwarded'): boolean {
  const { role, appliedIndex, hardState } = node.basicStatus();
  if (role !== 'leader') return false;
  for (let entry = node.entryAt(appliedIndex + 1); entry; entry = node.entryAt(entry.index + 1)) {
    if (isConfChange(entry)) return origin === 'forwarded' && entry.index <= hardState.commit;
  }
  return (node.termAt(appliedIndex + 1) ?? hardState.term) < hardState.term;
}
