// Has an API server write an object of each kind, and compares how @quorate/kubernetes-objects shows them with the API
// server's own answers. Then edits a Deployment and a ConfigMap in the store, and asks the API server what it reads. At
// last, an object is deleted, and created again from its YAML.
//
//   node --conditions=@quorate/source tools/e2e/src/kubernetes/objects.ts PROGRAMS WORK [RECORDING]
//
// Called by tools/e2e/kubernetes.sh. With a third argument, writes the objects there, as test data of the package.

import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { compare, EtcdClient, op, prefix } from '@quorate/client';
import { isKubernetesObject, metadataOf, type ObjectMetadata } from '@quorate/kubernetes-objects';
import { objectToYaml, yamlToObject } from '@quorate/kubernetes-objects/yaml';
import { parse, parseAllDocuments } from 'yaml';
import { Authority, clientCertificates, secured } from '../cluster/certificates.ts';
import { Cluster } from '../process/cluster.ts';
import { say } from '../process/say.ts';
import { eventually } from '../scenarios/suite/gateway.ts';
import { compareEdits } from './compare-edits.ts';
import { ControlPlane } from './control-plane.ts';

const [programs = '', work = '', recording] = process.argv.slice(2);
const manifests = join(import.meta.dirname, 'one-of-each-kind.yaml');
const created = new Set(
  parseAllDocuments(readFileSync(manifests, 'utf8')).map(
    (each) => `${each.get('kind')} ${each.getIn(['metadata', 'name'])}`,
  ),
);

/** The API server keeps its allocations for itself, and stores definitions in a version that it no longer serves. */
const unserved = new Set(['RangeAllocation', 'CustomResourceDefinition']);

interface Answer {
  readonly metadata: Readonly<Record<string, unknown>>;
  readonly status?: { phase?: string };
  readonly spec?: { readonly volumeClaimTemplates?: readonly { apiVersion?: string; kind?: string }[] };
}

using authority = new Authority();
await using cluster = await Cluster.start([secured(authority)]);
const { ca, cert, key } = clientCertificates(authority.issue('client'));
await using client = new EtcdClient({ endpoints: cluster.endpoints, tls: { ca, cert, key } });
const plane = await ControlPlane.start({ programs, work }, authority, cluster.endpoints, [
  '--runtime-config=api/all=true',
  // Custom resources are CBOR, except in a recording, which must have one in JSON. API services are always JSON.
  `--feature-gates=ClusterTrustBundle=true,CBORServingAndStorage=${recording === undefined}`,
]);

async function ask<Reply>(path: string): Promise<Reply> {
  const response = await fetch(`${plane.api}/${path}`);
  assert.equal(response.status, 200, path);
  return (await response.json()) as Reply;
}

/** What the API server answers for a stored object, in the version in which it is stored. */
async function responseFor({ apiVersion, kind, namespace, name }: ObjectMetadata): Promise<Answer> {
  const version = `${apiVersion.includes('/') ? 'apis' : 'api'}/${apiVersion}`;
  const { resources } = await ask<{ resources: { kind: string; name: string }[] }>(version);
  const resource = resources.find((each) => each.kind === kind && !each.name.includes('/'));
  return ask(`${version}/${namespace === '' ? '' : `namespaces/${namespace}/`}${resource?.name}/${name}`);
}

/** Compares a stored object with the API server's response; again if its controller changes it just then. */
async function compared(storedKey: string): Promise<object> {
  for (;;) {
    const pair = await client.kv.get(storedKey);
    const metadata = pair && metadataOf(pair.value);
    assert.ok(pair !== undefined && metadata !== undefined, `${storedKey} is an object`);
    const { metadata: answered, ...rest } = await responseFor(metadata);
    const { resourceVersion, managedFields, ...shown } = answered;
    if (resourceVersion !== String(pair.modRevision)) continue;
    const yaml = objectToYaml(pair.value) ?? '';
    const answer = { ...rest, metadata: shown };
    // The API server adds what is always the same, and so need not be stored: a phase, and the type of claims.
    if (answer.status?.phase === 'Pending' && !yaml.includes('\n  phase:')) delete answer.status.phase;
    for (const claim of answer.spec?.volumeClaimTemplates ?? []) {
      delete claim.apiVersion;
      delete claim.kind;
    }
    assert.deepEqual(parse(yaml, { intAsBigInt: false }), answer, storedKey);
    assert.deepEqual(
      Buffer.from(yamlToObject(yaml, pair.value)),
      Buffer.from(pair.value),
      `${storedKey} keeps its bytes`,
    );
    return { key: storedKey, value: Buffer.from(pair.value).toString('base64'), answer };
  }
}

