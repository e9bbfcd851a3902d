import { stat } from 'node:fs/promises';
import { dirname, resolve } from 'node:path';
import { NodeDisk } from '@quorate/node-ports';
import { hasWal } from '@quorate/wal';
import { requireFiles, requireWritable } from './check-directories.ts';
import type { Rehearsal } from './rehearsal.ts';

/** Rejects unless the running member can create snapshots and segments. */
export async function requireRunningDirectories({ files, running }: Rehearsal): Promise<void> {
  if (!running || running.isInMemory) return;
  const { dataDir, walDir } = running.config;
  for (const path of [`${dataDir}/member/snap`, walDir]) await files.at(path, () => requireWritable(path));
}

/** Rejects unless a start could open the log and the database, or create them. A running member must find its own. */
export async function requireData({ config: { dataDir, walDir }, files, running }: Rehearsal): Promise<void> {
  if (running?.isInMemory) return;
  const [memberDir, snapDir] = [`${dataDir}/member`, `${dataDir}/member/snap`];
  if (running || (await files.at(walDir, () => hasWal(new NodeDisk(), walDir).catch(() => false)))) {
    await files.at(walDir, () => requireFiles(walDir, '.wal'));
    // Without its database, a member may repair itself.
    await files.at(snapDir, async (found) => (running || 'dev' in found) && requireFiles(snapDir, 'db', !running));
  }
  for (const path of running ? [memberDir] : [memberDir, snapDir, walDir])
    await files.at(path, async () => {
      const nearest = await nearestExisting(resolve(path));
      if (nearest.isDirectory) await requireWritable(nearest.path);
    });
}

/** Rejects if a file stands where a directory for the data belongs. */
export async function requireNoFileInTheWay({ config, files, running }: Rehearsal): Promise<void> {
  for (const directory of running?.isInMemory ? [] : [config.dataDir, config.walDir]) {
    const { path, isDirectory } = await files.at(directory, () => nearestExisting(resolve(directory)));
    if (!isDirectory) throw new Error(`${path} is not a directory: check --data-dir and --wal-dir`);
  }
}

/** A start creates the directories that are missing below it. */
async function nearestExisting(path: string): Promise<{ path: string; isDirectory: boolean }> {
  const found = await stat(path).catch(() => undefined);
  if (found === undefined && dirname(path) !== path) return nearestExisting(dirname(path));
  return { path, isDirectory: found?.isDirectory() ?? true };
}
