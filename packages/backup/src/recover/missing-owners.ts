import { metadataOf, type Owner } from '@quorate/kubernetes-objects';
import type { GuardedPut, RunningCluster } from './running-cluster.ts';

/**
 * Says which owners of Kubernetes objects exist neither in the cluster nor among the objects to recover. Kubernetes'
 * garbage collector would delete the objects again.
 */
export async function missingOwners(
  objects: readonly GuardedPut[],
  cluster: Pick<RunningCluster, 'get'>,
): Promise<readonly string[]> {
  const recovered = new Set(objects.map(({ value }) => metadataOf(value)?.uid));
  const wanted = new Map<string, { readonly owner: Owner; readonly key: string }>();
  for (const { key, value } of objects) {
    for (const owner of metadataOf(value)?.owners ?? []) {
      if (!recovered.has(owner.uid)) wanted.set(owner.uid, { owner, key: Buffer.from(key).toString() });
    }
  }
  const lines: string[] = [];
  for (const { owner, key } of wanted.values()) {
    const what = `${owner.kind} ${owner.name}`;
    try {
      if (await exists(cluster, owner, key)) continue;
    } catch (error) {
      if (!String(error).includes('permission denied')) throw error;
      lines.push(`${key} belongs to ${what}, which you may not read. Without it, Kubernetes will delete the key again`);
      continue;
    }
    lines.push(`${key} belongs to ${what}, which does not exist, so Kubernetes will delete it again`);
  }
  return lines;
}

async function exists(cluster: Pick<RunningCluster, 'get'>, owner: Owner, ownedKey: string): Promise<boolean> {
  for (const key of possibleKeys(owner, ownedKey)) {
    const found = await cluster.get(Buffer.from(key));
    if (found !== undefined && metadataOf(found.value)?.uid === owner.uid) return true;
  }
  return false;
}

/** Where an owner may be stored: kinds in the plural, custom ones below their group, with or without a namespace. */
function possibleKeys({ apiVersion, kind, name }: Owner, ownedKey: string): readonly string[] {
  const [, root = '', namespace = ''] = /^(\/[^/]+\/).*?([^/]+)\/[^/]+$/.exec(ownedKey) ?? [];
  const singular = kind.toLowerCase();
  const plurals = [`${singular}s`, `${singular}es`, singular.replace(/y$/, 'ies'), singular];
  // The API server still calls nodes by their first name.
  if (singular === 'node') plurals.unshift('minions');
  const group = apiVersion.includes('/') ? `${apiVersion.split('/')[0]}/` : '';
  return plurals.flatMap((plural) =>
    ['', group].flatMap((below) => [
      `${root}${below}${plural}/${namespace}/${name}`,
      `${root}${below}${plural}/${name}`,
    ]),
  );
}
