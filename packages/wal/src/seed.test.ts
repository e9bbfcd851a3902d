import * as fc from 'fast-check';
import { expect, it } from 'vitest';

// Guards `vitest.seed.ts` in the root, from a package that has fast-check.
it('a property without a seed of its own gets that of the run', () => {
  expect(fc.check(fc.property(fc.nat(), () => true)).seed).toBe(Number(process.env.QUORATE_SEED || 1));
});
