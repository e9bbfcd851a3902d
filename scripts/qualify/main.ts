// `npm run qualify`: the verdict on a commit, by the parts in `parts.ts`.
import { execFileSync } from 'node:child_process';
import { readInputs } from './inputs.ts';
import { KeptResults } from './kept-results.ts';
import { ci, type Part, verdict } from './parts.ts';
import { settingFor } from './run-part.ts';
import { runStages, tableOf } from './run-stages.ts';

const isInVerdict = ({ name }: Part) => verdict.flat(2).some((part) => part.name === name);
const all = [...verdict, [ci.flat(2).filter((part) => !isInVerdict(part))]];
const names = all.flat(2).map(({ name }) => name);
const usage = `usage: npm run qualify                       runs all parts that have no result for their present inputs
       npm run qualify -- PART...            does so for these parts
       npm run qualify -- --dry [PART...]    prints the kept results, and the commands of the named parts
       npm run qualify -- --ci               runs the parts that .ci/run has after npm test, and keeps no results
Parts: ${names.join(' ')}`;

const given = process.argv.slice(2);
const isCi = given.join() === '--ci';
const words = given.filter((word) => word !== '--dry');
const unknown = isCi ? undefined : words.find((word) => !names.includes(word));
if (unknown !== undefined) {
  console.error(unknown === '--help' ? usage : `There is no part "${unknown}".\n${usage}`);
  process.exit(unknown === '--help' ? 0 : 2);
}
const chosen = all.map((lanes) => lanes.map((lane) => lane.filter(({ name }) => words.includes(name))));
const stages = isCi ? ci : words.length === 0 ? verdict : chosen;
const parts = stages.flat(2);

const setting = settingFor('build/qualify');
const inputsOf = isCi ? undefined : readInputs(setting.root);
const kept = inputsOf && new KeptResults(setting, inputsOf);
if (given.includes('--dry')) {
  console.log(tableOf(parts, new Map(parts.map((part) => [part, kept?.find(part)]))));
  for (const { name, command } of chosen.flat(2)) console.log(`${name}: ${command}`);
} else {
  const describe = ['describe', '--always', '--dirty', '--abbrev=8', '--exclude=*'];
  const commit = execFileSync('git', describe, { cwd: setting.root, encoding: 'utf8' }).trim();
  const startMs = performance.now();
  const { isGreen: hasPassed, table } = await runStages(stages, setting, kept);
  const changed = parts.map((part) => inputsOf?.(part).findChange()).find(Boolean);
  const change = changed === undefined ? '' : `- ${changed} has changed meanwhile.\n`;
  const isGreen = hasPassed && changed === undefined;
  const minutes = ((performance.now() - startMs) / 60_000).toFixed(1);
  const subject = words.length === 0 ? `The verdict on ${commit} is` : `On ${commit}, these parts are`;
  console.log(`\n${table}${change}${subject} ${isGreen ? 'green' : 'RED'}, after ${minutes} minutes.`);
  process.exitCode = isGreen ? 0 : 1;
}
