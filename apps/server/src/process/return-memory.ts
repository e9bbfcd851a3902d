import { getHeapStatistics } from 'node:v8';
import { loadFfi } from '@quorate/node-ports';

/** Memory counts as unused if it was at each of this many looks. Under load, garbage soon fills it again. */
const looksMin = 3;

/** The same for an amount that the process can spare. Backups and collections fill it again every ten seconds. */
const spareLooksMin = 30;

/** Less is not worth the page faults that follow, in bytes. */
const unusedBytesMin = 16 * 1024 ** 2;

/**
 * Returns a function to call with the resident bytes that are neither heap nor buffers. It calls `trim`, which returns
 * the same figure afterwards, once they have stayed well above their lowest, or at once if a burst has just ended.
 */
export function unusedMemoryWatch(
  trim: () => number,
  spareBytes = 0,
): (otherBytes: number, isAfterBurst?: boolean) => void {
  let lowestBytes = Number.POSITIVE_INFINITY;
  let looks = 0;
  return (otherBytes, isAfterBurst = false) => {
    lowestBytes = Math.min(lowestBytes, otherBytes);
    looks = otherBytes - lowestBytes < unusedBytesMin ? 0 : looks + 1;
    const patience = otherBytes - lowestBytes < spareBytes ? spareLooksMin : looksMin;
    if (looks >= (isAfterBurst ? 1 : patience)) [lowestBytes, looks] = [trim(), 0];
  };
}

/**
 * Returns a function to call twice a second, which gives the memory that a burst has left unused back to the system. By
 * itself, glibc returns only the end of its heap. Does nothing with another C library, or before Node 26.
 */
export function memoryReturner(spareBytes: number): (isAfterBurst: boolean) => void {
  const trim = findTrim();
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

function findTrim() {
  try {
    return loadFfi()?.dlopen(null, { malloc_trim: { arguments: ['u64'], return: 'i32' } }).functions.malloc_trim;
  } catch {
    return undefined;
  }
}

function otherBytes(): number {
  const { total_physical_size: heapBytes, external_memory: bufferBytes } = getHeapStatistics();
  return process.memoryUsage.rss() - heapBytes - bufferBytes;
}
