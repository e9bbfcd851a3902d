import { isMarkedForPromotion } from '@quorate/member';
import type { LogFields } from '@quorate/ports';
import type { Life } from '../cluster/member-life.ts';
import type { SimulatedCluster } from '../cluster/simulated-cluster.ts';
import type { SimulatedMember } from '../cluster/simulated-member.ts';

/** How long a learner must have kept up before it gets a vote, in milliseconds of its own clock. */
const steadyMs = 10_000;

/** Checks who is removed, who starts without data, and who is promoted, while members replace themselves. */
export class ReplacementCheck {
  /** The ids whose log was lost or damaged. */
  readonly lostIds = new Set<bigint>();
  readonly #cluster: SimulatedCluster;

  constructor(cluster: SimulatedCluster) {
    this.#cluster = cluster;
  }

  starts({ name }: SimulatedMember, id: bigint): void {
    if (!this.lostIds.has(id)) return;
    this.#cluster.violations.add('one log per id', `${name} starts as ${id} again`);
  }

  logged({ name }: SimulatedMember, life: Life, message: string, fields: LogFields): void {
    const { violations, members, clock, settings, damagedIds } = this.#cluster;
    const id = BigInt(`0x${fields['member-id'] ?? 0}`);
    const isLeaving = members.some((machine) => machine.id === id && machine.isLeaving);
    if (message === 'removed member' && !this.lostIds.has(id) && !damagedIds.has(id) && !isLeaving) {
      violations.add('only a member that lost its log is replaced', `${name} removes ${id}`);
    }
    if (
      message === 'promote member' &&
      !isMarkedForPromotion(id) &&
      !members.some((each) => each.id === id && each.isPromoted)
    ) {
      violations.add('a plain learner stays one', `${name} promotes ${id}`);
    }
    const livedMs = clock.monotonicMs() - life.startedMs;
    if (message.endsWith('promoting it') && livedMs * (1 + settings.driftMax) < steadyMs) {
      violations.add('a learner keeps up before it votes', `${name} promotes itself ${livedMs} ms after its start`);
    }
  }
}
