export { decodeLogIdentity, encodeLogIdentity, isFingerprint, type LogIdentity } from './cluster/log-identity.ts';
export { readFile, writeDurably } from './database/files.ts';
export { trailerBytes } from './database/snapshot-blobs.ts';
export {
  awaitsRaise,
  dataFingerprint,
  emptyFingerprint,
  raiseSuffix,
  revisionOfFingerprint,
} from './restore/data-fingerprint.ts';
export { unfinishedRestorePath } from './restore/replace-files.ts';
export { consumeRestoreMarker, type RestoreMarker, readRestoreMarker } from './restore/restore-marker.ts';
export { hasMember } from './restore/restore-snapshot.ts';
export { commonRaise } from './restore/restored-revision.ts';
export type { SalvageReport } from './salvage/salvage-report.ts';
export { salvageSnapshot } from './salvage/salvage-snapshot.ts';
export { decodeMembershipStore } from './snap-file/membership-store.ts';
