import { type Seen, useSeen } from '../parts/use-seen.ts';
import { type ClusterView, cluster, clusterError, refreshCluster } from './cluster-state.ts';

/**
 * The cluster as a dialog shows it. Every change depends on who is a member, who votes and who responds.
 *
 * @param moreFactsOf what else it depends on
 */
export function useSeenCluster(first: ClusterView, moreFactsOf?: (view: ClusterView) => unknown): Seen<ClusterView> {
  const read = async () => {
    await refreshCluster();
    const error = clusterError.peek();
    if (error !== undefined) throw error;
    return cluster.peek() ?? first;
  };
  return useSeen(first, read, (view) => [
    view.members.map(({ id, name, peerUrls, isLearner, status }) => [id, name, peerUrls, isLearner, !status]),
    moreFactsOf?.(view),
  ]);
}
