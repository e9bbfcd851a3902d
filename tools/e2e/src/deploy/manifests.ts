import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { delimiter, join } from 'node:path';
import { parseAllDocuments } from 'yaml';
import { inRepository } from '../programs/repository.ts';

/** A Kubernetes object, as written in a manifest. */
export interface Manifest {
  readonly apiVersion: string;
  readonly kind: string;
  readonly metadata: { readonly name: string };
  // biome-ignore lint/suspicious/noExplicitAny: each kind has its own; the test checks them before it reads them
  readonly [field: string]: any;
}

export function parseManifests(text: string): Manifest[] {
  return parseAllDocuments(text).flatMap((document) => {
    if (document.errors.length > 0) throw document.errors[0];
    const manifest = document.toJS();
    return manifest === null ? [] : [manifest as Manifest];
  });
}

/**
 * The ready-made manifests for users who have kubectl but not Helm. To renew them, write the output of
 * `helm template quorate deploy/helm/quorate --namespace default` to the file, with a `--set` for each of these values.
 */
const plainManifests = inRepository('deploy/kubernetes/quorate.yaml');
export const plainValues = ['tls.mode=certManager', 'backup.bindClaim=false'];

export function readPlainManifests(): Manifest[] {
  return parseManifests(readFileSync(plainManifests, 'utf8'));
}

/** Finds Helm in PATH, or after `GOBIN=~/.cache/quorate/helm go install helm.sh/helm/v4/cmd/helm@v4.3.2`. */
export function findHelm(): string | undefined {
  const cache = join(process.env.XDG_CACHE_HOME ?? join(homedir(), '.cache'), 'quorate/helm');
  return [...(process.env.PATH ?? '').split(delimiter), cache]
    .map((folder) => join(folder, 'helm'))
    .find((path) => existsSync(path));
}

/** Renders the chart for a release in the namespace default. `options` are more arguments for Helm. */
export function render(
  helm: string,
  values: readonly string[],
  options: readonly string[] = [],
  release = 'quorate',
): string {
  const settings = values.flatMap((value) => ['--set', value]);
  const args = [
    'template',
    release,
    inRepository('deploy/helm/quorate'),
    '--namespace',
    'default',
    ...settings,
    ...options,
  ];
  return execFileSync(helm, args, { encoding: 'utf8', stdio: ['ignore', 'pipe', 'pipe'] });
}

/**
 * The problems that Kubernetes would report for a manifest: wrong types, missing fields and unknown fields. `undefined`
 * for kinds that are not built into Kubernetes.
 */
export async function problemsOf(manifest: Manifest): Promise<string[] | undefined> {
  if (/\.(io|com)\//.test(manifest.apiVersion) && !manifest.apiVersion.includes('.k8s.io/')) return undefined;
  // The module name is split, so that Vite does not try to resolve it.
  const { [manifest.kind]: Model } = await import(
    /* @vite-ignore */ `kubernetes-models/${manifest.apiVersion}/${manifest.kind}`
  );
  const unread = new Set<string>();
  try {
    new Model(watched(manifest, manifest.kind, unread)).validate();
  } catch (error) {
    return [`${manifest.kind} ${manifest.metadata.name}: ${(error as Error).message}`];
  }
  return [...unread].map((path) => `${path} is not a field that Kubernetes knows`);
}

/**
 * Returns a copy that records which fields are never read. The checks read every field they know, so the rest are
 * unknown.
 */
function watched(value: unknown, path: string, unread: Set<string>): unknown {
  if (typeof value !== 'object' || value === null) return value;
  const copy = Array.isArray(value)
    ? value.map((item, at) => watched(item, `${path}[${at}]`, unread))
    : Object.fromEntries(Object.entries(value).map(([key, item]) => [key, watched(item, `${path}.${key}`, unread)]));
  if (!Array.isArray(value)) for (const key of Object.keys(value)) unread.add(`${path}.${key}`);
  return new Proxy(copy, {
    get(target, key, receiver) {
      unread.delete(`${path}.${String(key)}`);
      return Reflect.get(target, key, receiver);
    },
  });
}
