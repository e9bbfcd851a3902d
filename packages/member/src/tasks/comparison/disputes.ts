import type { RevisionRange } from '@quorate/mvcc-store';
import type { Logger } from '@quorate/ports';
import { hexId, parseHexId } from '@quorate/protocol';
import type { Replica } from '../../replica/replica.ts';
import type { Compared } from './comparison.ts';

export type Range = Pick<RevisionRange, 'from' | 'to'>;

/** Most ranges kept for one member. A compaction may erase the difference from one, but each costs a hash a round. */
const rangesMax = 4;

/** The ranges in which a member differs, and for each whether a majority has said who is right. */
type Dispute = Map<Range, boolean>;

/**
 * Where each member was found to have other keys than this one, until it agrees there or is removed. While no majority
 * has decided, it may have the only right data. So that is noted on disk, and outlasts a restart and a new database.
 */
export class Disputes {
  readonly #member: Replica;
  readonly #logger: Logger;
  readonly #byId = new Map<bigint, Dispute>();

  constructor(member: Replica, logger: Logger) {
    this.#member = member;
    this.#logger = logger;
    for (const [id, ranges] of Object.entries(member.databaseNotes.notes.disputed ?? {})) {
      this.#byId.set(parseHexId(id) ?? 0n, new Map(ranges.map((range) => [range, false])));
    }
    member.agreement.differingIds = [...this.#byId.keys()];
  }

  /** What must be compared again in every round. After a crash, the database may not have reached a range yet. */
  get ranges(): readonly Range[] {
    const { state, lifecycle } = this.#member;
    const all = new Set([...this.#byId.values()].flatMap((dispute) => [...dispute.keys()]));
    return [...all].filter(({ to }) => to <= state.store.revision || lifecycle.isAt('published'));
  }

  has(id: bigint): boolean {
    return this.#byId.has(id);
  }

  /** Takes the comparison of `hashed`, which is the beginning of `wanted`. */
  record(wanted: Range, hashed: Range, { comparedIds, differingIds, majorityIds }: Compared): Promise<void> {
    const range = { from: hashed.from, to: hashed.to };
    const hasMajority = majorityIds.length > 0;
    for (const id of differingIds) {
      const dispute: Dispute = this.#byId.get(id) ?? new Map();
      const isElsewhere = [...dispute.keys()].every(({ from, to }) => to <= range.from || from >= range.to);
      if (isElsewhere && dispute.size < rangesMax) this.#byId.set(id, dispute.set(range, hasMajority));
    }
    for (const [id, dispute] of this.#byId) {
      if (!dispute.has(wanted)) continue;
      const isSilent = !comparedIds.includes(id);
      if (isSilent && !isDecided(dispute) && majorityIds.includes(this.#member.id)) {
        this.#logger.warn('a majority has outvoted a member that does not respond', { 'member-id': hexId(id) });
      }
      if (!isSilent && !differingIds.includes(id)) dispute.delete(wanted);
      else if (hasMajority) dispute.set(wanted, true);
    }
    return this.publish();
  }

  /** Forgets members that agree or are removed, and updates this member's agreement and notes. */
  async publish(): Promise<void> {
    const { state, agreement, databaseNotes } = this.#member;
    for (const [id, { size }] of this.#byId) if (size === 0 || !state.membership.get(id)) this.#byId.delete(id);
    agreement.differingIds = [...this.#byId.keys()];
    const open = [...this.#byId].flatMap(([id, each]) => (isDecided(each) ? [] : [[hexId(id), [...each.keys()]]]));
    const disputed = open.length > 0 ? Object.fromEntries(open) : undefined;
    if (JSON.stringify(disputed) === JSON.stringify(databaseNotes.notes.disputed)) return;
    // The note counts at once, and its write is repeated if it fails.
    await databaseNotes.note({ disputed }).catch(() => {});
  }
}

function isDecided(dispute: Dispute): boolean {
  return [...dispute.values()].includes(true);
}
