import { type Disk, parentOf } from '@quorate/ports';
import { writeDurably } from '../database/files.ts';
import type { MemberDirectories } from './restore-options.ts';

/**
 * It exists while a restore exchanges the directories of a member. A crash may leave the member without any, and it
 * would then found an empty cluster. So no member starts beside this file.
 */
export function unfinishedRestorePath(dataDirectory: string): string {
  return `${dataDirectory}/restore-unfinished`;
}

/** The directories that are exchanged. The data directory itself stays, because it may be a mount point. */
export function rootsOf({ memberDirectory, walDirectory }: MemberDirectories): string[] {
  return walDirectory.startsWith(`${memberDirectory}/`) ? [memberDirectory] : [walDirectory, memberDirectory];
}

/** Where the new files are written, beside the old ones. */
export function stagingOf(directories: MemberDirectories): MemberDirectories {
  const roots = rootsOf(directories);
  const staged = (path: string) => {
    const root = roots.find((each) => `${path}/`.startsWith(`${each}/`)) ?? path;
    return `${root}.restoring${path.slice(root.length)}`;
  };
  const { dataDirectory, memberDirectory, snapDirectory, walDirectory } = directories;
  return {
    dataDirectory,
    memberDirectory: staged(memberDirectory),
    snapDirectory: staged(snapDirectory),
    walDirectory: staged(walDirectory),
  };
}

/** Gives the new files the owner and modes of the old ones, or else the owner of the directory above. */
export async function keepAccess(disk: Disk, written: MemberDirectories, old: MemberDirectories): Promise<void> {
  const existing = async (path: string) => ((await disk.kind(path)) === undefined ? undefined : path);
  const isReplacing = written.memberDirectory !== old.memberDirectory;
  const oldFile = isReplacing ? await existing(`${old.snapDirectory}/db`) : undefined;
  const oldDirectory = isReplacing ? await existing(old.memberDirectory) : undefined;
  const give = async (path: string): Promise<void> => {
    const isDirectory = (await disk.kind(path)) === 'directory';
    // The inner ones go first, so that their new owner cannot exchange them meanwhile.
    if (isDirectory) for (const name of await disk.list(path)) await give(`${path}/${name}`);
    const ownerOf = oldDirectory ?? old.dataDirectory;
    await disk.copyAccess?.(path, { ownerOf, modeOf: isDirectory ? oldDirectory : oldFile });
  };
  if (disk.copyAccess) for (const root of rootsOf(written)) await give(root);
}

/** Puts the staged directories in place. Resolves with the paths to which the old ones were moved. */
export async function replaceFiles(disk: Disk, directories: MemberDirectories): Promise<string[]> {
  const { dataDirectory } = directories;
  const roots = rootsOf(directories);
  const guard = unfinishedRestorePath(dataDirectory);
  const wasUnfinished = (await disk.kind(guard)) !== undefined;
  const asideOf = (root: string, number: number) => `${root}.before-restore-${number}`;
  const isTaken = async (number: number) =>
    (await Promise.all(roots.map((root) => disk.kind(asideOf(root, number))))).some(Boolean);
  let number = 1;
  while (await isTaken(number)) number++;
  const setAside: string[] = [];
  let isChanged = wasUnfinished;
  const rename = async (from: string, to: string) => {
    await disk.rename(from, to);
    isChanged = true;
    await disk.syncDirectory(parentOf(to));
  };
  try {
    await writeDurably(disk, dataDirectory, guard, Buffer.from('A restore was interrupted. Run it again.\n'));
    for (const root of roots) {
      if ((await disk.kind(root)) !== undefined) {
        await rename(root, asideOf(root, number));
        setAside.unshift(asideOf(root, number));
      }
      await rename(`${root}.restoring`, root);
    }
  } catch (error) {
    if (!isChanged) await disk.remove(guard).catch(() => {});
    throw error;
  }
  await disk.remove(guard);
  await disk.syncDirectory(dataDirectory);
  return setAside;
}
