import type { ReadBucket } from '@quorate/bbolt';
import { ConfChange, ConfChangeType, type Entry, EntryType } from '@quorate/protocol';
import { hexId } from '@quorate/protocol/conventions';
import { type ClusterMember, decodeMember } from '@quorate/snapshot/cluster';

type Database = { bucket(name: 'members' | 'members_removed'): ReadBucket | undefined };
type Members = readonly ClusterMember[];

const aspects: Record<string, (member: ClusterMember) => string> = {
  'peer URLs': ({ peerUrls }) => peerUrls.toSorted().join(),
  roles: ({ isLearner }) => String(isLearner),
  'names or client URLs': ({ name, clientUrls }) => [name, ...clientUrls.toSorted()].join(),
};

export function readMembers(database: Database): Members {
  const members: ClusterMember[] = [];
  database.bucket('members')?.forEach((_, value) => {
    if (value) members.push(decodeMember(Buffer.from(value).toString()));
  });
  return members;
}

/**
 * Says what differs first; undefined if nothing does. Older releases of etcd store some changes only outside their
 * database, so a fact counts if it is in one of etcd's `lists`. They also have a wrong role for `misfiled` members.
 */
export function compareMembers(
  lists: readonly Members[],
  own: Members,
  misfiled: { has(id: bigint): boolean },
): string | undefined {
  for (const id of new Set([...lists.flat(), ...own].map((member) => member.id))) {
    const find = (list: Members) => list.find((member) => member.id === id);
    const [ours, theirs] = [find(own), lists.flatMap((list) => find(list) ?? [])];
    if (ours === undefined) {
      if (theirs.length === lists.length) return `only etcd has the member ${hexId(id)}`;
      continue;
    }
    if (theirs.length === 0) return `only Quorate has the member ${hexId(id)}`;
    for (const [aspect, of] of Object.entries(aspects)) {
      const isSame = (aspect === 'roles' && misfiled.has(id)) || theirs.some((member) => of(member) === of(ours));
      if (!isSame) return `etcd and Quorate have different ${aspect} for the member ${hexId(id)}`;
    }
  }
  return undefined;
}

/** The learner that an entry adds, if it does. */
export function learnerAddedBy({ type, data }: Entry): bigint | undefined {
  const change = type === EntryType.EntryConfChange ? ConfChange.decode(data) : undefined;
  return change?.type === ConfChangeType.ConfChangeAddLearnerNode ? change.nodeId : undefined;
}

export function hasEverHad(database: Database, id: bigint): boolean {
  const key = Buffer.from(hexId(id));
  return (database.bucket('members')?.get(key) ?? database.bucket('members_removed')?.get(key)) !== undefined;
}
