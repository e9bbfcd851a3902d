import { clusterIdFromMemberIds, memberIdFromPeerUrls } from '@quorate/snapshot/cluster';
import type { EtcdUrl } from '../config/etcd-url.ts';
import type { InitialCluster } from '../config/initial-cluster.ts';

/** A founding member of a new cluster. */
export interface FoundingMember {
  readonly id: bigint;
  readonly name: string;
  readonly peerUrls: readonly string[];
}

/** The founders, ordered by id, and the cluster's id. */
export interface FoundingCluster {
  readonly clusterId: bigint;
  readonly members: readonly FoundingMember[];
}

/** Derives the ids of a cluster and its members from `--initial-cluster` and `--initial-cluster-token`. */
export function foundingCluster(initialCluster: InitialCluster, clusterToken: string): FoundingCluster {
  const members = [...initialCluster].map(([name, urls]) => {
    const peerUrls = urls.map((url: EtcdUrl) => url.text);
    return { id: memberIdFromPeerUrls(peerUrls, clusterToken), name, peerUrls };
  });
  members.sort((a, b) => (a.id < b.id ? -1 : 1));
  return { clusterId: clusterIdFromMemberIds(members.map((member) => member.id)), members };
}
