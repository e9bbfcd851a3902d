import { expect, it } from 'vitest';
import { fewClients } from '../mutants/mutant.ts';
import { recoveryDrills } from './settings.ts';
import { simulate } from './simulate.ts';

const seeds = Array.from({ length: process.env.QUORATE_CASES === 'many' ? 20 : 4 }, (_, at) => at + 1);

/** Random damage may hit only free pages. This hits pages in use, so that every run has a repair. */
const recoveryDrill = recoveryDrills.indexOf('zeroed page ends') + 1;

it.each(seeds)(
  'damaged databases are repaired although the power fails, seed %i',
  { timeout: 300_000 },
  async (seed) => {
    const { violation, marks } = await simulate({
      seed,
      kinds: ['damaged-pages', 'power-cut', 'isolate', 'compact'],
      settings: { ...fewClients, repairs: 1, recoveryDrill },
    });
    expect(violation).toBeUndefined();
    expect(marks.get('a fetched database is installed')).toBeGreaterThan(0);
  },
);
