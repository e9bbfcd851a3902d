import { Database } from '@quorate/bbolt';
import { Backend } from '@quorate/mvcc-store';
import { VirtualClock } from '@quorate/ports/simulated';
import { Sharing } from '@quorate/scheduler';
import { Lessor } from '../lessor/lessor.ts';
import type { Checkpoint, LessorOptions } from '../lessor/lessor-options.ts';

/** A lessor on an in-memory database, with a clock that the test controls. */
export interface TestLessor {
  readonly lessor: Lessor;
  readonly backend: Backend;
  readonly clock: VirtualClock;
  /** The leases that expired, as `at ms: ids`. */
  readonly expired: string[];
  readonly expiredIds: bigint[][];
  readonly checkpoints: (readonly Checkpoint[])[];
}

export function openBackend(clock: VirtualClock, database = Database.inMemory()): Backend {
  return new Backend({
    database,
    clock,
    onFailure: (error) => {
      throw error;
    },
  });
}

export function openLessor(options: Partial<LessorOptions> = {}, clock = new VirtualClock()): TestLessor {
  const expired: string[] = [];
  const expiredIds: bigint[][] = [];
  const checkpoints: (readonly Checkpoint[])[] = [];
  const backend = options.backend ?? openBackend(clock);
  const lessor = new Lessor({
    backend,
    clock,
    sharing: new Sharing({ clock }),
    minTtlSeconds: 2,
    onExpired: (ids) => {
      expired.push(`${clock.monotonicMs()}: ${ids.join(' ')}`);
      expiredIds.push([...ids]);
    },
    onCheckpoint: async (due) => checkpoints.push(due),
    ...options,
  });
  return { lessor, backend, clock, expired, expiredIds, checkpoints };
}
