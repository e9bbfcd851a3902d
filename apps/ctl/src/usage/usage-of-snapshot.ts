import { mkdtempSync, rmSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { type EtcdClient, isEtcdError, prefix } from '@quorate/client';
import { freeBytesNowIn } from '@quorate/node-ports';
import type { UsageRequest, UsageResponse } from '@quorate/protocol';
import { openUsageFile } from './open-usage-file.ts';

/**
 * Counts in a temporary snapshot of `sizeBytes`. Resolves with undefined if etcd gives the user none, if it would
 * fill more than half of the free space, or if it has other keys than the client sees.
 */
export async function usageOfSnapshot(
  { kv, maintenance }: EtcdClient,
  request: UsageRequest,
  sizeBytes: number,
  signal: AbortSignal,
): Promise<UsageResponse | undefined> {
  let folder: string;
  try {
    if (freeBytesNowIn(tmpdir()) < 2 * sizeBytes) return undefined;
    folder = mkdtempSync(`${tmpdir()}/quoratectl-usage-`);
  } catch {
    // A container may have no folder that can be written.
    return undefined;
  }
  const remove = () => rmSync(folder, { recursive: true, force: true });
  process.once('exit', remove);
  async function* blobs(): AsyncGenerator<Uint8Array> {
    for await (const { bytes } of maintenance.snapshot({ signal })) yield bytes;
  }
  try {
    await writeFile(`${folder}/db`, blobs());
    await using file = await openUsageFile(`${folder}/db`);
    const usage = file.usage(request);
    // A proxy with a namespace shows other keys than the snapshot has.
    const key = usage.largestKeys[0]?.name;
    const options = { revision: usage.header?.revision, countOnly: true, signal };
    const { count } = await kv.range(key ?? prefix(request.prefix), options);
    return count === (key ? 1 : 0) ? usage : undefined;
  } catch (error) {
    if (isEtcdError(error) && !signal.aborted) return undefined;
    throw error;
  } finally {
    process.off('exit', remove);
    remove();
  }
}
