import type { SeededRandom } from '@quorate/ports/simulated';
import type { SimulatedCluster } from '../cluster/simulated-cluster.ts';
import type { SimulatedMember } from '../cluster/simulated-member.ts';
import { aims, type Blow, blows, lastMarks, lastOpenings, type Opening, openings, releases } from './aims.ts';
import type { FaultKind } from './fault-plan.ts';
import { mayLoseData } from './may-lose-data.ts';
import { PauseAims } from './pause-aims.ts';

/** The least time between two blows at the same mark, and before one at a mark without aims, in milliseconds. */
const restMs = 400;

/** How long faults last, at most, in milliseconds. Most are over before an election timeout, so the cluster goes on. */
const usualLastsMsMax = 400;
const lastsMsMax: Partial<Record<FaultKind, number>> = {
  'damaged-pages': 4,
  'hung-database': 1_200,
  'hung-log': 800,
  'failing-requests': 2_000,
  isolate: 2_400,
  'left-behind': 4_000,
};

/** Causes a fault, and returns a function that ends it early. Returns undefined if there is nothing to affect. */
type Cause = (kind: FaultKind, machine: SimulatedMember, lastsMs: number) => (() => void) | undefined;

/**
 * Lets a run that reaches a rare state aim its next fault at it. The marks that follow a fault draw further ones, so
 * chains of rare events grow by themselves. The more often a mark was reached, the less likely it is hit.
 */
export class Steering {
  readonly pauses: PauseAims;
  /** From this time on, it causes no faults. Those that have begun run their course. */
  quietFromMs = Number.POSITIVE_INFINITY;
  readonly #cluster: SimulatedCluster;
  readonly #random: SeededRandom;
  readonly #cause: Cause;
  readonly #reached = new Map<string, { readonly count: number; readonly ms: number }>();
  readonly #spared = new Set<SimulatedMember>();
  /** Ends the last hang of each member's disk. */
  readonly #hangs = new Map<SimulatedMember, () => void>();
  #lastBlowMs = 0;

  constructor(cluster: SimulatedCluster, random: SeededRandom, cause: Cause) {
    this.#cluster = cluster;
    this.#random = random;
    this.#cause = cause;
    this.pauses = new PauseAims(cluster, random.fork('pauses'), (...aim) => this.#strike(...aim));
  }

  reached(machine: SimulatedMember, mark: string): void {
    const { clock } = this.#cluster;
    const [random, aimed, nowMs] = [this.#random, aims[mark], clock.monotonicMs()];
    if (mark === 'a received snapshot is installed') this.pauses.release(machine);
    if (lastMarks.has(mark)) this.#spared.add(machine);
    const release = releases.has(mark) && this.#hangs.get(machine);
    if (release && this.#hangs.delete(machine)) clock.setTimer(random.oneIn(4) ? random.below(20) : 0, release);
    const { count, ms } = this.#reached.get(mark) ?? { count: 0, ms: -restMs };
    if (nowMs - (aimed ? ms : Math.max(ms, this.#lastBlowMs)) < restMs) return;
    this.#reached.set(mark, { count: count + 1, ms: nowMs });
    if (!random.oneIn(aimed ? 1 + Math.floor(count ** 2 / 4) : 4 * (1 + count) ** 2)) return;
    const blow = this.#pick(aimed && !random.oneIn(6) ? aimed : blows) ?? [];
    clock.setTimer(aimed || random.oneIn(2) ? 0 : random.below(8), () => this.#strike(blow, machine, `"${mark}"`));
  }

  /** Begins the openings of a run, and returns them in their order. */
  drawOpenings(): Opening[] {
    // Until the last openings, all databases must be readable.
    this.pauses.mayDamage = false;
    const left = openings.filter(() => !this.#random.oneIn(4));
    const drawn = [...left].flatMap(() => left.splice(this.#random.below(left.length), 1));
    // Beyond the minority that may be damaged, a wreck would be free to stop.
    if (this.#cluster.settings.wreck > 0 || this.#random.oneIn(3)) return drawn;
    return [...drawn, ...lastOpenings.slice(this.#random.below(lastOpenings.length))];
  }

  /** Leads a healthy cluster towards a rare state. Returns false if it has no member for that. */
  open(opening: Opening): boolean {
    const { leader, running } = this.#cluster;
    const fits = (machine: SimulatedMember) =>
      lastOpenings.includes(opening)
        ? this.#spared.size === 0 && mayLoseData(this.#cluster, machine)
        : opening.at === 'anybody' || (machine === leader) === (opening.at === 'leader');
    return this.#strike(opening.blow, this.#pick(running.filter(fits)), 'a calm');
  }

  /** Returns false if the first fault of the blow finds nothing to affect. The others are then left out. */
  #strike(blow: Blow, machine: SimulatedMember | undefined, after: string): boolean {
    const { clock, trace } = this.#cluster;
    if (!machine || blow.length === 0 || this.#spared.has(machine)) return false;
    if (clock.monotonicMs() >= this.quietFromMs) return false;
    this.#lastBlowMs = clock.monotonicMs();
    trace.tell('fault', () => `${blow.join(' and ')} aimed at ${machine.name} after ${after}`);
    for (const kind of blow) {
      const msMax = lastsMsMax[kind] ?? usualLastsMsMax;
      const end = this.#cause(kind, machine, msMax / 2 + this.#random.below(msMax / 2));
      if (!end && kind === blow[0]) return false;
      if (end && kind.startsWith('hung')) this.#hangs.set(machine, end);
    }
    return true;
  }

  #pick<Choice>(choices: readonly Choice[]): Choice | undefined {
    return choices[this.#random.below(Math.max(1, choices.length))];
  }
}
