import type { Measurement } from '../../measurements/measurement.ts';
import { historyIntervalMs } from '../../measurements/measurement-history.ts';

/** A member's measurement, and how it follows the one before. */
export interface Point extends Measurement {
  /**
   * `outage`: the member has failed to respond or has restarted. `pause`: it kept running, but nobody measured it, as
   * while the page was hidden.
   */
  readonly after?: 'outage' | 'pause';
}

/** What all members measured at about the same time. */
export interface Moment {
  readonly timeMs: number;
  /** Measurements by member id. */
  readonly points: ReadonlyMap<string, Point>;
}

/** How far back the charts go, in milliseconds. */
export const spanMsMax = 6 * 3_600_000;

/** For this long, in milliseconds, every measurement is kept; after that, as many as the members keep themselves. */
const denseMs = 10 * 60_000;

/** Drops what is too old or too dense, so that a page that stays open uses bounded memory. */
export function thinned(moments: readonly Moment[]): readonly Moment[] {
  const newestMs = moments.at(-1)?.timeMs ?? 0;
  let keptMs = Number.NEGATIVE_INFINITY;
  return moments.filter(({ timeMs, points }) => {
    const ageMs = newestMs - timeMs;
    const isDense = ageMs > denseMs && timeMs - keptMs < historyIntervalMs - 1000;
    if (ageMs > spanMsMax || (isDense && ![...points.values()].some(({ after }) => after))) return false;
    keptMs = timeMs;
    return true;
  });
}

export interface PastMeasurement {
  readonly id: string;
  readonly timeMs: number;
  readonly measurement: Point;
}

/** Adds what the members have measured after the last of the moments. */
export function withPast(moments: readonly Moment[], past: readonly PastMeasurement[]): readonly Moment[] {
  const lastMs = moments.at(-1)?.timeMs ?? 0;
  const added = new Map<number, Map<string, Point>>();
  for (const { id, timeMs, measurement } of past) {
    if (timeMs <= lastMs) continue;
    // Members measure at different times, but at the same intervals.
    const slot = Math.floor(timeMs / historyIntervalMs);
    const points = added.get(slot) ?? new Map();
    added.set(slot, points.set(id, { ...points.get(id), ...measurement }));
  }
  const slots = [...added].sort(([a], [b]) => a - b);
  return [
    ...moments,
    ...slots.map(([slot, points]) => ({ timeMs: Math.max(lastMs, slot * historyIntervalMs), points })),
  ];
}
