import { mkdtempSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { buildGoProgram } from '../load/go-program.ts';
import { LoadError } from '../load/load-result.ts';
import type { BenchOptions } from '../options/bench-options.ts';
import { removeAtEnd } from '../process/clean-up.ts';
import { runProcess } from '../process/run-process.ts';

/** What one operation of a step has cost the members. */
export interface CliffStep {
  readonly case: string;
  readonly step: string;
  readonly cpuMicros: number;
  /** Measured instead of CPU time where the members are far apart. */
  readonly roundTrips?: number;
  /** The members' anonymous memory after the step. */
  readonly memoryMB: number;
  readonly error?: string;
}

/** Runs the generator in `cliffs/`, which starts new members for each case. */
export async function measureCliffs(server: string, scale: number, options: BenchOptions): Promise<CliffStep[]> {
  const directory = mkdtempSync(join(options.directory, 'quorate-bench-cliffs-'));
  const remove = removeAtEnd(directory);
  try {
    const json = join(directory, 'steps.json');
    const { status, stdout, stderr } = await runProcess(await buildGoProgram('cliffs', directory), [
      `-bin=${resolve(server)}`,
      `-dir=${join(directory, 'cases')}`,
      `-json=${json}`,
      `-only=${options.cases}`,
      `-scale=${scale}`,
      '-warm',
    ]);
    if (status !== 0) throw new LoadError(`the load "cliffs" failed on ${server}:\n${stdout}${stderr}`);
    return JSON.parse(readFileSync(json, 'utf8')) as CliffStep[];
  } finally {
    remove();
  }
}
