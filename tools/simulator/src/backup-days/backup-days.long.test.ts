import { expect, it } from 'vitest';
import { fewClients } from '../mutants/mutant.ts';
import { simulate } from '../run/simulate.ts';
import { lineDigest } from '../trace/trace.ts';

const isMany = process.env.QUORATE_CASES === 'many';

async function run(seed: number, backupDays: number) {
  const digest = lineDigest();
  const { violation, faultCounts } = await simulate({ seed, settings: { backupDays }, trace: digest.add });
  expect(violation, `npm run simulate -- --seed ${seed} --with backupDays=${backupDays} --trace`).toBeUndefined();
  return { counts: faultCounts, digest: digest.end() };
}

it('backups keep their promises through every kind of fault, and a seed replays its run', async () => {
  const runs = [];
  for (let seed = 1; seed <= (isMany ? 20 : 3); seed++) runs.push(await run(seed, isMany ? 1 : 0.2));
  const seen = runs.flatMap(({ counts }) => [...counts.keys()]);
  const faults = ['crash', 'clean stop', 'clock step', 'slow target', 'full target', 'damage', 'second cluster'];
  const ofContent = [
    'clone',
    'divergence',
    'repairs',
    'lost disks',
    'elections in an outage',
    'default restores',
    'unconfirmed base backups',
    'restores during a merge',
  ];
  expect(seen).toEqual(
    expect.arrayContaining([...faults, ...ofContent, 'restored clusters', 'exact restores', 'healings']),
  );
  expect((await run(3, isMany ? 1 : 0.2)).digest).toBe(runs[2]?.digest);
}, 600_000);

it.for(isMany ? [1, 2, 3, 4, 5, 6, 7, 8] : [1, 2])('the backups of whole members are true (seed %i)', async (seed) => {
  const { violation } = await simulate({ seed, settings: { ...fewClients, users: 1, backups: 1 } });
  expect(violation).toBeUndefined();
});

it('the gauge counts from before the only base backup of a timeline once that is damaged', () => run(35, 0.01));
