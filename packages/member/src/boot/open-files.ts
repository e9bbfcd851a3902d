import { type Disk, makeDurableDirectory, mark, parentOf } from '@quorate/ports';
import { findReceivedDatabase, purgeReceivedDatabases } from '@quorate/snapshot/files';
import { lockLog } from '@quorate/wal/segments';
import { createLog, isUnused, type MemberDirectory, type MemberFiles, openLog } from './boot-log.ts';
import type { BootOptions } from './boot-options.ts';
import type { DataLayout } from './data-layout.ts';
import { requireLogOfRestore } from './matching-files.ts';
import { keepIfDisputed } from './repair/set-database-aside.ts';

/** Opens the log of a member that has run before, or creates one, and completes what a crash has interrupted. */
export async function openFiles(options: BootOptions, directory: MemberDirectory, isRestart: boolean) {
  const { disk } = options;
  const { layout, recovery } = directory;
  mark('a member starts');
  options.joiner.onOpening?.(options.bootstrap);
  await makeDurableDirectory(disk, layout.snapDirectory);
  await makeDurableDirectory(disk, parentOf(layout.walDirectory));
  await removeLeftovers(disk, layout, isRestart);
  // It may have come back with an old copy.
  if (await disk.kind(layout.upToDatePath)) {
    await disk.remove(layout.upToDatePath);
    options.logger.warn('removed a file that counts only if it is created while the member runs', {
      path: layout.upToDatePath,
    });
  }
  const log = await (isRestart ? openLog(options, directory) : createLog(options, layout.walDirectory));
  try {
    await recovery.load(log);
    if (!isRestart) {
      await recovery.beginAgain();
      // It must not meet the log of another cluster.
      if (await disk.kind(layout.fetchedPath)) await disk.remove(layout.fetchedPath);
    }
    if (isUnused(log) && !recovery.log.isNew) await recovery.changeLog({ kind: 'found-unused' });
    await requireLogOfRestore(disk, layout, log);
    const files: MemberFiles = { layout, log, recovery, isRestart };
    await placeReceivedDatabase(options, files);
    return files;
  } catch (error) {
    await log.wal.close();
    throw error;
  }
}

/**
 * A crash may leave behind incomplete files from a defragmentation or a transfer. They go before the log is opened,
 * because they may have filled the disk. Only the locks tell them from the files of a running member.
 */
async function removeLeftovers(disk: Disk, layout: DataLayout, hasLog: boolean): Promise<void> {
  // etcd does not take our lock on the log, and opening the log of a running etcd would cut off what it appends.
  if ((await disk.kind(layout.databasePath)) === 'file') {
    const file = await disk.open(layout.databasePath, 'read');
    await file.lock().finally(() => file.close());
  }
  const names = (await disk.list(layout.snapDirectory)).filter((name) => /^(db\.)?tmp/.test(name));
  const lock = hasLog && names.length > 0 ? await lockLog(disk, layout.walDirectory) : undefined;
  try {
    for (const name of names) await disk.remove(`${layout.snapDirectory}/${name}`);
  } finally {
    await lock?.close();
  }
}

/**
 * Completes the installation of a leader's snapshot after a crash: the snapshot is recorded in the log, but its
 * database has not been moved into place.
 */
async function placeReceivedDatabase({ disk, logger }: BootOptions, { layout, log, recovery }: MemberFiles) {
  const { index } = log.snapshot;
  const received = index > 0 ? await findReceivedDatabase(disk, layout.snapDirectory, index) : undefined;
  if (received) {
    mark('a start completes the installation of a snapshot');
    if (await disk.kind(layout.fetchedPath)) await disk.remove(layout.fetchedPath);
    await keepIfDisputed({ disk, logger }, layout, recovery);
    await recovery.noteCopy();
    await disk.rename(received, layout.databasePath);
    await disk.syncDirectory(layout.snapDirectory);
    logger.info('Recovering from snapshot backend', { 'snapshot-index': index });
  }
  await purgeReceivedDatabases(disk, layout.snapDirectory, Number.MAX_SAFE_INTEGER);
}
