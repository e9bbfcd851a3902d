import type { FunctionDefinitions } from 'node:ffi';
import { getHeapStatistics } from 'node:v8';
import { loadFfi } from '@quorate/node-ports/process';
import { readMappedBytesMax } from './proc-file.ts';

/**
 * Memory is returned once this many bytes have been unused at each of this many looks. Under load, garbage soon fills
 * it again, and a little is not worth the page faults that follow.
 */
const thresholds = [
  { bytes: 32 * 1024 ** 2, looks: 3 },
  { bytes: 4 * 1024 ** 2, looks: 20 },
];

/** `M_ARENA_MAX` */
const arenasMaxOption = -8;

/** `PR_SET_THP_DISABLE` */
const disableHugePages = 41;

/**
 * Returns a function to call with the resident bytes that are neither heap nor buffers. It calls `trim`, which returns
 * the same figure afterwards, once they have stayed well above their lowest.
 */
export function unusedMemoryWatch(trim: () => number): (otherBytes: number) => void {
  let lowestBytes = Number.POSITIVE_INFINITY;
  let looks = thresholds.map(() => 0);
  return (otherBytes) => {
    lowestBytes = Math.min(lowestBytes, otherBytes);
    looks = thresholds.map(({ bytes }, at) => (otherBytes - lowestBytes < bytes ? 0 : (looks[at] ?? 0) + 1));
    if (!thresholds.some((threshold, at) => looks[at] === threshold.looks)) return;
    lowestBytes = trim();
    looks.fill(0);
  };
}

/**
 * Returns a function to call twice a second, which gives the memory that a burst has left unused back to the system. By
 * itself, glibc returns only the end of its heap. Does nothing with another C library, or without `node:ffi`.
 */
export function memoryReturner(): () => void {
  const trim = fromLibc({ malloc_trim: { arguments: ['u64'], return: 'i32' } })?.malloc_trim;
  const note = unusedMemoryWatch(() => {
    trim?.(0n);
    return otherBytes();
  });
  return () => {
    try {
      if (trim) note(otherBytes());
    } catch {
      // The process may open no more files, and the system reports its memory in one.
    }
  };
}

/**
 * With transparent huge pages, the kernel would fill the gaps again when memory has been returned. Does nothing on
 * another system than Linux, or without `node:ffi`.
 */
export function forbidHugePages(): void {
  const prctl = fromLibc({ prctl: { arguments: ['i32', 'u64', 'u64', 'u64', 'u64'], return: 'i32' } })?.prctl;
  prctl?.(disableHugePages, 1n, 0n, 0n, 0n);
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
