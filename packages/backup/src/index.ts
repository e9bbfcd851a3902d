// Writing and restoring.

export { BackupError, type BackupErrorCode } from './backup-error.ts';
export { type Compression, zstd } from './object/compression.ts';
export { EncryptionKey } from './object/encryption-key.ts';
export type { RestoreProgress } from './restore/fill-database.ts';
export { findPoint } from './restore/find-point.ts';
export type { FoundPoint, PointQuery } from './restore/found-point.ts';
export { type OpenPoint, openPoint } from './restore/open-point.ts';
export { type RestoreBackupOptions, type RestoredBackup, restoreBackup } from './restore/restore-backup.ts';
export { DatabaseSource } from './source/database-source.ts';
export { FolderTarget } from './target/folder-target.ts';
export { openTarget, type TargetOpeners } from './target/open-target.ts';
export type { BackupStatus } from './writer/backup-status.ts';
export { BackupWriter, type BackupWriterOptions } from './writer/backup-writer.ts';
export type { AskOthers, TargetReport } from './writer/target-sharing.ts';

// What a target contains.

export { type Catalog, type Check, readCatalogs } from './catalog/catalog.ts';
export { reachableSpans } from './catalog/spans.ts';

// For other sources and targets.

export type { BackupSource, SourceCopy, SourceView } from './source/backup-source.ts';
export type { BackupTarget, StoredObject } from './target/backup-target.ts';
