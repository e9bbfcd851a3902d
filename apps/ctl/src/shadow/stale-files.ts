import { setTimeout as wait } from 'node:timers/promises';
import { NodeDisk } from '@quorate/node-ports';
import { readEtcd } from './etcd-files.ts';
import type { Run } from './follower.ts';

/** In milliseconds: how long etcd may take to commit its database, which is usually 100, and how often to look. */
const commitMsMax = 10_000;
const pollMs = 50;

/**
 * Says so if the member does not write the files, although it has their ids: as after a restore into another directory.
 * Rejects if the member or the files cannot be read.
 */
export async function whyStale({ client, endpoint, databasePath, ended: signal }: Run): Promise<string | undefined> {
  const stored = async () => (await readEtcd(new NodeDisk(), databasePath, () => {})).position.revision;
  const before = await stored();
  const { revision = 0 } = (await client.maintenance.status({ endpoint, signal, timeoutMs: commitMsMax })).header ?? {};
  const untilMs = performance.now() + commitMsMax;
  let after = before;
  for (; after < revision && performance.now() < untilMs; after = await stored()) await wait(pollMs, 0, { signal });
  if (before <= revision && revision <= after) return undefined;
  return `the member is at revision ${revision}, and ${databasePath} at ${after}: check --data-dir`;
}
