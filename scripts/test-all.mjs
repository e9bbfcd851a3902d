// `npm run test:all`: what `npm test` leaves out. Comparisons with the real etcd, faults, long simulations, fuzzers,
// documents and releases. Says first what it cannot test on this machine. QUORATE_CASES=many repeats the checks with
// more seeds, rounds and releases. `npm run test:all -- NAME.long [FLAGS OF VITEST]` runs only those files.
import { spawnSync } from 'node:child_process';
import { appendFileSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { runVitest } from './run-vitest.mjs';
import { ensureBuilt, ensureInstalled, root, start } from './workspace.mjs';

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

const selection = process.argv.slice(2);
const hasManyCases = process.env.QUORATE_CASES === 'many';
process.env.QUORATE_CASES ??= 'some';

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
  'memory',
  'mutants',
  'site',
];

/** Names the tests that needed a second attempt. Tests that run other tests add to this file, and so does `.ci/run`. */
const retriedPath = join(root, 'build/retried.log');

const runSource = (...args) => start('node', ['--conditions=@quorate/source', ...args]);
const leaveOut = (what, reason) => console.log(`LEFT OUT: ${what}: ${reason}`);
const counted = (status) => ({ status, passed: 0, failed: status === 0 ? 0 : 1, retried: [], skipped: [] });

ensureInstalled();
ensureBuilt();
mkdirSync(dirname(retriedPath), { recursive: true });
if (selection[0] !== '--second-half') writeFileSync(retriedPath, '');
console.log('Looking for etcd 3.4 to 3.7. The first time, this downloads packages and compiles for minutes.');
const missing = [];
for (const release of ['3.4', '3.5.16', '3.5', '3.6', '3.7']) {
  if ((await runSource('tools/real-etcd/src/main.ts', release)) !== 0) missing.push(release);
}
const excluded = missing.includes('3.4') || missing.includes('3.5') ? drivenByEtcd : [];
if (missing.length > 0) {
  const what = excluded.length > 0 ? `the long tests of ${excluded.join(', ')}` : 'comparisons with it';
  leaveOut(what, `there is no etcd ${missing.join(', ')}`);
}
for (const { names, purpose } of programs) {
  const isThere = names.some((name) => spawnSync('sh', ['-c', `command -v ${name}`]).status === 0);
  if (!isThere) leaveOut(purpose, `there is no ${names[0]}`);
}

const projects = excluded.map((name) => `--project=!@quorate/${name}`);

/** Runs the files whose names contain `files`. Real processes share two cores in CI, so long tests get a retry there. */
function runTests(name, files, ...flags) {
  const retries = process.env.CI && /\blong\b/.test(files) ? 1 : 0;
  return runVitest(name, [files, '--config=vitest.long.config.ts', `--retry=${retries}`, ...projects, ...flags]);
}

/** Real processes with timeouts, and a search with a budget. */
async function runFirstHalf() {
  const leftOut = hasManyCases ? [] : costliest;
  if (leftOut.length > 0) leaveOut(`the long tests ${leftOut.join(', ')}`, 'they run in npm run qualify');
  const excludes = ['git-install', ...leftOut].map((name) => `--exclude=**/${name}.long.test.ts`);
  return [
    await runTests('long', 'long.test', ...excludes),
    counted(await runSource('packages/http2/src/fuzz/main.ts', '--budget', '15s')),
  ];
}

/** Builds and simulations. They use all the processor time that they get, and may take as long as they need. */
async function runSecondHalf() {
  const inTurn = async () => [
    // `npm test` has run all property tests, but not the simulator's seeds that cover every kind of fault.
    await runTests('simulator', 'simulate.property.test', '--testTimeout=900000'),
    counted(await start('node', ['scripts/check-packages.mjs'])),
    counted(await runSource('tools/simulator/src/main.ts', '--seed', '700000', '--seeds', '6', '--jobs', '2')),
  ];
  return (await Promise.all([runTests('git-install', 'git-install.long.test'), inTurn()])).flat();
}

async function runSelection() {
  if (selection.length === 0) return [...(await runFirstHalf()), ...(await runSecondHalf())];
  if (selection[0] === '--first-half') return runFirstHalf();
  if (selection[0] === '--second-half') return runSecondHalf();
  return [await runTests('selected', ...selection, '--passWithNoTests=false')];
}

const runs = await runSelection();
for (const { retried, skipped } of runs) {
  // Vitest also counts the tests that -t does not select as skipped.
  for (const { file, count } of selection.includes('-t') ? [] : skipped) leaveOut(file, `${count} skipped`);
  appendFileSync(retriedPath, retried.map((test) => `RETRIED: ${test}\n`).join(''));
}
process.stdout.write(readFileSync(retriedPath));
const sum = (field) => runs.reduce((total, run) => total + run[field], 0);
console.log(`${sum('passed')} passed, ${sum('failed')} failed`);
process.exitCode = runs.every(({ status, failed }) => status === 0 && failed === 0) ? 0 : 1;
