import { SeededRandom } from '@quorate/ports/simulated';
import { expect, it } from 'vitest';
import { checkSharing } from './sharing-check.ts';

const cases = process.env.QUORATE_CASES === 'many' ? 2_000 : 100;

it('greedy clients, small ones and upkeep all get their share', async () => {
  for (let seed = 1; seed <= cases; seed++) {
    await expect(checkSharing(new SeededRandom(seed)), `seed ${seed}`).resolves.toBeUndefined();
  }
});
