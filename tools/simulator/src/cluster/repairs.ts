import type { SeededRandom } from '@quorate/ports/simulated';
import type { SimulatedMember } from './simulated-member.ts';

/** More disk operations than fetching a database takes, or installing it and starting with it. */
const operationsMax = 80;

/** Cuts the power in the middle of most attempts of members to repair their databases. */
export class Repairs {
  /** Whether repairs are interrupted. */
  isUnreliable = true;
  readonly #random: SeededRandom;

  constructor(random: SeededRandom) {
    this.#random = random;
  }

  /** A member starts, and installs a database if it has fetched one. */
  starts(machine: SimulatedMember): void {
    if (machine.disk.paths().some((path) => path.endsWith('.fetched'))) this.mayCutPower(machine);
  }

  mayCutPower(machine: SimulatedMember): void {
    if (!this.isUnreliable || this.#random.below(3) === 0) return;
    machine.spoilDisk((trouble) => {
      trouble.operationsToPowerCut ??= 1 + this.#random.below(operationsMax);
    });
  }
}
