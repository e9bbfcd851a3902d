import type { Logger } from '@quorate/ports';
import type { ClusterMember } from '@quorate/snapshot/cluster';
import { urlTexts } from '../config/etcd-url.ts';
import type { InitialCluster } from '../config/initial-cluster.ts';

/** What the report needs to know about a member. */
export interface QuorumView {
  readonly localId: bigint;
  readonly members: () => readonly ClusterMember[];
  readonly isReachable: (id: bigint) => boolean;
  /** Calls the listener each time there has been no leader for a while. */
  readonly onLeaderLost: (listener: () => void) => unknown;
  /** Names the founders, which are not known by name to others until they have started. */
  readonly initialCluster: InitialCluster;
}

/** Logs the names of the missing members if there is no leader because most members cannot be reached. */
export function reportQuorum(
  { localId, members, isReachable, onLeaderLost, initialCluster }: QuorumView,
  logger: Logger,
) {
  onLeaderLost(() => {
    const voters = members().filter(({ isLearner }) => !isLearner);
    const missing = voters.filter(({ id }) => id !== localId && !isReachable(id));
    if (voters.length - missing.length > voters.length / 2) return;
    logger.warn('the cluster has no quorum: it takes no writes until more members can be reached', {
      members: voters.length,
      'missing-members': missing.map((member) => nameOf(member, initialCluster)),
      'members-needed': Math.floor(voters.length / 2) + 1 - (voters.length - missing.length),
    });
  });
}

function nameOf({ name, peerUrls }: ClusterMember, initialCluster: InitialCluster): string {
  const isSame = (urls: readonly string[]) => urls.some((url) => peerUrls.includes(url));
  return name || [...initialCluster].find(([, urls]) => isSame(urlTexts(urls)))?.[0] || peerUrls.join(',');
}
