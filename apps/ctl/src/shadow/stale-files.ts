import { setTimeout as wait } from 'node:timers/promises';
import { readEtcd } from './etcd-files.ts';
import type { Run } from './run.ts';

/** In milliseconds: how long the member and its database may differ, which is usually 100, and how often to look. */
const differingMsMax = 10_000;
const pollMs = 50;

/**
 * Says so if the member does not write the files, although it has their ids: as after a restore into another directory.
 * Rejects if the member or the files cannot be read.
 */
export async function whyStale({ client, endpoint, databasePath, ended: signal }: Run): Promise<string | undefined> {
  const stored = async () => (await readEtcd({ databasePath, ended: signal }, () => {})).position.revision;
  const served = async () =>
    (await client.maintenance.status({ endpoint, signal, timeoutMs: differingMsMax })).header?.revision ?? 0;
  const untilMs = performance.now() + differingMsMax;
  const atLeast = async (wanted: number, read: () => Promise<number>) => {
    let revision = await read();
    for (; revision < wanted && performance.now() < untilMs; revision = await read()) await wait(pollMs, 0, { signal });
    return revision;
  };
  // The file is ahead while the member installs a snapshot, and behind until it commits.
  const before = await stored();
  const revision = await atLeast(before, served);
  const after = await atLeast(revision, stored);
  if (before <= revision && revision <= after) return undefined;
  return `the member is at revision ${revision}, and ${databasePath} at ${after}: check --data-dir`;
}
