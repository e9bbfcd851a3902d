import { globSync } from 'node:fs';
import { join } from 'node:path';

/** A command, and how it is run. */
export interface Job {
  /** Letters, digits and hyphens. */
  readonly name: string;
  /** How long it is planned to take on two cores, beside the other lanes of its stage. */
  readonly minutes: number;
  /**
   * Runs in bash, in the root of the built repository. It draws no fresh seed and repeats nothing that has failed. If
   * it cannot do all its work, it prints a line that starts with `SKIPPED: ` or `LEFT OUT: `.
   */
  readonly command: string;
  /** Whether it only computes, and gets the processor time that other lanes leave. */
  readonly yields?: true;
}

/** The tasks `qualify:SCOPE` in `turbo.json` name their files. Only `repository` has test files and documents. */
export const scopes = ['repository', 'programs', 'simulator'] as const;

/** A part of the verdict. Its result is kept until this entry or one of its files changes. */
export interface Part extends Job {
  readonly scope: (typeof scopes)[number];
  /** The test files and documents that it reads. Documents that these test files name need no mention. */
  readonly reads?: readonly string[];
}

/** Lanes that run at the same time. The parts of a lane run one after the other. */
export type Stage = readonly (readonly Part[])[];

type Work = Omit<Part, 'name' | 'minutes'>;

const longTests = globSync(['{packages,apps,tools}/*/src/**/*.long.test.ts', 'examples/*.long.test.ts'], {
  cwd: join(import.meta.dirname, '../..'),
}).sort();

/** The long tests with these names. A name that no file has stays, so that `test:all` reports it as left out. */
function named(...names: string[]): string[] {
  return names.flatMap((name) => {
    const found = longTests.filter((path) => path.endsWith(`/${name}.long.test.ts`));
    return found.length > 0 ? found : [`${name}.long.test.ts`];
  });
}

const except = (paths: readonly string[], others: readonly string[]) => paths.filter((path) => !others.includes(path));

const part = (name: string, minutes: number, work: Work, more?: Partial<Work>): Part => ({
  name,
  minutes,
  ...work,
  ...more,
});
const shell = (command: string): Work => ({ command, scope: 'programs' });
const npm = (script: string, words: string) => shell(`npm run --silent ${script} -- ${words}`);
const tests = (paths: readonly string[], ...flags: string[]): Work => ({
  ...npm('test:all', [...paths.map((path) => path.replace('.test.ts', '')), ...flags].join(' ')),
  reads: paths,
});
const setting = (variable: string, work: Work): Work => ({ ...work, command: `${variable} ${work.command}` });
const many = (work: Work) => setting('QUORATE_CASES=many', work);
const scenarios = (words: string): Work => ({
  ...npm('scenarios', `--only quorate ${words}`),
  reads: ['docs/reference.md'],
});

const repository = { scope: 'repository' } as const;
const simulator = { scope: 'simulator' } as const;
const yields = { yields: true } as const;
const simulate = (words: string): Work => ({ ...npm('simulate', `${words} --jobs 2`), ...simulator, ...yields });

const pages = ['', '-any-etcd', '-cluster', '-editor', '-login', '-many-keys', '-million-keys', '-seen', '-secured'];
const browser = named(...pages.map((name) => `console${name}`));
const memory = named('memory', 'watch-memory');
const artifacts = named('release', 'acceptance', 'git-install', 'publish', 'drop-in-image', 'deploy', 'examples');
const slowFaults = named('failpoints', 'damage', 'bad-input', 'replacement', 'backup-s3');
const slowStories = named('upgrade', 'held-version', 'histories', 'e2e/keys', 'interop-cluster');
const periphery = [
  ...named('e2e/usage', 'metrics', 'every-field', 'compare-proxy'),
  ...named('open-files', 'tracing', 'top', 'coming-from-etcd3'),
];

/** The long tests that have no part of their own below. Only `npm run search` runs `mutants`. */
const common = except(longTests, [
  ...[browser, memory, artifacts, slowFaults, slowStories, periphery].flat(),
  ...named('site', 'earlier-programs', 'shadow', 'mutants'),
]);

/** What `.ci/run` begins with. */
export const short: Stage = [[part('short', 5, shell('npm test'), repository)]];