/** Edits a stored object; again if its controller changes it just then. */
async function edit(storedKey: string, change: (yaml: string) => string): Promise<void> {
  for (;;) {
    const pair = await client.kv.get(storedKey);
    assert.ok(pair !== undefined, `${storedKey} exists`);
    const value = yamlToObject(change(objectToYaml(pair.value) ?? ''), pair.value);
    const { succeeded } = await client.kv
      .txn()
      .if(compare.modRevision(storedKey, '=', pair.modRevision))
      .do(op.put(storedKey, value))
      .commit();
    if (succeeded) return;
  }
}

try {
  say('the API server is ready');
  await plane.kubectl('create', `--filename=${manifests}`);
  await plane.apply({
    apiVersion: 'certificates.k8s.io/v1beta1',
    kind: 'ClusterTrustBundle',
    metadata: { name: 'authorities' },
    spec: { trustBundle: ca },
  });
  const thing = {
    apiVersion: 'example.com/v1',
    kind: 'Thing',
    metadata: { name: 'custom', namespace: 'shop' },
    active: true,
    spec: { size: 1, replicas: 1, html: '<b> & "quotes"', ratio: 0.25 },
  };
  // The API server's admission learns of a new kind some seconds after it is established.
  await eventually('custom resource', () => plane.apply(thing), 120_000, 500);
  const oneOfEach = new Map<string, string>();
  for await (const { key: storedKey, value } of client.kv.scan(prefix('/registry/'))) {
    const metadata = isKubernetesObject(value) ? metadataOf(value) : undefined;
    if (metadata === undefined || unserved.has(metadata.kind)) continue;
    // API servers note their own addresses as Endpoints without a name, which they do not serve.
    if (metadata.name === '') continue;
    const type = `${metadata.apiVersion} ${metadata.kind}`;
    // Those of the file say more than those that the API server created by itself.
    if (!oneOfEach.has(type) || created.has(`${metadata.kind} ${metadata.name}`)) {
      oneOfEach.set(type, Buffer.from(storedKey).toString());
    }
  }
  const objects: object[] = [];
  for (const storedKey of oneOfEach.values()) objects.push(await compared(storedKey));
  say(`${objects.length} kinds are shown as the API server shows them`);
  if (recording !== undefined) {
    writeFileSync(recording, gzipSync(objects.map((each) => `${JSON.stringify(each)}\n`).join(''), { level: 9 }));
  }

  await edit('/registry/deployments/shop/checkout', (yaml) =>
    yaml.replace('replicas: 3', 'replicas: 4').replace(/(?<=image: .*sidecar:)7/, '8'),
  );
  await edit('/registry/configmaps/shop/settings', (yaml) =>
    yaml.replace('mode: fast', 'mode: slow\n  more: |\n    a\n    b'),
  );
  const get = (...words: readonly string[]): Promise<string> => plane.kubectl('get', '--namespace=shop', ...words);
  assert.equal(
    await get('deployment/checkout', '--output=jsonpath={.spec.replicas} {.spec.template.spec.containers[*].image}'),
    '4 shop/checkout:1.2 shop/sidecar:8',
  );
  const { data } = JSON.parse(await get('configmap/settings', '--output=json'));
  assert.deepEqual([data.mode, data.more, data.port], ['slow', 'a\nb\n', '8080']);
  await plane.kubectl('scale', '--namespace=shop', 'deployment/checkout', '--replicas=5');
  say('the API server reads a Deployment and a ConfigMap that were edited in the store');

  await compareEdits(plane, client, work);
  say('edits mean the same as with kubectl, and what it refuses is not stored');

  const lost = await client.kv.get('/registry/configmaps/shop/settings');
  await plane.kubectl('delete', '--namespace=shop', 'configmap/settings');
  const file = join(work, 'lost.yaml');
  writeFileSync(file, objectToYaml(lost?.value ?? Buffer.of()) ?? '');
  await plane.kubectl('apply', `--filename=${file}`);
  assert.equal(await get('configmap/settings', '--output=jsonpath={.data.mode}'), 'slow');
  say('the API server takes a deleted object back as YAML');
} catch (error) {
  console.error(error);
  process.exitCode = 1;
} finally {
  await plane.stop();
}
