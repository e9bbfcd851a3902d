import type { VirtualClock } from '@quorate/ports/simulated';
import type { Violations } from '../checks/violation.ts';

/** Advances time, and stops at the first broken guarantee. */
export async function passTime(clock: VirtualClock, ms: number, violations: Violations): Promise<void> {
  const endMs = clock.monotonicMs() + ms;
  while (clock.monotonicMs() < endMs && !violations.first) {
    await clock.advance(Math.min(100, endMs - clock.monotonicMs()));
    await violations.runChecks();
  }
}
