import { adviceOf } from '@quorate/diagnosis/conditions';
import type { RevisionRange } from '@quorate/mvcc-store';
import { assert, type Logger } from '@quorate/ports';
import { hexId, parseHexId } from '@quorate/protocol/conventions';
import type { Replica } from '../../replica/replica.ts';
import type { Compared } from '../../state/hash-comparison.ts';

export type Range = Pick<RevisionRange, 'from' | 'to'>;

/**
 * What members may differ in: the keys in a range of revisions, or a whole part of their data. A part has an empty
 * range, so that an earlier release that reads the note finds no difference there, and drops it.
 */
export interface Subject extends Range {
  readonly part?: keyof typeof parts;
}

/** `keys` is for a difference that a comparison of all keys has found. It does not show the revision. */
export const parts = {
  keys: { from: 0, to: 0, part: 'keys' },
  users: { from: 0, to: 0, part: 'users' },
  leases: { from: 0, to: 0, part: 'leases' },
} as const;

/** Most ranges kept for one member. A compaction may erase the difference from one, but each costs a hash a round. */
const rangesMax = 4;

/** The subjects in which a member differs, and for each whether a majority has said who is right. */
type Dispute = Map<Subject, boolean>;

/**
 * Where each member was found to have other data than this one, until it agrees there or is removed. While no majority
 * has decided, either may have the only right data. So that is noted on disk, and outlasts a restart and a new
 * database. The note is what makes this member refuse writes and linearizable reads: see `Agreement.dispute`.
 */
export class Disputes {
  readonly #member: Replica;
  readonly #logger: Logger;
  readonly #byId = new Map<bigint, Dispute>();

  constructor(member: Replica, logger: Logger) {
    this.#member = member;
    this.#logger = logger;
    this.reload();
  }

  /** Forgets what is decided, which says nothing about another database. */
  reload(): void {
    const { state, databaseNotes, agreement } = this.#member;
    this.#byId.clear();
    for (const [hex, noted] of Object.entries(databaseNotes.notes.disputed ?? {})) {
      const id = parseHexId(hex) ?? 0n;
      this.#byId.set(id, new Map(noted.map((each) => [each.part ? parts[each.part] : each, false])));
      for (const { part } of noted) if (part === 'users' || part === 'leases') agreement.differingIn[part].add(id);
    }
    agreement.differingIds = this.#idsWith(isOfKeys);
    const isOpen = [...this.#byId.keys()].some((id) => state.membership.get(id));
    assert(!isOpen || !!agreement.dispute, 'disputed data is not served: a noted dispute is in force');
  }

  /** What must be compared again in every round. After a crash, the database may not have reached a range yet. */
  get ranges(): readonly Range[] {
    const { state, lifecycle } = this.#member;
    const all = new Set([...this.#byId.values()].flatMap((dispute) => [...dispute.keys()]));
    return [...all].filter(({ to, part }) => !part && (to <= state.store.revision || lifecycle.isAt('published')));
  }

  /** The subjects in which a member differs that no majority has outvoted. */
  get undecided(): readonly Subject[] {
    return [...this.#byId.values()].flatMap((dispute) => (isDecided(dispute) ? [] : [...dispute.keys()]));
  }

  has(subject: Subject): boolean {
    return this.#idsWith((each) => each === subject).length > 0;
  }

  /** Takes a comparison of `wanted`. Of a range, only the beginning `hashed` may have been compared. */
  record(wanted: Subject, compared: Compared, hashed: Range = wanted): Promise<void> {
    const { comparedIds, differingIds, majorityIds, opinions } = compared;
    const found = wanted.part ? wanted : { from: hashed.from, to: hashed.to };
    const hasMajority = majorityIds.length > 0;
    const isRight = majorityIds.includes(this.#member.id);
    const { overruledIds } = this.#member.agreement;
    for (const id of majorityIds) if (!this.#byId.has(id)) overruledIds.delete(id);
    for (const id of differingIds) {
      if (isRight) overruledIds.add(id);
      const dispute: Dispute = this.#byId.get(id) ?? new Map();
      if (isNewIn(dispute, found)) this.#byId.set(id, dispute.set(found, hasMajority));
    }
    for (const [id, dispute] of this.#byId) {
      // The majority that has outvoted it may be down by now, and this member may have restarted.
      if (opinions.some(({ memberId, isOutvoted }) => memberId === id && isOutvoted)) decide(dispute, () => true);
      if (!dispute.has(wanted)) continue;
      const isSilent = !comparedIds.includes(id);
      if (isSilent && !isDecided(dispute) && isRight) {
        overruledIds.add(id);
        this.#logger.warn('a majority has outvoted a member that does not respond', { 'member-id': hexId(id) });
      }
      if (!isSilent && !differingIds.includes(id)) dispute.delete(wanted);
      else if (hasMajority) dispute.set(wanted, true);
    }
    return this.publish();
  }

  /** Takes the word of a majority on all current keys for every range in which these members differ. */
  outvote(ids: readonly bigint[]): void {
    const { agreement, state } = this.#member;
    for (const [id, dispute] of this.#byId) {
      if (!ids.includes(id)) continue;
      decide(dispute, isOfKeys);
      if (isDecided(dispute) && !state.damage.isOutvoted) agreement.overruledIds.add(id);
    }
  }

  /** Forgets members that agree or are removed, and updates this member's agreement and notes. */
  async publish(): Promise<void> {
    const { state, agreement, databaseNotes } = this.#member;
    for (const [id, dispute] of this.#byId) {
      // That is the operator's verdict.
      if (!state.membership.get(id) && dispute.size > 0 && !isDecided(dispute)) agreement.overruledIds.add(id);
      // All keys are too many to compare again only to see whether an outvoted member has been repaired.
      if (isDecided(dispute)) dispute.delete(parts.keys);
      if (dispute.size === 0 || !state.membership.get(id)) this.#byId.delete(id);
    }
    agreement.differingIds = this.#idsWith(isOfKeys);
    const open = [...this.#byId].flatMap(([id, each]) => (isDecided(each) ? [] : [[hexId(id), [...each.keys()]]]));
    const disputed = open.length > 0 ? Object.fromEntries(open) : undefined;
    const before = databaseNotes.notes.disputed;
    if (JSON.stringify(disputed) === JSON.stringify(before)) return;
    if (!disputed) this.#logger.info('no difference between members is undecided any more');
    else if (!before) {
      this.#logger.error('refusing writes and linearizable reads until a majority decides who is right', {
        'differs-from': Object.keys(disputed),
        'what-to-do': adviceOf('members-differ/disputed'),
      });
    }
    // The note counts at once, and its write is repeated if it fails.
    await databaseNotes.note({ disputed }).catch(() => {});
  }

  #idsWith(matches: (subject: Subject) => boolean): bigint[] {
    return [...this.#byId].flatMap(([id, dispute]) => ([...dispute.keys()].some(matches) ? id : []));
  }
}

function isOfKeys({ part = 'keys' }: Subject): boolean {
  return part === 'keys';
}

function isNewIn(dispute: Dispute, found: Subject): boolean {
  if (found.part) return !dispute.has(found);
  const ranges = [...dispute.keys()].filter(({ part }) => !part);
  return ranges.length < rangesMax && ranges.every(({ from, to }) => to <= found.from || from >= found.to);
}

function decide(dispute: Dispute, matches: (subject: Subject) => boolean): void {
  for (const subject of dispute.keys()) if (matches(subject)) dispute.set(subject, true);
}

function isDecided(dispute: Dispute): boolean {
  return [...dispute.values()].includes(true);
}
