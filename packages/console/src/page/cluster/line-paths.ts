import type { ChartName } from '../../measurements/measurement.ts';
import { historyIntervalMs } from '../../measurements/measurement-history.ts';
import type { Moment } from './moments.ts';

/** Members measure at their own times, and the page takes over in between, so less is no gap. In milliseconds. */
const gapMsMin = 3 * historyIntervalMs;

/** The SVG paths of a member's line: solid where it was measured, dashed across a pause, and none in an outage. */
export function linePaths(
  moments: readonly Moment[],
  id: string,
  name: ChartName,
  placeOf: (timeMs: number, value: number) => string,
): { readonly solid: string; readonly dashed: string } {
  let solid = '';
  let dashed = '';
  let last: { readonly timeMs: number; readonly place: string } | undefined;
  for (const { timeMs, points } of moments) {
    const { [name]: value, after } = points.get(id) ?? {};
    if (after === 'outage') last = undefined;
    if (value === undefined) continue;
    const place = placeOf(timeMs, value);
    if (last && after === 'pause') dashed += `M${last.place}L${place}`;
    solid += `${last && after !== 'pause' && timeMs - last.timeMs <= gapMsMin ? 'L' : 'M'}${place}`;
    last = { timeMs, place };
  }
  return { solid, dashed };
}
