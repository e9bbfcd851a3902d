import { expect, it } from 'vitest';
import { fewClients } from '../mutants/mutant.ts';
import { lineDigest } from '../trace/trace.ts';
import { simulate } from './simulate.ts';

const cases = process.env.QUORATE_CASES;

/** Each takes seconds. `npm run qualify` runs further ones. */
const seeds = Array.from({ length: cases === undefined ? 0 : cases === 'many' ? 10 : 3 }, (_, at) => at + 1);

/** Keeps `npm test` short. */
const brief =
  cases === undefined
    ? {
        members: 3,
        faultsMs: 6_000,
        backups: 0,
        drills: 0,
        recoveryDrill: 0,
        leaseDrill: 0,
        stopDrills: 0,
        diskLosses: 0,
      }
    : undefined;

/** Runs a seed, which must keep every promise, and returns a digest of all that happened. */
async function digestOf(seed: number): Promise<string> {
  const digest = lineDigest();
  let lines = 0;
  const trace = (line: string): void => {
    lines++;
    digest.add(line);
  };
  const { violation, acknowledged } = await simulate({ seed, trace, settings: brief });
  expect(violation, `npm run simulate -- --seed ${seed} --trace`).toBeUndefined();
  expect(acknowledged).toBeGreaterThan(20);
  expect(lines).toBeGreaterThan(300);
  return digest.end();
}

it.each(seeds)('seed %i violates no guarantee', async (seed) => {
  await digestOf(seed);
});

it.each(seeds)('with seed %i, members that lose their disks come back without an operator', async (seed) => {
  const { violation } = await simulate({ seed, settings: { diskLosses: 3 } });
  expect(violation, `npm run simulate -- --seed ${seed} --with diskLosses=3 --trace`).toBeUndefined();
});

it('a seed gives the same run, event by event, and another seed gives another', { timeout: 300_000 }, async () => {
  const first = await digestOf(11);
  expect(await digestOf(11)).toBe(first);
  expect(await digestOf(12)).not.toBe(first);
});

it.each(seeds.slice(0, 1))('with seed %i, drills go together with lost disks and users', async (seed) => {
  const settings = { ...fewClients, members: 3, electionMs: 500, drills: 1, diskLosses: 1, users: 1 };
  const { violation, faultCounts } = await simulate({ seed, settings });
  expect(violation).toBeUndefined();
  expect(faultCounts.size).toBeGreaterThan(0);
});
