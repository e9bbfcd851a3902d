// Comparing a recovery point with a running cluster, and recovering keys from it.

export { comparedKeys, inPages, type KeyChange, keyAfter, keyChanges, keysOf } from './recover/key-changes.ts';
export { type PlannedRecovery, RecoveryPlan } from './recover/recovery-plan.ts';
export type { KeyRange, RunningCluster } from './recover/running-cluster.ts';
export { PastPoints, type ReadablePoint } from './restore/past-points.ts';
export { BackupVerifier, type VerifierStatus } from './verify/backup-verifier.ts';
