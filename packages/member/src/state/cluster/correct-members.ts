import type { Logger } from '@quorate/ports';
import { ConfState } from '@quorate/protocol';
import { hexId } from '@quorate/protocol/conventions';
import { type ClusterMember, encodeMember } from '@quorate/snapshot/cluster';
import { FatalMemberError } from '../member-error.ts';
import type { MemberState } from '../member-state.ts';
import type { LoggedMembers, StoredMembers } from './logged-members.ts';

export function storedMembers({ membership, consistentIndex, clusterStore }: MemberState): StoredMembers {
  return {
    members: membership.list(),
    removedIds: membership.removedIds(),
    confState: consistentIndex.confState,
    isBucketInForce: clusterStore.storageVersion !== undefined && !clusterStore.isBefore('3.7'),
  };
}

/**
 * Makes the `members` bucket say what `loggedMembers` has found. Throws a FatalMemberError, before it changes
 * anything, if a member cannot be reached because no file has its peer URLs.
 */
export function correctMembers(state: MemberState, right: LoggedMembers, logger: Logger): void {
  const { membership, clusterStore } = state;
  const unknown = right.members.filter(({ id, peerUrls }) => peerUrls.length === 0 && !membership.get(id));
  if (unknown.length > 0) {
    throw new FatalMemberError(
      `the log and the database disagree about the members: raft's configuration includes ${unknown.map(({ id }) => hexId(id)).join(', ')}, ` +
        'but neither the database nor a .snap file lists it. Put the files in member/snap back as they were, or ' +
        'replace this member: move its data directory away, then remove the member and add it again. If all members ' +
        'fail like this, restore one database with `quoratectl snapshot restore --skip-hash-check member/snap/db`',
    );
  }
  if (clusterStore.isBefore('3.7')) for (const [id, how] of right.misfiled) membership.misfiled.set(id, how);
  const describe = (member: ClusterMember | undefined) => (member ? encodeMember(member) : 'no member');
  const ids = new Set([...membership.list(), ...right.members].map(({ id }) => id));
  let isChanged = membership.misfiled.size > 0 || right.removedIds.some((id) => !membership.isRemoved(id));
  for (const id of ids) {
    const [stored, logged] = [membership.get(id), right.members.find((member) => member.id === id)].map(describe);
    if (stored === logged && !membership.isRemoved(id)) continue;
    isChanged = true;
    logger.warn("corrected the database's list of members from the log", { 'member-id': hexId(id), stored, logged });
  }
  if (!isChanged) return;
  clusterStore.replaceMembers(membership, right);
  membership.restore(right.members, right.removedIds);
}

export function confStateOf(members: readonly ClusterMember[]): ConfState {
  const sorted = members.toSorted((one, other) => (one.id < other.id ? -1 : 1));
  const idsOf = (isLearner: boolean) => sorted.flatMap((member) => (member.isLearner === isLearner ? [member.id] : []));
  return ConfState.create({ voters: idsOf(false), learners: idsOf(true) });
}

/** Whether a change of several voters is under way. etcd never begins one. */
export function isJoint({ votersOutgoing, learnersNext }: ConfState): boolean {
  return votersOutgoing.length > 0 || learnersNext.length > 0;
}
