import { adviceOf } from '@quorate/diagnosis/internal/conditions';
import type { Logger } from '@quorate/ports';
import { hexId } from '@quorate/protocol';
import type { ClusterMember } from '@quorate/snapshot';
import type { ClusterView } from '../../boot/join/joiner.ts';
import { type StatePart, stateParts } from '../../replica/peers/agreement.ts';
import type { Replica } from '../../replica/replica.ts';

/** Time between two rounds, in milliseconds. */
export const stateRoundMs = 10_000;

export type StateView = Pick<ClusterView, 'members' | 'digests'>;

export interface StateComparisonOptions {
  readonly logger: Logger;
  readonly isReachable: (id: bigint) => boolean;
  readonly viewOf: (urls: readonly string[]) => Promise<StateView>;
  /** Resolves when that member has applied all that a quorum has committed. */
  readonly catchUp: (urls: readonly string[]) => Promise<void>;
}

type Described = Readonly<Record<StatePart, string | undefined>>;

/**
 * Compares the members, users, roles and leases with those of the other members. A difference is logged and counted
 * in a gauge. It stops nobody, because no rule says who is right.
 */
export class StateComparison {
  readonly #member: Replica;
  readonly #options: StateComparisonOptions;

  constructor(member: Replica, options: StateComparisonOptions) {
    this.#member = member;
    this.#options = options;
  }

  async round(): Promise<void> {
    const { id, state, agreement } = this.#member;
    for (const ids of Object.values(agreement.differingIn)) {
      for (const other of ids) if (!state.membership.get(other)) ids.delete(other);
    }
    // What is known about a member stays while it does not respond.
    const others = state.membership.list().filter((other) => other.id !== id && this.#options.isReachable(other.id));
    await Promise.allSettled(others.map((other) => this.#compareWith(other)));
  }

  async #compareWith({ id, peerUrls }: ClusterMember): Promise<void> {
    const { logger, viewOf } = this.#options;
    const { differingIn } = this.#member.agreement;
    const theirs = describe(await viewOf(peerUrls));
    const own = this.#describe();
    for (const part of stateParts) {
      if (theirs[part] === undefined || theirs[part] === own[part]) differingIn[part].delete(id);
    }
    let suspected = stateParts.filter(
      (part) => (theirs[part] ?? own[part]) !== own[part] && !differingIn[part].has(id),
    );
    if (suspected.length > 0) suspected = await this.#confirm(suspected, peerUrls);
    for (const part of suspected) {
      differingIn[part].add(id);
      logger.error(`members have different ${part === 'users' ? 'users or roles' : part}`, {
        'remote-peer-id': hexId(id),
        here: own[part],
        there: theirs[part],
        'what-to-do': adviceOf(part === 'members' ? 'members-differ/compare' : 'members-differ/state'),
      });
    }
  }

  /** The parts that differ although this member's have not changed from before the other's entry until after it. */
  async #confirm(parts: readonly StatePart[], urls: readonly string[]): Promise<StatePart[]> {
    const { state } = this.#member;
    // A lease or a member that comes and goes leaves the description as it was.
    const changes = () => ({
      members: state.consistentIndex.confState,
      users: state.auth.revision,
      leases: state.lessor.counters.granted + state.lessor.counters.revoked,
    });
    const [before, changesBefore, backend] = [this.#describe(), changes(), state.backend];
    await this.#options.catchUp(urls);
    const theirs = describe(await this.#options.viewOf(urls));
    await this.#member.linearizableBarrier();
    const after = this.#describe();
    if (backend !== state.backend || state.isReplacing) return [];
    const steady = parts.filter((part) => before[part] === after[part] && changesBefore[part] === changes()[part]);
    return steady.filter((part) => (theirs[part] ?? after[part]) !== after[part]);
  }

  #describe(): Described {
    const { state, agreement } = this.#member;
    return describe({ members: state.membership.list(), digests: agreement.digests });
  }
}

function describe({ members, digests }: StateView): Described {
  const lines = members.map(
    ({ id, isLearner, peerUrls }) => `${hexId(id)} ${isLearner ? 'learner' : 'voter'} ${peerUrls.toSorted().join()}`,
  );
  const sums = new URLSearchParams(digests);
  return {
    members: lines.sort().join('; '),
    users: sums.get('users') ?? undefined,
    leases: sums.get('leases') ?? undefined,
  };
}
