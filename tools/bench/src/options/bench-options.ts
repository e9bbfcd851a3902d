import { availableParallelism, tmpdir } from 'node:os';
import { parseArgs } from 'node:util';
import { allScenarios, type Scenario } from '../scenarios/scenario.ts';
import { parseShape, type Shape } from '../scenarios/shape.ts';
import { OptionError } from './option-error.ts';

/** The command line options. */
export interface BenchOptions {
  /** The folder of the etcd to compare with. Without it, only Quorate is measured. */
  readonly against: string | undefined;
  /** The Quorate program to measure. Defaults to `bin/quorate` in this repository. */
  readonly ours: string | undefined;
  readonly rounds: number;
  /** How long each load is measured after its warm-up. */
  readonly seconds: number;
  readonly warmUpSeconds: number;
  readonly scenarios: readonly Scenario[];
  readonly shapes: readonly Shape[];
  /** The number of keys in loads that use many. */
  readonly keys: number;
  /** The number of keys in the bulk load. */
  readonly bulkKeys: number;
  /** The number and size of pods in Kubernetes' load. */
  readonly pods: number;
  readonly podBytes: number;
  /** If above 0, its databases are filled to this size instead, and its phases run with a cold page cache. */
  readonly gigabytes: number;
  /** Its phases, separated by commas. All of them if undefined. */
  readonly phases: string | undefined;
  /** The length of those phases that do not end by themselves. */
  readonly phaseSeconds: number;
  /** The one-way delay between members in the quiet loads. */
  readonly delayMicros: number;
  /** Whether they measure again when the members have run for ten minutes. */
  readonly isAged: boolean;
  /** If above 0, only the endurance run is made, for this long on each server. */
  readonly enduranceMinutes: number;
  /** Its updates of pods a second. The other rates follow it. */
  readonly podRate: number;
  readonly members: 1 | 3;
  /** Whether `--members 1` was given, which also applies to Kubernetes' load. */
  readonly isAlone: boolean;
  readonly tls: boolean;
  /** The cases of the load `cliffs`, separated by commas, and the factors of their sizes. */
  readonly cases: string;
  readonly scales: readonly number[];
  /** The processors for the servers, in `taskset`'s format. All of them if undefined. */
  readonly serverCpus: string | undefined;
  /** The processors for the load. */
  readonly loadCpus: string | undefined;
  /** Only run the cases that might freeze a member, with `bulkKeys` keys. */
  readonly freezes: boolean;
  /** Only measure the limits of the load generators. */
  readonly ceiling: boolean;
  /** Where the JSON and the chart are written. */
  readonly out: string;
  /** Where data directories are created. It must be on a disk, not in memory. */
  readonly directory: string;
}

/** The text that `--help` prints. */
export const usage = `Measures Quorate beside etcd with the same loads.

  npm run bench -- --against FOLDER [options]

  --against FOLDER       folder that holds etcd; without it only Quorate is measured
  --ours PROGRAM         the program to measure as ours (default: bin/quorate)
  --only NAME[,NAME]     loads to run: ${allScenarios.map(({ name }) => name).join(', ')},
                         or their first words (put, range)
  --shapes C×S[,C×S]     connections × streams (default: 1x1,10x10,10x100,100x10)
  --rounds N             how often everything is repeated, on fresh servers (default: 3)
  --seconds N            how long each load is measured (default: 5, in "kubernetes" 15), after a warm-up
  --quick                one round of 1 s, with the smallest and the largest shape
  --keys N               keys of the loads over many keys (default: 100000)
  --bulk-keys N          keys of the load "bulk" (default: 1000000; with --quick 100000)
  --pods N               pods of the load "kubernetes", which needs Go (default: 50000; with --quick 5000)
  --pod-bytes N          the size of each (default: 10000)
  --gigabytes N          instead of --pods: fills the databases offline, and times with a cold page cache the phases
                         restart, compact, defrag, replace, snapshot, restore, repair, backup, restore-backup
  --phases NAME[,NAME]   its phases: steady, compact, lists, defrag, restart, replace, failover, most-pods, most-leases,
                         warm (100000 updates), rolling, damage (default: all up to warm, then most-pods and steady
                         again; with --quick steady,lists,most-pods)
  --delay N              microseconds one way between the members of the loads "quiet" (default: 500)
  --aged                 these also measure members that have run for ten minutes
  --endurance MINUTES    only runs Kubernetes' steady load for this long on each server, with 15000 pods by default.
                         Needs --against, and takes longer if its twelve compactions do.
                         Writes endurance.json and endurance.svg, and exits with 1 unless all verdicts are met
  --pod-rate N           its updates of pods a second, which the other rates follow (default: 100)
  --members 1|3          members of each cluster (default: 1). "kubernetes" has 3, unless --members 1 is given
  --tls                  clients speak TLS
  --cases NAME[,NAME]    cases of the load "cliffs", which needs Go; * is a wildcard (default: all)
  --scales N[,N]         multiplies their sizes; two scales show how costs grow (default: 1,10; with --quick 1)
  --fast-cpu-affinity one|both
                         one: servers on processor 0, the load on the others; both: everything anywhere (default)
  --freezes              only runs what might freeze a member, with --bulk-keys keys. Needs FUSE. Writes freezes.json,
                         and exits with 1 after a turn of more than 100 ms of CPU time, an election or a lost lease
  --ceiling              only measures what the load generators themselves can do
  --dir FOLDER           where data directories are made (default: ${tmpdir()})
  --out FOLDER           where results.json and results.svg go (default: bench-results)
`;

/**
 * Parses the command line, without the program's name. Returns undefined for `--help`. Throws an `OptionError` that
 * says what is wrong.
 */
