import { adviceOf } from '@quorate/diagnosis/conditions';
import type { BootOptions } from '../boot-options.ts';
import type { DataLayout } from '../data-layout.ts';
import type { RecoveryState } from '../recovery-state.ts';

/** Renames the database, if there is one, to the first free name of `db.damaged*`. Resolves with that path. */
export async function setDatabaseAside(disk: BootOptions['disk'], layout: DataLayout): Promise<string> {
  const names = await disk.list(layout.snapDirectory);
  let aside = 'db.damaged';
  for (let number = 2; names.includes(aside); number++) aside = `db.damaged-${number}`;
  const path = `${layout.snapDirectory}/${aside}`;
  if (names.includes('db')) await disk.rename(layout.databasePath, path);
  await disk.syncDirectory(layout.snapDirectory);
  return path;
}

/**
 * Call it before a leader's snapshot is noted as a copy and put in place. A disputed database may have the only right
 * keys. Refusing the snapshot would keep them too, but a member that lags can neither be compared nor help a quorum.
 */
export async function keepIfDisputed(
  { disk, logger }: Pick<BootOptions, 'disk' | 'logger'>,
  layout: DataLayout,
  { notes: { disputed, copy } }: Pick<RecoveryState, 'notes'>,
): Promise<void> {
  if (!disputed) return;
  const names = await disk.list(layout.snapDirectory);
  const isKept = names.some((name) => name.startsWith('db.damaged'));
  // A dispute with an absent member outlasts any number of snapshots, which must not fill the disk.
  if (names.includes('db') ? isKept && copy : !isKept) return;
  // Without a database, a crash came between its renaming and this line.
  const file = names.includes('db') ? await setDatabaseAside(disk, layout) : `${layout.snapDirectory}/db.damaged*`;
  logger.error('a snapshot replaces a database that may have the only right keys', {
    'differs-from': Object.keys(disputed),
    'what-to-do': adviceOf({ key: 'members-differ/kept', file }),
  });
}
