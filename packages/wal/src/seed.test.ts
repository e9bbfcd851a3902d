import * as fc from 'fast-check';
import { expect, it } from 'vitest';

// Guards `vitest.seed.ts` in the root, from a package that has fast-check.
it('a property without a seed of its own gets that of the run', async () => {
  const failure = fc.assert(fc.property(fc.nat(), () => false));
  await expect(failure).rejects.toThrow(`seed: ${Number(process.env.QUORATE_SEED || 1)},`);
});
