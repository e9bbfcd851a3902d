import { adviceOf } from '@quorate/diagnosis/conditions';
import type { Logger } from '@quorate/ports';
import { hexId } from '@quorate/protocol/conventions';
import type { ClusterMember } from '@quorate/snapshot/cluster';
import type { StatePart } from '../../replica/peers/agreement.ts';
import type { Replica } from '../../replica/replica.ts';
import { judge, type Provenance } from '../../state/hash-comparison.ts';
import { type Comparison, namesOfParts } from './comparison.ts';
import { parts } from './disputes.ts';
import { type Differences, describe, StateTrail, type StateView } from './state-trail.ts';

/** Time between two rounds, in milliseconds. */
export const stateRoundMs = 10_000;

export interface StateComparisonOptions {
  readonly logger: Logger;
  readonly isReachable: (id: bigint) => boolean;
  readonly viewOf: (urls: readonly string[]) => Promise<StateView>;
  /** Resolves when that member has applied all that a quorum has committed. */
  readonly catchUp: (urls: readonly string[]) => Promise<void>;
}

/** Rejects unless a member of this cluster responds at its URLs. */
type ProvenanceOf = (peer: ClusterMember) => Promise<Provenance>;

interface Seen extends Differences {
  readonly peer: ClusterMember;
  readonly view: StateView;
}

/**
 * Compares the members, users, roles and leases with those of the other members. Users, roles and leases are judged
 * like keys. Different lists of members are only reported, because they also differ on what a majority is.
 */
export class StateComparison {
  readonly #member: Replica;
  readonly #comparison: Comparison;
  readonly #options: StateComparisonOptions;
  readonly #provenanceOf: ProvenanceOf;

  constructor(member: Replica, comparison: Comparison, options: StateComparisonOptions, provenanceOf: ProvenanceOf) {
    this.#member = member;
    this.#comparison = comparison;
    this.#options = options;
    this.#provenanceOf = provenanceOf;
  }

  async round(): Promise<void> {
    const { id, state, agreement, databaseNotes } = this.#member;
    const [{ copy }, { backend }] = [databaseNotes, state];
    for (const ids of Object.values(agreement.differingIn)) {
      for (const other of ids) if (!state.membership.get(other)) ids.delete(other);
    }
    // What is known about a member stays while it does not respond.
    const others = state.membership.list().filter((other) => other.id !== id && this.#options.isReachable(other.id));
    const seen = await fulfilled(others.map((other) => this.#compareWith(other)));
    for (const each of seen) this.#report(each);
    const { disputes } = this.#comparison;
    const isOpen = (part: 'users' | 'leases') => disputes.has(parts[part]) || seen.some((each) => each[part]);
    if (copy === undefined && !isOpen('users') && !isOpen('leases')) return;
    const asked = seen.filter(({ view }) => view.digests !== undefined);
    const sources = await fulfilled(asked.map(async (each) => ({ each, source: await this.#provenanceOf(each.peer) })));
    const voterIds = state.membership.voters().map((voter) => voter.id);
    // etcd tells nothing about these parts. It has no say in a difference, but must not keep a copy unconfirmed.
    const abstaining = seen.flatMap(({ peer, view }) => (view.digests ? [] : { memberId: peer.id, hash: 0 }));
    let isConfirmed = true;
    for (const part of ['users', 'leases'] as const) {
      if (backend !== state.backend) return;
      const compared = await this.#comparison.of(parts[part], {
        own: Promise.resolve({ hash: 0, hashRevision: state.store.revision }),
        async ask(peer) {
          const { each, source } = sources.find((one) => one.each.peer.id === peer.id) ?? {};
          if (each?.[part] === undefined) throw new Error('it was not compared');
          return { ...source, hash: each[part] };
        },
      });
      await disputes.record(parts[part], compared);
      const opinions = [...compared.opinions, ...(compared.differingIds.length > 0 ? [] : abstaining)];
      isConfirmed &&= judge(opinions, voterIds).independentIds.includes(id);
    }
    if (isConfirmed) await this.#comparison.confirm('state', copy);
  }

  /**
   * A difference must show twice: a member of an earlier release that restarts in between seems to have caught up.
   * Undefined if the member lags although it has caught up.
   */
  async #compareWith(peer: ClusterMember): Promise<Seen | undefined> {
    const differs = ({ members, users, usersRevision, leases }: Seen) => members || users || usersRevision || leases;
    const glance = await this.#look(peer, false);
    if (glance && !differs(glance)) return glance;
    const first = await this.#look(peer, true);
    if (!first || !differs(first)) return first;
    const second = await this.#look(peer, true);
    if (!second) return undefined;
    const twice = (part: keyof Differences) => (second[part] && !first[part] ? undefined : second[part]);
    const [members, users, leases] = [twice('members'), twice('users'), twice('leases')];
    return { ...second, members, users, leases, usersRevision: twice('usersRevision') };
  }

  async #look(peer: ClusterMember, catchesUp: boolean): Promise<Seen | undefined> {
    using trail = new StateTrail(this.#member);
    if (catchesUp) await this.#options.catchUp(peer.peerUrls);
    const view = await this.#options.viewOf(peer.peerUrls);
    if (catchesUp) await this.#member.linearizableBarrier();
    const differences = trail.differencesOf(view);
    return differences && { peer, view, ...differences };
  }

  #report({ peer, view, members, users, usersRevision, leases }: Seen): void {
    const { state, agreement } = this.#member;
    const found: [StatePart, number | undefined][] = [
      ['members', members],
      ['users', view.digests ? users || usersRevision : 0],
      ['leases', view.digests ? leases : 0],
    ];
    for (const [part, difference] of found) {
      const ids = agreement.differingIn[part];
      if (difference === 0) ids.delete(peer.id);
      if (!difference || ids.has(peer.id)) continue;
      ids.add(peer.id);
      const show = (one: StateView) => new URLSearchParams(one.digests).get(part) ?? describe(one).members;
      this.#options.logger.error(`members have different ${namesOfParts[part]}`, {
        'remote-peer-id': hexId(peer.id),
        here: show({ members: state.membership.list(), digests: agreement.digests }),
        there: show(view),
        'what-to-do': adviceOf('members-differ/compare'),
      });
    }
  }
}

async function fulfilled<T>(promises: readonly Promise<T | undefined>[]): Promise<T[]> {
  const results = await Promise.allSettled(promises);
  return results.flatMap((result) => (result.status === 'fulfilled' ? (result.value ?? []) : []));
}
