import { getHeapStatistics, setFlagsFromString } from 'node:v8';
import { measureMemory } from 'node:vm';
import type { Services } from '@quorate/member';
import { bytesAllowed, limits } from '@quorate/scheduler';
import { processMemoryBytes } from './process-memory.ts';
import { hugePageSwitch, memoryReturner } from './return-memory.ts';

/** Interval between looks at the heap, in milliseconds. */
const periodMs = 500;

/**
 * A burst begins when the event loop is in use for this share of the time, and ends below the second one. The share
 * includes the time in which it waits for a processor, which is not to spare either.
 */
const burstUtilization = 0.7;
const calmUtilization = 0.55;

/** A shorter peak, such as a segment's, is not worth the collection that follows a burst. */
const burstLooksMin = 4;

/** Backups prevent bursts for ten minutes at most, because their target may hang. */
const backupLooksMax = 600_000 / periodMs;

/**
 * By how much the heap may grow between two collections. A large one may double, since a server shares its machine. A
 * small one may grow by more while the process is busy and has the memory, or else it would collect ten times a second.
 * Otherwise that is not worth it, because the allocator keeps most of the memory that garbage has once taken.
 */
export function heapGrowingPercent(heapBytes: number, processBytes: number, isBusy: boolean): number {
  if (!isBusy) return 100;
  const times = Math.floor(bytesAllowed(limits.garbage, processBytes) / heapBytes);
  return 100 * Math.min(8, Math.max(1, times));
}

export interface Collector {
  /** The share of the time in which the event loop was in use since the last call. */
  takeUtilization(): number;
  /** Whether a compaction, a base backup or a verification is under way. */
  hasUpkeep(): boolean;
  heapBytes(): number;
  setGrowingPercent(percent: number): void;
  allowHugePages(areAllowed: boolean): void;
  returnMemory(): void;
  collect(): Promise<void>;
}

/**
 * Returns a function to call twice a second. In a burst it lets the heap grow and use huge pages, and afterwards it
 * collects once. Upkeep also keeps the event loop busy, but would double a member's memory, so it ends a burst.
 */
export function burstWatch(processBytes: () => number, collector: Collector): () => void {
  let [percent, busyLooks] = [0, 0];
  let [isBusy, isCollecting] = [false, false];
  return () => {
    if (isCollecting) return;
    const before = percent;
    const isLoaded = collector.takeUtilization() >= (isBusy ? calmUtilization : burstUtilization);
    busyLooks = !collector.hasUpkeep() && isLoaded ? busyLooks + 1 : 0;
    isBusy = busyLooks >= burstLooksMin;
    percent = heapGrowingPercent(collector.heapBytes(), processBytes(), isBusy);
    if (percent !== before) collector.setGrowingPercent(percent);
    collector.allowHugePages(isBusy);
    if (isBusy) return;
    collector.returnMemory();
    // The heap's limit from the burst holds until the next collection.
    if (before <= percent) return;
    isCollecting = true;
    void collector.collect().then(() => {
      // Where processors are scarce, the collection itself would look like the next burst, for ever.
      collector.takeUtilization();
      isCollecting = false;
    });
  };
}

/** Returns a member's {@link Collector.hasUpkeep}. A compaction counts only while it advances: it may wait long. */
export function upkeepWatch({ member, backups }: Services): () => boolean {
  let [compactedMs, backupLooks] = [0, 0];
  return () => {
    const beforeMs = compactedMs;
    compactedMs = member.state.store.counters.compactionBatches.sum;
    backupLooks = backups?.isBusy ? backupLooks + 1 : 0;
    return compactedMs !== beforeMs || (backupLooks > 0 && backupLooks <= backupLooksMax);
  };
}

/**
 * Sets when V8 collects garbage, and returns unused memory. Call this when everything is loaded: after a change of
 * flags, V8 ignores the precompiled code of Node's own modules, which costs a start a tenth of a second.
 */
export function tuneCollector(processBytes: () => number = processMemoryBytes, hasUpkeep = () => false): void {
  let loop = performance.eventLoopUtilization();
  const returnMemory = memoryReturner(() => bytesAllowed(limits.garbage, processBytes()) / 2);
  const look = burstWatch(processBytes, {
    takeUtilization: () => {
      const before = loop;
      loop = performance.eventLoopUtilization();
      return performance.eventLoopUtilization(loop, before).utilization;
    },
    hasUpkeep,
    heapBytes: () => getHeapStatistics().used_heap_size,
    setGrowingPercent: (percent) => setFlagsFromString(`--heap-growing-percent=${percent}`),
    allowHugePages: hugePageSwitch(),
    returnMemory: () => returnMemory(false),
    collect: () => collect().then(() => returnSoon(returnMemory)),
  });
  look();
  setInterval(look, periodMs).unref();
  // After one burst, V8 may conclude for good that the objects of requests live long, and then collects far more often.
  setFlagsFromString('--no-allocation-site-pretenuring');
  // With a young generation this small, helper threads cost more than they save.
  setFlagsFromString('--no-parallel-scavenge');
  // By default, every few dozen megabytes of new buffers start a collection, which takes a tenth of the time of a bulk
  // load.
  setFlagsFromString('--external-memory-accounted-in-global-limit');
  setFlagsFromString('--external-memory-max-growing-factor=1.1');
}

/**
 * A measurement begins an ordinary collection. A forced one would also drop the classes of which no object is alive
 * just then, and with them the optimised code of every request's path.
 */
function collect(): Promise<unknown> {
  return measureMemory({ execution: 'eager' }).catch(() => {});
}

/** Another thread frees the buffers that a collection has found unused, so it is not known when that has ended. */
function returnSoon(returnMemory: (isAfterBurst: boolean) => void): void {
  setTimeout(returnMemory, 50, true).unref();
  setTimeout(returnMemory, 300, true).unref();
}
