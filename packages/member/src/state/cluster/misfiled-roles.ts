import { type ConfChange, ConfChangeType } from '@quorate/protocol';
import { decodeConfigChangeContext, decodeMember } from '@quorate/snapshot/cluster';

/**
 * etcd before 3.5.31, and early releases of 3.6, take a member's role from the entry of `member update`, and leave it
 * out when they write one. They then list a learner as a voter, and refuse to promote it. What such an etcd may have:
 *
 *     listed-as-voter     a learner, which it lists as a voter. An update with the role ends this.
 *     promotion-refused   the same, but it has been promoted here. An update with the role leads to the next line.
 *     listed-as-learner   a learner, which is a voter here. A promotion ends this.
 */
export type Misfiling = 'listed-as-voter' | 'promotion-refused' | 'listed-as-learner';

/** Follows an entry. `isLearner` is the member's role after it. Of those that were refused, only promotions count. */
export function trackMisfiled(misfiled: Map<bigint, Misfiling>, change: ConfChange, isLearner: boolean): void {
  const after = misfilingAfter(misfiled.get(change.nodeId), change, isLearner);
  if (after) misfiled.set(change.nodeId, after);
  else misfiled.delete(change.nodeId);
}

function misfilingAfter(before: Misfiling | undefined, { type, context }: ConfChange, isLearner: boolean) {
  const text = new TextDecoder().decode(context);
  if (type === ConfChangeType.ConfChangeRemoveNode) return undefined;
  if (type === ConfChangeType.ConfChangeUpdateNode) {
    if (decodeMember(text).isLearner) return isLearner ? undefined : 'listed-as-learner';
    return isLearner ? 'listed-as-voter' : before && 'promotion-refused';
  }
  if (isLearner || !decodeConfigChangeContext(text).isPromote) return before;
  return before === 'listed-as-learner' ? undefined : before && 'promotion-refused';
}
