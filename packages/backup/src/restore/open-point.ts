import { Database } from '@quorate/bbolt';
import { Backend, Store } from '@quorate/mvcc-store';
import type { Clock } from '@quorate/ports';
import { Sharing } from '@quorate/scheduler';
import type { Doubts } from './found-point.ts';
import { type ReadingOptions, type RestoreBackupOptions, restorePoint } from './restore-backup.ts';

/** Pages and values that a reader keeps in memory, in bytes each. The operating system caches the file as well. */
const cacheBytes = 2 * 1024 * 1024;
/** What the store's index takes for a key at its peak, besides the key itself, in bytes. */
const indexBytesPerKey = 160;

/** A restored state, to read from. */
export interface OpenPoint extends Doubts {
  readonly store: Store;
  /** The revision that was asked for. */
  readonly revision: number;
  /** The timeline that it comes from. */
  readonly timelineId: string;
  /** The cluster whose backup it is, in hexadecimal. */
  readonly clusterId?: string;
  /** If the folder has been removed, this frees its space in steps, until `isUrgent`. */
  close(isUrgent?: () => boolean): Promise<void>;
}

/**
 * Restores a recovery point into a new folder and opens its keys. The caller removes the folder afterwards. Needs as
 * much space as the database.
 */
export async function openPoint(
  options: Omit<RestoreBackupOptions, 'bumpRevision' | 'markCompacted'> & ReadingOptions & { readonly clock: Clock },
): Promise<OpenPoint> {
  // A reader sees the revisions as they were.
  const point = options.point === undefined ? {} : { point: options.point.replace(/\+\d+\s*$/, '') };
  const restored = await restorePoint({ ...options, ...point, isTemporary: true });
  const { snapDirectory, revision, timeline, keyCount, keyBytes } = restored;
  const { isSuspect = false, isUnconfirmed = false, passedOver = [] } = restored;
  const { disk, clock, sharing = new Sharing({ clock }) } = options;
  options.onMemory?.(2 * cacheBytes + keyCount * indexBytesPerKey + keyBytes);
  const database = await Database.open({ disk, path: `${snapDirectory}/db`, noSync: true, cacheBytes });
  // Failed writes surface when the backend is closed, and nothing depends on them.
  const backend = new Backend({ database, clock, onFailure: () => {} });
  const store = await Store.open({ backend, clock, sharing, valueCacheBytesMax: cacheBytes });
  const doubts = { isSuspect, isUnconfirmed, passedOver };
  const facts = { store, revision, timelineId: timeline.id, clusterId: timeline.clusterId, ...doubts };
  return {
    ...facts,
    async close(isUrgent) {
      await store.close();
      await backend.close();
      await database.discard(clock, isUrgent);
    },
  };
}
