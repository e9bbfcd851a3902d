import { expect, it } from 'vitest';
import { report } from './run/report.ts';
import { runSeeds } from './run/run-seeds.ts';
import { comparedRelease } from './servers/tested-server.ts';

/** The seeds are fixed. `npm run differential` uses new ones. */
const seeds = Array.from({ length: process.env.QUORATE_CASES === 'many' ? 8 : 3 }, (_, index) => index + 1);
const requests = 2_000;

it(`etcd ${comparedRelease} and ours answer ${requests} random requests alike, from each of ${seeds.length} seeds`, async () => {
  const failure = await runSeeds(seeds, requests);
  expect(failure === undefined ? 'no difference' : report(failure)).toBe('no difference');
}, 900_000);
