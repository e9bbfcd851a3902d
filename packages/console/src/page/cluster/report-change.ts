import { call } from '../gateway/call.ts';
import { lostSinceMs } from '../gateway/connection.ts';
import { report } from '../parts/notice.tsx';
import { place } from '../shell/location.ts';
import { type ClusterView, cluster, clusterError, refreshCluster } from './cluster-state.ts';

/** A member that has not caught up by then, in milliseconds, shows the change with a later refresh. */
const catchUpMsMax = 4_000;

/** Says what a change has done, for as long as the page sees that it is so. Only its own page watches the cluster. */
export async function reportChange(text: string, holds: (view: ClusterView) => boolean): Promise<void> {
  // The leader has answered. The member that serves this page may not have applied the change yet.
  await call('cluster/member/list', { linearizable: true }, { timeoutMs: catchUpMsMax }).catch(() => undefined);
  await refreshCluster();
  report(text, () => {
    const view = cluster.value;
    const isCurrent = place.value.page === 'cluster' && !clusterError.value && lostSinceMs.value === undefined;
    return isCurrent && view !== undefined && holds(view);
  });
}
