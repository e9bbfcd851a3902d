// Copies of the database.

export { type VerifiedSnapshot, type VerifyOptions, verifyDatabaseSnapshot } from './database/copy-database.ts';
export { readFile, writeDurably } from './database/files.ts';
export {
  findReceivedDatabase,
  type Progress,
  purgeReceivedDatabases,
  saveDatabaseSnapshot,
  saveReceivedDatabase,
} from './database/save-snapshot.ts';
export {
  blobBytesMax,
  hasTrailer,
  type SnapshotBlob,
  snapshotBlobs,
  trailerBytes,
} from './database/snapshot-blobs.ts';
export { databaseSnapshotStatus, type SnapshotStatus, type StatusOptions } from './database/snapshot-status.ts';
export type { DatabaseOrigin, NewMemberOptions, RestoreOptions } from './restore/restore-options.ts';
export { type RestoredMember, restoreMember, restoreSnapshot } from './restore/restore-snapshot.ts';
export type { RestoredRevision } from './restore/restored-revision.ts';
export { SnapshotError, type SnapshotErrorCode } from './snapshot-error.ts';

// Members of a cluster: their ids, and how they are stored in the database, the log and snapshots.

export {
  type ClusterMember,
  clusterIdFromMemberIds,
  clusterMember,
  isStarted,
  memberIdFromPeerUrls,
} from './cluster/cluster-member.ts';
export { decodeConfState, encodeConfState } from './cluster/conf-state-json.ts';
export { type FoundingLog, foundingLog } from './cluster/founding-log.ts';
export { parseInitialCluster } from './cluster/initial-cluster.ts';
export {
  ClusterJsonError,
  decodeAttributesJson,
  decodeConfigChangeContext,
  decodeMember,
  decodeMembers,
  encodeConfigChangeContext,
  encodeMember,
  encodeMembers,
  type PublishedAttributes,
} from './cluster/member-json.ts';

// `.snap` files.

export {
  decodePublishedAttributes,
  encodeMembershipStore,
  type KnownMembers,
  type MemberList,
} from './snap-file/membership-store.ts';
export type { SnapFilePosition } from './snap-file/snap-files.ts';
export {
  type LoadedSnapFile,
  loadNewestSnapFile,
  purgeSnapFiles,
  readSnapFile,
  saveSnapFile,
} from './snap-file/snap-files.ts';
