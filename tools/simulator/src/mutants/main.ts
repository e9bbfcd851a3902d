import { hash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { mutants } from './mutants.ts';
import { mutationsOf } from './mutations-of.ts';
import { runPlanted, type Sources, sourcesWith, type Trial } from './plant.ts';
import { raftMutants, raftTests } from './raft-mutants.ts';
import { runMutant } from './run-mutant.ts';

const usage = `Usage: npm run mutate -- simulator [--seconds 60] [--count 1] [--seed 1] [NAME]...
       npm run mutate -- raft [--test COMMAND] [PART_OF_NAME]...
       npm run mutate -- random --test COMMAND [--count 20] [--seed 1] [--only ID]... FILE...

Plants one bug at a time as the sources are loaded, without changing a file. Exits with 1 if a bug is not detected.

  simulator  runs the scenario of each known bug, until --count seeds have detected it or the time is up
  raft       runs the tests of @quorate/raft with each of its known bugs
  random     draws small changes to the files, leaving out tests

COMMAND should fail with a bug. It must run the sources, with vitest or with \`node --conditions=@quorate/source\`.`;

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    test: { type: 'string' },
    count: { type: 'string' },
    seed: { type: 'string', default: '1' },
    seconds: { type: 'string', default: '60' },
    only: { type: 'string', multiple: true },
  },
});
const { test, count, seed, seconds, only } = values;
const [kind, ...names] = positionals;

const outcomes: Trial['outcome'][] = [];
if (kind === 'simulator') await runScenarios();
else if (kind === 'raft') await runTests(test ?? raftTests, chosenOfRaft());
else if (kind === 'random' && test !== undefined) await runTests(test, drawn());
else refuse(usage);
const detected = outcomes.filter((outcome) => outcome === 'killed' || outcome === 'timed out').length;
console.log(`${detected} of ${outcomes.length} mutants detected`);
process.exitCode = detected === outcomes.length ? 0 : 1;

interface Bug {
  readonly name: string;
  readonly sources: Sources;
}

async function runScenarios(): Promise<void> {
  const chosen = names.map((name) => mutants.find((each) => each.name === name) ?? refuse(`There is no bug ${name}.`));
  for (const mutant of names.length > 0 ? chosen : mutants) {
    const found: string[] = [];
    const untilMs = performance.now() + 1000 * Number(seconds);
    for (let from = Number(seed); found.length < Number(count ?? 1) && performance.now() < untilMs;) {
      const kill = await runMutant(mutant, from, ['--budget', `${Math.ceil((untilMs - performance.now()) / 1000)}s`]);
      if (!kill) break;
      found.push(`seed ${kill.seed}: ${kill.promise}`);
      from = kill.seed + 1;
    }
    report(found.length > 0 ? 'killed' : 'SURVIVED', mutant.name, found.join('; '));
  }
}

async function runTests(command: string, bugs: readonly Bug[]): Promise<void> {
  if (bugs.length < (only?.length ?? 1)) refuse('There is no such mutant.');
  const startedMs = performance.now();
  const sound = await runPlanted(command, {}, 3_600_000);
  if (sound.outcome !== 'SURVIVED') refuse(`${sound.output}\nThe command fails without a mutant.`);
  // A busy machine must not make a survivor look as if it hung.
  const timeoutMs = 4 * (performance.now() - startedMs) + 10_000;
  for (const { name, sources } of bugs) {
    const { outcome, output } = await runPlanted(command, sources, timeoutMs);
    report(outcome, name, [...new Set(output.match(/(?<=FAIL .*)[\w.-]+\.test\.ts/g))].join(', '));
  }
}

function chosenOfRaft(): Bug[] {
  return raftMutants
    .filter(({ bug }) => names.length === 0 || names.some((name) => bug.includes(name)))
    .map((mutant) => ({ name: mutant.bug, sources: sourcesWith([mutant]) }));
}

function drawn(): Bug[] {
  const all = [...new Set(only?.map((id) => id.replace(/:\d+:\d+:[a-z-]+$/, '')) ?? names)]
    .filter((file) => !/\.test\.ts$|\/(testdata|bench)\//.test(file))
    .flatMap((file) => mutationsOf(file, readFileSync(file, 'utf8')));
  const rankOf = (id: string) => hash('sha256', `${seed} ${id}`);
  const chosen = only
    ? all.filter(({ id }) => only.includes(id))
    : all.toSorted((a, b) => rankOf(a.id).localeCompare(rankOf(b.id))).slice(0, Number(count ?? 20));
  return chosen.map(({ id, file, start, end, replacement }) => {
    const text = readFileSync(file, 'utf8');
    const change = `${text.slice(start, end)}  →  ${replacement}`.replace(/\s*\n\s*/g, ' ').slice(0, 160);
    return {
      name: `${id}  ${change}`,
      sources: { [resolve(file)]: text.slice(0, start) + replacement + text.slice(end) },
    };
  });
}

function report(outcome: Trial['outcome'], name: string, detectedBy: string): void {
  outcomes.push(outcome);
  console.log(`${outcome.padEnd(10)} ${name}${detectedBy && `  (${detectedBy})`}`);
}

function refuse(message: string): never {
  console.error(message);
  process.exit(2);
}
