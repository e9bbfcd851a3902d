import { ConfChange, ConfChangeType, type ConfState, type Entry, EntryType } from '@quorate/protocol';
import { clusterMember } from '@quorate/snapshot';
import type { ClusterMember, MemberList } from '@quorate/snapshot/cluster';
import { type MembershipChange, membershipChangeOf } from './membership.ts';
import { type Misfiling, trackMisfiled } from './misfiled-roles.ts';

/** What the log says about the members, up to the entry at which the database stands. */
export interface LoggedPast {
  /** Raft's configuration at the log's snapshot; empty if the log reaches back to its first entry. */
  readonly confState: ConfState;
  /** The members in that snapshot's `.snap` file. Undefined if there is no such list, as from etcd 3.7. */
  readonly listed: MemberList | undefined;
  readonly entries: readonly Entry[];
}

/** What the database says about the members. */
export interface StoredMembers extends MemberList {
  readonly confState: ConfState | undefined;
  /** Whether it is at version 3.7 or later, whose servers take raft's configuration from the `members` bucket. */
  readonly isBucketInForce: boolean;
}

export interface LoggedMembers extends MemberList {
  readonly misfiled: ReadonlyMap<bigint, Misfiling>;
}

/**
 * Derives the members from the log, as etcd up to 3.5 does at every start. It never reads the `members` bucket, so
 * several of its bugs have left that wrong:
 *
 *     before 3.5.20                  promotions and new peer URLs are missing
 *     a restore by etcdctl 3.4       the members of the old cluster stay
 *     --force-new-cluster            removed members can stay
 *     `member update` up to 3.6      a learner is listed as a voter
 *
 * The database still shows which entries were refused, where that has depended on a flag or on the release. A member
 * of which no file has the peer URLs is returned without any.
 */
export function loggedMembers(past: LoggedPast, stored: StoredMembers): LoggedMembers {
  const replay = new Replay(past, stored);
  for (const { type, data } of past.entries) {
    if (type === EntryType.EntryConfChange) replay.apply(ConfChange.decode(data));
  }
  const members = [...replay.members.values()].map((member) => {
    const isLearner = member.isLearner && !isStoredVoter(stored, member.id);
    return clusterMember({ ...(find(stored, member.id) ?? member), peerUrls: member.peerUrls, isLearner });
  });
  const removedIds = [...new Set([...stored.removedIds, ...replay.removedIds])];
  return { members, removedIds: removedIds.filter((id) => !replay.members.has(id)), misfiled: replay.misfiled };
}

/** No voter ever becomes a learner, so one source that has seen the promotion is enough. */
function isStoredVoter(stored: StoredMembers, id: bigint): boolean {
  return stored.confState?.voters.includes(id) || (stored.isBucketInForce && find(stored, id)?.isLearner === false);
}

function find(list: MemberList | undefined, id: bigint): ClusterMember | undefined {
  return list?.members.find((member) => member.id === id);
}

class Replay {
  readonly members = new Map<bigint, ClusterMember>();
  readonly removedIds: Set<bigint>;
  readonly misfiled = new Map<bigint, Misfiling>();
  readonly #stored: StoredMembers;
  /** Without the peer URLs at the snapshot, nothing says which updates were refused. The database's URLs stay. */
  readonly #knowsUrls: boolean;

  constructor({ confState, listed }: LoggedPast, stored: StoredMembers) {
    this.#stored = stored;
    this.#knowsUrls = listed !== undefined;
    const ids = [...confState.voters, ...confState.learners];
    this.removedIds = new Set(listed?.removedIds.filter((id) => !ids.includes(id)));
    for (const id of ids) {
      const isLearner = confState.learners.includes(id);
      const member = find(listed, id) ?? find(stored, id) ?? { id, peerUrls: [] };
      this.members.set(id, clusterMember({ ...member, isLearner }));
      if (isLearner && find(listed, id)?.isLearner === false) this.misfiled.set(id, 'listed-as-voter');
    }
  }

  apply(confChange: ConfChange): void {
    if (!Object.values(ConfChangeType).includes(confChange.type)) return;
    const change = membershipChangeOf(confChange);
    const id = confChange.nodeId;
    const member = this.members.get(id);
    if (change.kind === 'add') this.#add(change);
    else if (member === undefined) return;
    else if (change.kind === 'promote') {
      const isRefused = this.misfiled.get(id) === 'listed-as-voter' && !isStoredVoter(this.#stored, id);
      if (!isRefused) this.members.set(id, { ...member, isLearner: false });
      trackMisfiled(this.misfiled, confChange, isRefused);
    } else if (change.kind === 'remove') {
      const isLastVoter = !member.isLearner && this.#others(id).every(({ isLearner }) => isLearner);
      if (isLastVoter && !this.#stored.removedIds.includes(id)) return;
      this.members.delete(id);
      this.removedIds.add(id);
      this.misfiled.delete(id);
    } else if (!this.#others(id).some(({ peerUrls }) => peerUrls.some((url) => change.peerUrls.includes(url)))) {
      if (this.#knowsUrls) this.members.set(id, { ...member, peerUrls: change.peerUrls });
      trackMisfiled(this.misfiled, confChange, member.isLearner);
    }
  }

  /** An addition was accepted if the database has heard of the member. */
  #add({ member }: MembershipChange & { kind: 'add' }): void {
    const { id } = member;
    const { confState, removedIds } = this.#stored;
    const known = find(this.#stored, id);
    const isInRaft = confState?.voters.includes(id) || confState?.learners.includes(id);
    if (this.members.has(id) || this.removedIds.has(id) || !(known || isInRaft || removedIds.includes(id))) return;
    this.members.set(id, this.#knowsUrls || !known ? member : { ...member, peerUrls: known.peerUrls });
  }

  #others(id: bigint): ClusterMember[] {
    return [...this.members.values()].filter((member) => member.id !== id);
  }
}
