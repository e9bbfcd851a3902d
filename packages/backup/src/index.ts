// Writing and restoring.

export { BackupError, type BackupErrorCode } from './backup-error.ts';
export { type Compression, zstd } from './object/compression.ts';
export { EncryptionKey } from './object/encryption-key.ts';
export type { RestoreProgress } from './restore/fill-database.ts';
export { findMoment } from './restore/find-point.ts';
export type { FoundPoint as FoundMoment, PointQuery as Moment } from './restore/found-point.ts';
export { type OpenMoment, openMoment } from './restore/open-moment.ts';
export { type Opening, PastMoments, type PastMomentsOptions, type ReadableMoment } from './restore/past-moments.ts';
export { type RestoreBackupOptions, type RestoredBackup, restoreBackup } from './restore/restore-backup.ts';
export { DatabaseSource } from './source/database-source.ts';
export { FolderTarget } from './target/folder-target.ts';
export { openTarget, type TargetOpeners } from './target/open-target.ts';
export type { BackupStatus } from './writer/backup-status.ts';
export { BackupWriter, type BackupWriterOptions } from './writer/backup-writer.ts';
export type { AskOthers, TargetReport } from './writer/target-sharing.ts';

// What a target contains.

export { type Catalog, type Check, readCatalogs } from './catalog/catalog.ts';
export type { ChangesRange, Timeline as History } from './catalog/names.ts';
export { reachableSpans, type Span, timeText } from './catalog/spans.ts';
export { EntryBlocks, type EntryKind, entryKind } from './object/entry.ts';

// Comparing a recovery point with a running cluster, and recovering keys.

export {
  comparedKeys,
  inPages,
  type KeyChange,
  type KeyPage,
  keyAfter,
  keyChanges,
  keysOf,
} from './recover/key-changes.ts';
export { type Recovered, Recovery } from './recover/recovery.ts';
export type { PlannedRecovery } from './recover/recovery-plan.ts';
export type { GuardedPut, KeyRange, RunningCluster } from './recover/running-cluster.ts';

// Checking that a restore gives back what the cluster has.

export { lastCheck, storeCheck } from './catalog/notes.ts';
export { BackupVerifier, type VerifierStatus } from './verify/backup-verifier.ts';
export type { BackupVerifierOptions } from './verify/restore-and-compare.ts';

// For other sources and targets.

export type { BackupSource, SourceCopy, SourceView } from './source/backup-source.ts';
export type { BackupTarget, StoredObject } from './target/backup-target.ts';
