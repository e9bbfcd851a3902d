import { readdir, rm, stat } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { freeBytesIn } from '@quorate/node-ports/process';

/** In a file name, this is replaced with the time at which the file is created. */
const placeholder = '{time}';

/** Files whose names differ only in the time, e.g. `/backup/db1-{time}.db`. */
export class DatedFiles {
  readonly #folder: string;
  readonly #name: string;

  /** Returns `undefined` if the name does not contain `{time}` once. */
  static of(pattern: string): DatedFiles | undefined {
    return basename(pattern).split(placeholder).length === 2 ? new DatedFiles(pattern) : undefined;
  }

  private constructor(pattern: string) {
    this.#folder = dirname(pattern);
    this.#name = basename(pattern);
  }

  /** The path of a file created at this time, e.g. `/backup/db1-20260102T030405Z.db`. */
  at(time: Date): string {
    const text = time.toISOString().replace(/\.\d+/, '').replaceAll(/[-:]/g, '');
    return join(this.#folder, this.#name.replace(placeholder, text));
  }

  /**
   * Deletes all but the newest files, and returns the paths of those deleted. Ignores files with anything other than a
   * time in that position.
   */
  async keepNewest(count: number): Promise<string[]> {
    const names = (await readdir(this.#folder)).filter((name) => this.#isOurs(name)).sort();
    const old = names.slice(0, Math.max(0, names.length - count)).map((name) => join(this.#folder, name));
    for (const path of old) await rm(path);
    return old;
  }

  /**
   * Deletes files until `bytes` are free for the one at `path`: first what interrupted saves left behind, then the
   * oldest. The newest stays, and so do all others if deleting them is not enough. Returns the paths of those deleted.
   */
  async makeRoom(path: string, bytes: number, freeBytes?: number): Promise<string[]> {
    const names = (await readdir(this.#folder)).sort();
    const isLeftover = (name: string) => name.endsWith('.part') && this.#isOurs(name.slice(0, -'.part'.length));
    const leftovers = names.filter((name) => isLeftover(name) && name !== `${basename(path)}.part`);
    const spare = [...leftovers, ...names.filter((name) => this.#isOurs(name)).slice(0, -1)];
    let missingBytes = bytes - (freeBytes ?? (await freeBytesIn(this.#folder)));
    const chosen: string[] = [];
    for (const name of spare) {
      if (missingBytes <= 0) break;
      const file = join(this.#folder, name);
      missingBytes -= (await stat(file)).size;
      chosen.push(file);
    }
    if (missingBytes > 0) return [];
    for (const file of chosen) await rm(file);
    return chosen;
  }

  #isOurs(name: string): boolean {
    const time = /^\d{8}T\d{6}Z/.exec(name.slice(this.#name.indexOf(placeholder)))?.[0];
    return time !== undefined && name === this.#name.replace(placeholder, time);
  }
}
