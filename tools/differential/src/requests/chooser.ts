import { SeededRandom } from '@quorate/ports/simulated';

/** Makes random choices that depend only on a seed. */
export class Chooser {
  readonly #random: SeededRandom;

  constructor(random: SeededRandom) {
    this.#random = random;
  }

  /**
   * The choices for one request. They depend only on the run's seed and the request's number, so a request stays the
   * same when others are removed.
   */
  static ofRequest(seed: number, number: number): Chooser {
    return new Chooser(new SeededRandom(seed).fork(`request ${number}`));
  }

  /** An integer from 0 to `bound` − 1. */
  below(bound: number): number {
    return this.#random.below(bound);
  }

  /** True with a probability of `percent`. */
  percent(percent: number): boolean {
    return this.#random.below(10_000) < percent * 100;
  }

  /** One of the choices. */
  oneOf<T>(choices: readonly [T, ...T[]]): T {
    return choices[this.#random.below(choices.length)] ?? choices[0];
  }

  /** One of the choices, with a probability proportional to its weight. */
  weighted<T>(choices: readonly (readonly [weight: number, choice: T])[]): T {
    let rest = this.#random.below(choices.reduce((sum, [weight]) => sum + weight, 0));
    for (const [weight, choice] of choices) {
      if (rest < weight) return choice;
      rest -= weight;
    }
    throw new Error('weights must be above zero');
  }

  /** Calls `make` `count` times and returns the results. */
  several<T>(count: number, make: () => T): T[] {
    return Array.from({ length: count }, make);
  }
}
