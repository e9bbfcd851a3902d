import { expect, it } from 'vitest';
import { fixedSeeds } from './fixed-seeds.ts';
import { parseArguments } from './parse-arguments.ts';
import { type Runner, runSeeds } from './run-seeds.ts';
import type { RunSummary } from './run-summary.ts';

function summary(seed: number, isBroken: boolean): RunSummary {
  const counts = { simulatedMs: 1000, events: 1, revisions: 1, acknowledged: 1, terms: 1, undecidedHistories: 0 };
  return { seed, isBroken, ...counts, faultCounts: new Map(), marks: new Map(), recoveries: 0 };
}

/** A runner that takes two seeds at a time and finishes them in reverse order. */
function runnerOf(broken: ReadonlySet<number>): Runner & { readonly asked: number[]; readonly closed: () => boolean } {
  const asked: number[] = [];
  let isClosed = false;
  return {
    jobs: 2,
    asked,
    closed: () => isClosed,
    async run({ seed }) {
      asked.push(seed);
      for (let turns = seed % 2 === 0 ? 3 : 0; turns > 0; turns--) await Promise.resolve();
      return summary(seed, broken.has(seed));
    },
    close() {
      isClosed = true;
    },
  };
}

it('every seed is run once, and the workers exit', async () => {
  const runner = runnerOf(new Set());
  const lines: string[] = [];
  const asked = parseArguments(['--seed', '40', '--seeds', '7'], 0);
  expect(await runSeeds(asked, { nowMs: () => 0, print: (line) => lines.push(line) }, runner)).toBe(true);
  expect([...runner.asked].sort()).toEqual([40, 41, 42, 43, 44, 45, 46]);
  expect(runner.closed()).toBe(true);
  expect(lines.join('\n')).toContain('7 seeds, 0.00 simulated hours');
});

it.for([
  ['--seeds 2 --marks', [0, 1]],
  ['--seed fixed', fixedSeeds.map(({ seed }) => seed)],
] as const)('%s fails and names the marks that it has not reached', async ([words, seeds]) => {
  const lines: string[] = [];
  const [asked, runner] = [parseArguments(words.split(' '), 0), runnerOf(new Set())];
  expect(await runSeeds(asked, { nowMs: () => 0, print: (line) => lines.push(line) }, runner)).toBe(false);
  expect(runner.asked).toEqual(seeds);
  expect(lines).toContain('no seed reached the mark "a vote is granted"');
});
