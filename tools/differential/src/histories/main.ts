import { fork } from 'node:child_process';
import { once } from 'node:events';
import { resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { serverProgram } from '@quorate/e2e';
import { etcdOf } from './go-history.ts';
import { goPlanOf } from './go-plan.ts';
import { buildGoClient } from './go-programs.ts';
import { planOf } from './plan.ts';
import { etcdProgram } from './programs.ts';
import type { Outcome } from './run-history.ts';

const usage = `usage: npm run histories -- [--seed N] [--seeds K] [--jobs J] [--program PATH] [--go N] [--linger] [--keep] [--tell]
  --seed N        the first seed (random), or several with commas between them
  --seeds K       so many histories from each of those seeds on (1)
  --jobs J        so many at a time (4)
  --program PATH  the server to test, with quoratectl beside it (bin/quorate)
  --go N          compare what so many programs on etcd's Go client see, in place of a migration
  --linger        stay on Quorate for five minutes, so that leases get checkpoints
  --keep          keep the data directories of a history that fails
  --tell          print each action`;

const { values } = parseArgs({
  options: {
    seed: { type: 'string', default: String(Math.floor(Math.random() * 2 ** 30)) },
    seeds: { type: 'string', default: '1' },
    jobs: { type: 'string', default: '4' },
    program: { type: 'string', default: serverProgram('quorate') },
    go: { type: 'string' },
    linger: { type: 'boolean', default: false },
    keep: { type: 'boolean', default: false },
    tell: { type: 'boolean', default: false },
    help: { type: 'boolean', default: false },
  },
});

function wholeNumber(text: string, min: number): number {
  if (/^\d{1,10}$/.test(text) && Number(text) >= min) return Number(text);
  console.error(`Expected a whole number of at least ${min}, got "${text}".\n${usage}`);
  process.exit(2);
}

if (values.help) {
  console.log(usage);
  process.exit(0);
}

const waiting = values.seed.split(',').flatMap((first) => {
  return Array.from({ length: wholeNumber(values.seeds, 1) }, (_, index) => wholeNumber(first, 0) + index);
});
const jobs = wholeNumber(values.jobs, 1);
// Fetching a release blocks a process, so its history must not be running then.
const goPlanFor = (seed: number) => (values.go === undefined ? undefined : goPlanOf(seed, wholeNumber(values.go, 1)));
for (const seed of waiting) {
  const [goPlan, { releases, releaseBack }] = [goPlanFor(seed), planOf(seed)];
  if (goPlan) etcdOf(goPlan);
  else [...releases, releaseBack].forEach(etcdProgram);
}
if (values.go !== undefined) buildGoClient();

const options = { program: resolve(values.program), lingers: values.linger, keeps: values.keep, tells: values.tell };
const seeds: Record<Outcome['verdict'], number[]> = { passed: [], failed: [], 'etcd failed': [] };
async function work(): Promise<void> {
  const job = fork(new URL('job.ts', import.meta.url));
  job.on('exit', () => job.exitCode === 0 || process.exit(1));
  for (let seed = waiting.shift(); seed !== undefined; seed = waiting.shift()) {
    const startMs = Date.now();
    job.send({ seed, options, goPlan: goPlanFor(seed) });
    const [{ verdict, report }] = (await once(job, 'message')) as [Outcome];
    seeds[verdict].push(seed);
    console.log(`seed ${seed} ${verdict} in ${Math.round((Date.now() - startMs) / 1000)} s: ${report}`);
  }
  job.disconnect();
}
await Promise.all(Array.from({ length: Math.min(jobs, waiting.length) }, work));

const counted = (list: number[]) => `${list.length}${list.length > 0 ? ` (${list})` : ''}`;
console.log(
  `${seeds.passed.length} passed, ${counted(seeds.failed)} failed. ` +
    `In ${counted(seeds['etcd failed'])} etcd failed by itself.`,
);
// In a range of seeds, etcd may break some clusters. Seeds that were named one by one must all pass.
const isIncomplete = values.seeds === '1' ? seeds['etcd failed'].length > 0 : seeds.passed.length === 0;
process.exitCode = seeds.failed.length > 0 || isIncomplete ? 1 : 0;
