import { afterAll, expect, it } from 'vitest';
import { fewClients } from '../mutants/mutant.ts';
import { simulate } from './simulate.ts';

const seeds = Array.from({ length: process.env.QUORATE_CASES === 'many' ? 20 : 4 }, (_, at) => at + 1);
let repairs = 0;

// In some runs the damage hits only free pages, or a leader's snapshot comes first.
afterAll(() => expect(repairs).toBeGreaterThan(0));

it.each(seeds)(
  'damaged databases are repaired although the power fails, seed %i',
  { timeout: 300_000 },
  async (seed) => {
    const { violation } = await simulate({
      seed,
      kinds: ['damaged-pages', 'power-cut', 'isolate', 'compact'],
      settings: { ...fewClients, repairs: 1 },
      trace: (line) => {
        if (line.includes('fetches the database')) repairs++;
      },
    });
    expect(violation).toBeUndefined();
  },
);
