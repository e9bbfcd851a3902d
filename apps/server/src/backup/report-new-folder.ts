import { stat } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';
import type { Logger } from '@quorate/ports';

/** Warns if the folder is missing, or shares the disk of the data: the disk meant for it may not be mounted. */
export async function reportNewFolder(place: string, dataDir: string, logger: Pick<Logger, 'warn'>): Promise<void> {
  if (!place.startsWith('/') && !place.startsWith('file:')) return;
  const folder = place.startsWith('/') ? place : fileURLToPath(place);
  const found = await stat(folder).catch(() => undefined);
  if (found === undefined) {
    logger.warn('the folder for backups does not exist, so it is created unless it has had backups', {
      folder,
      'what-to-do': 'if it belongs to another disk, stop the member, delete any new folder and mount the disk',
    });
  } else if (found.dev === (await stat(dataDir)).dev) {
    logger.warn('the folder for backups is on the same disk as the data, so both may be lost at once', {
      folder,
      'what-to-do': 'if it belongs to another disk, mount that; otherwise choose a folder on one with --backup-to',
    });
  }
}
