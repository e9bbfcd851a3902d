import { setTimeout as wait } from 'node:timers/promises';
import { readEtcd } from './etcd-files.ts';
import { forceCommit } from './force-commit.ts';
import type { Run } from './run.ts';

/** In milliseconds: how long the member and its database may differ, which is usually 100, and how often to look. */
const differingMsMax = 10_000;
const pollMs = 50;

/** How long the member gets to commit by itself, in milliseconds. */
const commitMsMax = 1_500;

/**
 * Says so if the member does not write the files, although it has their ids: as after a restore into another directory.
 * Rejects if the member or the files cannot be read.
 */
export async function whyStale(run: Run): Promise<string | undefined> {
  const { client, endpoint, databasePath, ended: signal } = run;
  const stored = async () => (await readEtcd({ databasePath, ended: signal }, () => {})).position.revision;
  const served = async () =>
    (await client.maintenance.status({ endpoint, signal, timeoutMs: differingMsMax })).header?.revision ?? 0;
  const atLeast = async (wanted: number, read: () => Promise<number>, waitMs = differingMsMax) => {
    const untilMs = performance.now() + waitMs;
    let revision = await read();
    for (; revision < wanted && performance.now() < untilMs; revision = await read()) await wait(pollMs, 0, { signal });
    return revision;
  };
  // The file is ahead while the member installs a snapshot, and behind until it commits.
  const before = await stored();
  const revision = await atLeast(before, served);
  if ((await atLeast(revision, stored, commitMsMax)) < revision) await forceCommit(run);
  const after = await atLeast(revision, stored);
  if (before <= revision && revision <= after) return undefined;
  return `the member is at revision ${revision}, and ${databasePath} at ${after}: check --data-dir`;
}
