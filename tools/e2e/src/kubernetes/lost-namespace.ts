// Deletes a namespace of a Kubernetes cluster, and brings it back with the commands in docs/backup.md while the control
// plane and other informers run. Everything must be there again, run, and stay.
//
//   node --conditions=@quorate/source tools/e2e/src/kubernetes/lost-namespace.ts PROGRAMS WORK
//
// Called by tools/e2e/kubernetes.sh.

import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { promisify } from 'node:util';
import { Authority, secured } from '../cluster/certificates.ts';
import { Cluster } from '../process/cluster.ts';
import { say } from '../process/say.ts';
import { inRepository } from '../programs/repository.ts';
import { ControlPlane } from './control-plane.ts';
import { Informer } from './informer.ts';
import { StandInNodes } from './stand-in-nodes.ts';

const podCount = 40;
/** Kubernetes' garbage collector deletes what it does not want within seconds. */
const staysMs = 30_000;
/** Until its other controllers have removed what they had created too many. */
const settledMsMax = 180_000;

const [programs = '', work = ''] = process.argv.slice(2);
const kinds = ['/api/v1/pods', '/api/v1/configmaps', '/api/v1/services', '/apis/apps/v1/replicasets'];

using authority = new Authority();
const place = `--backup-to=${join(work, 'backups')}`;
await using cluster = await Cluster.start([secured(authority, place)]);
const client = authority.issue('client');
const plane = await ControlPlane.start({ programs, work }, authority, cluster.endpoints);
const informers = kinds.map((path) => new Informer(plane.api, path));
let nodes: StandInNodes | undefined;

async function quoratectl(...words: readonly string[]): Promise<string> {
  const tls = [`--cacert=${client.ca}`, `--cert=${client.cert}`, `--key=${client.key}`];
  const flags = [`--endpoints=${cluster.endpoints.join()}`, ...tls];
  const { stdout } = await promisify(execFile)(inRepository('bin/quoratectl'), [...words, ...flags], {
    maxBuffer: 1 << 26,
  });
  return stdout;
}

const inShop = (...words: readonly string[]) => plane.kubectl(...words, '--namespace=shop');
const objects = () => inShop('get', 'deployments,replicasets,configmaps,secrets,services', '--output=name');
/**
 * The number of pods. The controller of a replica set that comes back may create new ones before it sees the old ones,
 * and removes what is too many.
 */
const runningPods = async () =>
  (await inShop('get', 'pods', '--output=name', '--field-selector=status.phase=Running')).split('\n').length;

try {
  nodes = await StandInNodes.register(plane.api, 5);
  await plane.kubectl('create', 'namespace', 'shop');
  await inShop('create', 'configmap', 'prices', '--from-literal=tea=3');
  await inShop('create', 'secret', 'generic', 'payment', '--from-literal=key=1234');
  await inShop('create', 'deployment', 'checkout', '--image=none', `--replicas=${podCount}`);
  await inShop('expose', 'deployment/checkout', '--port=80');
  await inShop('rollout', 'status', 'deployment/checkout', '--timeout=180s');
  const before = await objects();
  const uid = await inShop('get', 'deployment/checkout', '--output=jsonpath={.metadata.uid}');
  await wait(2000);
  const time = new Date().toISOString();
  await wait(1000);
  await plane.kubectl('delete', 'namespace', 'shop', '--timeout=180s');
  assert.equal(await plane.kubectl('get', 'pods', '--all-namespaces', '--output=name'), '');
  say(`a namespace with ${podCount} pods was deleted`);

  const chosen = ['--at', time, '--namespace', 'shop'];
  const changes = await quoratectl('backup', 'diff', ...chosen);
  assert.match(changes, /^deleted \/registry\/deployments\/shop\/checkout$/m);
  const told = await quoratectl('backup', 'recover', ...chosen, '--yes');
  assert.match(told, /^Recovered \d+ keys/m);
  assert.doesNotMatch(told, /^warning/m);
  say(told.trim().split('\n').at(-1) ?? '');

  await inShop('rollout', 'status', 'deployment/checkout', '--timeout=120s');
  await wait(staysMs);
  assert.equal(await objects(), before, 'everything is there again, and nothing else');
  for (const endMs = performance.now() + settledMsMax; (await runningPods()) !== podCount; await wait(1000)) {
    assert.ok(performance.now() < endMs, `${await runningPods()} pods run instead of ${podCount}`);
  }
  assert.equal(await inShop('get', 'deployment/checkout', '--output=jsonpath={.metadata.uid}'), uid);
  assert.equal(await inShop('get', 'configmap/prices', '--output=jsonpath={.data.tea}'), '3');
  for (const informer of informers) await informer.expectCurrent();
  say('everything is there again and stays, and informers know it');

  await inShop('set', 'env', 'deployment/checkout', 'ROUND=2');
  await inShop('rollout', 'status', 'deployment/checkout', '--timeout=180s');
  say('the recovered deployment replaces its pods');
} catch (error) {
  console.error(error);
  console.error(plane.logTails);
  process.exitCode = 1;
} finally {
  nodes?.stop();
  for (const informer of informers) informer.stop();
  await plane.stop();
}
