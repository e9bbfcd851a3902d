import { runGoProgram } from '../load/go-program.ts';
import type { BenchOptions } from '../options/bench-options.ts';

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
export function measureCliffs(server: string, scale: number, options: BenchOptions): Promise<CliffStep[]> {
  return runGoProgram('cliffs', server, options.directory, [`-only=${options.cases}`, `-scale=${scale}`, '-warm']);
}
