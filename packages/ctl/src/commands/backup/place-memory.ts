import { createHash } from 'node:crypto';
import { accessSync, constants, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import type { BackupWriterOptions } from '@quorate/backup';
import { NodeDisk } from '@quorate/node-ports';

type PlaceMemory = NonNullable<BackupWriterOptions['memory']>;

/**
 * Where `backup run` remembers that a place has had a cluster's backups: a file for both, in the user's folder for such
 * state. Throws if nothing can be stored there.
 */
export function placeMemory(
  { XDG_STATE_HOME, HOME, USERPROFILE }: Readonly<Record<string, string | undefined>>,
  clusterId: string,
  url: string,
): PlaceMemory {
  const home = HOME || USERPROFILE;
  const state = XDG_STATE_HOME || (home && join(home, '.local', 'state'));
  if (!state) throw new Error('neither XDG_STATE_HOME nor HOME is set');
  const folder = join(state, 'quorate', 'backup-places');
  mkdirSync(folder, { recursive: true, mode: 0o700 });
  accessSync(folder, constants.W_OK);
  const name = createHash('sha256').update(`${clusterId} ${url}`).digest('hex').slice(0, 32);
  return { disk: new NodeDisk(), path: `${folder}/${name}` };
}
