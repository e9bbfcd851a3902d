import { Database } from '@quorate/bbolt';
import { Backend, Store } from '@quorate/mvcc-store';
import type { Clock } from '@quorate/ports';
import type { UntimedChanges } from './moment.ts';
import { type RestoreBackupOptions, restoreBackup } from './restore-backup.ts';

/** A restored state, to read from. */
export interface OpenMoment {
  readonly store: Store;
  /** The revision that was asked for. */
  readonly revision: number;
  /** The history that it comes from. */
  readonly historyId: string;
  /** Changes that are left out, although some may be from before the time that was asked for. */
  readonly untimed?: UntimedChanges | undefined;
  close(): Promise<void>;
}

/**
 * Restores a moment into a new folder and opens its keys. The caller removes the folder afterwards. Needs as much space
 * as the database.
 */
export async function openMoment(
  options: Omit<RestoreBackupOptions, 'bumpRevision' | 'markCompacted'> & { readonly clock: Clock },
): Promise<OpenMoment> {
  const { snapDirectory, revision, history, untimed } = await restoreBackup(options);
  const { disk, clock } = options;
  const database = await Database.open({ disk, path: `${snapDirectory}/db`, noSync: true });
  // Failed writes surface when the backend is closed, and nothing depends on them.
  const backend = new Backend({ database, clock, onFailure: () => {} });
  const store = await Store.open({ backend, clock });
  return {
    store,
    revision,
    historyId: history.id,
    untimed,
    async close() {
      await store.close();
      await backend.close();
      await database.close();
    },
  };
}
