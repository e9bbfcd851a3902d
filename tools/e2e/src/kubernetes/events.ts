// The API server stores 10,000 Events, which share leases of up to 1,000 keys, and they expire. A watching client must
// see each of them go, with its last content. No member may start an election or lose a renewed lease meanwhile.
// `tools/e2e/kubernetes.sh events` calls it.

import assert from 'node:assert/strict';
import { createInterface } from 'node:readline';
import { Readable } from 'node:stream';
import { EtcdClient, prefix } from '@quorate/client';
import { Authority, clientCertificates, secured } from '../cluster/certificates.ts';
import { ClusterView } from '../cluster/cluster-view.ts';
import { Cluster } from '../process/cluster.ts';
import { say } from '../process/say.ts';
import { ControlPlane } from './control-plane.ts';

const eventCount = 10_000;
const writers = 32;
const runMsMax = 300_000;

const [programs = '', work = ''] = process.argv.slice(2);

using authority = new Authority();
await using cluster = await Cluster.start([secured(authority), secured(authority), secured(authority)]);
const tls = clientCertificates(authority.issue('client'));
using view = new ClusterView(tls);
await using client = new EtcdClient({ endpoints: cluster.endpoints, tls });
const plane = await ControlPlane.start({ programs, work }, authority, cluster.endpoints, ['--event-ttl=40s']);
const events = `${plane.api}/api/v1/namespaces/expiring/events`;
const signal = AbortSignal.timeout(runMsMax);

async function create(name: string): Promise<void> {
  const event = { metadata: { name }, involvedObject: { kind: 'Pod', namespace: 'expiring', name }, message: name };
  const headers = { 'content-type': 'application/json' };
  const response = await fetch(events, { method: 'POST', headers, body: JSON.stringify(event), signal });
  assert.equal(response.status, 201, await response.text());
}

async function seeAllDeleted({ body }: Response): Promise<void> {
  const deleted = new Set<string>();
  // The watch is cut off when the control plane stops. Until then, the loop throws what the stream reports.
  for await (const line of createInterface(Readable.from(body ?? [])).on('error', () => {})) {
    const { type, object } = JSON.parse(line);
    assert.notEqual(type, 'ERROR', line);
    if (type !== 'DELETED') continue;
    assert.equal(object.message, object.metadata.name);
    if (deleted.add(object.message).size === eventCount) return;
  }
  assert.fail(`the watch has ended after ${deleted.size} deletions`);
}

try {
  await plane.kubectl('create', 'namespace', 'expiring');
  await plane.kubectl('wait', '--for=create', '--namespace=expiring', 'serviceaccount/default', '--timeout=120s');
  const { term } = await view.leader(cluster.members);
  await using renewed = await client.leases.grant(5);
  const names = Array.from({ length: eventCount }, (_, index) => `event-${index}`).values();
  const createRest = async () => {
    for (const name of names) await create(name);
  };
  await Promise.all([
    seeAllDeleted(await fetch(`${events}?watch=true`, { signal })),
    Promise.all(Array.from({ length: writers }, createRest)).then(() => say(`${eventCount} Events are stored`)),
  ]);
  assert.equal((await client.kv.range(prefix('/registry/events/expiring/'), { countOnly: true })).count, 0);
  assert.equal(renewed.signal.aborted, false, 'the renewed lease lives');
  assert.equal((await view.leader(cluster.members)).term, term, 'there was no election');
  say('all Events have expired, with no election and no lost lease');
} catch (error) {
  console.error(plane.logTails);
  throw error;
} finally {
  await plane.stop();
}
