import { findingsOf } from '@quorate/diagnosis';
import { useState } from 'preact/hooks';
import { hasRequestTimes } from '../../measurements/measurement.ts';
import { lostSinceMs } from '../gateway/connection.ts';
import { nameText } from '../gateway/visible-text.ts';
import { formatBytes, formatCount, formatMs, formatTime } from '../parts/format.ts';
import { Loading, Problem } from '../parts/parts.tsx';
import { useInterval } from '../shell/use-interval.ts';
import { Chart } from './chart.tsx';
import { type ClusterView, cluster, clusterError, refreshCluster } from './cluster-state.ts';
import { Findings } from './findings.tsx';
import { measure, moments, recentValue } from './measurements.ts';
import { Members } from './members.tsx';
import { spanMsMax } from './moments.ts';
import { StartNotice } from './start-notice.tsx';
import { StatusLine } from './status-line.tsx';
import { stopOutlookOf } from './stop-outlook.ts';

const refreshMs = 2_000;
const measureMs = 4_000;

/** An older view, as after a time on another page or tab, gives no answers. Faults can make a refresh take 15 s. */
const viewAgeMsMax = 20_000;

export function ClusterPage() {
  const view = cluster.value;
  useInterval((signal) => refreshCluster(signal), refreshMs);
  useInterval(measure, measureMs);
  const isOld = () => Date.now() - (cluster.peek()?.timeMs ?? 0) > viewAgeMsMax;
  // Draws the page again when the view grows old.
  const [, noteAge] = useState(false);
  useInterval(() => noteAge(isOld()), 1_000);
  // The shell already says so, and what to do.
  const isLost = lostSinceMs.value !== undefined;
  if (view === undefined) {
    if (isLost) return <h1>Cluster</h1>;
    return clusterError.value ? (
      <Problem error={clusterError.value} onRetry={refreshCluster} />
    ) : (
      <Loading what="the cluster" />
    );
  }
  const isCurrent = !clusterError.value && !isLost && !isOld();
  const findings = findingsOf(view, (memberId) => recentValue(memberId, 'logSync'));
  const stop = isCurrent ? stopOutlookOf(view) : undefined;
  return (
    <>
      <h1 class="unseen">Cluster</h1>
      {clusterError.value && !isLost && <Problem error={clusterError.value} />}
      {stop ? (
        <StatusLine view={view} findings={findings} stopText={stop.text} />
      ) : (
        <p class="status">
          <b class="headline">Out of date</b>
          <span>What you see is from {formatTime(new Date(view.timeMs))}.</span>
        </p>
      )}
      <StartNotice view={view} />
      <Members view={view} stop={stop} />
      <Findings view={view} findings={findings} />
      <Charts view={view} />
    </>
  );
}

const perSecond = (value: number) => `${value < 10 ? value.toFixed(1) : formatCount(Math.round(value))}/s`;

const charts = [
  { name: 'writes', title: 'Writes', format: perSecond },
  { name: 'reads', title: 'Reads', format: perSecond },
  { name: 'writeLatency', title: 'Write latency, 99th percentile', format: formatMs },
  { name: 'readLatency', title: 'Read latency, 99th percentile', format: formatMs },
  { name: 'logSync', title: 'Log sync, 99th percentile', format: formatMs },
  { name: 'commit', title: 'Database commit, 99th percentile', format: formatMs },
  { name: 'peer', title: 'Between members, 99th percentile', format: formatMs },
  { name: 'database', title: 'Database size', format: formatBytes, unit: 1024 },
  { name: 'memory', title: 'Memory', format: formatBytes, unit: 1024 },
] as const;

const spans = [
  { label: '10 min', ms: 600_000 },
  { label: '1 h', ms: 3_600_000 },
  { label: '6 h', ms: spanMsMax },
] as const;

function Charts({ view }: { readonly view: ClusterView }) {
  const [spanMs, setSpanMs] = useState<number>(3_600_000);
  const lastMs = moments.value.at(-1)?.timeMs ?? 0;
  const shown = moments.value.filter(({ timeMs }) => lastMs - timeMs <= spanMs);
  const started = view.members.filter(({ name }) => name !== '');
  const untimed = started.filter(({ metrics }) => metrics !== undefined && !hasRequestTimes(metrics));
  const hasPause = shown.some(({ points }) => [...points.values()].some(({ after }) => after === 'pause'));
  return (
    <section>
      <div class="heading">
        <h2>Activity</h2>
        <fieldset class="segments" aria-label="Time span">
          {spans.map(({ label, ms }) => (
            <button key={label} type="button" aria-pressed={spanMs === ms} onClick={() => setSpanMs(ms)}>
              {label}
            </button>
          ))}
        </fieldset>
      </div>
      <div class="charts">
        {charts
          .filter(({ name }) => name !== 'peer' || view.members.length > 1)
          .map((chart) => (
            <Chart key={chart.name} {...chart} moments={shown} members={started} />
          ))}
      </div>
      {untimed.length > 0 && (
        <p class="muted">
          The latency of requests is not measured at {untimed.map(({ name }) => nameText(name)).join(', ')}. Before 3.7,
          etcd needs <code>--metrics=extensive</code> for that.
        </p>
      )}
      {hasPause && <p class="muted">Dashed lines span a time when this page was not in view.</p>}
    </section>
  );
}
