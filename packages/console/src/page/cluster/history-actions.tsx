import { useState } from 'preact/hooks';
import { call } from '../gateway/call.ts';
import { nameText } from '../gateway/visible-text.ts';
import { Confirm } from '../parts/confirm.tsx';
import { formatBytes, formatCount } from '../parts/format.ts';
import { type Alarm, type ClusterView, cluster, nameOf } from './cluster-state.ts';
import { reportChange } from './report-change.ts';
import { useSeenCluster } from './use-seen-cluster.ts';

/** Asks up to which revision to delete the history, and deletes it. */
export function Compact({ view, onClose }: { readonly view: ClusterView; readonly onClose: () => void }) {
  const newest = Math.max(0, ...view.members.map(({ status }) => status?.revision ?? 0));
  // A refresh must not change the number that the user has read.
  const [suggested] = useState(newest);
  const compact = async (fields: FormData) => {
    const revision = Number(fields.get('revision'));
    await call('kv/compaction', { revision, physical: true }, { timeoutMs: 0 });
    const text = `The history before revision ${formatCount(revision)} has been deleted. Defragment the members to shrink their files.`;
    const sizeOf = (id: string) => view.members.find((member) => member.id === id)?.status?.sizeBytes ?? 0;
    await reportChange(text, ({ members }) =>
      members.some(({ id, status }) => status && status.sizeBytes >= sizeOf(id)),
    );
  };
  return (
    <Confirm
      title="Compact the history?"
      action="Compact"
      isDangerous
      seen={undefined}
      onClose={onClose}
      onConfirm={compact}
    >
      <p>
        Deletes what keys contained before a revision, on all members. Every key keeps its value as of that revision and
        all later ones. Watches that continue from before it have to start again.
      </p>
      <label>
        Delete the history before revision
        <input name="revision" type="number" min={1} max={newest} required defaultValue={String(suggested)} />
      </label>
    </Confirm>
  );
}

interface DisarmProps {
  readonly alarm: Alarm;
  readonly view: ClusterView;
  readonly onClose: () => void;
}

/** Says what happens without the alarm, and clears it. */
export function Disarm({ alarm, view: first, onClose }: DisarmProps) {
  const { kind, memberId } = alarm;
  // A lack of space is one problem, however many members have raised the alarm.
  const raisedIn = ({ alarms }: ClusterView) =>
    alarms.filter((each) => each.kind === kind && (kind === 'NOSPACE' || each.memberId === memberId));
  const seen = useSeenCluster(first, (view) => raisedIn(view).length > 0);
  const view = seen.state;
  const member = view.members.find(({ id }) => id === memberId);
  const { sizeBytes = 0, quotaBytes = 0 } = member?.status ?? {};
  const disarm = async () => {
    for (const each of raisedIn(cluster.peek() ?? view)) {
      const request = { action: 'DEACTIVATE', memberID: BigInt(`0x${each.memberId}`).toString(), alarm: kind };
      await call('maintenance/alarm', request);
    }
    await reportChange(`The alarm ${kind} was cleared.`, ({ alarms }) => alarms.every((each) => each.kind !== kind));
  };
  return (
    <Confirm
      title={`Clear the alarm ${kind}?`}
      action="Clear the alarm"
      seen={seen}
      refusal={raisedIn(view).length === 0 ? 'The alarm is no longer raised.' : undefined}
      onClose={onClose}
      onConfirm={disarm}
    >
      {kind === 'NOSPACE' ? (
        <p>
          The cluster accepts writes again. The database of {member ? nameText(nameOf(member)) : memberId} has{' '}
          {formatBytes(sizeBytes)}
          {quotaBytes > 0 && ` of ${formatBytes(quotaBytes)}`}: if that is still too much, the alarm returns with the
          next write.
        </p>
      ) : (
        <p>The cluster accepts requests as before. Clear it only if the cause is gone.</p>
      )}
    </Confirm>
  );
}
