import { type EtcdClient, isEtcdError } from '@quorate/client';
import type { KeyValue } from '@quorate/protocol';

/** The latest versions of a key, oldest first. */
export interface Versions {
  readonly versions: readonly KeyValue[];
  /** Whether the cluster knows of no earlier change. */
  readonly isComplete: boolean;
}

/**
 * Reads up to `limit` versions of a key backwards, each at the revision before the next. Unlike a watch, that costs
 * etcd nothing, however large it is. It ends where the key was created, because no read tells when it was deleted
 * before.
 */
export async function versionsSinceCreation(
  client: EtcdClient,
  key: string,
  limit: number,
  signal: AbortSignal,
): Promise<Versions> {
  const versions: KeyValue[] = [];
  const result = (isComplete: boolean) => ({ versions: versions.reverse(), isComplete });
  try {
    for (let revision = 0; versions.length < limit;) {
      const found = await client.kv.get(key, { revision, signal });
      // The store is empty at revision 1.
      if (found === undefined) return result(revision === 1);
      versions.push(found);
      revision = found.modRevision - 1;
    }
    return result(false);
  } catch (error) {
    if (!isEtcdError(error) || error.code !== 'compacted') throw error;
    return result(true);
  }
}
