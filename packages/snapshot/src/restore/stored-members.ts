import type { ReadTransaction, WriteTransaction } from '@quorate/bbolt';
import { hexId } from '@quorate/protocol/conventions';
import { type ClusterMember, isStarted } from '../cluster/cluster-member.ts';
import { decodeConfState } from '../cluster/conf-state-json.ts';
import { decodeMember } from '../cluster/member-json.ts';

/** The members of the cluster that a database comes from. */
export interface StoredMembers {
  /** Those that have started, in the order of their names. */
  readonly voters: readonly ClusterMember[];
  /** Learners, and members that have never started. */
  readonly others: readonly ClusterMember[];
  /** In hexadecimal. */
  readonly removedIds: readonly string[];
  /** Why the list may be wrong. */
  readonly doubt?: string | undefined;
}

/**
 * Old releases of etcd have left the `members` bucket wrong in several ways: it lacks promotions before 3.5.20, and
 * keeps members after a restore or a forced start. Raft's configuration, stored since 3.5, shows that.
 */
export function readStoredMembers(transaction: ReadTransaction | WriteTransaction): StoredMembers {
  const decoder = new TextDecoder();
  const listed: ClusterMember[] = [];
  const removedIds: string[] = [];
  let confState: ReturnType<typeof decodeConfState> | undefined;
  try {
    transaction.bucket('members')?.forEach((_, value) => void listed.push(decodeMember(decoder.decode(value))));
    transaction.bucket('members_removed')?.forEach((id) => void removedIds.push(decoder.decode(id)));
    const stored = transaction.bucket('meta')?.get(Buffer.from('confState'));
    confState = stored && decodeConfState(decoder.decode(stored));
  } catch {
    return { voters: [], others: [], removedIds: [], doubt: 'its list of members cannot be read' };
  }
  const members = listed
    .filter(({ id }) => !removedIds.includes(hexId(id)))
    .sort((one, other) => (one.name < other.name ? -1 : 1));
  const inRaft = [...(confState?.voters ?? []), ...(confState?.learners ?? [])];
  // A restore by etcd 3.5 leaves the configuration of the cluster before.
  const knowsRoles = members.some(({ id }) => inRaft.includes(id));
  const votes = ({ id, isLearner }: ClusterMember) => (knowsRoles ? !confState?.learners.includes(id) : !isLearner);
  const voters = members.filter((member) => isStarted(member) && votes(member));
  const others = members.filter((member) => !voters.includes(member));
  const doubts = {
    'it lists no member that has started': voters.length === 0,
    'two of its members have the same name': new Set(voters.map(({ name }) => name)).size < voters.length,
    "its members differ from raft's configuration":
      knowsRoles && (inRaft.length !== members.length || members.some(({ id }) => !inRaft.includes(id))),
    'it does not say whether its learners were promoted': !knowsRoles && others.some(isStarted),
  };
  return { voters, others, removedIds, doubt: Object.entries(doubts).find(([, applies]) => applies)?.[0] };
}
