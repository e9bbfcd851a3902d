import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { type EtcdClient, isEtcdError } from '@quorate/client';
import { NodeDisk } from '@quorate/node-ports';
import { freeBytesNowIn } from '@quorate/node-ports/process';
import { saveDatabaseSnapshot } from '@quorate/snapshot/files';
import { type IndexedFile, openUsageFile } from './open-usage-file.ts';

/**
 * Reads a temporary snapshot. Resolves with the reason instead if the user gets none, if it would fill more than half
 * of the free space, or if it has other keys than the client sees.
 */
export async function inSnapshot<Result extends object>(
  { kv, maintenance }: EtcdClient,
  signal: AbortSignal,
  read: (file: IndexedFile) => Result,
): Promise<Result | string> {
  const { dbSize = 0 } = (await maintenance.status({ signal }).catch(() => undefined)) ?? {};
  let folder: string;
  try {
    if (freeBytesNowIn(tmpdir()) < 2 * dbSize)
      return `${tmpdir()} has no room for twice its size. Set TMPDIR to another folder`;
    folder = mkdtempSync(`${tmpdir()}/quoratectl-usage-`);
  } catch {
    return `${tmpdir()} cannot be written. Set TMPDIR to another folder`;
  }
  const remove = () => rmSync(folder, { recursive: true, force: true });
  process.once('exit', remove);
  async function* blobs(): AsyncGenerator<Uint8Array> {
    for await (const { bytes } of maintenance.snapshot({ signal, allowStale: true })) yield bytes;
  }
  try {
    const { revision } = await kv.range(Uint8Array.of(0), { countOnly: true, signal });
    await saveDatabaseSnapshot(new NodeDisk(), `${folder}/db`, blobs());
    await using file = await openUsageFile(`${folder}/db`);
    if (file.revision < revision) return 'the member that sent one is behind. Name only the leader in --endpoints';
    // A proxy with a namespace shows other keys than the snapshot has.
    const first = file.firstKey();
    if (first === undefined) return 'all its keys are deleted, so it cannot be matched with this endpoint';
    const { kvs } = await kv.range(first.key, { revision: file.revision, keysOnly: true, signal });
    return kvs[0]?.modRevision === first.modRevision
      ? read(file)
      : 'this endpoint shows other keys, as a proxy with a namespace does';
  } catch (error) {
    if (isEtcdError(error) && error.code === 'permission-denied') return 'only a user with the role root can take one';
    if (isEtcdError(error) && !signal.aborted) return `that has failed: ${error.message}`;
    throw error;
  } finally {
    process.off('exit', remove);
    remove();
  }
}
