import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import type { GeneratorReport, GeneratorTask } from '../generator/generator-task.ts';
import { type ProcessOutcome, runProcess, startProcess } from '../process/run-process.ts';
import { LoadError, type LoadResult } from './load-result.ts';

const program = fileURLToPath(new URL('../generator/main.ts', import.meta.url));

function argumentsFor(task: GeneratorTask): string[] {
  return [...process.execArgv, program, JSON.stringify(task)];
}

/**
 * Runs our generator to completion in its own process. If a response was wrong, throws a `LoadError` with the
 * generator's message.
 */
export async function runGenerator(task: GeneratorTask, cpus: string | undefined): Promise<LoadResult> {
  return loadResultOf(task.kind, await runProcess(process.execPath, argumentsFor(task), { cpus }));
}

/** The result that a generator has printed. Throws a `LoadError` if it failed. */
function loadResultOf(name: string, outcome: ProcessOutcome): LoadResult {
  if (outcome.status !== 0) throw new LoadError(`the generator failed (${name}):\n${outcome.stdout}${outcome.stderr}`);
  const { requests, seconds, p50Micros, p99Micros, maxMicros }: GeneratorReport = JSON.parse(outcome.stdout);
  if (requests === 0) throw new LoadError(`no answer in ${seconds} s (${name})`);
  return {
    requests,
    requestsPerSecond: requests / seconds,
    p50Micros,
    p99Micros,
    maxMicros,
    loadProcessors: outcome.cpuSeconds / outcome.wallSeconds,
  };
}

/** Starts a generator that runs until it is released. Returns once its connections are open. */
export async function startGenerator(task: GeneratorTask): Promise<{ release(): Promise<void> }> {
  const child = startProcess(process.execPath, argumentsFor(task));
  let problem = '';
  child.stderr?.setEncoding('utf8').on('data', (part: string) => {
    problem += part;
  });
  const ended = once(child, 'exit');
  if (child.stdout === null) throw new LoadError('the generator has no output');
  await Promise.race([
    once(createInterface(child.stdout), 'line'),
    ended.then(() => {
      throw new LoadError(`the generator failed (${task.kind}):\n${problem}`);
    }),
  ]);
  return {
    async release() {
      if (child.exitCode !== null) throw new LoadError(`the generator broke off (${task.kind}):\n${problem}`);
      child.stdin?.end();
      await ended;
    },
  };
}
