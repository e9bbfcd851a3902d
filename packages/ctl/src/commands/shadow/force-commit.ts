import type { Run } from './run.ts';

/** Time for the commit, in milliseconds. */
const firstByteMsMax = 10_000;

/**
 * Has etcd write what it has applied to its database, which `--backend-batch-interval` can put off for any time. It
 * does so before the first byte of a snapshot. Unlike a write, that adds nothing to its log.
 */
export async function forceCommit({ client, endpoint, ended }: Run): Promise<void> {
  const signal = AbortSignal.any([ended, AbortSignal.timeout(firstByteMsMax)]);
  for await (const _ of client.maintenance.snapshot({ endpoint, signal, allowStale: true })) break;
}
