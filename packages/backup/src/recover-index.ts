// Comparing a recovery point with a running cluster, and recovering keys from it.

export { comparedKeys, inPages, type KeyChange, keyAfter, keyChanges, keysOf } from './recover/key-changes.ts';
export { type PlannedRecovery, type RecoveringCluster, RecoveryPlan } from './recover/recovery-plan.ts';
export type { KeyRange } from './recover/running-cluster.ts';
export { openPoint } from './restore/open-moment.ts';
export { PastMoments, type ReadableMoment } from './restore/past-moments.ts';
export { BackupVerifier, type VerifierStatus } from './verify/backup-verifier.ts';
