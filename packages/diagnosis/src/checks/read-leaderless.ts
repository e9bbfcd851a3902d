import type { ClusterView, MemberView } from './cluster-view.ts';
import { readMetrics } from './metrics-text.ts';

const listing = 'quorate_leaderless_members';

/** The id of the member that a page of metrics comes from. */
export function memberIdIn(metrics: string): string | undefined {
  return /^etcd_server_id\{server_id="(\w+)"/m.exec(metrics)?.[1];
}

/**
 * The cluster as pages of metrics show it. Without a leader, nobody may be able to list the members: a learner refuses,
 * a restarted member is not ready, and a password cannot be checked. It has no members if no page lists them.
 */
export function leaderlessView(pages: readonly string[]): ClusterView {
  const committed = (page: string) => Number(/^etcd_server_proposals_committed_total (\S+)/m.exec(page)?.[1] ?? 0);
  // The member that has come furthest knows of the latest changes.
  const lists = pages
    .toSorted((a, b) => committed(b) - committed(a))
    .map((page) => readMetrics(page, new Set([listing])).get(listing) ?? []);
  const members = (lists.find((list) => list.length > 0) ?? []).map(({ labels }): MemberView => {
    const { id = '', name = '', peer_urls: peerUrls, client_urls: clientUrls, is_learner: isLearner } = labels;
    return {
      id,
      name,
      peerUrls: peerUrls ? peerUrls.split(',') : [],
      clientUrls: clientUrls ? clientUrls.split(',') : [],
      isLearner: isLearner === 'true',
      status: undefined,
      error: undefined,
      unreadyMetrics: pages.find((page) => memberIdIn(page) === id),
    };
  });
  members.sort((a, b) => a.name.localeCompare(b.name));
  return { timeMs: Date.now(), clusterId: '', servingId: '', members, alarms: [] };
}
