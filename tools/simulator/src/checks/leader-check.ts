import type { Member } from '@quorate/member';
import type { Life } from '../cluster/member-life.ts';
import type { SimulatedCluster } from '../cluster/simulated-cluster.ts';

/**
 * How many election timeouts a leader that cannot write may stay in office. It needs two to notice, and some more
 * because its clock may be slow.
 */
const patienceElections = 4;

interface Stuck {
  readonly life: Life;
  readonly appliedIndex: number;
  readonly sinceMs: number;
}

/**
 * Checks that no leader stays in office while its log hangs and the others could commit, since it could not answer any
 * client. Call `look` regularly.
 */
export class LeaderCheck {
  readonly #cluster: SimulatedCluster;
  readonly #stuck = new Map<bigint, Stuck>();

  constructor(cluster: SimulatedCluster) {
    this.#cluster = cluster;
  }

  look(): void {
    const { members, clock, settings, violations } = this.#cluster;
    const nowMs = clock.monotonicMs();
    for (const { id, name, life, member, isRunning, trouble } of members) {
      const { appliedIndex = 0, committedIndex = 0 } = member?.status() ?? {};
      const isStuck = isRunning && member?.leadership.isLeader && trouble.isLogHung && appliedIndex < committedIndex;
      const isOvertaken = isStuck && othersHaveCommitted(member);
      const before = this.#stuck.get(id);
      if (!life || !isOvertaken) {
        this.#stuck.delete(id);
      } else if (before?.life !== life || before.appliedIndex !== appliedIndex) {
        this.#stuck.set(id, { life, appliedIndex, sinceMs: nowMs });
      } else if (nowMs - before.sinceMs > patienceElections * settings.electionMs) {
        violations.add('a leader whose log hangs gives way', `${name} leads since ${before.sinceMs} without applying`);
      }
    }
  }
}

/** Whether entries are committed that this leader has not stored. Until then, nothing shows that the others can. */
function othersHaveCommitted(leader: Member): boolean {
  const { progress, hardState } = leader.raftStatus();
  return (progress.find(({ id }) => id === leader.id)?.matchIndex ?? 0) < hardState.commit;
}
