import { getHeapStatistics, setFlagsFromString } from 'node:v8';
import { bytesAllowed, limits } from '@quorate/sharing';
import { collectGarbage } from './collect-garbage.ts';
import { processMemoryBytes } from './process-memory.ts';
import { memoryReturner } from './return-memory.ts';

/** Interval between looks at the heap, in milliseconds. */
const periodMs = 500;

/** A process that uses this many cores has little time to spare, because one thread does most of its work. */
const busyCores = 0.75;

/** Below this, a burst is over. The heap's limit from that time holds until the next collection, so one is made. */
const calmCores = 0.4;

/**
 * By how much the heap may grow between two collections. A large one may double, since a server shares its machine. A
 * small one may grow by more while the process is busy and has the memory, or else it would collect ten times a second.
 * Otherwise that is not worth it, because the allocator keeps most of the memory that garbage has once taken.
 */
export function heapGrowingPercent(heapBytes: number, processBytes: number, usedCores: number): number {
  if (usedCores < busyCores) return 100;
  const times = Math.floor(bytesAllowed(limits.garbage, processBytes) / heapBytes);
  return 100 * Math.min(4, Math.max(1, times));
}

/**
 * Sets when V8 collects garbage, and returns unused memory. Call this when everything is loaded: after a change of
 * flags, V8 ignores the precompiled code of Node's own modules, which costs a start a tenth of a second.
 */
export function tuneCollector(processBytes: number = processMemoryBytes()): void {
  let percent = 0;
  let cpuMs = usedCpuMs();
  let loop = performance.eventLoopUtilization();
  let hasBurst = false;
  const returnMemory = memoryReturner();
  const look = () => {
    const [before, cpuMsBefore, loopBefore] = [percent, cpuMs, loop];
    [cpuMs, loop] = [usedCpuMs(), performance.eventLoopUtilization()];
    // On a busy machine, the time in which the event loop waits for a processor is not to spare either.
    const { utilization } = performance.eventLoopUtilization(loop, loopBefore);
    const usedCores = Math.max((cpuMs - cpuMsBefore) / periodMs, utilization || 0);
    percent = heapGrowingPercent(getHeapStatistics().used_heap_size, processBytes, usedCores);
    if (percent !== before) setFlagsFromString(`--heap-growing-percent=${percent}`);
    if (hasBurst && usedCores < calmCores) collectGarbage();
    hasBurst = usedCores >= calmCores && (hasBurst || percent > 100);
    if (usedCores < busyCores) returnMemory();
  };
  look();
  setInterval(look, periodMs).unref();
  // After one burst, V8 may conclude for good that the objects of requests live long, and then collects far more often.
  setFlagsFromString('--no-allocation-site-pretenuring');
  // By default, every few dozen megabytes of new buffers start a collection, which takes a tenth of the time of a bulk
  // load. Older versions of V8 do not know these flags.
  if (Number.parseInt(process.versions.node, 10) < 26) return;
  setFlagsFromString('--external-memory-accounted-in-global-limit');
  setFlagsFromString('--external-memory-max-growing-factor=1.1');
}

function usedCpuMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000;
}
