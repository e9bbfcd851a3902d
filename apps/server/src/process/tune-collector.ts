import { getHeapStatistics, setFlagsFromString } from 'node:v8';
import { bytesAllowed, limits } from '@quorate/sharing';
import { processMemoryBytes } from './process-memory.ts';

/** Interval between looks at the heap, in milliseconds. */
const periodMs = 1_000;

/**
 * By how much the heap may grow between two collections. A large one may double, since a server shares its machine. A
 * small one may grow by more if there is memory for it, or else a busy member would collect ten times a second.
 */
export function heapGrowingPercent(heapBytes: number, processBytes: number): number {
  const times = Math.floor(bytesAllowed(limits.garbage, processBytes) / heapBytes);
  return 100 * Math.min(4, Math.max(1, times));
}

/**
 * Sets when V8 collects garbage. Call this when everything is loaded: after a change of flags, V8 ignores the
 * precompiled code of Node's own modules, which costs a start a tenth of a second.
 */
export function tuneCollector(processBytes: number = processMemoryBytes()): void {
  let percent = 0;
  const look = () => {
    const before = percent;
    percent = heapGrowingPercent(getHeapStatistics().used_heap_size, processBytes);
    if (percent !== before) setFlagsFromString(`--heap-growing-percent=${percent}`);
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
