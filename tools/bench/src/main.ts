import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { runFreezes } from './freezes/run-freezes.ts';
import { checkH2load } from './load/h2load.ts';
import { LoadError } from './load/load-result.ts';
import { type BenchOptions, parseOptions, usage } from './options/bench-options.ts';
import { OptionError } from './options/option-error.ts';
import { cliffFailures } from './report/cliffs-table.ts';
import { drawEndurance } from './report/endurance-picture.ts';
import { enduranceVerdicts } from './report/endurance-verdicts.ts';
import { describeMachine, doubtsAbout, type Machine } from './report/machine.ts';
import { drawPicture } from './report/picture.ts';
import { summaryText } from './report/print-summary.ts';
import { summarize } from './report/summary.ts';
import { layOut } from './report/table.ts';
import { runBench, runCeiling } from './run-bench.ts';
import { type Course, measureEndurance } from './scenarios/measure-endurance.ts';
import { etcdIn, inspectProgram, type ServerProgram, type SideName } from './servers/server-program.ts';

interface Run {
  readonly options: BenchOptions;
  readonly programs: readonly ServerProgram[];
  readonly machine: Machine;
}

const say = (line: string): void => console.log(line);

try {
  const options = parseOptions(process.argv.slice(2));
  if (options === undefined) say(usage);
  else await main(options);
} catch (error) {
  const isExpected = error instanceof OptionError || error instanceof LoadError;
  console.error(isExpected ? `bench: ${error.message}` : error);
  process.exitCode = error instanceof OptionError ? 2 : 1;
}
// Also ends anything that is still open, such as a server left running after an error.
process.exit();

async function main(options: BenchOptions): Promise<void> {
  if (options.freezes) {
    const [ours] = await findPrograms(options);
    if (!(await runFreezes(ours?.program ?? '', options, say))) process.exitCode = 1;
    return;
  }
  const isEndurance = options.enduranceMinutes > 0;
  if (options.ceiling || (!isEndurance && options.scenarios.some(({ kind }) => kind === 'fixed'))) await checkH2load();
  if (options.ceiling) {
    say(await runCeiling(options));
    return;
  }
  const programs = await findPrograms(options);
  const machine = describeMachine(options.directory);
  for (const { side, program, version } of programs) say(`${side}: ${program} (${version})`);
  say(`${describe(machine)}, ${conditions(options)}`);
  for (const doubt of doubtsAbout(machine)) say(`doubtful: ${doubt}`);
  say('');
  await (isEndurance ? runEndurance : runLoads)({ options, programs, machine });
}

async function runLoads(run: Run): Promise<void> {
  const measurements = await runBench(run.options, run.programs, say);
  say(`\n${summaryText(measurements)}`);
  const summary = summarize(measurements);
  writeResults('results', run, { summary, measurements }, (title, subtitle) =>
    drawPicture(title, `requests/s; ${subtitle}`, summary),
  );
  if (cliffFailures(measurements).length > 0) process.exitCode = 1;
}

async function runEndurance(run: Run): Promise<void> {
  const courses = {} as Record<SideName, Course>;
  for (const { side, program } of run.programs) {
    say(`${side} runs`);
    courses[side] = await measureEndurance(program, run.options);
  }
  const verdicts = enduranceVerdicts(courses.quorate, courses.etcd);
  const rows = verdicts.map(({ isMet, must, found }) => [isMet ? 'met' : 'NOT MET', must, found]);
  say(`\n${layOut(rows, 3)}`);
  writeResults('endurance', run, { verdicts, courses }, (title, subtitle) => drawEndurance(title, subtitle, courses));
  if (verdicts.some(({ isMet }) => !isMet)) process.exitCode = 1;
}

async function findPrograms({ ours, against }: BenchOptions): Promise<ServerProgram[]> {
  const standard = fileURLToPath(new URL('../../../bin/quorate', import.meta.url));
  const programs = [await inspectProgram('quorate', ours ?? standard)];
  if (against !== undefined) programs.push(await inspectProgram('etcd', etcdIn(against)));
  return programs;
}

function describe({ processors, processor, filesystem, node }: Machine): string {
  return `${processors} × ${processor}, ${filesystem}, Node ${node}`;
}

function conditions({
  members,
  tls,
  rounds,
  seconds,
  serverCpus,
  enduranceMinutes,
  pods,
  podRate,
}: BenchOptions): string {
  if (enduranceMinutes > 0) return `3 members, ${pods.toLocaleString('en')} pods, ${3 * podRate} writes a second`;
  const who = members === 1 ? 'one member' : `${members} members`;
  const where = serverCpus === undefined ? '' : `, servers on processor ${serverCpus}`;
  return `${who}, ${tls ? 'TLS' : 'no TLS'}, ${rounds} round(s) of ${seconds} s${where}`;
}

function writeResults(
  name: string,
  run: Run,
  results: object,
  draw: (title: string, subtitle: string) => string,
): void {
  const { options, programs, machine } = run;
  mkdirSync(options.out, { recursive: true });
  const at = new Date().toISOString();
  const title = programs
    .map(({ side, version }) => `${side} (${version.replace('etcd Version: ', '')})`)
    .join(' beside ');
  const json = join(options.out, `${name}.json`);
  writeFileSync(json, `${JSON.stringify({ at, machine, options, programs, ...results }, null, 2)}\n`);
  const svg = join(options.out, `${name}.svg`);
  writeFileSync(svg, draw(title, `${describe(machine)}; ${conditions(options)}; ${at.slice(0, 10)}`));
  say(`\n${json}, ${svg}`);
}
