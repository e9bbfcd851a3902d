import { SeededRandom } from '@quorate/ports/simulated';

/** Like `Math.random`, but the numbers depend only on the seed. */
export function randomOf(seed: number): () => number {
  const random = new SeededRandom(seed);
  return () => random.word() / 2 ** 32;
}

/** `QUORATE_SEED`, or 1. It is printed, although how calls and faults overlap also depends on the machine. */
export function seedFor(test: string): number {
  const seed = Number(process.env.QUORATE_SEED || 1);
  console.info(`${test}: QUORATE_SEED=${seed}`);
  return seed;
}