export function parseOptions(argv: readonly string[]): BenchOptions | undefined {
  const values = parse(argv);
  if (values.help === true) return undefined;
  const quick = values.quick === true;
  const members = count('--members', values.members ?? '1');
  if (members !== 1 && members !== 3) throw new OptionError(`--members is 1 or 3, not ${members}`);
  const gigabytes = Number(values.gigabytes ?? 0);
  if (values.gigabytes !== undefined && !(gigabytes >= 0.01 && gigabytes <= 50))
    throw new OptionError(`--gigabytes is a number from 0.01 to 50, not ${values.gigabytes}`);
  const enduranceMinutes = values.endurance === undefined ? 0 : count('--endurance', values.endurance);
  if (enduranceMinutes > 0 && values.against === undefined) throw new OptionError('--endurance needs --against');
  if (enduranceMinutes === 0 && values['pod-rate'] !== undefined) throw new OptionError('--pod-rate needs --endurance');
  return {
    against: values.against,
    ours: values.ours,
    rounds: count('--rounds', values.rounds ?? (quick ? '1' : '3')),
    seconds: duration('--seconds', values.seconds ?? (quick ? '1' : '5')),
    warmUpSeconds: quick ? 0.5 : 1,
    scenarios: chooseScenarios(values.only, members),
    shapes: (values.shapes ?? (quick ? '1x1,100x10' : '1x1,10x10,10x100,100x10')).split(',').map(parseShape),
    keys: count('--keys', values.keys ?? '100000'),
    bulkKeys: count('--bulk-keys', values['bulk-keys'] ?? (quick ? '100000' : '1000000')),
    pods: count('--pods', values.pods ?? (quick ? '5000' : enduranceMinutes > 0 ? '15000' : '50000')),
    podBytes: count('--pod-bytes', values['pod-bytes'] ?? '10000'),
    gigabytes,
    phases: values.phases ?? (quick && gigabytes === 0 ? 'steady,lists,most-pods' : undefined),
    phaseSeconds: Math.ceil(duration('--seconds', values.seconds ?? (quick ? '3' : '15'))),
    delayMicros: count('--delay', values.delay ?? '500'),
    isAged: values.aged === true,
    enduranceMinutes,
    podRate: count('--pod-rate', values['pod-rate'] ?? '100'),
    members,
    isAlone: values.members === '1',
    tls: values.tls === true,
    cases: values.cases ?? '*',
    scales: (values.scales ?? (quick ? '1' : '1,10')).split(',').map((scale) => count('--scales', scale)),
    ...affinity(values['fast-cpu-affinity'] ?? 'both'),
    freezes: values.freezes === true,
    ceiling: values.ceiling === true,
    out: values.out ?? 'bench-results',
    directory: values.dir ?? tmpdir(),
  };
}

function parse(argv: readonly string[]) {
  try {
    return parseArgs({
      args: [...argv],
      options: {
        against: { type: 'string' },
        ours: { type: 'string' },
        only: { type: 'string' },
        shapes: { type: 'string' },
        rounds: { type: 'string' },
        seconds: { type: 'string' },
        quick: { type: 'boolean' },
        keys: { type: 'string' },
        'bulk-keys': { type: 'string' },
        pods: { type: 'string' },
        'pod-bytes': { type: 'string' },
        gigabytes: { type: 'string' },
        phases: { type: 'string' },
        delay: { type: 'string' },
        aged: { type: 'boolean' },
        endurance: { type: 'string' },
        'pod-rate': { type: 'string' },
        members: { type: 'string' },
        tls: { type: 'boolean' },
        cases: { type: 'string' },
        scales: { type: 'string' },
        'fast-cpu-affinity': { type: 'string' },
        freezes: { type: 'boolean' },
        ceiling: { type: 'boolean' },
        dir: { type: 'string' },
        out: { type: 'string' },
        help: { type: 'boolean', short: 'h' },
      },
    }).values;
  } catch (error) {
    throw new OptionError((error as Error).message);
  }
}

function count(option: string, text: string): number {
  const value = Number(text);
  if (!Number.isSafeInteger(value) || value < 1)
    throw new OptionError(`${option} is a whole number above 0, not ${text}`);
  return value;
}

function duration(option: string, text: string): number {
  const value = Number(text);
  if (!(value > 0 && value <= 3600)) throw new OptionError(`${option} is a number of seconds up to 3600, not ${text}`);
  return value;
}

function chooseScenarios(only: string | undefined, members: number): Scenario[] {
  const possible = allScenarios.filter((scenario) => members >= scenario.membersMin);
  if (only === undefined) return possible;
  const wanted = only.split(',');
  for (const name of wanted) {
    if (!possible.some((scenario) => matches(scenario, name))) {
      throw new OptionError(
        `--only: no load "${name}" with ${members} member(s); there are ${possible.map((s) => s.name).join(', ')}`,
      );
    }
  }
  return possible.filter((scenario) => wanted.some((name) => matches(scenario, name)));
}

function matches(scenario: Scenario, name: string): boolean {
  return scenario.name === name || scenario.name.startsWith(`${name}-`);
}

function affinity(choice: string): Pick<BenchOptions, 'serverCpus' | 'loadCpus'> {
  if (choice === 'both') return { serverCpus: undefined, loadCpus: undefined };
  if (choice !== 'one') throw new OptionError(`--fast-cpu-affinity is one or both, not ${choice}`);
  const processors = availableParallelism();
  if (processors < 2) throw new OptionError('--fast-cpu-affinity one needs two processors');
  return { serverCpus: '0', loadCpus: processors === 2 ? '1' : `1-${processors - 1}` };
}
