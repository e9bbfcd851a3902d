import type { Clock } from '@quorate/ports';
import { newestKnown, readOutlines } from '../catalog/catalog.ts';
import type { Reading } from '../object/segment.ts';
import { hostOf } from './rivals.ts';

/**
 * The newest revision that a target has of a member's data; 0 if it has none. A restore changes the cluster's id, so a
 * timeline also counts if its last segment was written by `host`, which names the data directory too.
 */
export async function backedUpRevision(
  reading: Reading,
  { clusterId, host }: { readonly clusterId: string; readonly host?: string | undefined },
  clock: Pick<Clock, 'nextTurn'>,
): Promise<number> {
  let revision = 0;
  for (const catalog of await readOutlines(reading.target, undefined, clock)) {
    const isOwn =
      catalog.timeline.clusterId === clusterId ||
      (host !== undefined && host === (await hostOf(catalog, catalog.changes.at(-1), reading)));
    if (isOwn) revision = Math.max(revision, newestKnown(catalog).end.revision);
  }
  return revision;
}
