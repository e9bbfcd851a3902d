// Moves Events, then Leases, then Pods to clusters of their own, with the commands in docs/kubernetes.md, while clients
// watch them. No client may see a revision go back or miss a change, and the control plane must go on working.
// `tools/e2e/kubernetes.sh split` calls it.

import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { promisify } from 'node:util';
import { EtcdClient, prefix, text } from '@quorate/client';
import { Authority, clientCertificates, secured } from '../cluster/certificates.ts';
import { Cluster } from '../process/cluster.ts';
import { MemberProcess } from '../process/member-process.ts';
import { say } from '../process/say.ts';
import { inRepository } from '../programs/repository.ts';
import { askApi } from './ask-api.ts';
import { ControlPlane } from './control-plane.ts';
import { Informer } from './informer.ts';
import { StandInNodes } from './stand-in-nodes.ts';

const [programs = '', work = ''] = process.argv.slice(2);

const page = readFileSync(inRepository('docs/kubernetes.md'), 'utf8');
const section = page.split(/^## /m).find((part) => part.startsWith('For those who outgrow one cluster')) ?? '';
const [save, restore, deleteOthers, compare, deleteMoved] = [...section.matchAll(/^```sh\n(.*?)^```$/gms)].map(
  ([, code]) => code,
);
assert.ok(save && restore && deleteOthers && compare && deleteMoved, 'the page has the five blocks of commands');

const resources = {
  events: { api: '/api/v1', fields: { involvedObject: { kind: 'Pod', namespace: 'default', name: 'any' } } },
  leases: { api: '/apis/coordination.k8s.io/v1', fields: {} },
  pods: { api: '/api/v1', fields: { spec: { containers: [{ name: 'main', image: 'none' }] } } },
} as const;
type Kind = keyof typeof resources;
const kinds = Object.keys(resources) as Kind[];

using authority = new Authority();
await using cluster = await Cluster.start([secured(authority), secured(authority), secured(authority)]);
await using added = new AsyncDisposableStack();
const files = authority.issue('client');
const plane = await ControlPlane.start({ programs, work }, authority, cluster.endpoints);
const informers = kinds.map((kind) => new Informer(plane.api, `${resources[kind].api}/${kind}`));
const overrides: string[] = [];
let nodes: StandInNodes | undefined;

async function create(kind: Kind, name: string): Promise<void> {
  const { api, fields } = resources[kind];
  const status = await askApi(`${plane.api}${api}/namespaces/default/${kind}`, 'POST', {
    metadata: { name },
    ...fields,
  });
  assert.equal(status, 201, `creating ${kind}/${name}`);
}

async function keysIn(endpoints: readonly string[], start: string) {
  await using client = new EtcdClient({ endpoints, tls: clientCertificates(files) });
  return (await client.kv.range(prefix(start))).kvs;
}

async function expectWatchersCurrent(): Promise<void> {
  for (const informer of informers) {
    await informer.expectCurrent(30_000);
    assert.deepEqual(informer.stepsBack, [], 'no revision has gone back');
  }
}

async function move(kind: Kind): Promise<void> {
  const member = added.use(await MemberProcess.prepare({ name: kind, ...secured(authority) }));
  const [, entry, api] = new RegExp(`^\\| \`${kind}\` \\| \`(.*)SERVERS\` \\| \`(.*)\``, 'm').exec(section) ?? [];
  const env = {
    PATH: `${inRepository('bin')}:${programs}:${process.env.PATH}`,
    ETCDCTL_CACERT: files.ca,
    ETCDCTL_CERT: files.cert,
    ETCDCTL_KEY: files.key,
    kind,
    api,
    server: plane.api,
    old: cluster.endpoints.join(),
    new: member.endpoint,
  };
  const run = (commands = '') => promisify(execFile)('bash', ['-euc', commands], { cwd: work, env });
  const identity = () =>
    plane.kubectl('get', `${kind}/before`, '-o=jsonpath={.metadata.uid} {.metadata.resourceVersion}');
  const before = await identity();
  const isMoved = async () => {
    const [listed, old] = (await run(compare)).stdout.match(/\d+/g) ?? [];
    assert.ok(listed && old, 'the check prints two revisions');
    return Number(listed) - Number(old) > 900_000_000;
  };
  assert.equal(await isMoved(), false, 'the check shows an API server that uses the old cluster');

  // Events take the short way: their snapshot is older than what the clients have seen.
  const isLive = kind === 'events';
  if (!isLive) await plane.killApiServer();
  await run(save);
  await run(restore?.replace(/\\\n.*/s, member.restoreFlags().join(' ')));
  member.start([member]);
  await member.ready();
  await run(deleteOthers);
  if (isLive) {
    for (let count = 0; count < 200; count++) await create(kind, `lost-${count}`);
    await expectWatchersCurrent();
    await plane.killApiServer();
  }
  overrides.push(`${entry}${member.endpoint}`);
  plane.startApiServer([`--etcd-servers-overrides=${overrides.join()}`]);
  await plane.ready();
  assert.equal(await isMoved(), true, 'the API server uses the new cluster');
  await run(deleteMoved);

  await create(kind, 'after');
  await expectWatchersCurrent();
  assert.equal(await identity(), before, 'an object from before the split is unchanged');
  const own = `/registry/${kind}/`;
  const moved = await keysIn([member.endpoint], '/registry/');
  const names = moved.map(({ key }) => text(key));
  assert.ok(names.includes(`${own}default/after`), 'the new cluster takes the writes');
  assert.deepEqual(
    names.filter((name) => !name.startsWith(own)),
    [],
    'the new cluster has nothing else',
  );
  assert.deepEqual(await keysIn(cluster.endpoints, own), [], 'the old cluster has none of the moved keys');
  if (kind === 'events')
    assert.ok(
      moved.every(({ lease }) => lease),
      'all Events will expire',
    );
  say(`${moved.length} ${kind} are in a cluster of their own, and the watching clients are current`);
}

try {
  nodes = await StandInNodes.register(plane.api, 2);
  await plane.kubectl('create', 'deployment', 'web', '--image=none', '--replicas=10');
  await plane.kubectl('rollout', 'status', 'deployment/web', '--timeout=120s');
  for (const kind of kinds) await create(kind, 'before');
  await plane.kubectl('wait', '--for=condition=Ready', 'pod/before', '--timeout=120s');
  for (const kind of kinds) await move(kind);

  // The scheduler and the controllers have run all along, so their watches must have followed too.
  await plane.kubectl('set', 'env', 'deployment/web', 'ROUND=2');
  await plane.kubectl('rollout', 'status', 'deployment/web', '--timeout=180s');
  await expectWatchersCurrent();
  say('a deployment has replaced all its pods');
} catch (error) {
  console.error(plane.logTails);
  throw error;
} finally {
  nodes?.stop();
  for (const informer of informers) informer.stop();
  await plane.stop();
}
