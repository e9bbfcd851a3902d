import { type Disk, parentOf } from '@quorate/ports';
import type { DataLayout } from '../data-layout.ts';
import { type RecoveryOptions, RecoveryState } from '../recovery-state.ts';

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

/**
 * How often a member has had itself replaced here, as far as the files are still there. Its note of that request is set
 * aside with them. The files of a member that an operator has removed or replaced have none.
 */
export async function countSelfReplacements(options: RecoveryOptions & { layout: DataLayout }): Promise<number> {
  const { disk, layout } = options;
  const names = (await disk.kind(layout.dataDirectory)) ? await disk.list(layout.dataDirectory) : [];
  let count = 0;
  for (const name of names.filter((each) => /^member\.damaged-\d+$/.test(each))) {
    const directory = `${layout.dataDirectory}/${name}`;
    const notes = new RecoveryState(options, { ...layout, dataDirectory: directory, memberDirectory: directory });
    // A disk that fails to read the notes must not earn another replacement by that.
    const hasAsked = await notes.load().then(
      ({ replacing }) => replacing !== undefined,
      () => true,
    );
    if (hasAsked) count++;
  }
  return count;
}
