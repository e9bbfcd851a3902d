import { type FaultKind, faultKinds } from '../faults/fault-plan.ts';
import { parseSettings, type Settings } from '../run/settings.ts';
import { fixedSeeds } from './fixed-seeds.ts';

/** The command line options. */
export interface Arguments {
  /** The first seed, from 0 to 2³² − 1. */
  readonly seed: number;
  /** Runs `fixedSeeds` instead. */
  readonly isFixed: boolean;
  /** How many seeds to run. No limit if undefined. */
  readonly seeds: number | undefined;
  /** How long to run, in milliseconds of real time. No limit if undefined. */
  readonly budgetMs: number | undefined;
  /** Runs only the faults with these numbers in the plan. */
  readonly faults: readonly number[] | undefined;
  /** Uses all of these kinds of faults and no others. If undefined, the seed decides. */
  readonly kinds: readonly FaultKind[] | undefined;
  /** Overrides the settings that the seed would choose. */
  readonly settings: Partial<Settings> | undefined;
  /** How many processes run seeds in parallel. */
  readonly jobs: number;
  /** Prints each event of the run. */
  readonly trace: boolean;
  /** Does not shrink a failing plan. */
  readonly keepPlan: boolean;
  /** Fails unless every coverage mark is reached. */
  readonly needsMarks: boolean;
}

/** A run of so many seeds, or of this duration, reaches the rarest mark several times. */
const longSeeds = 500;
const longMs = 20 * 60_000;

export const usage = `usage: npm run simulate -- [--seeds N] [--budget 60s] [--seed X] [--jobs N] [--faults 1,4] [--kinds pause,kill]
                               [--with members=5] [--workload sdk] [--trace] [--no-shrink] [--marks]

  --seeds N     run so many seeds
  --budget T    run for so long: 90s, 10m, 2h (default 60s, unless --seeds or --seed is given)
  --seed X      begin with this seed; alone: run only this one (default: taken from the clock, and printed)
  --seed fixed  run the fixed seeds of all workloads, with --marks; takes only --jobs and --no-shrink
  --faults A,B  of the seed's faults only those with these numbers; "none" for none
  --kinds A,B   faults of these kinds only: ${faultKinds.join(', ')}
  --with A=1,…  settings in place of the seed's own, such as members=5,preVote=false;
                backupDays=30 runs a month of continuous backups instead
  --workload W  sdk or proxy: runs the real SDK or gRPC proxy against the members; updates: counts leaks of memory
  --jobs N      so many seeds at a time, each in a process of its own (default 1)
  --trace       print the run event by event
  --no-shrink   do not look for a smaller set of faults that fails
  --marks       fail if a coverage mark is never reached (default from ${longSeeds} seeds or a budget of 20m on,
                without --kinds and --with)`;

const unitsMs: Readonly<Record<string, number>> = { s: 1000, m: 60_000, h: 3_600_000 };

/** Parses the command line. Throws an Error that explains the problem. Uses `fallbackSeed` if no seed is given. */
export function parseArguments(words: readonly string[], fallbackSeed: number): Arguments {
  const given = new Map<string, string>();
  for (let at = 0; at < words.length; at++) {
    const [name = '', inline] = (words[at] ?? '').split('=', 2);
    if (['--trace', '--no-shrink', '--marks'].includes(name)) given.set(name, '');
    else if (['--seeds', '--budget', '--seed', '--faults', '--kinds', '--with', '--workload', '--jobs'].includes(name))
      given.set(name, inline ?? words[++at] ?? '');
    else throw new Error(`unknown argument ${words[at]}`);
  }
  const workload = given.get('--workload');
  if (workload !== undefined) given.set('--with', [`workload=${workload}`, given.get('--with') ?? []].flat().join(','));
  const number = (name: string) => {
    const text = given.get(name);
    if (text === undefined) return undefined;
    if (!/^\d{1,10}$/.test(text) || Number(text) >= 2 ** 32) throw new Error(`${name} takes a whole number below 2^32`);
    return Number(text);
  };
  const isFixed = given.get('--seed') === 'fixed';
  const needless = [...given.keys()].find((name) => !['--seed', '--jobs', '--no-shrink', '--marks'].includes(name));
  if (isFixed && needless) throw new Error(`--seed fixed does not go with ${needless}`);
  const seed = isFixed ? 0 : number('--seed');
  const budget = given.get('--budget');
  const seeds = isFixed
    ? fixedSeeds.length
    : (number('--seeds') ?? (seed !== undefined && budget === undefined ? 1 : undefined));
  const budgetMs = budget !== undefined ? duration(budget) : seeds === undefined ? 60_000 : undefined;
  const isLong = (seeds ?? longSeeds) >= longSeeds && (budgetMs ?? longMs) >= longMs;
  return {
    seed: seed ?? fallbackSeed,
    isFixed,
    seeds,
    budgetMs,
    faults: faultNumbers(given.get('--faults')),
    kinds: faultKindsIn(given.get('--kinds')),
    settings: given.has('--with') ? parseSettings(given.get('--with') ?? '') : undefined,
    jobs: jobsIn(number('--jobs'), given),
    trace: given.has('--trace'),
    keepPlan: given.has('--no-shrink'),
    needsMarks: isFixed || given.has('--marks') || (isLong && !given.has('--kinds') && !given.has('--with')),
  };
}

function duration(text: string): number {
  const [, count, unit = 's'] = /^(\d+)([smh])$/.exec(text) ?? [];
  if (count === undefined) throw new Error('--budget takes a duration such as 90s, 10m or 2h');
  return Number(count) * (unitsMs[unit] ?? 1000);
}

function faultNumbers(text: string | undefined): readonly number[] | undefined {
  if (text === undefined) return undefined;
  if (text === 'none') return [];
  if (!/^\d+(,\d+)*$/.test(text)) throw new Error('--faults takes numbers such as 1,4, or none');
  return text.split(',').map(Number);
}

function faultKindsIn(text: string | undefined): readonly FaultKind[] | undefined {
  return text?.split(',').map((word) => {
    const kind = faultKinds.find((each) => each === word);
    if (!kind) throw new Error(`--kinds takes kinds of faults, separated by commas; ${word} is none`);
    return kind;
  });
}

function jobsIn(jobs: number | undefined, given: ReadonlyMap<string, string>): number {
  if (jobs === undefined) return 1;
  if (jobs < 1 || jobs > 64) throw new Error('--jobs takes a number of 1 to 64');
  if (jobs > 1 && (given.has('--trace') || given.has('--faults'))) {
    throw new Error('--trace and --faults are for a single run: leave --jobs away');
  }
  return jobs;
}
