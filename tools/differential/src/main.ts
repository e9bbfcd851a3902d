import { resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { MixedCluster } from './mixed/mixed-cluster.ts';
import { runMixed } from './mixed/run-mixed.ts';
import { report } from './run/report.ts';
import { type Failure, runSeed, wholeRun } from './run/run-seed.ts';
import { runSeeds } from './run/run-seeds.ts';
import { shrink } from './run/shrink.ts';

const usage = `usage: npm run differential -- [--seeds N | --seed X] [--requests N | --only N,N,…] [--mixed ETCD]
  --seeds N     so many seeds, each one a run on fresh servers (20)
  --seed X      this seed alone
  --requests N  requests a run (2000)
  --only N,N,…  of the seed's requests these alone, as a failure prints them
  --mixed ETCD  instead, compare the members of a cluster in which one runs this program`;

/** How long to spend shrinking a failure, in milliseconds. */
const shrinkMsMax = 60_000;

const { values } = parseArgs({
  options: {
    seeds: { type: 'string', default: '20' },
    seed: { type: 'string' },
    requests: { type: 'string', default: '2000' },
    only: { type: 'string' },
    mixed: { type: 'string' },
    help: { type: 'boolean', default: false },
  },
});

function wholeNumber(text: string): number {
  if (/^\d{1,10}$/.test(text)) return Number(text);
  console.error(`${text} is no whole number\n${usage}`);
  process.exit(2);
}

function chosenSeeds(): number[] {
  if (values.seed !== undefined) return [wholeNumber(values.seed)];
  const first = Math.floor(Math.random() * 2 ** 31);
  return Array.from({ length: wholeNumber(values.seeds) }, (_, index) => first + index);
}

async function firstFailure(): Promise<Failure | undefined> {
  const requests = wholeNumber(values.requests);
  if (values.seed === undefined) return runSeeds(chosenSeeds(), requests, (seed) => console.log(`seed ${seed}: equal`));
  const seed = wholeNumber(values.seed);
  return runSeed(
    values.only === undefined ? wholeRun(seed, requests) : { seed, numbers: values.only.split(',').map(wholeNumber) },
  );
}

if (values.help) {
  console.log(usage);
} else if (values.mixed !== undefined) {
  for (const seed of chosenSeeds()) {
    await using cluster = await MixedCluster.start(resolve(values.mixed));
    console.log(`seed ${seed}: equal`, await runMixed(cluster, seed, wholeNumber(values.requests)));
  }
} else {
  const failure = await firstFailure();
  if (failure === undefined) {
    console.log('No difference.');
  } else {
    console.error(
      `Seed ${failure.run.seed} is different at ${failure.where}; looking for fewer requests that show it.`,
    );
    console.error(report(await shrink(failure, shrinkMsMax, (text) => console.error(text))));
    process.exitCode = 1;
  }
}
