import { mkdtempSync, rmSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { type EtcdClient, isEtcdError, type WatchEvent } from '@quorate/client';
import { freeBytesNowIn } from '@quorate/node-ports';
import type { UsageRequest, UsageResponse } from '@quorate/protocol';
import { type IndexedFile, openUsageFile } from './open-usage-file.ts';

/**
 * A larger etcd is read in a snapshot if possible. Its writes wait while it reads its history for a watch, and while it
 * counts the keys beyond a page.
 */
const scannedBytesMax = 64 * 1024 ** 2;

/** Counts in a snapshot. Resolves with undefined where {@link inSnapshot} does. */
export function usageInSnapshot(
  client: EtcdClient,
  request: UsageRequest,
  signal: AbortSignal,
): Promise<UsageResponse | undefined> {
  return inSnapshot(client, signal, (file) => file.usage(request));
}

/** A key's changes in a snapshot, oldest first. Resolves with undefined where {@link inSnapshot} does. */
export async function changesInSnapshot(
  client: EtcdClient,
  key: Uint8Array,
  signal: AbortSignal,
): Promise<readonly WatchEvent[] | undefined> {
  const { revision } = await client.kv.range(key, { countOnly: true, signal });
  return await inSnapshot(client, signal, (file) => (file.revision >= revision ? file.changes(key) : undefined));
}

/**
 * Reads a temporary snapshot. Resolves with undefined if etcd is small or gives the user none, if it would fill more
 * than half of the free space, or if it has other keys than the client sees.
 */
async function inSnapshot<Result>(
  { kv, maintenance }: EtcdClient,
  signal: AbortSignal,
  read: (file: IndexedFile) => Result,
): Promise<Result | undefined> {
  // Some versions of etcd tell their size only to administrators.
  const { dbSize = 0, dbSizeInUse = 0 } = (await maintenance.status({ signal }).catch(() => undefined)) ?? {};
  if (dbSizeInUse <= scannedBytesMax) return undefined;
  let folder: string;
  try {
    if (freeBytesNowIn(tmpdir()) < 2 * dbSize) return undefined;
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
    // A proxy with a namespace shows other keys than the snapshot has.
    const first = file.firstKey();
    if (first === undefined) return undefined;
    const { kvs } = await kv.range(first.key, { revision: file.revision, keysOnly: true, signal });
    return kvs[0]?.modRevision === first.modRevision ? read(file) : undefined;
  } catch (error) {
    if (isEtcdError(error) && !signal.aborted) return undefined;
    throw error;
  } finally {
    process.off('exit', remove);
    remove();
  }
}
