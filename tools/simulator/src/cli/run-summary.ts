import type { RunResult } from '../run/simulate.ts';

/** A run's results in a form that can be sent between processes. */
export interface RunSummary extends Omit<RunResult, 'settings' | 'plan' | 'violation'> {
  readonly isBroken: boolean;
}

export function summaryOf({ settings: _settings, plan: _plan, violation, ...counts }: RunResult): RunSummary {
  return { ...counts, isBroken: violation !== undefined };
}
