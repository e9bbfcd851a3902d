import { totalmem } from 'node:os';
import { getHeapStatistics } from 'node:v8';
import type { Logger } from '@quorate/ports';
import { memoryBytesMin } from '../config/flags.ts';

/**
 * Returns the memory that a member shares out, in bytes: `limitBytes`, or else what the process may use. With less than
 * a member needs, it warns and counts on the least that works, because refusing writes would not make room.
 */
export function memberMemoryBytes(
  limitBytes: number | undefined,
  logger: Pick<Logger, 'warn'>,
  availableBytes = processMemoryBytes(),
): number {
  if (availableBytes < memoryBytesMin) {
    logger.warn('this machine or container has too little memory for a member, so the system may end it', {
      'memory-bytes': availableBytes,
      'needed-bytes': memoryBytesMin,
      'what-to-do': `give it at least ${memoryBytesMin / 1024 ** 2} MiB`,
    });
  }
  return limitBytes ?? Math.max(availableBytes, memoryBytesMin);
}

/** The memory that this process may use, in bytes: the machine's, or that of its container if it has less. */
export function processMemoryBytes(): number {
  const ofContainer = process.constrainedMemory();
  return ofContainer > 0 ? Math.min(totalmem(), ofContainer) : totalmem();
}

/** `process.memoryUsage`, or the figures of V8 alone where /proc is missing or the process can open no more files. */
export function memoryUsage(): NodeJS.MemoryUsage {
  try {
    return process.memoryUsage();
  } catch {
    const { total_heap_size: heapTotal, used_heap_size: heapUsed, external_memory: external } = getHeapStatistics();
    return { rss: heapTotal + external, heapTotal, heapUsed, external, arrayBuffers: external };
  }
}
