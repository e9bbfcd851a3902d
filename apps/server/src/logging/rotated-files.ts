import { createReadStream, createWriteStream } from 'node:fs';
import { lstat, readdir, rename, rm } from 'node:fs/promises';
import { basename, dirname, extname, join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { createGzip } from 'node:zlib';
import type { LogRotation } from '../config/server-config.ts';

const dayMs = 86_400_000;

/** Bytes read and compressed at a time. Each step takes a turn of the event loop, which is long on a busy member. */
const chunkBytes = 1024 * 1024;

/** The path that a log file gets when it is rotated at this time. */
export function rotatedPath(path: string, atMs: number, isLocalTime: boolean): string {
  const offsetMs = isLocalTime ? new Date(atMs).getTimezoneOffset() * 60_000 : 0;
  const stamp = new Date(atMs - offsetMs).toISOString().slice(0, -1).replaceAll(':', '-');
  const extension = extname(path);
  return join(dirname(path), `${basename(path, extension)}-${stamp}${extension}`);
}

/**
 * Removes the rotated files of a log by number and age, and compresses the others, also those that an earlier process
 * has left. Whatever fails is tried again after the next rotation.
 */
export async function tidyRotatedFiles(path: string, rotation: LogRotation, nowMs: number): Promise<void> {
  const { backupsMax, ageDaysMax } = rotation;
  const folder = dirname(path);
  const extension = extname(path);
  const prefix = `${basename(path, extension)}-`;
  const endingOf = (name: string) => /^\d{4}-\d\d-\d\dT\d\d-\d\d-\d\d\.\d{3}(.*)/.exec(name.slice(prefix.length))?.[1];
  const names = (await readdir(folder).catch(() => [])).filter((name) => name.startsWith(prefix));
  const plain: string[] = [];
  let count = 0;
  for (const name of names.sort().reverse()) {
    const ending = endingOf(name);
    const file = join(folder, name);
    if (![extension, `${extension}.gz`, `${extension}.gz.tmp`].includes(ending ?? '/')) continue;
    const found = await lstat(file).catch(() => undefined);
    if (!found?.isFile()) continue;
    // The process may have ended during a compression, or before it had removed the original.
    const isLeftOver = name.endsWith('.gz.tmp') || (name.endsWith('.gz') && names.includes(name.slice(0, -3)));
    if (isLeftOver && !rotation.compress) continue;
    const isTooMany = !isLeftOver && backupsMax > 0 && count++ >= backupsMax;
    const isTooOld = ageDaysMax > 0 && nowMs - found.mtimeMs > ageDaysMax * dayMs;
    if (isLeftOver || isTooMany || isTooOld) await rm(file).catch(() => {});
    else if (rotation.compress && ending === extension) plain.push(file);
  }
  for (const file of plain) await compress(file);
}

/** The original stays until its replacement is on the disk. */
async function compress(path: string): Promise<void> {
  const temporary = `${path}.gz.tmp`;
  try {
    await pipeline(
      createReadStream(path, { highWaterMark: chunkBytes }),
      createGzip({ chunkSize: chunkBytes / 4 }),
      createWriteStream(temporary, { mode: 0o600, flush: true }),
    );
    await rename(temporary, `${path}.gz`);
    await rm(path);
  } catch {
    await rm(temporary, { force: true }).catch(() => {});
  }
}
