import fs from 'node:fs';
import { loadFfi } from './load-ffi.ts';

/** ext4, XFS and Btrfs. Elsewhere, a file may be open on another machine or in another layer, unknown to the kernel. */
const localTypes: ReadonlySet<number> = new Set([0xef53, 0x58465342, 0x9123683e]);

/** Commands and arguments of `fcntl` on Linux. */
const setSignal = 10;
const setLease = 1024;
const writeLease = 1;
const noLease = 2;

/** What a process gets if somebody opens the file during its lease. Unlike the default, SIGURG is ignored. */
const harmlessSignal = 23;

/**
 * Whether it is certain that no process has this file open, except through this descriptor: only then does Linux grant
 * a write lease. False if that cannot be asked, as without `node:ffi`.
 */
export async function isOnlyDescriptor(descriptor: number): Promise<boolean> {
  if (process.platform !== 'linux' || !['x64', 'arm64'].includes(process.arch)) return false;
  try {
    if (!localTypes.has((await fs.promises.statfs(`/proc/self/fd/${descriptor}`)).type)) return false;
    using library = loadFfi()?.dlopen(null, { fcntl: { arguments: ['i32', 'i32', 'i32'], return: 'i32' } });
    const succeeds = (command: number, value: number) => library?.functions.fcntl(descriptor, command, value) === 0;
    return succeeds(setSignal, harmlessSignal) && succeeds(setLease, writeLease) && succeeds(setLease, noLease);
  } catch {
    return false;
  }
}
