import { useState } from 'preact/hooks';
import { call } from '../gateway/call.ts';
import { nameText } from '../gateway/visible-text.ts';
import { Confirm } from '../parts/confirm.tsx';
import { formatBytes, formatDuration, formatMs } from '../parts/format.ts';
import { report } from '../parts/notice.tsx';
import { place } from '../shell/location.ts';
import { useInterval } from '../shell/use-interval.ts';
import { cluster, refreshCluster } from './cluster-state.ts';
import type { MemberActionProps } from './membership.tsx';

export function Defragment({ member, seen, onClose }: MemberActionProps) {
  const [startMs, setStartMs] = useState<number>();
  const { sizeBytes = 0, usedBytes = 0 } = member.status ?? {};
  const defragment = async () => {
    const beganMs = Date.now();
    setStartMs(beganMs);
    try {
      await call('maintenance/defragment', {}, { member: member.id, timeoutMs: 0 });
      const tookMs = Date.now() - beganMs;
      await refreshCluster();
      const after = cluster.value?.members.find(({ id }) => id === member.id)?.status?.sizeBytes;
      const sizes = after === undefined ? '' : `: ${formatBytes(sizeBytes)} became ${formatBytes(after)}`;
      report(
        `${nameText(member.name)} has been defragmented in ${formatMs(tookMs)}${sizes}.`,
        () => place.value.page === 'cluster',
      );
    } finally {
      setStartMs(undefined);
    }
  };
  return (
    <Confirm
      title={`Defragment ${nameText(member.name)}?`}
      action="Defragment"
      seen={seen}
      onClose={onClose}
      onConfirm={defragment}
    >
      <p>
        Rewrites the database without its free space: {formatBytes(sizeBytes)} become about {formatBytes(usedBytes)}.
        etcd does not respond in the meantime, Quorate does. Defragment one member at a time, the leader last.
      </p>
      {startMs !== undefined && <Elapsed sinceMs={startMs} />}
    </Confirm>
  );
}

function Elapsed({ sinceMs }: { readonly sinceMs: number }) {
  const [nowMs, setNowMs] = useState(Date.now());
  useInterval(() => setNowMs(Date.now()), 1000);
  return (
    <p role="status">
      <progress aria-label="Defragmenting" /> {formatDuration((nowMs - sinceMs) / 1000)}
    </p>
  );
}
