import type { SeededRandom } from '@quorate/ports/simulated';
import type { SimulatedCluster } from '../cluster/simulated-cluster.ts';
import type { SimulatedMember } from '../cluster/simulated-member.ts';

/** The least time between two stalls at the same mark, in milliseconds. Frequent marks would stop all progress. */
const restMs = 2_000;
export const stallMsMax = 500;

/**
 * Holds a process up whenever it reaches a mark, as a garbage collection would at the worst time. That opens windows of
 * microseconds wide enough for the other members' messages.
 */
export class Stalls {
  readonly #cluster: SimulatedCluster;
  readonly #random: SeededRandom;
  readonly #lastMs = new Map<string, number>();

  constructor(cluster: SimulatedCluster, random: SeededRandom) {
    this.#cluster = cluster;
    this.#random = random;
  }

  reached({ life, name }: SimulatedMember, mark: string): void {
    const { clock, trace } = this.#cluster;
    const key = `${name} ${mark}`;
    const isRested = clock.monotonicMs() - (this.#lastMs.get(key) ?? -restMs) >= restMs;
    if (!life?.clock.isRunning || !isRested || this.#random.oneIn(4)) return;
    this.#lastMs.set(key, clock.monotonicMs());
    const stallMs = this.#random.below(stallMsMax);
    const isInputFirst = !this.#random.oneIn(4);
    trace.tell(name, () => `stalls for ${stallMs} ms`);
    life.clock.pause();
    clock.setTimer(stallMs, () => life.clock.resume(isInputFirst));
  }
}
