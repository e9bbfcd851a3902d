import { useState } from 'preact/hooks';
import { call } from '../gateway/call.ts';
import { nameText } from '../gateway/visible-text.ts';
import { formatBytes, formatDuration, formatMs } from '../parts/format.ts';
import { Confirm } from '../parts/parts.tsx';
import { useInterval } from '../shell/use-interval.ts';
import { cluster, refreshCluster } from './cluster-state.ts';
import type { MemberActionProps } from './membership.tsx';
import { notice } from './notice.tsx';

export function Defragment({ member, onClose }: MemberActionProps) {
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
      notice.value = `${nameText(member.name)} has been defragmented in ${formatMs(tookMs)}${sizes}.`;
    } finally {
      setStartMs(undefined);
    }
  };
  return (
    <Confirm
      title={`Defragment ${nameText(member.name)}?`}
      action="Defragment"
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
