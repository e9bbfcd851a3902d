import { type Clock, type Disk, DiskError, Periodic } from '@quorate/ports';
import type { DataLayout } from '../../boot/data-layout.ts';

/** Time between two polls, in milliseconds. */
const periodMs = 2_000;

/**
 * Notices when the log or the database is deleted under a running member. Writes to files that are open still succeed,
 * so the member would go on acknowledging entries that it loses when it ends.
 */
export function dataFilesWatch(
  clock: Clock,
  disk: Disk,
  layout: DataLayout,
  isReplacing: () => boolean,
  onMissing: (error: Error) => void,
) {
  const advice = 'put it back, or start the member again empty after `quoratectl member replace`';
  const periodic = new Periodic(clock);
  const poll = async () => {
    const wasReplacing = isReplacing();
    const path = await missingPath(disk, layout);
    if (path === undefined || periodic.isStopped) return;
    // A disputed database is set aside a moment before a snapshot takes its name.
    if (path === layout.databasePath && (wasReplacing || isReplacing())) return;
    periodic.stop();
    onMissing(new Error(`${path} was deleted or moved while the member was running; ${advice}`));
  };
  return { start: () => periodic.every(periodMs, poll), stop: () => periodic.stop() };
}

async function missingPath(disk: Disk, { walDirectory, databasePath }: DataLayout): Promise<string | undefined> {
  try {
    if (!(await disk.list(walDirectory)).some((name) => name.endsWith('.wal'))) return `the log in ${walDirectory}`;
    return (await disk.kind(databasePath)) === undefined ? databasePath : undefined;
  } catch (error) {
    // Other errors, such as too many open files, say nothing about the files.
    return error instanceof DiskError && error.code === 'not-found' ? walDirectory : undefined;
  }
}
