import { access } from 'node:fs/promises';
import { totalmem } from 'node:os';
import { getHeapStatistics } from 'node:v8';
import type { Logger } from '@quorate/ports';
import type { Sharing } from '@quorate/scheduler';
import { memoryBytesMin } from '../config/flags.ts';
import { type MappedBytes, readMappedBytesMax, readReservedBytes } from './proc-file.ts';

const mebibyte = 1024 ** 2;

/** The limits are read this often, in milliseconds. That takes a few files of the kernel, and some 100 µs. */
const periodMs = 1000;

/** What the threads that start later reserve: stacks, room for code, and arenas of the allocator. */
const reservedLaterBytes: MappedBytes = { addresses: 384 * mebibyte, data: 128 * mebibyte };

/** With less than this beside the reservations, a start may fail for lack of memory. */
const startBytesMin = 96 * mebibyte;

/** What the system says about the memory of this process. A limit is 0 if it cannot be read just now. */
export interface MemoryLimits {
  machineBytes(): number;
  containerBytes(): number;
  mappedBytesMax(): MappedBytes;
  reservedBytes(): MappedBytes;
}

/** Returns a function that reads how much memory the process may use now, in bytes: the least that any limit leaves. */
export function memoryReader(system: MemoryLimits): () => number {
  // Only at first, because memory that was freed looks like a reservation, but is used again.
  let reserved: MappedBytes | undefined;
  // A process that may open no more files cannot read its limits, which does not lift them.
  const known = { container: -1, addresses: -1, data: -1 };
  return () => {
    const { addresses, data } = system.mappedBytesMax();
    known.container = system.containerBytes() || known.container;
    known.addresses = addresses || known.addresses;
    known.data = data || known.data;
    reserved ??= system.reservedBytes();
    const left = (bytesMax: number, reservedBytes = 0) =>
      bytesMax < 0 ? Number.POSITIVE_INFINITY : Math.max(0, bytesMax - reservedBytes);
    return Math.min(
      system.machineBytes(),
      left(known.container),
      left(known.addresses, reserved.addresses + reservedLaterBytes.addresses),
      left(known.data, reserved.data + reservedLaterBytes.data),
    );
  };
}

/** The memory that this process may use now, in bytes: what the machine, its container and `ulimit` leave it. */
export const processMemoryBytes: () => number = memoryReader({
  machineBytes: totalmem,
  containerBytes: () => process.constrainedMemory(),
  mappedBytesMax: readMappedBytesMax,
  reservedBytes: readReservedBytes,
});

/** Throws if Node's own reservations use up a `ulimit`. V8 would abort the process at its next thread or allocation. */
export async function requireRoomToRun(): Promise<void> {
  // This starts Node's thread pool, so that its stacks count as reserved: 8 MiB each, and one for each processor.
  await access('/').catch(() => {});
  if (processMemoryBytes() >= startBytesMin) return;
  throw new Error(
    'the limits of this process leave too little memory beside what Node reserves; raise or remove them: ulimit -v ' +
      '(LimitAS=) must be 2 GiB above the memory that the member needs, and ulimit -d (LimitDATA=) 800 MiB',
  );
}

/**
 * Returns a function that gives the memory that a member shares out, in bytes: what the process may use now, up to
 * `limitBytes`. With less than a member needs, it warns once and counts on the least that works, because refusing
 * writes would not make room.
 */
export function memberMemory(
  limitBytes: number | undefined,
  logger: Pick<Logger, 'warn'>,
  read: () => number = processMemoryBytes,
): () => number {
  let wasEnough = true;
  return () => {
    const availableBytes = read();
    const isEnough = availableBytes >= memoryBytesMin;
    if (wasEnough && !isEnough) {
      logger.warn('this machine or container has too little memory for a member, so the system may end it', {
        'memory-bytes': availableBytes,
        'needed-bytes': memoryBytesMin,
        'what-to-do': `give it at least ${memoryBytesMin / mebibyte} MiB`,
      });
    }
    wasEnough = isEnough;
    return Math.min(limitBytes ?? Number.POSITIVE_INFINITY, Math.max(availableBytes, memoryBytesMin));
  };
}

/** Keeps `sharing` at what `read` gives, since a container can be resized. Returns a function that ends this. */
export function followMemory(sharing: Sharing, read: () => number, logger: Pick<Logger, 'info'>): () => void {
  const timer = setInterval(() => {
    const [before, now] = [sharing.processBytes, read()];
    if (now === before) return;
    sharing.resize(now);
    logger.info('the memory limit has changed', { 'memory-limit-bytes': now, 'previous-bytes': before });
  }, periodMs).unref();
  return () => clearInterval(timer);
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
