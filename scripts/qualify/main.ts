// `npm run qualify`: the verdict on a commit, by the parts in `parts.ts`.
import { execFileSync } from 'node:child_process';
import { ci, type Part, verdict } from './parts.ts';
import { settingFor } from './run-part.ts';
import { runStages } from './run-stages.ts';

const isInVerdict = ({ name }: Part) => verdict.flat(2).some((part) => part.name === name);
const all = [...verdict, [ci.flat(2).filter((part) => !isInVerdict(part))]];
const names = all.flat(2).map(({ name }) => name);
const usage = `usage: npm run qualify              runs all parts
       npm run qualify -- PART...   runs these parts
       npm run qualify -- --ci      runs those that .ci/run has after npm test
Parts: ${names.join(' ')}`;

const words = process.argv.slice(2);
const isCi = words.join() === '--ci';
const unknown = isCi ? undefined : words.find((word) => !names.includes(word));
if (unknown !== undefined) {
  console.error(unknown === '--help' ? usage : `There is no part "${unknown}".\n${usage}`);
  process.exit(unknown === '--help' ? 0 : 2);
}
const chosen = all.map((lanes) => lanes.map((lane) => lane.filter(({ name }) => words.includes(name))));
const stages = isCi ? ci : words.length === 0 ? verdict : chosen;

const setting = settingFor('build/qualify');
const describe = ['describe', '--always', '--dirty', '--abbrev=8', '--exclude=*'];
const readCommit = () => execFileSync('git', describe, { cwd: setting.root, encoding: 'utf8' }).trim();
const commit = readCommit();
const startMs = performance.now();
const { isGreen: hasPassed, table } = await runStages(stages, setting);
const change = words.length > 0 || readCommit() === commit ? '' : '- The checkout has changed meanwhile.\n';
const isGreen = hasPassed && change === '';
const minutes = ((performance.now() - startMs) / 60_000).toFixed(1);
const subject = words.length === 0 ? `The verdict on ${commit} is` : `On ${commit}, these parts are`;
console.log(`\n${table}${change}${subject} ${isGreen ? 'green' : 'RED'}, after ${minutes} minutes.`);
process.exitCode = isGreen ? 0 : 1;
