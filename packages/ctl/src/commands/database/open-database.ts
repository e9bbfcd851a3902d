import { setTimeout as wait } from 'node:timers/promises';
import { Database } from '@quorate/bbolt';
import { NodeDisk } from '@quorate/node-ports';
import type { CommandContext } from '../../command-spec.ts';
import { CtlError, exitCode } from '../../ctl-error.ts';

/** Pause between attempts to open a locked file. */
const retryMs = 100;

/** The path of the database in a data directory. */
export function databasePath(dataDirectory: string): string {
  return `${dataDirectory}/member/snap/db`;
}

/**
 * Opens a database that no member is using. If the file is locked, says so and waits for as long as `--timeout` allows.
 *
 * @param whileRunning what to do instead if the member should keep running
 * @throws {CtlError} if the file does not exist, or the user interrupts the wait
 */
export async function openDatabase({ flags, io }: CommandContext, path: string, whileRunning = ''): Promise<Database> {
  const disk = new NodeDisk();
  if ((await disk.kind(path)) === undefined) {
    throw new CtlError(exitCode.error, `stat ${path}: no such file or directory`);
  }
  const timeoutMs = flags.has('timeout') ? flags.milliseconds('timeout') : 0;
  const endMs = timeoutMs === 0 ? Number.POSITIVE_INFINITY : performance.now() + timeoutMs;
  for (let isFirst = true; ; isFirst = false) {
    try {
      return await Database.open({ disk, path });
    } catch (error) {
      if (!isLocked(error) || performance.now() >= endMs) throw error;
      if (isFirst) io.stderr.write(`Waiting for the member that uses ${path} to stop.${whileRunning}\n`);
      await wait(retryMs);
      if (io.interrupted.aborted) throw new CtlError(exitCode.interrupted, `${path} is in use by a running member`);
    }
  }
}

function isLocked(error: unknown): boolean {
  return error instanceof Error && 'code' in error && error.code === 'locked';
}
