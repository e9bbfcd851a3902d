import { signal } from '@preact/signals';
import {
  type ChartName,
  chartNames,
  type Measurement,
  measurementBetween,
  type Reading,
  readingOf,
} from '../../measurements/measurement.ts';
import type { HistoryAnswer } from '../../measurements/measurement-history.ts';
import { fetchText } from '../gateway/call.ts';
import type { ClusterView, MemberView } from './cluster-state.ts';
import { type Moment, thinned, withPast } from './moments.ts';

/** The measurements of the last hours, oldest first. */
export const moments = signal<readonly Moment[]>([]);

const readings = new Map<string, Reading>();

/** After this long without a measurement, in milliseconds, the members are asked for what was missed. */
const missedMsMin = 60_000;

let measuredMs = 0;

/** Records how the metrics of all reachable members have changed since the last time. */
export async function measure({ members, timeMs }: ClusterView, signal: AbortSignal): Promise<void> {
  const reachable = members.filter(({ status }) => status !== undefined);
  if (reachable.length === 0) return;
  const points = new Map<string, Measurement>();
  const hasMissed = Date.now() - measuredMs > missedMsMin;
  if (hasMissed) readings.clear();
  const past = hasMissed ? await readPast(reachable, signal) : [];
  for (const { id, metrics } of reachable) {
    const last = readings.get(id);
    readings.delete(id);
    if (metrics === undefined) continue;
    const reading = readingOf(metrics, timeMs);
    readings.set(id, reading);
    if (last !== undefined && timeMs > last.timeMs) points.set(id, measurementBetween(last, reading));
  }
  if (signal.aborted) return;
  measuredMs = Date.now();
  // The first reading of a member says nothing yet.
  const latest = points.size > 0 ? [{ timeMs: Date.now(), points }] : [];
  moments.value = thinned([...withPast(moments.value, past), ...latest]);
}

/** What the members have measured themselves. etcd's members do not do that. */
async function readPast(members: readonly MemberView[], signal: AbortSignal) {
  const nowMs = Date.now();
  const found = await Promise.all(
    members.map(async ({ id }) => {
      const text = await fetchText('metrics/history', { member: id, signal, timeoutMs: 4_000 }).catch(() => undefined);
      const { names, rows } = text === undefined ? { names: [], rows: [] } : (JSON.parse(text) as HistoryAnswer);
      return rows.map(([ageSeconds, ...values]) => ({
        id,
        timeMs: nowMs - (ageSeconds ?? 0) * 1000,
        measurement: Object.fromEntries(
          chartNames.flatMap((name) => {
            const value = values[names.indexOf(name)];
            return typeof value === 'number' ? [[name, value]] : [];
          }),
        ) as Measurement,
      }));
    }),
  );
  return found.flat();
}

/** Number of measurements that findings are based on. Half a minute, so that a single spike is not reported. */
const recentMoments = 8;

/** The median of a member's recent values; `undefined` until there are enough. */
export function recentValue(memberId: string, name: ChartName): number | undefined {
  const values = moments.value.slice(-recentMoments).flatMap(({ points }) => points.get(memberId)?.[name] ?? []);
  return values.length < recentMoments / 2 ? undefined : values.sort((a, b) => a - b)[Math.floor(values.length / 2)];
}
