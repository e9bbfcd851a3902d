import { Database } from '@quorate/bbolt';
import type { Disk } from '@quorate/ports';
import type { ConfState } from '@quorate/protocol';
import { hexId } from '@quorate/protocol/conventions';
import { type ClusterMember, encodeMember } from '@quorate/snapshot/cluster';
import { confStateOf, isJoint } from '../../state/cluster/correct-members.ts';

/** What another member's database says about the members. It comes without the log that could correct it. */
export interface FetchedMembers {
  readonly confState: ConfState;
  readonly members: readonly ClusterMember[];
}

/**
 * Corrects the `members` bucket of a database from etcd 3.5 with the list that its owner works with: see
 * `loggedMembers`. Rejects if members were added or removed between the two.
 */
export async function correctFetchedMembers(
  disk: Disk,
  path: string,
  { confState, members }: FetchedMembers,
  listed: readonly ClusterMember[],
): Promise<void> {
  const right = withListed({ confState, members }, listed);
  if (!right) throw new Error('it lists other members than its database');
  const sorted = (list: readonly ClusterMember[]) => list.map(encodeMember).sort().join();
  if (sorted(right) === sorted(members)) return;
  const database = await Database.open({ disk, path });
  try {
    const transaction = database.beginWrite();
    const bucket = transaction.bucket('members');
    for (const { id } of members) bucket?.delete(Buffer.from(hexId(id)));
    for (const member of right) bucket?.put(Buffer.from(hexId(member.id)), Buffer.from(encodeMember(member)));
    await transaction.commit();
  } finally {
    await database.close();
  }
}

/** The stored members with the ids and peer URLs of a trusted list. Undefined if that is of another configuration. */
export function withListed({ confState, members }: FetchedMembers, listed: readonly ClusterMember[]) {
  const storedIds = members.map(({ id }) => id);
  if (!hasIds(listed, idsIn(confState)) && !hasIds(listed, storedIds)) return undefined;
  return listed.map((member) => ({
    ...(members.find(({ id }) => id === member.id) ?? member),
    peerUrls: member.peerUrls,
  }));
}

/**
 * The members and raft's configuration of a corrected database. The roles are raft's. After a restore by etcd 3.5, the
 * stored configuration is that of the old cluster until the members change.
 */
export function fetchedMembership({ confState, members }: FetchedMembers): FetchedMembers {
  if (isJoint(confState) || hasIds(members, idsIn(confState))) {
    const withRoles = members.map((member) => ({ ...member, isLearner: confState.learners.includes(member.id) }));
    return { confState, members: withRoles };
  }
  return { confState: confStateOf(members), members };
}

function idsIn({ voters, learners }: ConfState): bigint[] {
  return [...voters, ...learners];
}

function hasIds(members: readonly ClusterMember[], ids: readonly bigint[]): boolean {
  return members.length === ids.length && members.every(({ id }) => ids.includes(id));
}
