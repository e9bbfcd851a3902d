// The members and the origin of a cluster, as the database, the log and snapshots store them.

export {
  type ClusterMember,
  clusterIdFromMemberIds,
  isStarted,
  memberIdFromPeerUrls,
} from './cluster/cluster-member.ts';
export { decodeConfState, encodeConfState } from './cluster/conf-state-json.ts';
export { foundingLog } from './cluster/founding-log.ts';
export { parseInitialCluster } from './cluster/initial-cluster.ts';
export { decodeLogIdentity, encodeLogIdentity, isFingerprint } from './cluster/log-identity.ts';
export {
  decodeAttributesJson,
  decodeConfigChangeContext,
  decodeMember,
  decodeMembers,
  encodeConfigChangeContext,
  encodeMember,
  encodeMembers,
  type PublishedAttributes,
} from './cluster/member-json.ts';
export { awaitsRaise, dataFingerprint, emptyFingerprint, revisionOfFingerprint } from './restore/data-fingerprint.ts';
export { consumeRestoreMarker, type RestoreMarker, readRestoreMarker } from './restore/restore-marker.ts';
export { commonRaise } from './restore/restored-revision.ts';
export {
  decodeMembershipStore,
  encodeMembershipStore,
  type KnownMembers,
  type MemberList,
} from './snap-file/membership-store.ts';
