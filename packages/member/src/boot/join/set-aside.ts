import { type Disk, parentOf } from '@quorate/ports';
import type { BootOptions } from '../boot-options.ts';
import type { DataLayout } from '../data-layout.ts';
import { RecoveryState } from '../recovery-state.ts';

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
export async function countSelfReplacements(
  place: Pick<BootOptions, 'disk' | 'clock' | 'logger' | 'forceNewCluster'>,
  layout: DataLayout,
): Promise<number> {
  const { disk } = place;
  const names = (await disk.kind(layout.dataDirectory)) ? await disk.list(layout.dataDirectory) : [];
  let count = 0;
  for (const name of names.filter((each) => /^member\.damaged-\d+$/.test(each))) {
    const directory = `${layout.dataDirectory}/${name}`;
    const notes = new RecoveryState(place, { ...layout, dataDirectory: directory, memberDirectory: directory });
    // A disk that cannot read them is no better for it.
    const hasAsked = await notes.load().then(
      ({ replacing }) => replacing !== undefined,
      () => true,
    );
    if (hasAsked) count++;
  }
  return count;
}
