import { hostname } from 'node:os';
import { resolve } from 'node:path';
import { openTarget } from '@quorate/backup';
import { readKeyFile } from '@quorate/backup/catalog';
import type { BackupStorage } from '@quorate/member';
import { NodeDisk } from '@quorate/node-ports';
import type { BackupSettings } from '../config/server-config.ts';
import type { RootLogger } from '../logging/root-logger.ts';
import { reportNewFolder } from './report-new-folder.ts';
import { spaceCheck } from './require-space.ts';

/** Rejects if the target or the key is not usable as written. Whether the target responds is found out later. */
export async function openBackupStorage(
  { to, keyFile }: BackupSettings,
  dataDir: string,
  log: RootLogger,
): Promise<BackupStorage> {
  const target = await openTarget(to, { disk: new NodeDisk(), loadS3: () => import('@quorate/backup-s3') });
  // Not awaited: a mount that does not respond must not keep the member from starting. The target asks first, so
  // that such a mount holds only its one thread.
  const report = () => reportNewFolder(to, dataDir, log.named('backup/report-new-folder.ts')).catch(() => undefined);
  if (target.mayBeUnmounted) void target.has('').then(report, report);
  const key = await readKeyFile('--backup-key-file', keyFile);
  // A clone has the member's name and id.
  return { target, key, host: `${hostname()}:${resolve(dataDir)}`, requireSpace: spaceCheck(dataDir) };
}
