import type { Disk } from '@quorate/ports';
import { readFile, writeDurably } from '../database/files.ts';

/**
 * Says that a data directory was restored and has not been started yet. It is a file of its own, because an additional
 * key would change the hash of the database and travel with its snapshots.
 */
export interface RestoreMarker {
  /** The database's last commit. It has another one once any server, such as etcd, has run on it. */
  readonly transactionId: number;
  readonly fingerprint: string;
  /** Where the restore wrote the log. */
  readonly walDirectory: string;
  /** Set if it ran with `--if-missing`: because the directory was empty, and not because somebody decided so. */
  readonly isUnattended?: true;
}

const pathIn = (memberDirectory: string) => `${memberDirectory}/restored`;

export function writeRestoreMarker(disk: Disk, memberDirectory: string, marker: RestoreMarker): Promise<void> {
  return writeDurably(disk, memberDirectory, pathIn(memberDirectory), Buffer.from(`${JSON.stringify(marker)}\n`));
}

/** The marker, if there is one that can be parsed. It stays in place. */
export async function readRestoreMarker(disk: Disk, memberDirectory: string): Promise<RestoreMarker | undefined> {
  const path = pathIn(memberDirectory);
  return (await disk.kind(path)) === 'file' ? parsed(await readFile(disk, path)) : undefined;
}

/**
 * Lets `check` look at the marker, if there is one, and removes the marker durably unless `check` rejects. A marker
 * that cannot be parsed says nothing, and is removed too.
 */
export async function consumeRestoreMarker(
  disk: Disk,
  memberDirectory: string,
  check: (marker: RestoreMarker) => Promise<void>,
): Promise<void> {
  const path = pathIn(memberDirectory);
  if ((await disk.kind(path)) !== 'file') return;
  const marker = parsed(await readFile(disk, path));
  if (marker) await check(marker);
  await disk.remove(path);
  await disk.syncDirectory(memberDirectory);
}

function parsed(content: Uint8Array): RestoreMarker | undefined {
  try {
    return JSON.parse(new TextDecoder().decode(content));
  } catch {
    return undefined;
  }
}
