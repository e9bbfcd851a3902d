import { type Disk, parentOf } from '@quorate/ports';
import type { DataLayout } from '../data-layout.ts';

/** Renames the log and the database, and returns the new paths. The log goes first: without it, nothing starts. */
export async function setAside(disk: Disk, { memberDirectory, walDirectory }: DataLayout): Promise<string[]> {
  const paths: string[] = [];
  const isLogApart = walDirectory !== `${memberDirectory}/wal`;
  for (const directory of isLogApart ? [walDirectory, memberDirectory] : [memberDirectory]) {
    if (!(await disk.kind(directory))) continue;
    let number = 1;
    while (await disk.kind(`${directory}.damaged-${number}`)) number++;
    await disk.rename(directory, `${directory}.damaged-${number}`);
    await disk.syncDirectory(parentOf(directory));
    paths.push(`${directory}.damaged-${number}`);
  }
  return paths;
}
