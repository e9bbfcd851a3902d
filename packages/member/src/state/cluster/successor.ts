import { hexId } from '@quorate/protocol/conventions';
import { clusterMember } from '@quorate/snapshot';
import { type ClusterMember, memberIdFromPeerUrls } from '@quorate/snapshot/cluster';

/** "prom". The two halves of a marked id differ by exactly these bits, as do those of one in 2^32 other ids. */
const promotionMark = 0x70726f6dn;

/**
 * Marks an id as that of a learner that promotes itself. The id carries this because it is the only part of a member
 * that etcd keeps without knowing what it means.
 */
export function markedForPromotion(id: bigint): bigint {
  const half = id >> 32n;
  return (half << 32n) | (half ^ promotionMark);
}

export function isMarkedForPromotion(id: bigint): boolean {
  return id === markedForPromotion(id);
}

/**
 * The learner that takes the place of a lost member. Its id follows from the old one, so a replacement can be repeated
 * by anyone and still happens once. The successor of a plain learner stays a learner.
 */
export function successorOf({ id: lostId, name, peerUrls, isLearner }: ClusterMember): ClusterMember {
  const id = memberIdFromPeerUrls([], `successor of ${hexId(lostId)}`);
  const promotes = !isLearner || isMarkedForPromotion(lostId);
  return clusterMember({ id: promotes ? markedForPromotion(id) : id, name, peerUrls, isLearner: true });
}

/** Whether a member has ever run. Founders and successors have a name before that, but no client URLs. */
export function hasRun({ clientUrls }: ClusterMember): boolean {
  return clientUrls.length > 0;
}
