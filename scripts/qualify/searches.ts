import { changingWriters } from '../../tools/simulator/src/cli/fixed-seeds.ts';

/** A kind of search. */
export interface Search {
  readonly name: string;
  /** A few minutes of it, for bash. The same seed gives the same cases. */
  command(seed: number): string;
  /** Whether a find is a hint at a missing test, and no fault of the product. */
  readonly onlyHints?: true;
}

const run = (script: string, words: string) => (seed: number) => `npm run ${script} -- ${words} --seed ${seed}`;
const simulate = (words: string) => run('simulate', `--jobs 2 ${words}`);
const manyCases = (seed: number, shards: number, command: string) =>
  `QUORATE_CASES=many QUORATE_SEED=${seed} ${command} --shard=${(seed % shards) + 1}/${shards}`;
const writerSettings = Object.entries(changingWriters.settings ?? {}).map((setting) => setting.join('='));

/** Folders whose own short tests are meant to notice each change. */
const mutated = [
  ...['raft', 'wal', 'bbolt', 'snapshot', 'mvcc-store', 'backup'].map((name) => `${name}/src`),
  ...['lease', 'auth'].map((name) => `member/src/state/${name}`),
];

/** What `npm run search` takes in turn. */
export const searches: readonly Search[] = [
  { name: 'members', command: simulate('--seeds 40') },
  { name: 'sdk', command: simulate('--seeds 10 --workload sdk') },
  { name: 'updates', command: simulate('--seeds 10 --workload updates') },
  { name: 'proxy', command: simulate('--seeds 10 --workload proxy') },
  { name: 'backups', command: simulate('--seeds 4 --with backups=1') },
  {
    name: 'backup-writers',
    command: simulate(`--seeds 200 --kinds ${changingWriters.kinds} --with ${writerSettings}`),
  },
  { name: 'backup-months', command: simulate('--seeds 2 --with backupDays=30') },
  { name: 'histories', command: run('histories', '--seeds 8') },
  { name: 'long-leases', command: run('histories', '--seeds 4 --linger') },
  { name: 'go-programs', command: run('histories', '--go 40 --seeds 2') },
  { name: 'differential', command: run('differential', '--requests 5000') },
  { name: 'faults', command: run('torture', '--rounds 10') },
  { name: 'power-cuts', command: run('torture', '--power-cuts --rounds 10') },
  { name: 'bad-input', command: run('torture', 'bad-input 60') },
  { name: 'damage', command: run('torture', 'damage 60') },
  { name: 'http2', command: (seed) => `scripts/run packages/http2/src/fuzz/main.ts --budget 60s --seed ${seed}` },
  { name: 'properties', command: (seed) => manyCases(seed, 3, 'node_modules/.bin/vitest run') },
  {
    name: 'long-tests',
    command: (seed) => manyCases(seed, 13, "npm run test:all -- long.test '--exclude=**/{earlier-programs,mutants}.*'"),
  },
  { name: 'shadow', command: (seed) => `tools/e2e/kubernetes.sh shadow 3.${5 + (seed % 3)}` },
  { name: 'etcd-in-scenarios', command: () => 'npm run scenarios -- --only etcd' },
  { name: 'known-bugs', command: () => 'QUORATE_CASES=many npm run test:all -- mutants.long' },
  {
    name: 'mutations',
    onlyHints: true,
    command(seed) {
      const folder = `packages/${mutated[seed % mutated.length]}`;
      const test = `--test 'node_modules/.bin/vitest run --bail=1 ${folder}/'`;
      return `${run('mutate', `random --count 5 ${test}`)(seed)} $(git ls-files '${folder}/*.ts')`;
    },
  },
];
