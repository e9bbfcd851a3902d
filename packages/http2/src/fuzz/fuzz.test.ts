import { expect, it } from 'vitest';
import { fuzz } from './fuzz.ts';

it('damaged sessions and header blocks break nothing', () => {
  const seed = Number(process.env.QUORATE_SEED || 1);
  console.log(`fuzz seed ${seed}`);
  const { sessions, endings } = fuzz(seed, Number.POSITIVE_INFINITY, 2000);
  expect(sessions).toBe(2000);
  // The sessions are varied enough for some connections to survive and others to end for different reasons.
  expect([...endings.keys()].length).toBeGreaterThan(2);
  expect(endings.get('survived')).toBeGreaterThan(0);
});
