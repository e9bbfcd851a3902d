import { describeFault } from '../faults/fault-plan.ts';
import { shrinkPlan } from '../run/shrink-plan.ts';
import { type RunOptions, simulate } from '../run/simulate.ts';
import { Figures } from './figures.ts';
import { fixedSeeds } from './fixed-seeds.ts';
import { marksInSource } from './marks-in-source.ts';
import type { Arguments } from './parse-arguments.ts';
import { type RunSummary, summaryOf } from './run-summary.ts';

/** How long to spend shrinking a failing plan, in milliseconds. */
const shrinkMsMax = 30_000;
/** How often a long run reports its progress, in milliseconds. */
const progressMs = 60_000;

/** Real time, and somewhere to print. */
export interface Surroundings {
  nowMs(): number;
  print(line: string): void;
}

/** Runs seeds, in this process or in others. */
export interface Runner {
  /** How many seeds it runs at a time. */
  readonly jobs: number;
  run(options: RunOptions): Promise<RunSummary>;
  close(): void;
}

/** Runs seeds in this process. */
export function runHere({ trace }: Arguments, print: (line: string) => void): Runner {
  return { jobs: 1, run: async (run) => summaryOf(await simulate(trace ? { ...run, trace: print } : run)), close() {} };
}

/**
 * Runs seeds until one fails, or until the requested number or time is reached. Returns true if none failed, and no
 * mark that is needed was missed.
 */
export async function runSeeds(asked: Arguments, { nowMs, print }: Surroundings, runner: Runner): Promise<boolean> {
  const startedMs = nowMs();
  const figures = new Figures();
  let toldMs = startedMs;
  let begun = 0;
  let failed: number | undefined;
  const isOver = () => {
    if (failed !== undefined) return true;
    if (asked.seeds !== undefined && begun >= asked.seeds) return true;
    return begun > 0 && asked.budgetMs !== undefined && nowMs() - startedMs >= asked.budgetMs;
  };
  const runOneAfterTheOther = async () => {
    while (!isOver()) {
      const at = begun++;
      const run = await runner.run(runAt(asked, at));
      figures.add(run);
      // If several fail at about the same time, the first one counts, so that the result does not depend on which
      // process was faster.
      if (run.isBroken) failed = Math.min(failed ?? at, at);
      if (nowMs() - toldMs < progressMs) continue;
      toldMs = nowMs();
      print(`${figures.runs} seeds after ${Math.round((toldMs - startedMs) / 1000)} s`);
    }
  };
  try {
    await Promise.all(Array.from({ length: runner.jobs }, runOneAfterTheOther));
  } finally {
    runner.close();
  }
  if (failed !== undefined) await report(runAt(asked, failed), asked, { nowMs, print });
  if (!asked.isFixed) print(`first seed ${asked.seed}`);
  print(figures.describe(nowMs() - startedMs));
  const needed =
    asked.needsMarks && failed === undefined && marksInSource(asked.isFixed || asked.settings?.workload === 'sdk');
  const missed = (needed || []).filter((mark) => !figures.marks.has(mark));
  for (const mark of missed) print(`no seed reached the mark "${mark}"`);
  return failed === undefined && missed.length === 0;
}

function runAt({ isFixed, seed, kinds, settings, faults }: Arguments, at: number): RunOptions {
  return (isFixed && fixedSeeds[at]) || { seed: (seed + at) % 2 ** 32, kinds, settings, ...(faults && { faults }) };
}

/**
 * Runs the failing seed again, because other processes only return a summary. Then looks for the smallest plan that
 * still fails.
 */
async function report(run: RunOptions, asked: Arguments, { nowMs, print }: Surroundings): Promise<void> {
  const { seed } = run;
  const failed = await simulate(run);
  print(`seed ${seed} broke a promise: ${failed.violation?.message}`);
  if (failed.settings.backupDays > 0) {
    return print(`to see it again: npm run simulate -- --seed ${seed}${scenarioOf(run)} --trace`);
  }
  const shrinkUntilMs = nowMs() + shrinkMsMax;
  const runWith = (chosen: readonly number[]) => simulate({ ...run, faults: chosen });
  const shrunk = asked.keepPlan ? undefined : await shrinkPlan(failed, () => nowMs() > shrinkUntilMs, runWith);
  const { plan } = shrunk?.run ?? failed;
  print(plan.length > 0 ? 'with these faults:' : 'without any fault');
  for (const fault of plan) print(`  ${describeFault(fault)}`);
  const numbers = plan.map(({ number }) => number).join(',') || 'none';
  print(`to see it again: npm run simulate -- --seed ${seed}${scenarioOf(run)} --faults ${numbers} --trace`);
}

/** The command line arguments that select the same scenario. */
function scenarioOf({ kinds, settings }: RunOptions): string {
  const ofKinds = kinds ? ` --kinds ${kinds.join(',')}` : '';
  const given = Object.entries(settings ?? {}).map(([name, value]) => `${name}=${value}`);
  return ofKinds + (given.length > 0 ? ` --with ${given.join(',')}` : '');
}