const matching = (pattern: RegExp) => common.filter((path) => pattern.test(path));
const longOfPrograms = [
  part('ctl', 3, tests(matching(/^apps\/ctl\//))),
  part('documents', 3, tests(matching(/^tools\/documents\//)), repository),
  part('e2e-a-l', 5, tests(matching(/^tools\/e2e\/src\/[a-l]/))),
  part('e2e-m-z', 5, tests(matching(/^tools\/e2e\/src\/[m-z]/))),
  part('simulations', 2, tests(matching(/^tools\/simulator\//)), simulator),
];
const taken = longOfPrograms.flatMap(({ reads = [] }) => reads);
const long: Stage = [[...longOfPrograms, part('libraries', 4, tests(except(common, taken)))]];

const controlPlane = shell('tools/e2e/kubernetes.sh');

const users = (kubernetes: Work, ...more: Part[]): Stage => [
  [part('kubernetes', 5, kubernetes)],
  [part('patroni', 4, shell('tools/e2e/patroni.sh'))],
  [
    part('simulator', 3, npm('test:all', 'simulate.property --testTimeout=900000'), {
      ...simulator,
      ...yields,
      reads: ['tools/simulator/src/run/simulate.property.test.ts'],
    }),
    part('packages', 1, shell('node scripts/check-packages.mjs'), { ...repository, ...yields }),
    ...more,
  ],
];

/** Only the verdict has time for these, because CI also has to install programs and compile etcd. */
const beyondCi = [
  ...named('documents', 'backup-story', 'console-backups', 'writers', 'terminal', 'log-lines', 'profiles'),
  ...named('compare-plain', 'compare-etcdutl', 'compare-flag-positions', 'chain/real-etcd', 'mixed', 'member-names'),
  ...named('applications', 'backup-days', 'proxy-workload', 'torture', 'network-faults', 'proxies', 'unix-sockets'),
  ...named('permissions', 'freed-memory'),
];

/**
 * The rest of `.ci/run`. Its long tests are one part, because workers are idle while a part's last files run. The
 * verdict runs the first seeds later, with all others.
 */
export const ci: readonly Stage[] = [
  [[part('long', 19, tests(except(common, beyondCi)), repository)]],
  // There is no time to compile Kubernetes. This is the newest release that comes built. It has no RangeStream.
  users(
    setting('QUORATE_KUBERNETES=1.34.3', controlPlane),
    part('first-seeds', 1, simulate('--seed 700000 --seeds 6')),
  ),
];

const withRarePaths = named('agreement', 'cluster-failures', 'held-version');
const rarePaths = "-t 'no false alarm|3.6 takes over.*configuration file|lost their power'";

/** Members that wait for a processor raise alerts, rightly. So only one small test at a time runs beside them. */
const calm: Stage = [
  [part('signals', 11, scenarios("'^signal '"))],
  [
    part('kubernetes-storage', 6, shell('tools/e2e/kubernetes-storage/run.sh')),
    part('shadow', 6, many(tests(named('shadow')))),
  ],
];

/**
 * The first two lanes get about one processor each. Parts that mostly wait run beside them.
 * Both lanes end with a part that can use what the other leaves.
 */
const shared: Stage = [
  [
    part('earlier-releases', 8, tests(named('earlier-programs')), repository),
    part('console', 6, many(tests(browser))),
    part('memory', 2, many(tests(memory))),
    part('site', 2, many(tests(named('site'))), repository),
    part('kubernetes-events', 2, shell('tools/e2e/kubernetes.sh events')),
    part('kubernetes-split', 2, shell('tools/e2e/kubernetes.sh split'), { reads: ['docs/kubernetes.md'] }),
    part('slow-stories', 10, tests(slowStories)),
  ],
  [
    part('helm-chart', 8, shell('tools/e2e/helm-chart.sh')),
    part('kubernetes-api', 2, shell('tools/e2e/kubernetes-api/run.sh bin/quorate')),
    part('etcd-3-4', 1, setting('QUORATE_CLIENT_SERVERS=etcd-3.4', tests(matching(/^packages\/client\//)))),
    part('power-cuts', 1, npm('torture', '--power-cuts --seed 1 --rounds 10')),
    part('shadow-kubernetes', 2, shell('tools/e2e/kubernetes.sh shadow 3.6')),
    part('rare-paths', 1, many(tests(withRarePaths, rarePaths))),
    part('origins', 6, many(tests(named('origins'))), simulator),
    part('turn-work', 2, many(tests(named('turn-work'))), simulator),
    part('artifacts', 11, tests(artifacts), repository),
  ],
  // These members are idle most of the time.
  [
    part('long-leases', 7, npm('histories', '--seed 3,63 --linger')),
    part('go-programs', 9, npm('histories', '--go 50 --seed 1 --seeds 6 --jobs 1')),
    part('scenarios-deployed', 9, scenarios("--jobs 1 'flags of the chart'")),
    part('scenarios-held', 12, scenarios("--jobs 1 'while 3.5 is held'")),
  ],
];

/** Three clusters of Kubernetes starve any servers beside them. */
const alone: Stage = [
  [part('periphery', 2, tests(periphery)), part('kubeadm', 13, shell('tools/e2e/kubeadm.sh'))],
  [part('fixed-seeds', 14, simulate('--seed fixed'))],
];

/** These restart members all the time, and use both processors. Beside two other lanes they can time out. */
const restarts: Stage = [[part('slow-faults', 4, tests(slowFaults))]];

/** What `npm run qualify` runs, one stage after the other. */
export const verdict: readonly Stage[] = [short, long, users(controlPlane), restarts, alone, calm, shared];

/** How long stages are planned to take together. */
export function plannedMinutes(stages: readonly Stage[]): number {
  const sum = (numbers: readonly number[]) => numbers.reduce((total, each) => total + each, 0);
  return sum(stages.map((lanes) => Math.max(...lanes.map((lane) => sum(lane.map(({ minutes }) => minutes))))));
}
