// Runs the control plane of Kubernetes on a cluster of three members, with nodes that only claim to run their pods.
// The leader is killed, then frozen (each member in turn with QUORATE_CASES=many), and at last the API server is
// killed. Every time, a deployment must replace all of its pods. No acknowledged write may be missing afterwards.
//
//   node --conditions=@quorate/source tools/e2e/src/kubernetes/main.ts PROGRAMS WORK  called by tools/e2e/kubernetes.sh

import assert from 'node:assert/strict';
import { setTimeout as wait } from 'node:timers/promises';
import { Authority, clientCertificates, secured } from '../cluster/certificates.ts';
import { ClusterView } from '../cluster/cluster-view.ts';
import { Cluster } from '../process/cluster.ts';
import { say } from '../process/say.ts';
import { hasManyCases } from '../programs/cases.ts';
import { ControlPlane } from './control-plane.ts';
import { ObjectWriter } from './object-writer.ts';
import { StandInNodes } from './stand-in-nodes.ts';
import { expectStreamedLists } from './streamed-lists.ts';

const nodeCount = 5;
const podCount = 300;
const frozenMs = 15_000;

const [programs = '', work = ''] = process.argv.slice(2);
const strategy = { rollingUpdate: { maxSurge: '50%', maxUnavailable: '50%' } };

using authority = new Authority();
await using cluster = await Cluster.start([secured(authority), secured(authority), secured(authority)]);
const tls = clientCertificates(authority.issue('client'));
using view = new ClusterView(tls);
const plane = await ControlPlane.start({ programs, work }, authority, cluster.endpoints);
let nodes: StandInNodes | undefined;
let writer: ObjectWriter | undefined;
let round = 0;

/**
 * Has all pods replaced, and waits until the new ones run. A write that a lost leader had accepted times out, and the
 * API server leaves it to its client to repeat it.
 */
async function rollOut(): Promise<void> {
  round++;
  for (const giveUpMs = performance.now() + 60_000; ; await wait(500)) {
    try {
      await plane.kubectl('set', 'env', 'deployment/web', `ROUND=${round}`);
      break;
    } catch (error) {
      if (!/timed out|Timeout/.test(String(error)) || performance.now() > giveUpMs) throw error;
    }
  }
  await plane.kubectl('rollout', 'status', 'deployment/web', '--timeout=180s');
}

/** Waits until the service has the address of each pod and no other. Its controller is a little behind the pods. */
async function servedByAll(): Promise<void> {
  const addresses = '-o=jsonpath={range .items[*].endpoints[*]}{.addresses[0]}{"\\n"}{end}';
  for (const giveUpMs = performance.now() + 60_000; ; await wait(500)) {
    const slices = await plane.kubectl('get', 'endpointslices', '--selector=kubernetes.io/service-name=web', addresses);
    const { size } = new Set(slices.split('\n'));
    if (size === podCount) return;
    if (performance.now() > giveUpMs) assert.equal(size, podCount, 'the service has the address of each pod');
  }
}

try {
  say('the API server is ready');
  nodes = await StandInNodes.register(plane.api, nodeCount);
  writer = new ObjectWriter(plane.api);
  await plane.kubectl('create', 'deployment', 'web', '--image=none', `--replicas=${podCount}`);
  await plane.kubectl('patch', 'deployment/web', `--patch=${JSON.stringify({ spec: { strategy } })}`);
  await plane.kubectl('expose', 'deployment/web', '--port=80');
  await plane.kubectl('rollout', 'status', 'deployment/web', '--timeout=180s');
  say(`${podCount} pods run on ${nodeCount} nodes`);

  for (const member of hasManyCases ? cluster.members : cluster.members.slice(0, 1)) {
    await view.leader(cluster.members);
    await view.moveLeader(cluster.members, member);
    await member.stop('SIGKILL');
    await rollOut();
    member.restart();
    await member.ready();
    say(`${member.name} was killed and is back, and all pods were replaced`);
    await view.leader(cluster.members);
    await view.moveLeader(cluster.members, member);
    member.signal('SIGSTOP');
    await Promise.all([rollOut(), wait(frozenMs).then(() => member.signal('SIGCONT'))]);
    say(`${member.name} was frozen for ${frozenMs / 1000} s, and all pods were replaced`);
  }
  await plane.killApiServer();
  plane.startApiServer();
  await plane.ready();
  await rollOut();
  say('the API server was killed and is back, and all pods were replaced');
  say(await expectStreamedLists(plane, cluster.endpoints, tls));

  await writer.stop();
  await writer.expectNothingLost();
  say(`none of ${writer.acknowledged} acknowledged objects is missing`);
  await servedByAll();
  await plane.kubectl('delete', 'deployment/web', '--cascade=foreground', '--timeout=180s');
  assert.equal(await plane.kubectl('get', 'pods', '-o=name'), '', 'the pods are deleted with their deployment');
  await view.expectSame(cluster.members);
  say('all pods are deleted, and the members hold the same data');
} catch (error) {
  console.error(error);
  console.error(plane.logTails);
  for (const member of cluster.members) console.error(`--- ${member.name}\n${member.log.tail()}`);
  process.exitCode = 1;
} finally {
  nodes?.stop();
  await Promise.all([writer?.stop(), plane.stop()]);
}
