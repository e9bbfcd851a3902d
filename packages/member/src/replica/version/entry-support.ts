import { type ClusterMember, isStarted } from '@quorate/snapshot/cluster';
import type { Membership } from '../../state/cluster/membership.ts';
import type { MemberState } from '../../state/member-state.ts';
import type { MemberOptions } from '../member-options.ts';
import type { PeerTransport } from '../peers/peer-transport.ts';

/**
 * What etcd and Quorate 0.4.0 cannot do. Add every kind of entry that a release introduces, and every change to the
 * meaning of an existing one under a name of its own. Two are not entries: with `showsPositions` a member tells how far
 * it has seen the others' logs, and with `batchesLeaseTimes` it tells the times of many leases in one response.
 */
const newerKinds = ['revisionRaise', 'showsPositions', 'batchesLeaseTimes'] as const;

/**
 * Only 0.4.0 reads these. If a peer lacks them, it refuses the first user, renews leases one by one, and compares no
 * ranges of revisions with that peer.
 */
const awaitedKinds = [
  'authEnable',
  'authDisable',
  'authUserAdd',
  'authUserDelete',
  'authUserChangePassword',
  'authUserGrantRole',
  'authUserRevokeRole',
  'authRoleAdd',
  'authRoleDelete',
  'authRoleGrantPermission',
  'authRoleRevokePermission',
  'checksPageReferences',
  'hashesRanges',
  'batchesRenewals',
];

/** What this member announces to its peers whenever it connects. */
export const announcedEntryKinds: readonly string[] = [...awaitedKinds, ...newerKinds];

/** Whether a member has connected, and does not run etcd. */
export function runsQuorate(transport: Pick<PeerTransport, 'entryKindsOf'>, id: bigint): boolean {
  const kinds = transport.entryKindsOf(id);
  return kinds !== undefined && kinds !== 'etcd';
}

/** Whether another member has announced a kind; undefined if it has not connected yet. */
export function announces(
  transport: Pick<PeerTransport, 'entryKindsOf'>,
  id: bigint,
  kind: (typeof newerKinds)[number],
): boolean | undefined {
  const kinds = transport.entryKindsOf(id);
  return kinds !== 'etcd' && kinds?.has(kind);
}

export interface EntrySupportOptions extends Pick<MemberOptions, 'learnersMax'> {
  readonly memberId: bigint;
  readonly state: Pick<MemberState, 'clusterStore'> & { readonly membership: Pick<Membership, 'list'> };
  readonly transport: Pick<PeerTransport, 'entryKindsOf'>;
}

/**
 * Knows which members run etcd, and which can apply a newer kind of entry. A member that reads one that it does not
 * know must stop.
 */
export class EntrySupport {
  readonly #options: EntrySupportOptions;

  constructor(options: EntrySupportOptions) {
    this.#options = options;
  }

  /** Whether a member runs etcd, or has not connected since this one started and so may. */
  get mayIncludeEtcd(): boolean {
    return this.#possibleEtcds().length > 0;
  }

  get mayIncludeEtcd35(): boolean {
    return this.possibleEtcds35().length > 0;
  }

  /** The members that run etcd 3.5, or may. */
  possibleEtcds35(): readonly ClusterMember[] {
    return this.#options.state.clusterStore.clusterVersion?.startsWith('3.5.') ? this.#possibleEtcds() : [];
  }

  #possibleEtcds(): readonly ClusterMember[] {
    const { memberId, state, transport } = this.#options;
    return state.membership.list().filter((member) => {
      if (member.id === memberId) return false;
      const known = transport.entryKindsOf(member.id);
      return known === 'etcd' || (known === undefined && isStarted(member));
    });
  }

  /** Whether a member is known to run etcd. */
  get includesEtcd(): boolean {
    const { state, transport } = this.#options;
    return state.membership.list().some(({ id }) => transport.entryKindsOf(id) === 'etcd');
  }

  /** The limit on learners to propose with. etcd 3.5 has no flag for it, and refuses a second one. */
  get learnersMax(): number {
    const { learnersMax } = this.#options;
    return this.mayIncludeEtcd35 ? Math.min(1, learnersMax) : learnersMax;
  }

  /** Whether a member can apply entries of this kind; undefined if it has not connected yet. */
  canApply(id: bigint, kind: (typeof newerKinds)[number]): boolean | undefined {
    const { memberId, transport } = this.#options;
    return id === memberId || announces(transport, id, kind);
  }
}
