import { signal } from '@preact/signals';
import { type ChartName, chartNames, type Measurement } from '../../measurements/measurement.ts';
import type { HistoryResponse } from '../../measurements/measurement-history.ts';
import { fetchText } from '../gateway/call.ts';
import { cluster, clusterError, type MemberView } from './cluster-state.ts';
import type { Moment } from './moments.ts';
import { Recorder } from './recorder.ts';

/** The measurements of the last hours, oldest first. */
export const moments = signal<readonly Moment[]>([]);

const recorder = new Recorder();

/** Records how the metrics of all reachable members have changed since the last time. */
export async function measure(signal: AbortSignal): Promise<void> {
  const view = cluster.value;
  if (clusterError.value !== undefined) recorder.addFailure();
  // When the tab is shown again, the view is still the old one.
  else if (view !== undefined && view.timeMs > recorder.recordedMs) {
    const reachable = view.members.filter(({ metrics }) => metrics !== undefined);
    const past = recorder.hasMissed(view.timeMs) ? await readPast(reachable, signal) : [];
    if (signal.aborted) return;
    recorder.add(view.timeMs, new Map(reachable.map(({ id, metrics = '' }) => [id, metrics])), past);
  }
  moments.value = recorder.moments;
}

/** What the members have measured themselves. etcd's members do not do that. */
async function readPast(members: readonly MemberView[], signal: AbortSignal) {
  const nowMs = Date.now();
  const found = await Promise.all(
    members.map(async ({ id }) => {
      const text = await fetchText('metrics/history', { member: id, signal, timeoutMs: 4_000 }).catch(() => undefined);
      const { names, rows } = text === undefined ? { names: [], rows: [] } : (JSON.parse(text) as HistoryResponse);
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
