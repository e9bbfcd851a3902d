// `npm run test:all`: what `npm test` leaves out. Comparisons with the real etcd, faults, long simulations, fuzzers,
// documents and releases. Says first what it cannot test on this machine. QUORATE_CASES=many repeats the checks with
// more seeds, rounds and releases.
import { spawnSync } from 'node:child_process';
import { ensureBuilt, ensureInstalled, runVitest, tryRun } from './workspace.mjs';

/** What needs a program besides Node.js. Any of the names will do. */
const programs = [
  { names: ['chromium', 'chromium-browser', 'google-chrome'], purpose: 'the web console in a browser' },
  { names: ['dnsmasq'], purpose: 'discovery through DNS' },
  { names: ['go'], purpose: 'the traces of the reference Raft, and the checks of certificates' },
  { names: ['micromamba'], purpose: 'the manifests of kubeadm' },
  { names: ['promtool'], purpose: 'the alerts for Prometheus' },
  { names: ['systemd-analyze'], purpose: 'the unit for systemd' },
  { names: ['unshare'], purpose: 'documents, disks and networks that need namespaces' },
];

/** Packages whose long tests are driven by etcd's own tools throughout. */
const drivenByEtcd = ['quoratectl', 'differential', 'documents', 'e2e'];

const hasManyCases = process.env.QUORATE_CASES === 'many';
process.env.QUORATE_CASES ??= 'some';

/** `npm test` has run the tests with random cases, except for the simulator's seeds that cover every kind of fault. */
const propertyTests = hasManyCases ? 'property.test' : 'simulate.property.test';

/** These take the most processor time, and run only with QUORATE_CASES=many, so that a slow machine finishes the rest. */
const costliest = [
  'alerts',
  'console',
  'console-any-etcd',
  'console-cluster',
  'console-editor',
  'console-login',
  'console-many-keys',
  'console-million-keys',
  'failpoints',
  'held-version',
  'interop-cluster',
  'memory',
  'mutants',
  'proxies',
  'site',
];

/** Checks that search for failures within a budget. The simulator gets the same seeds every time. */
const searches = [
  ['packages/http2/src/fuzz/main.ts', '--budget', hasManyCases ? '60s' : '15s'],
  ['tools/simulator/src/main.ts', '--seed', '700000', '--seeds', hasManyCases ? '50' : '6', '--jobs', '2'],
];

const runSource = (args) => tryRun('node', ['--conditions=@quorate/source', ...args]);
const leaveOut = (what, reason) => console.log(`LEFT OUT: ${what}: ${reason}`);

ensureInstalled();
ensureBuilt();
console.log('Looking for etcd 3.4 to 3.7. The first time, this downloads packages and compiles for minutes.');
const missing = ['3.4', '3.5', '3.6', '3.7'].filter(
  (release) => runSource(['tools/real-etcd/src/main.ts', release]) !== 0,
);
const excluded = missing.includes('3.4') || missing.includes('3.5') ? drivenByEtcd : [];
if (excluded.length > 0) leaveOut(`the long tests of ${excluded.join(', ')}`, `there is no etcd ${missing.join(', ')}`);
for (const { names, purpose } of programs) {
  const isThere = names.some((name) => spawnSync('sh', ['-c', `command -v ${name}`]).status === 0);
  if (!isThere) leaveOut(purpose, `there is no ${names[0]}`);
}

const projects = excluded.map((name) => `--project=!@quorate/${name}`);
const atNight = hasManyCases ? [] : costliest;
if (atNight.length > 0) leaveOut(`the long tests ${atNight.join(', ')}`, 'they run with QUORATE_CASES=many');
const runs = [
  ['long.test', propertyTests, ...['git-install', ...atNight].map((name) => `--exclude=**/${name}.long.test.ts`)],
  // On its own, because it builds on all processors for minutes, and others watch the time.
  ['git-install.long.test'],
].map((files) => runVitest('vitest.long.config.ts', [...files, ...projects]));
const others = [tryRun('node', ['scripts/check-packages.mjs']), ...searches.map(runSource)];
const sum = (counts) => counts.reduce((total, count) => total + count, 0);
const failed = sum(runs.map((run) => run.failed)) + others.filter((status) => status !== 0).length;
console.log(`${sum(runs.map((run) => run.passed))} passed, ${failed} failed`);
process.exit(runs.every(({ status }) => status === 0) && failed === 0 ? 0 : 1);
