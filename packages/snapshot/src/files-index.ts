// Sending, receiving, salvaging and replacing database files.

export { readFile, writeDurably } from './database/files.ts';
export {
  findReceivedDatabase,
  purgeReceivedDatabases,
  saveDatabaseSnapshot,
  saveReceivedDatabase,
} from './database/save-snapshot.ts';
export { snapshotBlobs, trailerBytes } from './database/snapshot-blobs.ts';
export { unfinishedRestorePath } from './restore/replace-files.ts';
export { hasMember } from './restore/restore-snapshot.ts';
export type { SalvageReport } from './salvage/salvage-report.ts';
export { salvageSnapshot } from './salvage/salvage-snapshot.ts';
