import type { Mutant } from './mutant.ts';
import { runPlanted, sourcesWith } from './plant.ts';

/** The run in which a bug was detected. */
export interface Kill {
  readonly seed: number;
  readonly promise: string;
}

/** The simulator ends by its own limit. This only ends one that hangs. */
const runMsMax = 3_600_000;

/**
 * Runs the simulator with a bug in its scenario, starting from a seed. `howLong` limits the run (`--seeds 1`,
 * `--budget 60s`). Returns the first broken guarantee, or undefined if the bug was not detected. Rejects if the mutant
 * no longer matches the source.
 */
export async function runMutant(mutant: Mutant, seed: number, howLong: readonly string[]): Promise<Kill | undefined> {
  const { kinds, settings = {} } = mutant.scenario;
  const given = Object.entries(settings).map(([name, value]) => `${name}=${value}`);
  const command = [
    `'${process.execPath}' --conditions=@quorate/source tools/simulator/src/main.ts --no-shrink --seed ${seed}`,
    ...howLong,
    ...(kinds ? [`--kinds '${kinds}'`] : []),
    ...(given.length > 0 ? [`--with ${given}`] : []),
  ].join(' ');
  const { outcome, output } = await runPlanted(command, sourcesWith(mutant.edits), runMsMax);
  if (outcome === 'SURVIVED') return undefined;
  const [, found, message] = /^seed (\d+) broke a promise: ([^\n]+)/m.exec(output) ?? [];
  if (outcome !== 'killed' || message === undefined)
    throw new Error(`${mutant.name} did not run (${outcome}): ${output}`);
  // The names of watch guarantees contain a colon: `watch: reliable: …`.
  return { seed: Number(found), promise: /^((?:watch: )?[^:]+): /.exec(message)?.[1] ?? message };
}
