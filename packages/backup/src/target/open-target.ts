import { fileURLToPath, pathToFileURL } from 'node:url';
import type { Disk } from '@quorate/ports';
import { BackupError } from '../backup-error.ts';
import type { BackupTarget } from './backup-target.ts';
import { FolderTarget } from './folder-target.ts';

/** How to reach the targets that this package does not know. */
export interface TargetOpeners {
  readonly disk: Disk;
  /** Loads `@quorate/backup-s3`. */
  readonly loadS3: () => Promise<{ openS3Target(url: string): BackupTarget }>;
}

/** Opens `/folder`, `file:///folder` or `s3://bucket/prefix`. Rejects with BackupError `invalid-option`. */
export async function openTarget(location: string, { disk, loadS3 }: TargetOpeners): Promise<BackupTarget> {
  const url = location.startsWith('/') ? pathToFileURL(location).href : location;
  const { protocol, host } = URL.parse(url) ?? {};
  if (protocol === 'file:' && host === '') return new FolderTarget(disk, fileURLToPath(url).replace(/(?<=.)\/+$/, ''));
  if (!/^\s*s3:/i.test(url)) {
    // What comes before an `@` or after a `?` may be a secret.
    const shown = location.replace(/^(\w+:\/\/)?.*@/s, '$1…@').replace(/\?.*/s, '?…');
    throw new BackupError(
      'invalid-option',
      `backups go to /folder or s3://bucket/prefix, not to ${shown}; name a folder by its absolute path`,
    );
  }
  const { openS3Target } = await loadS3().catch((cause) => {
    const { code = '' } = cause as NodeJS.ErrnoException;
    if (!code.endsWith('MODULE_NOT_FOUND')) throw cause;
    const message = 'backups to S3 need the package @quorate/backup-s3: install it beside this one';
    throw new BackupError('unsupported', message, { cause });
  });
  return openS3Target(url);
}
