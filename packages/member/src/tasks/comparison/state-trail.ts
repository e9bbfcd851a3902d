import { createHash } from 'node:crypto';
import { hexId } from '@quorate/protocol/conventions';
import type { ClusterView } from '../../boot/join/joiner.ts';
import type { Replica } from '../../replica/replica.ts';

/** Most changes of leases that are remembered: those of a few seconds at the highest rate. */
const changesMax = 100_000;

export type StateView = Pick<ClusterView, 'members' | 'digests'>;

/**
 * How another member's state differs from this one's: 0 if it is the same, and otherwise a number that members with the
 * same difference share. Undefined if it cannot be told.
 */
export interface Differences {
  readonly members: number | undefined;
  readonly users: number | undefined;
  /** The count of changes to users and roles. Bugs of etcd have left it different on members with the same users. */
  readonly usersRevision: number | undefined;
  readonly leases: number | undefined;
}

/**
 * The states that this member goes through during a comparison. Members never show their state at the same entry. But
 * if the other one had applied all that this one had at the beginning, and this one has since applied all that the
 * other had, then the other's state must be one of these.
 */
export class StateTrail {
  readonly #member: Replica;
  readonly #backend: object;
  readonly #first: Described;
  readonly #confState: unknown;
  readonly #leases: { readonly index: number; readonly digest: number }[] = [];
  readonly #stop: () => void;

  constructor(member: Replica) {
    const { state } = member;
    this.#member = member;
    this.#backend = state.store.backend;
    this.#first = this.#describe();
    this.#confState = state.consistentIndex.confState;
    this.#leases.push({ index: 0, digest: state.lessor.digest });
    this.#stop = state.lessor.changeListeners.add(() => {
      // The index is raised only once an entry is complete.
      const change = { index: state.consistentIndex.index + 1, digest: state.lessor.digest };
      if (this.#leases.length < changesMax) this.#leases.push(change);
    });
  }

  [Symbol.dispose](): void {
    this.#stop();
  }

  /**
   * Anything but 0 counts only if both members have caught up as described above. Undefined if the other one lacks
   * entries that this one had at the beginning: it follows a moment later, or applies its log again after a restart.
   */
  differencesOf(view: StateView): Differences | undefined {
    const { state } = this.#member;
    if (this.#backend !== state.backend || state.isReplacing) throw new Error('the database was replaced meanwhile');
    const [first, last, theirs] = [this.#first, this.#describe(), describe(view)];
    if ((theirs.index ?? Infinity) < (first.index ?? 0)) return undefined;
    const of = (part: 'members' | 'users' | 'usersRevision', isSteady: boolean) => {
      const text = theirs[part];
      if (text === first[part] || text === last[part]) return 0;
      return text !== undefined && isSteady && first[part] === last[part] ? hashOf(text) : undefined;
    };
    // A user or a member that comes and goes leaves the description as it was.
    const hasSameUsers = first.usersRevision === last.usersRevision;
    return {
      members: of('members', this.#confState === state.consistentIndex.confState),
      users: of('users', hasSameUsers),
      usersRevision: of('usersRevision', hasSameUsers),
      leases: this.#leasesDifference(theirs),
    };
  }

  #leasesDifference({ leases, index = Infinity }: Described): number | undefined {
    if (leases === undefined) return undefined;
    if (this.#leases.some(({ digest }) => digest === leases)) return 0;
    if (this.#leases.length === changesMax) return undefined;
    // A digest is an XOR, so the leases that both members had at that entry cancel out.
    return ((this.#leases.findLast((change) => change.index <= index)?.digest ?? 0) ^ leases) >>> 0 || 1;
  }

  #describe(): Described {
    const { state, agreement } = this.#member;
    return describe({ members: state.membership.list(), digests: agreement.digests });
  }
}

function hashOf(text: string): number {
  return createHash('sha256').update(text).digest().readUInt32BE(0) || 1;
}

type Described = ReturnType<typeof describe>;

/** etcd tells only its members, and earlier releases do not tell their index. */
export function describe({ members, digests }: StateView) {
  const lines = members.map(
    ({ id, isLearner, peerUrls }) => `${hexId(id)} ${isLearner ? 'learner' : 'voter'} ${peerUrls.toSorted().join()}`,
  );
  const sums = new URLSearchParams(digests);
  const [isEnabled, usersRevision, users] = sums.get('users')?.split('-') ?? [];
  const [leases, index] = [sums.get('leases')?.split('-')[1], sums.get('index')];
  return {
    members: lines.sort().join('; '),
    users: users && `${isEnabled}-${users}`,
    usersRevision,
    leases: leases ? Number(leases) : undefined,
    index: index ? Number(index) : undefined,
  };
}
