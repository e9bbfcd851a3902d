import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempDisposableSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { inRepository } from '../programs/repository.ts';
import { type Manifest, parseManifests } from './manifests.ts';

/** The kinds that the chart looks up or makes, by the path of their group. */
const groups: Readonly<Record<string, readonly string[]>> = {
  '/api/v1': ['ConfigMap', 'PersistentVolumeClaim', 'Secret', 'Service'],
  '/apis/apps/v1': ['StatefulSet'],
  '/apis/batch/v1': ['CronJob', 'Job'],
  '/apis/policy/v1': ['PodDisruptionBudget'],
};

const resourceOf = (kind: string) => `${kind.toLowerCase()}s`;

/** Renders the chart against a stand-in for Kubernetes that has some objects, such as `statefulsets/quorate`. */
export async function renderIn(objects: readonly string[], helm: string, release: string): Promise<Manifest[]> {
  await using server = createServer((request, response) => {
    const body = bodyOf(request.url?.replace(/\?.*/, '') ?? '', objects);
    response.writeHead(body ? 200 : 404, { 'content-type': 'application/json' });
    response.end(JSON.stringify(body ?? { apiVersion: 'v1', kind: 'Status', reason: 'NotFound', code: 404 }));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const address = `--kube-apiserver=http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const access = [
    address,
    '--kubeconfig=/dev/null',
    '--dry-run=server',
    '--disable-openapi-validation',
    '--is-upgrade',
  ];
  using cache = mkdtempDisposableSync(join(tmpdir(), 'quorate-kube-'));
  const args = ['template', release, inRepository('deploy/helm/quorate'), '--namespace=default', ...access];
  return parseManifests((await promisify(execFile)(helm, args, { env: { KUBECACHEDIR: cache.path } })).stdout);
}

function bodyOf(path: string, objects: readonly string[]): object | undefined {
  if (path === '/version') return { major: '1', minor: '36', gitVersion: 'v1.36.0' };
  if (path === '/api') return { versions: ['v1'] };
  if (path === '/apis') {
    const names = ['apps', 'batch', 'policy'];
    return { groups: names.map((name) => ({ name, versions: [{ groupVersion: `${name}/v1`, version: 'v1' }] })) };
  }
  const [group = '', object] = path.split('/namespaces/default/');
  const apiVersion = group.replace(/^\/apis?\//, '');
  if (object === undefined) {
    const resources = groups[group]?.map((kind) => ({
      name: resourceOf(kind),
      kind,
      namespaced: true,
      verbs: ['get'],
    }));
    return resources && { groupVersion: apiVersion, resources };
  }
  const [resource, name] = object.split('/');
  const kind = groups[group]?.find((each) => resourceOf(each) === resource);
  if (name === undefined) return { apiVersion, kind: `${kind}List`, items: [] };
  return objects.includes(object) ? { apiVersion, kind, metadata: { name, namespace: 'default' } } : undefined;
}
