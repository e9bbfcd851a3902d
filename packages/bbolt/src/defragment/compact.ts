import type { Clock, Disk } from '@quorate/ports';
import { Turns } from '@quorate/scheduler';
import type { DefragmentResult } from '../api/options.ts';
import { directoryOf } from '../storage/create-file.ts';
import { openStore } from '../storage/open-store.ts';
import { Reader } from '../transaction/reader.ts';
import { CatchUp } from './catch-up.ts';
import { Target } from './target.ts';

export interface CompactOptions {
  readonly disk: Disk;
  readonly clock: Clock;
  /** The database to copy. It must not be open anywhere, and is not changed. */
  readonly from: string;
  /** Path of the copy. An existing file is replaced. */
  readonly to: string;
  readonly onProgress?: (copiedBytes: number, totalBytes: number) => void;
}

/**
 * Copies a database that is not in use to a file without free pages, as `bbolt compact` does. Resolves when the copy is
 * durable. Rejects with the same errors as `Database.open`, and then removes an incomplete copy.
 */
export async function compact(options: CompactOptions): Promise<DefragmentResult> {
  const { disk, from, to } = options;
  const { store } = await openStore({ disk, path: from, readOnly: true });
  try {
    const total = store.latest.highWater * store.pageSize;
    const target = await Target.inFile(disk, to, store.pageSize);
    const catchUp = new CatchUp(target, { onProgress: (bytes) => options.onProgress?.(bytes, total) });
    try {
      await catchUp.follow(new Reader(store, () => undefined), new Turns(options.clock).pace());
      await target.flushed();
      await target.store.file?.sync();
      await target.store.close();
      await disk.syncDirectory(directoryOf(to));
    } catch (error) {
      catchUp.close();
      await target.discard(disk, to).catch(() => undefined);
      throw error;
    }
    catchUp.close();
    const { latest } = target.store;
    return { sizeBytesBefore: total, sizeBytesAfter: latest.highWater * latest.pageSize };
  } finally {
    await store.close();
  }
}
