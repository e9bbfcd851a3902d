/** A check that CI leaves out. */
export interface Part {
  /** Letters, digits and hyphens. */
  readonly name: string;
  /**
   * Runs in bash, in the root of the built repository, with `QUORATE_CASES=many` and a `QUORATE_SEED` that depends on
   * the commit. It must end within 45 minutes on two cores. If it cannot run, it prints a line that starts with
   * `SKIPPED: `. Lines that start with `LEFT OUT: ` or `RETRIED: ` are repeated below the table.
   */
  readonly command: string;
  /** Programs without which it is not run. */
  readonly needs?: readonly string[];
}

const longShards = 6;

/** Long tests that have a part of their own. */
const notInShards = ['earlier-programs', 'git-install', 'mutants', 'backup-days'];

const longTests = (selection: string) => `npm run test:all -- ${selection}`;
const excludes = notInShards.map((name) => `'--exclude=**/${name}.long.test.ts'`).join(' ');
const kubeadmNeeds = ['micromamba', 'buildah', 'containerd', 'runc'];

/** What `npm run qualify` runs, in this order. */
export const parts: readonly Part[] = [
  { name: 'properties', command: 'vitest run' },
  ...Array.from({ length: longShards }, (_, index) => ({
    name: `long-${index + 1}`,
    command: longTests(`long.test ${excludes} --shard=${index + 1}/${longShards}`),
  })),
  { name: 'git-install', command: longTests('git-install.long') },
  { name: 'mutants', command: longTests('mutants.long') },
  { name: 'earlier-tests', command: longTests(`earlier-programs.long -t '^(?!.*has documents)'`) },
  { name: 'earlier-documents', command: longTests(`earlier-programs.long -t 'has documents'`) },
  { name: 'scenarios', command: 'npm run scenarios' },
  { name: 'http2-fuzzer', command: 'scripts/run packages/http2/src/fuzz/main.ts --budget 60s' },
  { name: 'fixed-seeds', command: 'npm run simulate -- --seed 700000 --seeds 50 --jobs 2' },
  { name: 'new-seeds', command: 'npm run simulate -- --budget 30m --jobs 2 --marks' },
  { name: 'sdk-seeds', command: 'npm run simulate -- --workload sdk --budget 15m --jobs 2' },
  { name: 'proxy-seeds', command: 'npm run simulate -- --workload proxy --budget 15m --jobs 2' },
  { name: 'power-cuts', command: 'npm run torture -- --power-cuts 600' },
  { name: 'histories', command: 'npm run histories -- --seed "$QUORATE_SEED" --seeds 50', needs: ['go'] },
  { name: 'long-leases', command: 'npm run histories -- --seed "$QUORATE_SEED" --seeds 8 --linger', needs: ['go'] },
  { name: 'backup-days', command: longTests('backup-days.long') },
  { name: 'backup-months', command: 'npm run simulate -- --with backupDays=30 --seeds 10 --jobs 2' },
  { name: 'backup-faults', command: 'npm run simulate -- --with backups=1 --budget 10m --jobs 2' },
  { name: 'kubernetes', command: 'tools/e2e/kubernetes.sh' },
  { name: 'kubernetes-api', command: 'tools/e2e/kubernetes-api/run.sh bin/quorate' },
  { name: 'kubernetes-storage', command: 'tools/e2e/kubernetes-storage/run.sh', needs: ['go'] },
  { name: 'helm-chart', command: 'tools/e2e/helm-chart.sh' },
  { name: 'kubeadm-new-cluster', command: 'tools/e2e/kubeadm.sh new-cluster', needs: kubeadmNeeds },
  { name: 'kubeadm-switch', command: 'tools/e2e/kubeadm.sh switch', needs: kubeadmNeeds },
  { name: 'kubeadm-upgrade', command: 'tools/e2e/kubeadm.sh upgrade', needs: kubeadmNeeds },
];
