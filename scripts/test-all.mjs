// `npm run test:all`: the long tests. Comparisons with the real etcd, faults, simulations, documents and releases. Names
// what it cannot test on this machine. `npm run test:all -- NAME.long [FLAGS OF VITEST]` runs only those files.
import { spawnSync } from 'node:child_process';
import { runVitest } from './run-vitest.mjs';
import { ensureBuilt, ensureInstalled, start } from './workspace.mjs';

/** What needs a program besides Node.js. Any of the names will do. */
const programs = [
  { names: ['cc'], purpose: 'kills at system calls' },
  { names: ['chromium', 'chromium-browser', 'google-chrome'], purpose: 'the web console in a browser' },
  { names: ['dnsmasq'], purpose: 'discovery through DNS' },
  { names: ['go'], purpose: 'the traces of the reference Raft, and the checks of certificates' },
  { names: ['h2load'], purpose: 'the benchmarks, and a shadow under full load' },
  { names: ['micromamba'], purpose: 'the manifests of kubeadm' },
  { names: ['prometheus'], purpose: 'the alerts for Prometheus' },
  { names: ['systemd-analyze'], purpose: 'the unit for systemd' },
  { names: ['unshare'], purpose: 'documents, disks and networks that need namespaces' },
];

/** Packages whose long tests are driven by etcd's own tools throughout. */
const drivenByEtcd = ['quoratectl', 'differential', 'documents', 'e2e'];

const selection = process.argv.slice(2);
process.env.QUORATE_CASES ??= 'some';
process.env.QUORATE_CLIENT_SEED ??= process.env.QUORATE_SEED || '1';

const runSource = (...args) => start('node', ['--conditions=@quorate/source', ...args]);
const leaveOut = (what, reason) => console.log(`LEFT OUT: ${what}: ${reason}`);

ensureInstalled();
ensureBuilt();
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

const { status, passed, failed } = await runVitest(process.env.QUORATE_PART ?? 'long', [
  ...(selection.length > 0 ? selection : ['long.test']),
  '--config=vitest.long.config.ts',
  ...excluded.map((name) => `--project=!@quorate/${name}`),
]);
console.log(`${passed} passed, ${failed} failed`);
process.exitCode = status === 0 && failed === 0 && passed > 0 ? 0 : 1;
