import type { RangeHash } from '@quorate/mvcc-store';
import { type Clock, pause } from '@quorate/ports';
import { hexId, parseHexId } from '@quorate/protocol/conventions';
import type { RecoveryState } from '../../boot/recovery-state.ts';
import type { MemberHash, Provenance } from '../../state/hash-comparison.ts';
import { MemberError } from '../../state/member-error.ts';
import type { MemberState } from '../../state/member-state.ts';

/** How long a member that is asked may take to apply what the asker has, and how often it polls, in milliseconds. */
const catchUpMsMax = 2000;
const catchUpPollMs = 50;

/** Asks for the hash of a range of revisions. `hash` is the asker's. */
export interface RangeQuestion extends RangeHash {
  /** The last entry that the asker has applied, and its revision after that entry. */
  readonly index: number;
  readonly revision: number;
}

/** What members compare besides their keys. `users` includes roles and permissions. */
export const stateParts = ['members', 'users', 'leases'] as const;
export type StatePart = (typeof stateParts)[number];

type Notes = Pick<RecoveryState, 'copy' | 'notes'>;

/** What a member knows about how its data compares with those of the others, and what it tells them. */
export class Agreement {
  /** Up to this revision, all members were found to have the same keys; 0 if that is not known for any. */
  revision = 0;
  /** The members that were found to have other keys than this one. */
  differingIds: readonly bigint[] = [];
  /** The members that were found to differ from this one in something else. */
  readonly differingIn: Readonly<Record<StatePart, Set<bigint>>> = {
    members: new Set(),
    users: new Set(),
    leases: new Set(),
  };
  /** The members that a majority with this one has outvoted, or that were removed during a dispute. */
  readonly overruledIds = new Set<bigint>();
  /** A range in which another member has found this one to differ, until this one compares it too. */
  doubted: RangeHash | undefined;
  /** The latest compaction that another member has asked with. It fails on a member that has lost revisions. */
  askedFloor = 0;
  /** Asks the reachable members for their {@link digests}. Rejects if one of them does not respond. */
  readonly othersDigests: () => Promise<readonly (string | undefined)[]>;
  readonly #state: MemberState;
  readonly #clock: Clock;
  readonly #notes: Notes;

  constructor(state: MemberState, clock: Clock, notes: Notes, othersDigests: Agreement['othersDigests']) {
    this.othersDigests = othersDigests;
    this.#state = state;
    this.#clock = clock;
    this.#notes = notes;
  }

  get provenance(): Provenance & { readonly isCopy: boolean } {
    const { copy } = this.#notes;
    const { isOutvoted } = this.#state.damage;
    return { isCopy: copy !== undefined, isOutvoted };
  }

  /** Checksums of the users and leases, for the other members: `users=…&leases=…&index=…`, and any `&disputed=ID`. */
  get digests(): string {
    const { auth, lessor, consistentIndex } = this.#state;
    const disputed = Object.keys(this.#notes.notes.disputed ?? {}).map((id) => `&disputed=${id}`);
    const sums = `users=${auth.digest}&leases=${lessor.count}-${lessor.digest}`;
    return `${sums}&index=${consistentIndex.index}${disputed.join('')}`;
  }

  /** Says with whom this member differs, while no majority has decided who is right. */
  get dispute(): string | undefined {
    const { disputed } = this.#notes.notes;
    if (disputed === undefined) return undefined;
    const ids = Object.keys(disputed).filter((id) => this.#state.membership.get(parseHexId(id) ?? 0n));
    if (ids.length === 0) return undefined;
    return `this member's data differs from that of ${ids.join(' and ')}, and no majority has decided who is right`;
  }

  /**
   * Throws if a majority has other data. The status is Unavailable, on which clients repeat a read or a watch
   * at another member.
   */
  requireNotOutvoted(): void {
    const { isOutvoted, found } = this.#state.damage;
    if (isOutvoted)
      throw new MemberError('unhealthy', { detail: `a majority has outvoted this member: ${found?.problem}` });
  }

  /** Throws in the same way if this member is outvoted, or has a {@link dispute}. */
  requireUndisputed(): void {
    this.requireNotOutvoted();
    const { dispute } = this;
    if (dispute) throw new MemberError('unhealthy', { detail: `${dispute}; run \`quoratectl doctor\`` });
  }

  /**
   * Whether this member, or one that it reaches, has found other data at `id`, and no majority has decided.
   * The others count because this member may have been down then, or may have copied their keys since.
   */
  async mayBeRight(id: bigint): Promise<boolean> {
    const others = await this.othersDigests();
    return [this.digests, ...others].some((digests) => new URLSearchParams(digests).has('disputed', hexId(id)));
  }

  /** Hashes a range for another member. Rejects if this one lags behind, or is compacted further. */
  async respond(question: RangeQuestion): Promise<MemberHash> {
    const state = this.#state;
    for (let waitedMs = 0; state.consistentIndex.index < question.index; waitedMs += catchUpPollMs) {
      if (waitedMs >= catchUpMsMax)
        throw new Error(`it has applied ${state.consistentIndex.index} of ${question.index} entries`);
      await pause(this.#clock, catchUpPollMs);
    }
    this.askedFloor = Math.max(this.askedFloor, question.floor);
    const { revision, compactRevision, backend } = state.store;
    const { provenance } = this;
    // The asker sees from the compaction's revision that this cannot be compared.
    if (question.summed && compactRevision > question.floor) return { hash: 0, revision, compactRevision };
    // A member that lacks only the last writes agrees on every range that it can ask for.
    const surplus = state.consistentIndex.index === question.index ? revision - question.revision : 0;
    const hash = ((await state.store.hashRange(question)).hash + surplus) >>> 0;
    if (backend !== state.backend) throw new Error('its database is being replaced');
    if (hash !== question.hash && !question.summed) this.doubted = question;
    return { ...provenance, hash, revision, compactRevision };
  }
}
