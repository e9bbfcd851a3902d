import { Listeners } from '@quorate/ports';
import { type ConfChange, ConfChangeType } from '@quorate/protocol';
import { clusterMember } from '@quorate/snapshot';
import { type ClusterMember, decodeConfigChangeContext, decodeMember } from '@quorate/snapshot/cluster';
import { MemberError } from '../member-error.ts';
import type { Misfiling } from './misfiled-roles.ts';

/** A change of the cluster's membership, used both to propose and to apply it. */
export type MembershipChange =
  | { readonly kind: 'add'; readonly member: ClusterMember; readonly learnersMax?: number | undefined }
  | { readonly kind: 'promote'; readonly id: bigint }
  | { readonly kind: 'remove'; readonly id: bigint }
  | { readonly kind: 'update'; readonly id: bigint; readonly peerUrls: readonly string[] };

/**
 * The members of the cluster, and the ids of removed members, which may never return. It is the same on every member
 * that has applied the same entries. The caller persists it.
 */
export class Membership {
  /** Called after members were added or removed, or their roles or peer URLs have changed. */
  readonly changeListeners = new Listeners<() => void>();
  /** The members about whose role an etcd member may be wrong. */
  readonly misfiled = new Map<bigint, Misfiling>();
  readonly #members = new Map<bigint, ClusterMember>();
  readonly #removed = new Set<bigint>();
  readonly #learnersMax: number;

  /**
   * `learnersMax` is this member's `--max-learners`. It counts only for additions that carry no limit of their own:
   * those from etcd, whose members each apply their own flag, and those that earlier releases have logged.
   */
  constructor(learnersMax: number) {
    this.#learnersMax = learnersMax;
  }

  /** All members, ordered by id. */
  list(): ClusterMember[] {
    return [...this.#members.values()].sort((a, b) => (a.id < b.id ? -1 : 1));
  }

  get(id: bigint): ClusterMember | undefined {
    return this.#members.get(id);
  }

  voters(): ClusterMember[] {
    return this.list().filter((member) => !member.isLearner);
  }

  removedIds(): bigint[] {
    return [...this.#removed];
  }

  isRemoved(id: bigint): boolean {
    return this.#removed.has(id);
  }

  /**
   * Throws a `MemberError` if a change contradicts the membership. Called when the entry is applied; the leader also
   * calls it before proposing a promotion.
   */
  validate(change: MembershipChange): void {
    const id = change.kind === 'add' ? change.member.id : change.id;
    if (this.#removed.has(id)) throw new MemberError('member-not-found');
    if (change.kind === 'add') {
      if (this.#members.has(id)) throw new MemberError('member-id-exists');
      this.#refuseUsedUrls(change.member.peerUrls, undefined);
      if (change.member.isLearner) this.#refuseLearnerTooMany(change.learnersMax ?? this.#learnersMax);
      return;
    }
    const member = this.#members.get(id);
    if (!member) throw new MemberError('member-not-found');
    if (change.kind === 'promote' && !member.isLearner) throw new MemberError('member-not-learner');
    // Raft cannot apply this, and the entry would stop the member at every start.
    if (change.kind === 'remove' && !member.isLearner && this.voters().length === 1) {
      throw new MemberError('not-enough-started-members');
    }
    if (change.kind === 'update') this.#refuseUsedUrls(change.peerUrls, id);
  }

  /** Applies a change that passed `validate`. Returns the member after the change, or the removed member. */
  apply(change: MembershipChange): ClusterMember {
    const member = this.#apply(change);
    this.#changed();
    return member;
  }

  #apply(change: MembershipChange): ClusterMember {
    if (change.kind === 'add') {
      this.#members.set(change.member.id, change.member);
      return change.member;
    }
    const member = this.#members.get(change.id);
    if (!member) throw new MemberError('member-not-found');
    if (change.kind === 'remove') {
      this.#members.delete(change.id);
      this.#removed.add(change.id);
      return member;
    }
    const changed = clusterMember(
      change.kind === 'promote' ? { ...member, isLearner: false } : { ...member, peerUrls: change.peerUrls },
    );
    this.#members.set(change.id, changed);
    return changed;
  }

  /** Stores what a member published about itself; returns undefined if it is not (or no longer) a member. */
  setAttributes(id: bigint, name: string, clientUrls: readonly string[]): ClusterMember | undefined {
    const member = this.#members.get(id);
    if (!member) return undefined;
    const changed = clusterMember({ ...member, name, clientUrls });
    this.#members.set(id, changed);
    return changed;
  }

  /** Replaces everything with the contents of a database. */
  restore(members: Iterable<ClusterMember>, removed: Iterable<bigint>): void {
    this.#members.clear();
    this.#removed.clear();
    for (const member of members) this.#members.set(member.id, member);
    for (const id of removed) this.#removed.add(id);
    for (const id of this.misfiled.keys()) if (!this.#members.has(id)) this.misfiled.delete(id);
    this.#changed();
  }

  /**
   * Whether a quorum of started members would remain after adding a voter (`'add'`), promoting a learner (`'promote'`),
   * or removing the voter with the given id. Used for `--strict-reconfig-check`.
   */
  isReadyFor(change: 'add' | 'promote' | { readonly remove: bigint }): boolean {
    const voters = this.voters().filter((member) => typeof change === 'string' || member.id !== change.remove);
    const started = voters.filter((member) => member.name).length;
    if (typeof change !== 'string') return started >= Math.floor(voters.length / 2) + 1;
    // A single member may always add a second one, or no cluster could ever grow.
    if (change === 'add' && started === 1 && voters.length === 1) return true;
    // A learner follows the leader's log, so it has started.
    return started + (change === 'promote' ? 1 : 0) >= Math.floor((voters.length + 1) / 2) + 1;
  }

  #changed(): void {
    for (const listener of [...this.changeListeners.all]) listener();
  }

  #refuseUsedUrls(urls: readonly string[], except: bigint | undefined): void {
    for (const member of this.#members.values()) {
      if (member.id !== except && member.peerUrls.some((url) => urls.includes(url))) {
        throw new MemberError('peer-url-exists');
      }
    }
  }

  #refuseLearnerTooMany(learnersMax: number): void {
    const learners = this.list().filter(({ isLearner }) => isLearner).length;
    if (learners >= learnersMax) throw new MemberError('too-many-learners');
  }
}

/** Reads the change in a log entry. Throws a `MemberError` if it is of an unknown type. */
export function membershipChangeOf(change: ConfChange): MembershipChange {
  const context = new TextDecoder().decode(change.context);
  switch (change.type) {
    case ConfChangeType.ConfChangeAddNode:
    case ConfChangeType.ConfChangeAddLearnerNode: {
      const { member, isPromote, learnersMax } = decodeConfigChangeContext(context);
      const isLearner = change.type === ConfChangeType.ConfChangeAddLearnerNode;
      return isPromote
        ? { kind: 'promote', id: change.nodeId }
        : { kind: 'add', member: { ...member, id: change.nodeId, isLearner }, learnersMax };
    }
    case ConfChangeType.ConfChangeRemoveNode:
      return { kind: 'remove', id: change.nodeId };
    case ConfChangeType.ConfChangeUpdateNode:
      return { kind: 'update', id: change.nodeId, peerUrls: decodeMember(context).peerUrls };
    default:
      throw new MemberError('unknown-method');
  }
}
