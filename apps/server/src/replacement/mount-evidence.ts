import { lstat, readFile, realpath, rm, stat, writeFile } from 'node:fs/promises';
import { basename, dirname, join, resolve } from 'node:path';
import type { MarkerFile } from '@quorate/member';
import { hexId } from '@quorate/protocol/conventions';

/** Returns the id of the file system that a path is on; undefined if the path does not exist. */
export type DeviceOf = (path: string) => Promise<number | undefined>;

const systemDeviceOf: DeviceOf = async (path) => (await stat(path).catch(() => undefined))?.dev;

/**
 * Only this table shows a bind mount from the same file system. It is Linux's, and escapes some characters in octal.
 */
const systemMountTable = () => readFile('/proc/self/mountinfo', 'utf8').catch(() => '');

/**
 * Tells an empty directory from the mount point of a disk that is missing. The evidence is the marker file
 * `.NAME.quorate` beside it, which the member leaves only where its data is on the parent's file system.
 *
 * A mount proves nothing by itself: a bind mount is there without the disk beneath it, and the parent of a missing
 * directory may be another disk. With `trustsMounts`, the deployment rules both out, and these count too:
 *
 * - A file system is mounted at the directory.
 * - The directory does not exist, so it is no mount point, and a file system is mounted at its parent: a new volume.
 */
export class MountEvidence {
  readonly #trustsMounts: boolean;
  readonly #deviceOf: DeviceOf;
  readonly #mountTable: () => Promise<string>;

  constructor(trustsMounts: boolean, deviceOf = systemDeviceOf, mountTable = systemMountTable) {
    this.#trustsMounts = trustsMounts;
    this.#deviceOf = deviceOf;
    this.#mountTable = mountTable;
  }

  async findWitness(directory: string): Promise<MarkerFile | undefined> {
    const real = await realPathOf(directory);
    if (real === undefined) return undefined;
    const path = markerOf(real);
    if ((await this.#deviceOf(path)) === undefined) return undefined;
    const lines = (await readFile(path, 'utf8').catch(() => '')).split('\n').map((line) => line.trim());
    const otherUrls = lines.filter((line) => /^\w+:\S+$/.test(line)).map((line) => line.split(','));
    const id = /^member ([\da-f]+)$/.exec(lines[1] ?? '')?.[1];
    return { path, otherUrls, memberId: id === undefined ? undefined : BigInt(`0x${id}`) };
  }

  async isMounted(directory: string): Promise<boolean> {
    const path = await realPathOf(directory);
    if (path === undefined) return false;
    if (await this.#isMountPoint(path)) return this.#trustsMounts;
    if ((await this.#deviceOf(markerOf(path))) !== undefined) return true;
    if (!this.#trustsMounts) return false;
    if ((await this.#deviceOf(path)) !== undefined || !(await this.#isMountPoint(dirname(path)))) return false;
    // The directory is about to be created, which would destroy this evidence.
    await this.record(directory);
    return true;
  }

  /** Call it for a directory that holds the member's data. A parent that cannot be written gets no marker. */
  async record(directory: string, otherUrls: MarkerFile['otherUrls'] = [], memberId?: bigint): Promise<void> {
    const path = await realPathOf(directory);
    if (path === undefined) return;
    const heading = `Quorate has kept ${basename(path)} on this file system. If it is empty, its data is lost.`;
    const text = [heading, ...(memberId ? [`member ${hexId(memberId)}`] : []), ...otherUrls, ''].join('\n');
    const isOwnDisk = await this.#isMountPoint(path);
    await (isOwnDisk ? rm(markerOf(path)) : writeFile(markerOf(path), text, { flush: true })).catch(() => {});
  }

  async #isMountPoint(path: string): Promise<boolean> {
    const device = await this.#deviceOf(path);
    if (device === undefined) return false;
    const escaped = path.replace(
      /[ \t\n\\]/g,
      (character) => `\\${character.charCodeAt(0).toString(8).padStart(3, '0')}`,
    );
    const isListed =
      path !== '/' && (await this.#mountTable()).split('\n').some((line) => line.split(' ')[4] === escaped);
    return isListed || device !== (await this.#deviceOf(dirname(path)));
  }
}

function markerOf(path: string): string {
  return join(dirname(path), `.${basename(path)}.quorate`);
}

/** Undefined if the parent is missing too, or if it is a link to something that is missing. */
async function realPathOf(directory: string): Promise<string | undefined> {
  const path = resolve(directory);
  const exists = (await lstat(path).catch(() => undefined)) !== undefined;
  const real = exists ? realpath(path) : realpath(dirname(path)).then((parent) => join(parent, basename(path)));
  return real.catch(() => undefined);
}
