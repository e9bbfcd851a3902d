import type { RevisionRange } from '@quorate/mvcc-store';
import type { Logger } from '@quorate/ports';
import { hexId } from '@quorate/protocol';
import type { Replica } from '../../replica/replica.ts';
import type { Compared } from './comparison.ts';

export type Range = Pick<RevisionRange, 'from' | 'to'>;

/** Ranges for one member. A compaction can remove the difference from one, but each is hashed again in every round. */
const rangesMax = 4;

interface Dispute {
  ranges: readonly Range[];
  /** Whether a majority has said who is right. */
  isDecided: boolean;
}

/**
 * Where each member was found to have other keys than this one, until it agrees there or is removed. While no majority
 * has decided, it may have the only right data. So that is noted on disk, and outlasts a restart and a new database.
 */
export class Disputes {
  readonly #member: Replica;
  readonly #logger: Logger;
  readonly #byId = new Map<bigint, Dispute>();
  /** What is on disk, as JSON. Empty if that is not known, because a write may have failed. */
  #noted: string | undefined;

  constructor(member: Replica, logger: Logger) {
    this.#member = member;
    this.#logger = logger;
    for (const [id, ranges] of Object.entries(member.databaseNotes.notes.disputed ?? {})) {
      this.#byId.set(BigInt(`0x${id}`), { ranges, isDecided: false });
      this.#noted = '';
    }
    member.agreement.differingIds = [...this.#byId.keys()];
  }

  /** What must be compared again in every round. After a crash, the database may not have reached a range yet. */
  get ranges(): readonly Range[] {
    const { state, lifecycle } = this.#member;
    const all = new Set([...this.#byId.values()].flatMap(({ ranges }) => ranges));
    return [...all].filter(({ to }) => to <= state.store.revision || lifecycle.isAt('published'));
  }

  has(id: bigint): boolean {
    return this.#byId.has(id);
  }

  /** Takes the comparison of `hashed`, which is the beginning of `wanted`. */
  record(wanted: Range, hashed: Range, { comparedIds, differingIds, majorityIds }: Compared): Promise<void> {
    const range = { from: hashed.from, to: hashed.to };
    for (const id of differingIds) if (!this.has(id)) this.#byId.set(id, { ranges: [range], isDecided: false });
    for (const [id, dispute] of this.#byId) {
      const { ranges, isDecided: wasDecided } = dispute;
      const differs = differingIds.includes(id);
      if (!differs && comparedIds.includes(id)) dispute.ranges = ranges.filter((each) => each !== wanted);
      else if (differs || ranges.includes(wanted)) dispute.isDecided ||= majorityIds.length > 0;
      if (dispute.isDecided && !wasDecided && !differs && majorityIds.includes(this.#member.id)) {
        this.#logger.warn('a majority has outvoted a member that does not respond', { 'member-id': hexId(id) });
      }
      const isElsewhere = differs && ranges.every(({ from, to }) => to <= range.from || from >= range.to);
      if (isElsewhere && ranges.length < rangesMax) dispute.ranges = [...ranges, range];
    }
    return this.publish();
  }

  /** Forgets members that agree or are removed, and updates this member's agreement and notes. */
  async publish(): Promise<void> {
    const { state, agreement, databaseNotes, lifecycle } = this.#member;
    for (const [id, { ranges }] of this.#byId)
      if (ranges.length === 0 || !state.membership.get(id)) this.#byId.delete(id);
    agreement.differingIds = [...this.#byId.keys()];
    const open = [...this.#byId].filter(([, { isDecided }]) => !isDecided);
    const disputed =
      open.length > 0 ? Object.fromEntries(open.map(([id, { ranges }]) => [hexId(id), ranges])) : undefined;
    const json = JSON.stringify(disputed);
    // An answer may arrive when the file already belongs to the member's next start.
    if (json === this.#noted || lifecycle.isAt('stopped')) return;
    try {
      await databaseNotes.note({ disputed });
      this.#noted = json;
    } catch (error) {
      this.#noted = '';
      this.#logger.warn('cannot record the state of the database', { path: databaseNotes.path, error: String(error) });
    }
  }
}
