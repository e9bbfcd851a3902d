import { type ClusterView, isInCluster } from './cluster-view.ts';
import { quoratectl } from './commands.ts';

/** Whether a member has shown a sign of life during the check, to us or to another member. */
export function hasResponded(memberId: string, view: ClusterView): boolean {
  const isGiven = view.endpoints?.some(({ answer }) => answer?.memberId === memberId) === true;
  const member = view.members.find(({ id }) => id === memberId);
  if (member === undefined || isGiven) return isGiven;
  return Boolean(member.status ?? member.apart) || member.isRefusing === true || isInCluster(member, view);
}

/** The command that removes a member. That cannot be undone, so there is one only if it was asked and stayed silent. */
export function removalOf(memberId: string, view: ClusterView): string | undefined {
  const isSilent = view.members.some(({ id }) => id === memberId) && !hasResponded(memberId, view);
  return isSilent ? quoratectl(view, `member remove ${memberId}`) : undefined;
}
