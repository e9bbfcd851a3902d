import fs from 'node:fs';
import { freeSpace } from './blocking-calls.ts';

/** The bytes that this process may still write to the file system of a path. */
export async function freeBytesIn(path: string): Promise<number> {
  return freeBytesOf(await fs.promises.statfs(path));
}

/** The same, synchronously. */
export function freeBytesNowIn(path: string): number {
  return freeBytesOf(freeSpace.statfsSync(path));
}

/** Blocks are counted in `frsize`, where Node reports it. On virtiofs, `bsize` is 256 times that. */
function freeBytesOf({ bavail, bsize, frsize }: fs.StatsFs & { readonly frsize?: number }): number {
  return bavail * (frsize ?? bsize);
}
