import type { RunResult } from './simulate.ts';

/** The result of shrinking a failing plan. */
export interface ShrunkPlan {
  /** The run with the fewest faults that still breaks the same guarantee. */
  readonly run: RunResult;
  readonly faults: readonly number[];
  readonly attempts: number;
}

/**
 * Removes faults one by one, starting with the last, as long as the same guarantee still breaks. Stops when no more can
 * be removed, or when `isTimeUp` returns true. `runWith` runs the same seed with some of the faults.
 */
export async function shrinkPlan(
  failing: RunResult,
  isTimeUp: () => boolean,
  runWith: (faults: readonly number[]) => Promise<RunResult>,
): Promise<ShrunkPlan> {
  let best = failing;
  let faults = failing.plan.map(({ number }) => number);
  let attempts = 0;
  for (let isSmaller = true; isSmaller && !isTimeUp();) {
    isSmaller = false;
    for (const number of [...faults].reverse()) {
      if (isTimeUp()) break;
      const without = faults.filter((other) => other !== number);
      attempts++;
      const run = await runWith(without);
      if (run.violation?.promise !== failing.violation?.promise) continue;
      best = run;
      faults = without;
      isSmaller = true;
    }
  }
  return { run: best, faults, attempts };
}
