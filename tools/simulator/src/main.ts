import { parseArguments, usage } from './cli/parse-arguments.ts';
import { runHere, runSeeds } from './cli/run-seeds.ts';
import { startWorkers } from './cli/workers.ts';

/** The simulator's only use of real time and chance: how long it runs, and the first seed if none is given. */
const surroundings = { nowMs: () => performance.now(), print: (line: string) => console.log(line) };
const fallbackSeed = Date.now() % 2 ** 32;

try {
  const asked = parseArguments(process.argv.slice(2), fallbackSeed);
  const runner = asked.jobs > 1 ? startWorkers(asked.jobs) : runHere(asked, surroundings.print);
  process.exitCode = (await runSeeds(asked, surroundings, runner)) ? 0 : 1;
} catch (error) {
  console.error(error instanceof Error ? error.message : error);
  console.error(usage);
  process.exitCode = 2;
}
