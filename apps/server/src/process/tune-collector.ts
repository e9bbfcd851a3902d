import { setFlagsFromString } from 'node:v8';
import { forbidHugePages, memoryReturner } from './return-memory.ts';

/** Interval between looks at the memory, in milliseconds. */
const periodMs = 500;

/**
 * Sets when V8 collects garbage, and returns unused memory. Call this when everything is loaded: after a change of
 * flags, V8 ignores the precompiled code of Node's own modules, which costs a start a tenth of a second.
 */
export function tuneCollector(): void {
  forbidHugePages();
  const returnMemory = memoryReturner();
  returnMemory();
  setInterval(returnMemory, periodMs).unref();
  // A server shares its machine, so the heap may only double between two collections.
  setFlagsFromString('--heap-growing-percent=100');
  // After one burst, V8 may conclude for good that the objects of requests live long, and then collects far more often.
  setFlagsFromString('--no-allocation-site-pretenuring');
  // With a young generation this small, helper threads cost more than they save.
  setFlagsFromString('--no-parallel-scavenge');
  // By default, every few dozen megabytes of new buffers start a collection, which takes a tenth of the time of a bulk
  // load.
  setFlagsFromString('--external-memory-accounted-in-global-limit');
  setFlagsFromString('--external-memory-max-growing-factor=1.1');
}
