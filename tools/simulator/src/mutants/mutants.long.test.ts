import { expect, it } from 'vitest';
import { simulate } from '../run/simulate.ts';
import { comebackMutants } from './comeback-mutants.ts';
import { mutants } from './mutants.ts';
import { pauseMutants } from './pause-mutants.ts';
import { type Kill, runMutant } from './run-mutant.ts';
import { sharingMutants } from './sharing-mutants.ts';
import { steeringMutants } from './steering-mutants.ts';

/**
 * Any change to a run's random choices changes what each seed does. So one of this many seeds has to detect the bug.
 */
const seedsMax = '40';

/**
 * Bugs that their scenario detects within seconds. `npm run mutate -- simulator` runs all of them. That takes most of
 * an hour on two cores, too long for every change.
 */
const quickNames: ReadonlySet<string> = new Set([
  'acknowledge-before-sync',
  'backup-continues-any-timeline',
  'backup-state-one-entry-early',
  'damaged-log-passes-for-torn',
  'database-ahead-of-log',
  'database-not-synced-at-start',
  'equal-ids-mix-requests-up',
  'half-an-entry-is-stored',
  'index-ahead-of-data',
  'index-behind-data',
  'interrupted-replacement-counts-as-refused',
  'members-never-compare',
  'never-proposes-again',
  'progress-before-its-start',
  'proposal-arrives-twice',
  'proposal-without-term',
  'read-without-quorum',
  'replacement-forgets-its-note',
  'repair-ahead-of-log',
  'stalled-log-refuses-renewals',
  'stop-ignores-lag',
  'stop-ignores-links',
  'stop-needs-all',
  'txn-reads-what-is-compacted',
  'watch-from-zero-tells-the-past',
  'watch-loses-when-slow',
  'watch-repeats-itself',
  ...[...comebackMutants, ...pauseMutants, ...sharingMutants, ...steeringMutants].map(({ name }) => name),
]);
const isNightly = process.env.QUORATE_CASES === 'many';
const quick = mutants.filter(
  ({ name, scenario }) =>
    quickNames.has(name) || (isNightly && (scenario.settings?.recoveryDrill || scenario.settings?.leaseDrill)),
);
const kills = new Map<string, Kill>();

/**
 * Keeps the table of known bugs up to date. With its bug, each scenario must break a guarantee. Which check notices
 * first depends on the run, but a mere exception counts only if the scenario expects it. Without the bug, the same run
 * must keep them all.
 */
it.concurrent.for(quick)('$name is found', { timeout: 300_000 }, async (mutant, { expect }) => {
  const { seed = 1, promises } = mutant.scenario;
  const kill = await runMutant(mutant, seed, ['--seeds', seedsMax]);
  expect(kill).toBeDefined();
  if (kill?.promise === 'no exception') expect(promises).toContain(kill.promise);
  if (kill) kills.set(mutant.name, kill);
});

it.for(quick)('without the bug of $name the same run keeps every promise', async ({ name, scenario }) => {
  const { seed = 1, kinds, settings } = scenario;
  const { violation } = await simulate({ seed: kills.get(name)?.seed ?? seed, kinds, settings });
  expect(violation).toBeUndefined();
});

it('every name that is quick to find exists', () => {
  expect(quick.filter(({ name }) => quickNames.has(name))).toHaveLength(quickNames.size);
});
