import { type Clock, type FailpointName, type Failpoints, failpointNames, pause } from '@quorate/ports';
import type { SeededRandom } from '@quorate/ports/simulated';
import type { SimulatedMember } from './simulated-member.ts';

const applying: FailpointName = 'beforeApplyOneEntryNormal';
/** Those on the way of raft's messages and appends are left out: the network and the disk delay these. */
const others = failpointNames.filter((name) =>
  /^(compact|defragB|apply|before(Apply|Look|Check|Commit))|Snap/.test(name),
);

const holdMsMax = 300;
/** The longest time between two waits of a member at the same point, in milliseconds. */
const restMsMax = 1_500;

/**
 * Makes single activities of a member wait at its failpoints, such as applying, a compaction or the installation of a
 * snapshot, while the rest of the member goes on.
 */
export class HoldUps {
  readonly #onHeld: (machine: SimulatedMember, point: string) => void;
  readonly #nextMs = new Map<string, number>();
  #active: { readonly points: ReadonlySet<FailpointName>; readonly random: SeededRandom } | undefined;

  constructor(onHeld: (machine: SimulatedMember, point: string) => void) {
    this.#onHeld = onHeld;
  }

  /** Chooses some points. Returns a function that ends this. */
  begin(random: SeededRandom): () => void {
    const points = others.filter((name) => name !== applying && random.oneIn(3));
    this.#active = { points: new Set(random.oneIn(4) ? points : [applying, ...points]), random };
    return () => {
      this.#active = undefined;
    };
  }

  failpointsOf(machine: SimulatedMember, clock: Clock): Failpoints {
    return { hit: (name) => this.#hit(machine, clock, name), skips: () => false };
  }

  #hit(machine: SimulatedMember, clock: Clock, name: FailpointName): Promise<void> | undefined {
    if (!this.#active?.points.has(name)) return undefined;
    const { random } = this.#active;
    const key = `${machine.name} ${name}`;
    if (clock.monotonicMs() < (this.#nextMs.get(key) ?? 0)) return undefined;
    const holdMs = random.below(holdMsMax);
    this.#nextMs.set(key, clock.monotonicMs() + holdMs + random.below(restMsMax));
    this.#onHeld(machine, name);
    return pause(clock, holdMs);
  }
}
