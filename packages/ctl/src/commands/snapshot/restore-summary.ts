import { hex16 } from '@quorate/protocol/conventions';
import type { NewMemberOptions, RestoredMember } from '@quorate/snapshot';
import { isStarted } from '@quorate/snapshot/cluster';

/** What a restore has decided for the operator, as sentences. */
export function restoreSummary(restored: RestoredMember, { member, initialCluster }: NewMemberOptions): string[] {
  const { members, memberId, leftOut, setAside, revisions } = restored;
  const names = (list: typeof members) =>
    list
      .map((each) => (isStarted(each) ? each.name : each.peerUrls.join()))
      .sort()
      .join(', ');
  const others = members.filter(({ id }) => id !== memberId);
  const lines: string[] = [];
  if (revisions.to > revisions.from) {
    const further = revisions.awaitsRaise ? ', and the cluster raises it further when it starts' : '';
    lines.push(
      `Raised the revision from ${revisions.from} to ${revisions.to}${further}. The history is marked as compacted, ` +
        'so clients notice the restore. --bump-revision 0 keeps both.',
    );
  }
  if (member !== undefined)
    lines.push(
      `The cluster's id is now ${hex16(restored.clusterId)}. If this data was restored before, use a new --initial-cluster-token on all members, so that the id differs.`,
    );
  if (setAside.length > 0) lines.push(`The old files are in ${setAside.join(' and ')}.`);
  if (member !== undefined && setAside.length === 0)
    lines.push(`There were no old files in ${restored.dataDirectory}.`);
  if (initialCluster === undefined && others.length === 0 && leftOut.length > 1 && members[0]?.name === 'default') {
    lines.push(`This is a cluster of one. To restore ${names(leftOut)}, use --member NAME on each machine instead.`);
  } else if (initialCluster === undefined && members[0]?.name !== 'default' && leftOut.length > 0) {
    lines.push(`Left out ${names(leftOut)}: add learners and members that never started again with \`member add\`.`);
  }
  if (member !== undefined && initialCluster === undefined && others.length === 0)
    lines.push('The data lists no other voter, so this is a cluster of one. For more, name all in --initial-cluster.');
  if (others.length > 0) lines.push(`Restore ${names(others)} in the same way, and then start all members.`);
  return lines;
}
