import {
  agreementOf,
  findingsOf,
  formatShare,
  isInCluster,
  stopAnswersOf,
  wayBackOf,
} from '@quorate/diagnosis/internal';
import { useState } from 'preact/hooks';
import { hasRequestTimes } from '../../measurements/measurement.ts';
import { lostSinceMs } from '../gateway/connection.ts';
import { visibleText } from '../gateway/visible-text.ts';
import { formatBytes, formatCount, formatMs, formatTime } from '../parts/format.ts';
import { CardTable, Command, Loading, Problem } from '../parts/parts.tsx';
import { useInterval } from '../shell/use-interval.ts';
import { mayAdminister } from '../users/own-rights.ts';
import { Chart } from './chart.tsx';
import {
  type Alarm,
  type ClusterView,
  cluster,
  clusterError,
  leaderOf,
  type MemberView,
  refreshCluster,
} from './cluster-state.ts';
import { Compact, Disarm } from './history-actions.tsx';
import { measure, moments, recentValue } from './measurements.ts';
import { MemberActions } from './member-actions.tsx';
import { AddMember } from './membership.tsx';
import { spanMsMax } from './moments.ts';
import { NoticeView } from './notice.tsx';
import { snapshotProgress } from './snapshot.ts';

const refreshMs = 2_000;
const measureMs = 4_000;

export function ClusterPage() {
  const view = cluster.value;
  useInterval((signal) => refreshCluster(signal), refreshMs);
  useInterval(measure, measureMs);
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
  return (
    <>
      <h1>Cluster</h1>
      {clusterError.value && !isLost && (
        <>
          <Problem error={clusterError.value} />
          <p class="finding warning">What you see is from {formatTime(new Date(view.timeMs))}.</p>
        </>
      )}
      <NoticeView />
      {!clusterError.value && !isLost && <Findings view={view} />}
      <Members view={view} />
      <Charts view={view} />
    </>
  );
}

function Findings({ view }: { readonly view: ClusterView }) {
  const [cleared, setCleared] = useState<Alarm>();
  const findings = findingsOf(view, (memberId) => recentValue(memberId, 'logSync'));
  const isWell = findings.every(({ level }) => level === 'note');
  const responding = view.members.length === 1 ? 'the member is responding' : 'every member is responding';
  const summary = `${responding}, and there are no alarms.`;
  return (
    <section aria-label="Status" class="findings">
      <p class="finding note">
        <span>{visibleText(stopAnswersOf(view).text)}</span>
      </p>
      {isWell && (
        <p class="finding well">
          <span>
            {findings.length === 0
              ? `All is well: ${summary}`
              : `${summary.charAt(0).toUpperCase()}${summary.slice(1)}`}
          </span>
        </p>
      )}
      {findings.map(({ level, text, command, alarm }) => (
        <div key={text} class={`finding ${level}`}>
          <span>{visibleText(text)}</span>
          {command && <Command>{command}</Command>}
          {alarm && mayAdminister() && (
            <button type="button" onClick={() => setCleared(alarm)}>
              Clear the alarm
            </button>
          )}
        </div>
      ))}
      {cleared && <Disarm alarm={cleared} view={view} onClose={() => setCleared(undefined)} />}
    </section>
  );
}

