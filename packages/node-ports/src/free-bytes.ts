import fs from 'node:fs';
import { freeSpace } from './blocking-calls.ts';

/** Up to this size in bytes, the preferred size of a transfer is that of a block on all common file systems. */
const usualBlockBytes = 4096;

/** What stat(1) has said, by path. */
const blockBytesByPath = new Map<string, number>();

/** The bytes that this process may still write to the file system of a path. */
export async function freeBytesIn(path: string): Promise<number> {
  return freeBytesOf(path, await fs.promises.statfs(path));
}

/** The same, synchronously. */
export function freeBytesNowIn(path: string): number {
  return freeBytesOf(path, freeSpace.statfs(path));
}

/** Blocks are counted in `frsize`. `bsize` is the preferred size of a transfer, which on virtiofs is 256 times that. */
function freeBytesOf(path: string, stats: fs.StatsFs & { readonly frsize?: number }): number {
  const { bavail, bsize, frsize } = stats;
  return bavail * (frsize || (bsize > usualBlockBytes && askBlockBytes(path)) || bsize);
}

/** Older releases of Node do not report `frsize`. Returns 0 if stat(1) does not either. */
function askBlockBytes(path: string): number {
  const ask = () => Number(freeSpace.blockSizeText(path)) || 0;
  const bytes = blockBytesByPath.get(path) ?? ask();
  blockBytesByPath.set(path, bytes);
  return bytes;
}
