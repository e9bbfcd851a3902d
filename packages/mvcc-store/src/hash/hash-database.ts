import { crc32c } from '@quorate/crc32c';
import type { Pace } from '@quorate/scheduler';
import { Backend } from '../backend/backend.ts';
import type { StoreState } from '../state/store-state.ts';

/** The hash of the whole database, and the store's revision at the time. */
export interface DatabaseHash {
  readonly hash: number;
  readonly revision: number;
}

/** Keys in the `meta` bucket that may differ between members with the same data. */
const ignoredMetaKeys = new Set(['consistent_index', 'term', 'storageVersion']);

/**
 * CRC-32C of the whole database: all buckets in the order of their names, each with its name, keys and values. This is
 * what etcd's Hash call returns, which exists for tests.
 */
export async function hashDatabase(state: StoreState, pace: Pace): Promise<DatabaseHash> {
  await pace.pause();
  return Backend.atCommit(
    () => state.backend,
    () => hashNow(state, pace),
  );
}

async function hashNow({ backend, revision }: StoreState, pace: Pace): Promise<DatabaseHash> {
  using transaction = await backend.beginRead();
  let hash = 0;
  for (const name of transaction.bucketNames()) {
    const isMeta = Buffer.from(name).toString() === 'meta';
    hash = crc32c(name, hash);
    for await (const leaves of transaction.scan(name)) {
      for (const leaf of leaves) {
        for (let index = 0; index < leaf.count; index++) {
          const key = leaf.key(index);
          if (isMeta && ignoredMetaKeys.has(Buffer.from(key).toString())) continue;
          hash = crc32c(leaf.value(index), crc32c(key, hash));
        }
        if (pace.isOver) await pace.pause();
      }
    }
  }
  return { hash, revision };
}
