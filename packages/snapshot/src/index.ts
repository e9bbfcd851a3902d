// Copies of the database.

export { type VerifiedSnapshot, type VerifyOptions, verifyDatabaseSnapshot } from './database/copy-database.ts';
export { databaseSnapshotStatus, type SnapshotStatus, type StatusOptions } from './database/snapshot-status.ts';
export type { DatabaseOrigin, NewMemberOptions, RestoreOptions } from './restore/restore-options.ts';
export { type RestoredMember, restoreMember, restoreSnapshot } from './restore/restore-snapshot.ts';
export type { RestoredRevision } from './restore/restored-revision.ts';
export { SnapshotError, type SnapshotErrorCode } from './snapshot-error.ts';

// Members of a cluster: their ids, and how they are stored in the database, the log and snapshots.

export { clusterMember } from './cluster/cluster-member.ts';

// `.snap` files.

export type { SnapFilePosition } from './snap-file/snap-files.ts';
export {
  type LoadedSnapFile,
  loadNewestSnapFile,
  purgeSnapFiles,
  readSnapFile,
  saveSnapFile,
} from './snap-file/snap-files.ts';
