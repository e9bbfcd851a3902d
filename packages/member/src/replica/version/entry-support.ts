import { pause } from '@quorate/ports';
import { hexId } from '@quorate/protocol/conventions';
import { type ClusterMember, isStarted } from '@quorate/snapshot/cluster';
import type { Membership } from '../../state/cluster/membership.ts';
import type { RequestKind } from '../../state/entry/request-envelope.ts';
import { MemberError } from '../../state/member-error.ts';
import type { MemberState } from '../../state/member-state.ts';
import type { MemberOptions } from '../member-options.ts';
import type { PeerTransport } from '../peers/peer-transport.ts';

interface NewerKind {
  /** Whether etcd can apply it. */
  readonly isEtcds: boolean;
  /** Whether the cluster's log must have contained such entries already, so that all members can apply them. */
  readonly isInUse: (state: Pick<MemberState, 'auth'>) => boolean;
}

/** The revision of users and roles is 1 before the first change. */
const userChange: NewerKind = { isEtcds: true, isInUse: ({ auth }) => auth.revision > 1 };

/**
 * The kinds of entries that the first members of Quorate cannot apply. Add every kind that a release introduces, and
 * every change to the meaning of an existing one under a name of its own.
 */
const newerKinds: ReadonlyMap<string, NewerKind> = new Map([
  ...[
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
  ].map((kind) => [kind, userChange] as const),
  ['revisionRaise', { isEtcds: false, isInUse: () => false }],
]);

/**
 * Announced like a kind of entry by members that check every page of a leader's database against the checksum in its
 * parent before they accept it.
 */
export const checksSnapshots = 'checksPageReferences';

/** Announced in the same way by members that hash ranges of revisions for the others. */
export const hashesRanges = 'hashesRanges';

/** Announced in the same way by members that renew many leases in one request. */
export const batchesRenewals = 'batchesRenewals';

/** Announced in the same way by members that tell how far they have seen each other's logs. */
export const showsPositions = 'showsPositions';

/** The kinds of entries that this member announces to its peers, besides those that every member can apply. */
export const announcedEntryKinds: readonly string[] = [
  ...newerKinds.keys(),
  checksSnapshots,
  hashesRanges,
  batchesRenewals,
  showsPositions,
];

/** How long to wait for members that have just started to announce themselves, and how often to look. */
const announcementMsMax = 1_000;
const lookMs = 50;

export interface EntrySupportOptions extends Pick<MemberOptions, 'clock' | 'logger' | 'learnersMax'> {
  readonly memberId: bigint;
  readonly state: Pick<MemberState, 'auth' | 'clusterStore'> & { readonly membership: Pick<Membership, 'list'> };
  readonly transport: Pick<PeerTransport, 'entryKindsOf'>;
}

/**
 * Knows which kinds of entries all members can apply. A member that reads one that it does not know must stop, so a
 * newer kind is proposed only when every member has announced it, and a member that has not counts as old.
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
    if (transport.entryKindsOf === undefined) return [];
    return state.membership.list().filter((member) => {
      if (member.id === memberId) return false;
      const known = transport.entryKindsOf?.(member.id);
      return known === 'etcd' || (known === undefined && isStarted(member));
    });
  }

  /** Whether a member is known to run etcd. */
  get includesEtcd(): boolean {
    const { state, transport } = this.#options;
    return state.membership.list().some(({ id }) => transport.entryKindsOf?.(id) === 'etcd');
  }

  /** The limit on learners to propose with. etcd 3.5 has no flag for it, and refuses a second one. */
  get learnersMax(): number {
    const { learnersMax } = this.#options;
    return this.mayIncludeEtcd35 ? Math.min(1, learnersMax) : learnersMax;
  }

  /** Whether every member can apply entries of this kind. For callers that have an older form to fall back to. */
  has(kind: RequestKind): boolean {
    return this.#findOld(kind) === undefined;
  }

  /** Whether a member can apply entries of this kind; undefined if it has not connected yet. */
  canApply(id: bigint, kind: RequestKind): boolean | undefined {
    const { memberId, state, transport } = this.#options;
    const newer = newerKinds.get(kind);
    // Without the method, all members are of one version.
    if (id === memberId || newer === undefined || transport.entryKindsOf === undefined) return true;
    if (newer.isInUse(state)) return true;
    const known = transport.entryKindsOf(id);
    return known === 'etcd' ? newer.isEtcds : known?.has(kind);
  }

  /**
   * Refuses a kind that some member cannot apply. Returns undefined if the entry may be proposed at once; otherwise the
   * promise rejects with the MemberError `not-capable`, unless the missing members announce themselves in time.
   */
  admit(kind: RequestKind): Promise<void> | undefined {
    return newerKinds.has(kind) && !this.has(kind) ? this.#awaitSupport(kind) : undefined;
  }

  async #awaitSupport(kind: RequestKind): Promise<void> {
    const { clock, logger, transport } = this.#options;
    const untilMs = clock.monotonicMs() + announcementMsMax;
    for (;;) {
      const old = this.#findOld(kind);
      if (old === undefined) return;
      const isKnown = transport.entryKindsOf?.(old.id) !== undefined;
      if (isKnown || clock.monotonicMs() >= untilMs) {
        const reason = isKnown
          ? 'runs an older version: upgrade it first'
          : 'cannot be reached: start or remove it first';
        logger.warn('refused a request that not every member can apply', { kind, 'member-id': hexId(old.id), reason });
        const who = old.name ? `${old.name} (${hexId(old.id)})` : hexId(old.id);
        throw new MemberError('not-capable', { detail: `the member ${who} ${reason}` });
      }
      await pause(clock, lookMs);
    }
  }

  /** A member that cannot apply a kind, as far as this one knows. One that has never started has no version yet. */
  #findOld(kind: RequestKind): { readonly id: bigint; readonly name: string } | undefined {
    return this.#options.state.membership
      .list()
      .find((member) => !(this.canApply(member.id, kind) ?? !isStarted(member)));
  }
}