function Members({ view }: { readonly view: ClusterView }) {
  const [error, setError] = useState<Error>();
  const [asked, setAsked] = useState<'add' | 'compact'>();
  const leader = leaderOf(view.members);
  const agreement = agreementOf(view);
  const wayBack = wayBackOf(view);
  const close = () => setAsked(undefined);
  return (
    <section>
      <div class="heading">
        <h2>Members</h2>
        {mayAdminister() && (
          <>
            <button type="button" class="quiet" onClick={() => setAsked('add')}>
              Add member
            </button>
            <button type="button" class="quiet" onClick={() => setAsked('compact')}>
              Compact history
            </button>
          </>
        )}
      </div>
      {asked === 'add' && <AddMember view={view} onClose={close} />}
      {asked === 'compact' && <Compact view={view} onClose={close} />}
      {error && <Problem error={error} />}
      <SnapshotProgressBar />
      {agreement && <p class="muted">{visibleText(agreement.text)}</p>}
      {wayBack && <p class="muted">{wayBack.text}</p>}
      <CardTable
        headings={
          <>
            <th>Member</th>
            <th>Role</th>
            <th>Version</th>
            <th class="number">Term</th>
            <th class="number">Applied</th>
            <th>Database</th>
            <th class="number">Response time</th>
          </>
        }
      >
        {view.members.map((member) => (
          <tr key={member.id} class={member.status ? '' : 'silent'}>
            <th scope="row">
              <b>{member.name || 'New member'}</b>
              <span class="muted mono">{member.id}</span>
              <span class="muted">{member.clientUrls.join(' ') || member.peerUrls.join(' ')}</span>
            </th>
            <MemberStatusCells member={member} view={view} isLeader={leader?.id === member.id} />
            <td class="last">
              <MemberActions member={member} view={view} onError={setError} />
            </td>
          </tr>
        ))}
      </CardTable>
    </section>
  );
}

function MemberStatusCells({
  member,
  view,
  isLeader,
}: {
  readonly member: MemberView;
  readonly view: ClusterView;
  readonly isLeader: boolean;
}) {
  const { status, error, isLearner, name } = member;
  if (status === undefined) {
    return (
      <td colSpan={6} class="reason">
        {name === '' ? (
          <span class="badge warning">{isLearner ? 'Learner, never started' : 'Never started'}</span>
        ) : (
          <>
            {isInCluster(member, view) ? (
              <span class="badge warning">Connected, status unknown</span>
            ) : (
              <span class="badge critical">No response</span>
            )}{' '}
            {error}
          </>
        )}
      </td>
    );
  }
  const { sizeBytes, usedBytes, quotaBytes } = status;
  return (
    <>
      <td>
        <span class={`badge ${isLeader ? 'accent' : ''}`}>
          {isLeader ? 'Leader' : isLearner ? 'Learner' : 'Follower'}
        </span>
      </td>
      <td data-label="Version">
        <span>
          {status.version}
          {status.build !== undefined && <span class="muted build">Quorate {status.build}</span>}
        </span>
      </td>
      <td data-label="Term" class="number">
        {formatCount(status.term)}
      </td>
      <td data-label="Applied" class="number">
        {formatCount(status.appliedIndex)}
      </td>
      <td data-label="Database">
        <span>
          {formatBytes(sizeBytes)}{' '}
          <span class="muted">
            {quotaBytes ? `of ${formatBytes(quotaBytes)} quota, ` : ''}
            {formatBytes(usedBytes)} in use
          </span>
        </span>
        {quotaBytes !== undefined && quotaBytes > 0 && (
          <meter
            min={0}
            max={quotaBytes}
            high={quotaBytes * 0.8}
            value={sizeBytes}
            title={`Quota ${formatBytes(quotaBytes)}`}
          >
            {formatShare(sizeBytes / quotaBytes)} of the quota
          </meter>
        )}
      </td>
      <td data-label="Response time" class="number">
        {formatMs(status.answeredMs)}
      </td>
    </>
  );
}

function SnapshotProgressBar() {
  const progress = snapshotProgress.value;
  if (progress === undefined) return null;
  const { receivedBytes, totalBytes, cancel } = progress;
  return (
    <p class="progress" role="status">
      Saving a snapshot: {formatBytes(receivedBytes)} of {formatBytes(totalBytes)}
      <progress aria-label="Snapshot" max={totalBytes || 1} value={receivedBytes} />
      <button type="button" class="quiet" onClick={cancel}>
        Cancel
      </button>
    </p>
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
          The latency of requests is not measured at {visibleText(untimed.map(({ name }) => name).join(', '))}. Before
          3.7, etcd needs <code>--metrics=extensive</code> for that.
        </p>
      )}
      {hasPause && <p class="muted">Dashed lines span a time when this page was not in view.</p>}
    </section>
  );
}
