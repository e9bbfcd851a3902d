import type { FunctionDefinitions } from 'node:ffi';
import { getHeapStatistics } from 'node:v8';
import { loadFfi } from '@quorate/node-ports/process';
import { readMappedBytesMax } from './proc-file.ts';

/** Memory counts as unused if it was at each of this many looks. Under load, garbage soon fills it again. */
const looksMin = 3;

/** The same for an amount that the process can spare. Backups and collections fill it again every ten seconds. */
const spareLooksMin = 30;

/** Less is not worth the page faults that follow, in bytes. */
const unusedBytesMin = 16 * 1024 ** 2;

/** `M_ARENA_MAX` */
const arenasMaxOption = -8;

/** `PR_SET_THP_DISABLE` and `PR_GET_THP_DISABLE` */
const [setDisabled, getDisabled] = [41, 42];

/**
 * Returns a function to call with the resident bytes that are neither heap nor buffers. It calls `trim`, which returns
 * the same figure afterwards, once they have stayed well above their lowest, or at once if a burst has just ended.
 */
export function unusedMemoryWatch(
  trim: () => number,
  spareBytes = () => 0,
): (otherBytes: number, isAfterBurst?: boolean) => void {
  let lowestBytes = Number.POSITIVE_INFINITY;
  let looks = 0;
  return (otherBytes, isAfterBurst = false) => {
    lowestBytes = Math.min(lowestBytes, otherBytes);
    looks = otherBytes - lowestBytes < unusedBytesMin ? 0 : looks + 1;
    const patience = otherBytes - lowestBytes < spareBytes() ? spareLooksMin : looksMin;
    if (looks >= (isAfterBurst ? 1 : patience)) [lowestBytes, looks] = [trim(), 0];
  };
}

/**
 * Returns a function to call twice a second, which gives the memory that a burst has left unused back to the system. By
 * itself, glibc returns only the end of its heap. Does nothing with another C library, or without `node:ffi`.
 */
export function memoryReturner(spareBytes: () => number): (isAfterBurst: boolean) => void {
  const trim = fromLibc({ malloc_trim: { arguments: ['u64'], return: 'i32' } })?.malloc_trim;
  const note = unusedMemoryWatch(() => {
    trim?.(0n);
    return otherBytes();
  }, spareBytes);
  return (isAfterBurst) => {
    try {
      if (trim) note(otherBytes(), isAfterBurst);
    } catch {
      // The process may open no more files, and the system reports its memory in one.
    }
  };
}

/**
 * Returns a function that allows or forbids transparent huge pages in this process. They save CPU time, but the kernel
 * fills the gaps in them again when memory has been returned. It does nothing if the process began without them, on
 * another system than Linux, or without `node:ffi`.
 */
export function hugePageSwitch(): (areAllowed: boolean) => void {
  const prctl = fromLibc({ prctl: { arguments: ['i32', 'u64', 'u64', 'u64', 'u64'], return: 'i32' } })?.prctl;
  if (prctl?.(getDisabled, 0n, 0n, 0n, 0n) !== 0) return () => {};
  let wereAllowed = true;
  return (areAllowed) => {
    if (areAllowed !== wereAllowed) prctl(setDisabled, areAllowed ? 0n : 1n, 0n, 0n, 0n);
    wereAllowed = areAllowed;
  };
}

/**
 * Under `ulimit -v`, keeps glibc from reserving 64 MiB of addresses for each thread, until none are left for the heap.
 * Call it before threads start. Does nothing with another C library, or without `node:ffi`.
 */
export function limitArenas(): void {
  if (readMappedBytesMax().addresses <= 0) return;
  fromLibc({ mallopt: { arguments: ['i32', 'i32'], return: 'i32' } })?.mallopt(arenasMaxOption, 2);
}

function fromLibc<const Definitions extends FunctionDefinitions>(definitions: Definitions) {
  try {
    return loadFfi()?.dlopen(null, definitions).functions;
  } catch {
    return undefined;
  }
}

function otherBytes(): number {
  const { total_physical_size: heapBytes, external_memory: bufferBytes } = getHeapStatistics();
  return process.memoryUsage.rss() - heapBytes - bufferBytes;
}
