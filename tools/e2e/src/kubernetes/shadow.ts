// Runs the command of deploy/shadow/kubeadm.yaml beside a member of the real etcd, under a control plane that replaces
// pods and compacts. Each member is killed in turn. The shadow must cover everything and find no difference.
//
//   node --conditions=@quorate/source tools/e2e/src/kubernetes/shadow.ts PROGRAMS WORK [3.5|3.6|3.7]
//
// Called by tools/e2e/kubernetes.sh.

import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { promisify } from 'node:util';
import { freePort, realEtcdProgram } from '@quorate/real-etcd';
import { parse } from 'yaml';
import { Authority, secured } from '../cluster/certificates.ts';
import { Cluster } from '../process/cluster.ts';
import type { MemberOptions } from '../process/member-process.ts';
import { say } from '../process/say.ts';
import { inRepository } from '../programs/repository.ts';
import { ControlPlane } from './control-plane.ts';
import { StandInNodes } from './stand-in-nodes.ts';

const [programs = '', work = '', release = '3.7'] = process.argv.slice(2);
const manifest = inRepository('deploy/shadow/kubeadm.yaml');

using authority = new Authority();
const etcd = (): MemberOptions => ({
  kind: 'etcd',
  program: [realEtcdProgram('etcd', release as '3.7')],
  ...secured(authority),
});
await using cluster = await Cluster.start([etcd(), etcd(), etcd()]);
const client = authority.issue('client');
const [, ...words] = parse(readFileSync(manifest, 'utf8')).spec.containers[0].command as string[];
// The last of two flags counts, but endpoints add up.
const shadow = promisify(execFile)(inRepository('bin/quoratectl'), [
  ...words.filter((word) => !word.startsWith('--endpoints=')),
  ...[
    `--data-dir=${cluster.members[0]?.dataDir}`,
    `--scratch-dir=${work}/shadow`,
    `--endpoints=${cluster.endpoints[0]}`,
  ],
  ...[`--cacert=${client.ca}`, `--cert=${client.cert}`, `--key=${client.key}`],
  ...[`--listen-metrics=127.0.0.1:${await freePort()}`, '--interval=10s', '--write-out=json'],
]);
shadow.catch(() => {});
shadow.child.stderr?.pipe(process.stderr);
let plane: ControlPlane | undefined;
let nodes: StandInNodes | undefined;

try {
  plane = await ControlPlane.start({ programs, work }, authority, cluster.endpoints);
  nodes = await StandInNodes.register(plane.api, 5);
  await plane.kubectl('create', 'deployment', 'web', '--image=none', '--replicas=60');
  // The controller manager exits if a request fails while it starts. It makes pods only afterwards.
  await plane.kubectl('rollout', 'status', 'deployment/web', '--timeout=180s');
  for (const member of cluster.members) {
    await plane.kubectl('set', 'env', 'deployment/web', `KILLED=${member.name}`);
    await member.stop('SIGKILL');
    await plane.kubectl('rollout', 'status', 'deployment/web', '--timeout=180s');
    member.restart();
    await member.ready();
    say(`${member.name} was killed and is back, and all pods were replaced`);
  }
  await plane.kubectl('create', '--dry-run=server', `--filename=${manifest}`);
  shadow.child.kill('SIGTERM');
  const { verdict, summary, uncoveredEntries, unsafeWrites } = JSON.parse((await shadow).stdout);
  assert.deepEqual([verdict, uncoveredEntries, unsafeWrites], ['no-difference', 0, []]);
  say(`beside etcd ${release}: ${summary}`);
} catch (error) {
  console.error(error, plane?.logTails);
  process.exitCode = 1;
} finally {
  shadow.child.kill('SIGKILL');
  nodes?.stop();
  await plane?.stop();
}
