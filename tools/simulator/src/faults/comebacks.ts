import { pause } from '@quorate/ports';
import type { SeededRandom } from '@quorate/ports/simulated';
import type { SimulatedCluster } from '../cluster/simulated-cluster.ts';
import type { SimulatedMember } from '../cluster/simulated-member.ts';
import type { Operator } from './operator.ts';

const handoverMsMax = 300;
/** The longest wait for each step, in election timeouts. */
const stepElectionsMax = 5;

const moments = ['before', 'at', 'during', 'after'] as const;
const elections = ['none', 'handover', 'handover to it', 'only it campaigns'] as const;

/** The ways to be away, each with the election that tests it best, and when that comes relative to the return. */
const absences = [
  // It keeps its clients, watchers and caches, and what it forwards still arrives. It returns when it needs a snapshot.
  ['deaf', 'handover', 'during'],
  // It keeps accepting writes, and returns as soon as another leader has committed something.
  ['deposed', 'only it campaigns', 'at'],
  // It has lost whatever it kept in memory.
  ['restarted', 'handover to it', 'after'],
  ['deaf', 'handover', 'before'],
] as const;

/**
 * Takes one member after another away, and holds an election around its return. Independent faults rarely do that: the
 * member has caught up long before the next one. Any absence may meet any election.
 */
export class Comebacks {
  readonly #cluster: SimulatedCluster;
  readonly #operator: Operator;
  readonly #random: SeededRandom;
  readonly #blocks: (() => void)[] = [];
  #isOver = false;

  constructor(cluster: SimulatedCluster, operator: Operator, random: SeededRandom) {
    this.#cluster = cluster;
    this.#operator = operator;
    this.#random = random;
  }

  /** Returns a function that ends this. */
  begin(): () => void {
    const repeat = async () => {
      for (let at = this.#random.below(absences.length); !this.#isOver; at++) {
        await this.#round(absences[at % absences.length] ?? absences[0]);
        await pause(this.#cluster.clock, 200 + this.#random.below(1_000));
      }
    };
    void repeat();
    return () => {
      this.#isOver = true;
      this.#open();
    };
  }

  async #round([absence, ...best]: (typeof absences)[number]): Promise<void> {
    const cluster = this.#cluster;
    const { leader, running } = cluster;
    const [election, moment] = this.#random.oneIn(4) ? [this.#pick(elections), this.#pick(moments)] : best;
    if (!leader || (running.length < 3 && absence !== 'restarted')) return;
    const victim = absence === 'deaf' ? this.#pick(running.filter((each) => each !== leader)) : leader;
    cluster.trace.tell('fault', () => `${victim.name} is ${absence}; ${moment} its return: ${election}`);
    const mayReturn = this.#leave(absence, victim);
    cluster.happened(victim, 'comebacks');
    await this.#until(mayReturn);
    if (moment === 'before') await this.#elect(election, victim);
    this.#open();
    const { appliedIndex = 0 } = cluster.leader?.member ?? {};
    const hasCaughtUp = () => !!cluster.leader && (victim.member?.appliedIndex ?? 0) >= appliedIndex;
    if (moment === 'after') await this.#until(hasCaughtUp);
    if (moment === 'during') {
      // It is cut off again with a snapshot in hand, so that the next entries come from another leader.
      await this.#until(() => victim.member?.state.isReplacing || hasCaughtUp(), 1);
      if (!this.#isOver) this.#cut(victim, true);
    }
    if (moment !== 'before') await this.#elect(election, victim);
    this.#open();
  }

  /** Returns the condition for the return. */
  #leave(absence: (typeof absences)[number][0], victim: SimulatedMember): () => boolean {
    const cluster = this.#cluster;
    const { life, member } = victim;
    if (absence === 'restarted') {
      if (this.#random.oneIn(3)) victim.stop();
      else victim.crash('all', 'it is killed');
      return () => victim.life !== life && victim.isRunning;
    }
    this.#cut(victim, absence === 'deposed');
    if (absence === 'deposed')
      return () => (cluster.leader?.member?.state.consistentIndex.term ?? 0) > (member?.term ?? 0);
    const neededIndex = (cluster.leader?.member?.appliedIndex ?? 0) + 1 + this.#random.below(20);
    return ({ member: leader } = cluster.leader ?? victim) =>
      !!leader && leader.appliedIndex > neededIndex && !leader.requestAt(neededIndex);
  }

  async #elect(election: (typeof elections)[number], victim: SimulatedMember): Promise<void> {
    const { clock, network, leader } = this.#cluster;
    if (this.#isOver || election === 'none' || leader === victim) return;
    if (election === 'only it campaigns') {
      if (leader) this.#cut(leader, true);
      network.onlyCandidate = victim.id;
      await this.#until(() => this.#cluster.leader === victim);
    } else {
      const moved = this.#operator.moveLeader((id) => (id === victim.id) === (election === 'handover to it'));
      await Promise.race([moved, pause(clock, handoverMsMax)]);
      // It may have missed more than the election.
      if (this.#random.oneIn(3)) await pause(clock, this.#random.below(handoverMsMax));
    }
  }

  #cut({ id }: SimulatedMember, isBothWays: boolean): void {
    const { members, network } = this.#cluster;
    for (const other of members.filter((each) => each.id !== id)) {
      this.#blocks.push(network.block(other.id, id));
      if (isBothWays) this.#blocks.push(network.block(id, other.id));
    }
  }

  #open(): void {
    for (const unblock of this.#blocks.splice(0)) unblock();
    this.#cluster.network.onlyCandidate = undefined;
  }

  async #until(condition: () => boolean, lookMs = 20): Promise<void> {
    const { clock, settings } = this.#cluster;
    const endMs = clock.monotonicMs() + stepElectionsMax * settings.electionMs;
    while (!this.#isOver && clock.monotonicMs() < endMs && !condition()) await pause(clock, lookMs);
  }

  #pick<Choice>(choices: readonly Choice[]): Choice {
    return choices[this.#random.below(choices.length)] as Choice;
  }
}
