import { agreementOf, formatShare, isInCluster, wayBackOf } from '@quorate/diagnosis';
import { useState } from 'preact/hooks';
import { nameText, visibleText } from '../gateway/visible-text.ts';
import { formatBytes, formatCount, formatMs } from '../parts/format.ts';
import { Menu } from '../parts/menu.tsx';
import { CardTable } from '../parts/parts.tsx';
import { mayAdminister } from '../users/own-rights.ts';
import { type ClusterView, leaderOf, type MemberView } from './cluster-state.ts';
import { Compact } from './history-actions.tsx';
import { MemberActions } from './member-actions.tsx';
import { AddMember } from './membership.tsx';
import { snapshotProgress } from './snapshot.ts';
import type { StopOutlook } from './stop-outlook.ts';

/** The table of members. Without `stop`, it does not say who can be stopped. */
export function Members({ view, stop }: { readonly view: ClusterView; readonly stop: StopOutlook | undefined }) {
  const [asked, setAsked] = useState<'add' | 'compact'>();
  const close = () => setAsked(undefined);
  const remarks = [agreementOf(view)?.text, versionText(view)].filter(Boolean).join(' ');
  return (
    <section aria-label="Members" class="members">
      <div class="heading">
        <h2 class="left">Members</h2>
        {mayAdminister() && (
          <>
            <button type="button" class="quiet" onClick={() => setAsked('add')}>
              Add member
            </button>
            <Menu
              label="Actions for the cluster"
              items={[{ label: 'Compact history', isDangerous: true, onSelect: () => setAsked('compact') }]}
            />
          </>
        )}
      </div>
      {asked === 'add' && <AddMember view={view} onClose={close} />}
      {asked === 'compact' && <Compact view={view} onClose={close} />}
      <SnapshotProgressBar />
      <CardTable
        headings={
          <>
            <th>Member</th>
            <th>Role</th>
            <th>Can stop</th>
            <th>Version</th>
            <th>Database</th>
            <th class="number">Term</th>
            <th class="number">Applied</th>
            <th class="number">Response time</th>
          </>
        }
      >
        {view.members.map((member) => (
          <tr key={member.id}>
            <th scope="row" class="member-name">
              <span>
                <b>{nameText(member.name) || 'New member'}</b> <span class="muted mono">{member.id}</span>
              </span>
              <span class="muted">{visibleText(member.clientUrls.join(' ') || member.peerUrls.join(' '))}</span>
            </th>
            <td class="role">
              <Role member={member} view={view} />
            </td>
            <StopCell answer={stop?.answers.get(member.id)} />
            <StatusCells member={member} />
            <td class="last">
              <MemberActions member={member} view={view} />
            </td>
          </tr>
        ))}
      </CardTable>
      {remarks !== '' && <p class="muted">{visibleText(remarks)}</p>}
    </section>
  );
}

/** A cluster at the version of its members may never have run etcd, so it has no way back to mention. */
function versionText(view: ClusterView): string | undefined {
  const wayBack = wayBackOf(view);
  if (wayBack === undefined) return undefined;
  const isBehind = view.members.some(
    ({ status }) => status?.version.startsWith(`${wayBack.clusterVersion}.`) === false,
  );
  return isBehind ? wayBack.text : `The cluster version is ${wayBack.clusterVersion}.`;
}

function Role({ member, view }: { readonly member: MemberView; readonly view: ClusterView }) {
  const { id, name, status, isLearner } = member;
  if (status === undefined) {
    if (name === '' || (isLearner && member.clientUrls.length === 0))
      return <span class="badge warning">{isLearner ? 'Learner, never started' : 'Never started'}</span>;
    if (isInCluster(member, view)) return <span class="badge warning">Connected, status unknown</span>;
    return <span class="badge critical">No response</span>;
  }
  if (leaderOf(view.members)?.id === id) return <span class="badge accent">Leader</span>;
  return <span class="badge">{isLearner ? 'Learner' : 'Follower'}</span>;
}

function StopCell({ answer }: { readonly answer: ReturnType<StopOutlook['answers']['get']> }) {
  const word = answer?.canStop === undefined ? 'Unknown' : answer.canStop ? 'Yes' : 'No';
  return (
    <td data-label="Can stop" class={`stop-${word.toLowerCase()}`} title={answer && visibleText(answer.text)}>
      {word}
    </td>
  );
}

function StatusCells({ member: { status, error = '', name } }: { readonly member: MemberView }) {
  if (status === undefined) {
    return (
      <td colSpan={5} class="reason">
        {name !== '' && visibleText(error)}
      </td>
    );
  }
  const { sizeBytes, usedBytes, quotaBytes } = status;
  return (
    <>
      <td data-label="Version">
        <span>
          {status.version} {status.build !== undefined && <span class="muted build">Quorate {status.build}</span>}
        </span>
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
      <td data-label="Term" class="number">
        {formatCount(status.term)}
      </td>
      <td data-label="Applied" class="number">
        {formatCount(status.appliedIndex)}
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
