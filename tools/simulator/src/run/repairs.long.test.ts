import { expect, it } from 'vitest';
import { fewClients } from '../mutants/mutant.ts';
import { simulate } from './simulate.ts';

const seeds = Array.from({ length: process.env.QUORATE_CASES === undefined ? 2 : 20 }, (_, at) => at + 1);

it.each(seeds)(
  'damaged databases are repaired although the power fails, seed %i',
  { timeout: 300_000 },
  async (seed) => {
    let repairs = 0;
    const { violation } = await simulate({
      seed,
      kinds: ['damaged-pages', 'power-cut', 'isolate', 'compact'],
      settings: { ...fewClients, repairs: 1 },
      trace: (line) => {
        if (line.includes('fetches the database')) repairs++;
      },
    });
    expect(violation).toBeUndefined();
    expect(repairs).toBeGreaterThan(0);
  },
);
