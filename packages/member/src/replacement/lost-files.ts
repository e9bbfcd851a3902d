import { type Disk, makeDurableDirectory, parentOf } from '@quorate/ports';
import { type ClusterMember, decodeMember, encodeMember } from '@quorate/snapshot';
import { readFile, writeDurably } from '@quorate/snapshot/internal';
import { hasWal } from '@quorate/wal';
import type { DataLayout } from '../boot/data-layout.ts';

/** How many sets of damaged files a directory takes. A disk that damages more should be replaced itself. */
export const setAsideMax = 3;

/** The directories of a member that has no usable log. */
export class LostFiles {
  readonly #disk: Disk;
  readonly #layout: DataLayout;
  readonly #notePath: string;

  constructor(disk: Disk, layout: DataLayout) {
    this.#disk = disk;
    this.#layout = layout;
    this.#notePath = `${layout.dataDirectory}/replacing`;
  }

  hasLog(): Promise<boolean> {
    return hasWal(this.#disk, this.#layout.walDirectory);
  }

  hasDatabase(): Promise<boolean> {
    return this.#exists(this.#layout.databasePath);
  }

  /** The directories without a trace of this member. Each may be the mount point of a disk that is missing. */
  async emptyDirectories(): Promise<string[]> {
    const { dataDirectory, walDirectory } = this.#layout;
    const hasLog = await this.hasLog();
    const hasData = (await this.hasDatabase()) || (await this.#exists(this.#notePath)) || (hasLog && !this.#isLogApart);
    return [...(hasData ? [] : [dataDirectory]), ...(hasLog || !this.#isLogApart ? [] : [walDirectory])];
  }

  /** The member that this one has asked to replace. Its successor has never run on this disk. */
  async readNote(): Promise<ClusterMember | undefined> {
    if (!(await this.#exists(this.#notePath))) return undefined;
    return decodeMember(new TextDecoder().decode(await readFile(this.#disk, this.#notePath)));
  }

  async writeNote(lost: ClusterMember): Promise<void> {
    const { dataDirectory } = this.#layout;
    await makeDurableDirectory(this.#disk, dataDirectory);
    await writeDurably(this.#disk, dataDirectory, this.#notePath, new TextEncoder().encode(encodeMember(lost)));
  }

  async removeNote(): Promise<void> {
    if (await this.#exists(this.#notePath)) await this.#disk.remove(this.#notePath);
    // Also if it is gone: the process that removed it may have died before its sync.
    await this.#disk.syncDirectory(this.#layout.dataDirectory);
  }

  async canSetAside(): Promise<boolean> {
    return !(await this.#exists(`${this.#layout.memberDirectory}.damaged-${setAsideMax}`));
  }

  /** Renames the log and the database, and returns their new paths. The log goes first: without it, nothing starts. */
  async setAside(): Promise<string[]> {
    const { memberDirectory, walDirectory } = this.#layout;
    const paths: string[] = [];
    for (const directory of this.#isLogApart ? [walDirectory, memberDirectory] : [memberDirectory]) {
      if (!(await this.#exists(directory))) continue;
      let number = 1;
      while (await this.#exists(`${directory}.damaged-${number}`)) number++;
      await this.#disk.rename(directory, `${directory}.damaged-${number}`);
      await this.#disk.syncDirectory(parentOf(directory));
      paths.push(`${directory}.damaged-${number}`);
    }
    return paths;
  }

  get #isLogApart(): boolean {
    return this.#layout.walDirectory !== `${this.#layout.memberDirectory}/wal`;
  }

  async #exists(path: string): Promise<boolean> {
    return (await this.#disk.kind(path)) !== undefined;
  }
}
