import { getCallSites } from 'node:util';
import type { SeededRandom } from '@quorate/ports/simulated';
import type { OnPause } from '@quorate/scheduler';
import type { SimulatedCluster } from '../cluster/simulated-cluster.ts';
import type { SimulatedMember } from '../cluster/simulated-member.ts';
import { type Blow, blows, duringPause } from './aims.ts';

/** The least time between two holds of the same work, in milliseconds. */
const restMs = 200;

/** How long a pause is held, at most, in milliseconds: for a few writes, and for another database to arrive. */
const heldMsMax = { brief: 80, long: 2_000 };

/** Returns false if the blow finds nothing to affect. */
type Strike = (blow: Blow, machine: SimulatedMember, after: string) => boolean;

/** Node's own frames differ from run to run, since they depend on what has made it run the pending promises. */
const commonFrames = /^node:|\/(packages\/scheduler|tools\/simulator)\//;

/** Names work by the function that has begun it, so that new work needs no entry in a list. */
function nameOfWork(): string {
  const callers = getCallSites(12).filter(({ scriptName }) => !commonFrames.test(scriptName));
  const [caller] = callers;
  return caller ? `${caller.scriptName.split('/').at(-1)} ${caller.functionName}`.trim() : 'work that was queued';
}

/**
 * Holds long work in a pause, and meanwhile aims writes, a snapshot, damage or another fault at its member. The rest
 * of the member runs on. The more often a kind of work was held, the less likely it is held again.
 */
export class PauseAims {
  mayDamage = true;
  readonly #cluster: SimulatedCluster;
  readonly #random: SeededRandom;
  readonly #strike: Strike;
  readonly #held = new Map<string, { readonly count: number; readonly ms: number }>();
  /** Ends the long hold. There is one at a time, since the other members have to go on. */
  #long: { readonly machine: SimulatedMember; readonly release: () => void } | undefined;

  constructor(cluster: SimulatedCluster, random: SeededRandom, strike: Strike) {
    this.#cluster = cluster;
    this.#random = random;
    this.#strike = strike;
  }

  /** Call it when work begins. */
  follow(machine: SimulatedMember): OnPause {
    const name = nameOfWork();
    return () => this.#paused(machine, name);
  }

  /** What a long hold waits for has happened. The work goes on a little later, or at once. */
  release(machine: SimulatedMember): void {
    if (this.#long?.machine === machine) this.#cluster.clock.setTimer(this.#random.below(60), this.#long.release);
  }

  #paused(machine: SimulatedMember, name: string): Promise<void> | undefined {
    const [{ clock }, random, { life }] = [this.#cluster, this.#random, machine];
    const nowMs = clock.monotonicMs();
    const { count, ms } = this.#held.get(name) ?? { count: 0, ms: -restMs };
    // The coin spreads the holds over the pauses of one piece of work.
    if (!life?.isServing || nowMs - ms < restMs || random.oneIn(2)) return undefined;
    const isHeld = random.oneIn(1 + Math.floor(count ** 2 / 16));
    this.#held.set(name, { count: count + Number(isHeld), ms: nowMs });
    if (!isHeld) return undefined;
    const isLong = !this.#long && random.oneIn(3);
    const rare = this.mayDamage && random.oneIn(2) ? duringPause.damage : blows;
    const choices = isLong ? duringPause.long : random.oneIn(5) ? rare : duringPause.brief;
    const blow = choices[random.below(choices.length)] ?? [];
    const { promise, resolve } = Promise.withResolvers<void>();
    const release = () => {
      if (this.#long?.release === release) this.#long = undefined;
      life.clock.run(resolve);
    };
    if (isLong) this.#long = { machine, release };
    machine.heldPauses++;
    clock.setTimer(0, () => {
      const msMax = this.#strike(blow, machine, `a pause in ${name}`) ? heldMsMax[isLong ? 'long' : 'brief'] : 0;
      clock.setTimer(msMax, () => {
        machine.heldPauses--;
        release();
      });
    });
    return promise;
  }
}
