/** A part of the verdict. */
export interface Part {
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

/** Lanes that run at the same time. The parts of a lane run one after the other. */
export type Stage = readonly (readonly Part[])[];

const tests = (...words: string[]) => `npm run --silent test:all -- ${words.join(' ')}`;
const files = (names: readonly string[]) => names.map((name) => `${name}.long`);
const without = (name: string) => `'--exclude=**/${name}.long.test.ts'`;
const many = (command: string) => `QUORATE_CASES=many ${command}`;
const simulate = (words: string) => `npm run --silent simulate -- ${words} --jobs 2`;
const scenarios = (words: string) => `npm run --silent scenarios -- ${words}`;

const browser = ['', '-any-etcd', '-cluster', '-editor', '-login', '-many-keys', '-million-keys', '-seen', '-secured'];
const costliest = ['memory', 'watch-memory', 'site', ...browser.map((name) => `console${name}`)];
const artifacts = ['release', 'acceptance', 'git-install', 'publish', 'drop-in-image', 'deploy', 'examples'];
const slowFaults = ['failpoints', 'src/damage', 'bad-input', 'replacement', 'backup-s3'];
const slowStories = ['upgrade', 'held-version', 'histories', 'e2e/keys', 'interop-cluster'];
const periphery = [
  ...['e2e/usage', 'src/metrics', 'every-field', 'compare-proxy'],
  ...['open-files', 'tracing', 'src/top', 'coming-from-etcd3'],
];
const elsewhere = [...costliest, ...artifacts, ...slowFaults, ...slowStories, ...periphery, 'mutants'];

/** What `.ci/run` begins with. */
export const short: Stage = [[{ name: 'short', minutes: 5, command: 'npm test' }]];

const long = (minutes: number, ...later: string[]): Stage => [
  [{ name: 'long', minutes, command: tests('long.test', ...[...elsewhere, ...later].map(without)) }],
];

const users = (...more: Part[]): Stage => [
  [{ name: 'kubernetes', minutes: 5, command: 'tools/e2e/kubernetes.sh' }],
  [{ name: 'patroni', minutes: 4, command: 'tools/e2e/patroni.sh' }],
  [
    { name: 'simulator', minutes: 3, command: tests('simulate.property --testTimeout=900000'), yields: true },
    { name: 'packages', minutes: 1, command: 'node scripts/check-packages.mjs', yields: true },
    ...more,
  ],
];

const firstSeeds: Part = {
  name: 'first-seeds',
  minutes: 1,
  command: simulate('--seed 700000 --seeds 6'),
  yields: true,
};

/** Only the verdict has time for these, because CI also has to install programs and compile etcd. */
const beyondCi = [
  ...['documents', 'backup-story', 'console-backups', 'writers', 'terminal', 'log-lines', 'profiles'],
  ...['compare-plain', 'compare-etcdutl', 'compare-flag-positions', 'chain/real-etcd', 'mixed', 'shadow'],
  ...['applications', 'backup-days', 'proxy-workload', 'torture', 'network-faults', 'proxies', 'unix-sockets'],
  ...['member-names', 'earlier-programs'],
];

/** The rest of `.ci/run`. The verdict runs the first seeds later, with all others. */
export const ci: readonly Stage[] = [long(19, ...beyondCi), users(firstSeeds)];

const withRarePaths = ['agreement', 'cluster-failures', 'held-version'];
const rarePaths = "-t 'no false alarm|3.6 takes over.*configuration file|lost their power'";
const clientTests = tests('long.test --project=@quorate/client', without('coming-from-etcd3'));

/** Members that wait for a processor raise alerts, rightly. So only one small test at a time runs beside them. */
const calm: Stage = [
  [{ name: 'signals', minutes: 11, command: scenarios("--only quorate '^signal '") }],
  [
    { name: 'kubernetes-storage', minutes: 6, command: 'tools/e2e/kubernetes-storage/run.sh' },
    { name: 'shadow', minutes: 6, command: many(tests('shadow.long')) },
  ],
];

/**
 * The first two lanes get about one processor each. Parts that mostly wait run beside them.
 * Both lanes end with a part that can use what the other leaves.
 */
const shared: Stage = [
  [
    { name: 'earlier-releases', minutes: 8, command: tests('earlier-programs.long') },
    { name: 'costliest', minutes: 9, command: many(tests(...files(costliest))) },
    { name: 'kubernetes-events', minutes: 2, command: 'tools/e2e/kubernetes.sh events' },
    { name: 'kubernetes-split', minutes: 2, command: 'tools/e2e/kubernetes.sh split' },
    { name: 'slow-stories', minutes: 10, command: tests(...files(slowStories)) },
  ],
  [
    { name: 'helm-chart', minutes: 8, command: 'tools/e2e/helm-chart.sh' },
    { name: 'kubernetes-api', minutes: 2, command: 'tools/e2e/kubernetes-api/run.sh bin/quorate' },
    { name: 'etcd-3-4', minutes: 1, command: `QUORATE_CLIENT_SERVERS=etcd-3.4 ${clientTests}` },
    { name: 'power-cuts', minutes: 1, command: 'npm run --silent torture -- --power-cuts --seed 1 --rounds 10' },
    { name: 'shadow-kubernetes', minutes: 2, command: 'tools/e2e/kubernetes.sh shadow 3.6' },
    { name: 'rare-paths', minutes: 1, command: many(tests(...files(withRarePaths), rarePaths)) },
    { name: 'origins', minutes: 6, command: many(tests('origins.long')) },
    { name: 'turn-work', minutes: 2, command: many(tests('turn-work.long')) },
    { name: 'artifacts', minutes: 11, command: tests(...files(artifacts)) },
  ],
  // These members are idle most of the time.
  [
    { name: 'long-leases', minutes: 7, command: 'npm run --silent histories -- --seed 3,63 --linger' },
    { name: 'go-programs', minutes: 9, command: 'npm run --silent histories -- --go 50 --seed 1 --seeds 6 --jobs 1' },
    { name: 'scenarios-deployed', minutes: 9, command: scenarios("--only quorate --jobs 1 'flags of the chart'") },
    { name: 'scenarios-held', minutes: 12, command: scenarios("--only quorate --jobs 1 'while 3.5 is held'") },
  ],
];

/** Three clusters of Kubernetes starve any servers beside them. */
const alone: Stage = [
  [
    { name: 'periphery', minutes: 2, command: tests(...files(periphery)) },
    { name: 'kubeadm', minutes: 13, command: 'tools/e2e/kubeadm.sh' },
  ],
  [{ name: 'fixed-seeds', minutes: 14, command: simulate('--seed fixed'), yields: true }],
];

/** These restart members all the time, and use both processors. Beside two other lanes they can time out. */
const restarts: Stage = [[{ name: 'slow-faults', minutes: 4, command: tests(...files(slowFaults)) }]];

/** What `npm run qualify` runs, one stage after the other. */
export const verdict: readonly Stage[] = [
  short,
  long(20, 'earlier-programs', 'shadow'),
  users(),
  restarts,
  alone,
  calm,
  shared,
];

/** How long stages are planned to take together. */
export function plannedMinutes(stages: readonly Stage[]): number {
  const sum = (numbers: readonly number[]) => numbers.reduce((total, each) => total + each, 0);
  return sum(stages.map((lanes) => Math.max(...lanes.map((lane) => sum(lane.map(({ minutes }) => minutes))))));
}
