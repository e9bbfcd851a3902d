// `npm run scenarios -- [--only quorate|etcd] [--jobs N] [PATTERN]`: runs the scenarios on Quorate and on etcd.
import { parseArgs } from 'node:util';
import { realEtcdProgram } from '@quorate/real-etcd';
import { scenarios } from './scenarios.ts';
import { judge } from './suite/judge.ts';
import { canRun, missingForScenarios, runScenario } from './suite/run-scenario.ts';
import type { Outcome, Scenario } from './suite/scenario.ts';

const { values, positionals } = parseArgs({
  options: { only: { type: 'string' }, jobs: { type: 'string', default: '3' } },
  allowPositionals: true,
});
const pattern = new RegExp(positionals.join(' '), 'i');
const waiting = scenarios
  .filter(({ name, isOnlyOurs }) => pattern.test(name) && !(isOnlyOurs && values.only === 'etcd'))
  .filter(canRun);
const total = waiting.length;
const missing = missingForScenarios();
if (missing !== undefined) throw new Error(`the scenarios cannot run: ${missing}`);
if (total === 0) throw new Error(`no scenario matches ${pattern}`);
if (values.only !== 'quorate') realEtcdProgram('etcd', '3.7');

function summary(program: string, outcome: Outcome | undefined): string {
  if (outcome === undefined) return '';
  const times = Object.entries(outcome.timesMs).map(([step, ms]) => `, ${step} ${ms} ms`);
  return `\n       ${program}: ${outcome.failure?.split('\n')[0]?.slice(0, 160) ?? 'passes'}${times.join('')}`;
}

async function compare(scenario: Scenario): Promise<boolean> {
  const ours = values.only === 'etcd' ? undefined : await runScenario(scenario, 'quorate');
  const theirs = values.only === 'quorate' || scenario.isOnlyOurs ? undefined : await runScenario(scenario, 'etcd');
  const alone = theirs?.failure && !scenario.etcdFails ? `${theirs.failure}\n${theirs.logs}` : undefined;
  const problem = ours ? judge(scenario, ours, theirs) : alone;
  console.log(`${problem ? 'FAILED' : 'ok    '} ${scenario.name}${summary('Quorate', ours)}${summary('etcd', theirs)}`);
  if (problem) console.log(problem);
  return !problem;
}

let passed = 0;
await Promise.all(
  Array.from({ length: Number(values.jobs) }, async () => {
    for (let next = waiting.shift(); next; next = waiting.shift()) {
      if (await compare(next).catch((error) => console.log(`FAILED ${error.message}`))) passed++;
    }
  }),
);
console.log(`${passed} passed, ${total - passed} failed`);
process.exitCode = passed === total ? 0 : 1;
