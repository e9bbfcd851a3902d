import { lstat, realpath, rm, stat, writeFile } from 'node:fs/promises';
import { basename, dirname, join, resolve } from 'node:path';

/** Returns the id of the file system that a path is on; undefined if the path does not exist. */
export type DeviceOf = (path: string) => Promise<number | undefined>;

const systemDeviceOf: DeviceOf = async (path) => (await stat(path).catch(() => undefined))?.dev;

/**
 * Tells an empty directory from the mount point of a disk that is missing. Only one of these is evidence:
 *
 * - A file system is mounted at the directory.
 * - The directory does not exist, so it is no mount point, and a file system is mounted at its parent: a new volume.
 * - The witness `.NAME.quorate` is beside it. The member leaves it only where its data is on the parent's file system.
 */
export class MountEvidence {
  readonly #deviceOf: DeviceOf;

  constructor(deviceOf = systemDeviceOf) {
    this.#deviceOf = deviceOf;
  }

  async isMounted(directory: string): Promise<boolean> {
    const path = await realPathOf(directory);
    if (path === undefined) return false;
    if ((await this.#isMountPoint(path)) || (await this.#deviceOf(witnessOf(path))) !== undefined) return true;
    if ((await this.#deviceOf(path)) !== undefined || !(await this.#isMountPoint(dirname(path)))) return false;
    // The directory is about to be created, which would destroy this evidence.
    await this.record(directory);
    return true;
  }

  /** Call it for a directory that holds the member's data. A parent that cannot be written gets no witness. */
  async record(directory: string): Promise<void> {
    const path = await realPathOf(directory);
    if (path === undefined) return;
    const text = `Quorate has kept ${basename(path)} on this file system. If it is empty, its data is lost.\n`;
    const isOwnDisk = await this.#isMountPoint(path);
    await (isOwnDisk ? rm(witnessOf(path)) : writeFile(witnessOf(path), text, { flush: true })).catch(() => {});
  }

  async #isMountPoint(path: string): Promise<boolean> {
    const device = await this.#deviceOf(path);
    return device !== undefined && device !== (await this.#deviceOf(dirname(path)));
  }
}

function witnessOf(path: string): string {
  return join(dirname(path), `.${basename(path)}.quorate`);
}

/** Undefined if the parent is missing too, or if it is a link to something that is missing. */
async function realPathOf(directory: string): Promise<string | undefined> {
  const path = resolve(directory);
  const exists = (await lstat(path).catch(() => undefined)) !== undefined;
  const real = exists ? realpath(path) : realpath(dirname(path)).then((parent) => join(parent, basename(path)));
  return real.catch(() => undefined);
}
