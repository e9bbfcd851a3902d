import type { MemberBackups } from '@quorate/member';
import { counter, gauge } from './metric-family.ts';
import type { MetricGroup } from './metric-registry.ts';

/** Metrics of the continuous backups. All members know the last check, and only the one that writes has the others. */
export function backupMetrics(backups: MemberBackups): MetricGroup {
  return {
    families: [
      gauge(
        'quorate_backup_missing_seconds',
        'Age of the oldest change that cannot be restored from the backups, or only with --point.',
        () => backups.missingSeconds,
      ),
      gauge(
        'quorate_backup_copied_timestamp_seconds',
        'Unix time of the newest intact base backup; 0 if there was none.',
        () => Math.floor((backups.status.copiedMs ?? 0) / 1000),
      ),
      counter('quorate_backup_failures_total', 'Backups that failed and were retried.', () => backups.status.failures),
      gauge(
        'quorate_backup_failing',
        '1 while the last attempt to ship changes, take a base backup, list or expire has failed.',
        () => Number(backups.status.problem !== undefined),
      ),
      counter(
        'quorate_backup_restarts_total',
        'Times that backups started over because earlier ones, or changes that they lacked, were gone or damaged.',
        () => backups.status.restarts,
      ),
      gauge('quorate_backup_size_bytes', 'Stored size of the backups of this cluster.', () => backups.status.sizeBytes),
      gauge(
        'quorate_backup_ended_bytes',
        'The part of that in timelines that have ended, for instance before a restore.',
        () => backups.status.endedBytes,
      ),
      gauge(
        'quorate_backup_abandoned_bytes',
        'Backups in the same target of cluster ids that no longer write there. They never expire.',
        () => backups.status.abandonedBytes,
      ),
      gauge(
        'quorate_backup_rival_timelines',
        'Timelines in the target of other clusters, such as a clone or a predecessor. With any, a restore must choose.',
        () => backups.status.rivalTimelines,
      ),
      gauge(
        'quorate_backup_unshared_members',
        "Members that do not see this member's backup target. With any, a restore must choose.",
        () => backups.status.unsharedMembers.length,
      ),
      counter(
        'quorate_backup_evictions_total',
        'Times that backups were removed early because of --backup-size-limit.',
        () => backups.status.evictions,
      ),
      gauge(
        'quorate_backup_verified_timestamp_seconds',
        'Unix time at which a backup was last restored and found equal to the cluster; 0 if there was none.',
        () => Math.floor((backups.verification.verifiedMs ?? 0) / 1000),
      ),
      gauge(
        'quorate_backup_unverified_seconds',
        'Time since then, or since this member started if there was none.',
        () => backups.unverifiedSeconds,
      ),
      gauge(
        'quorate_backup_verify_interval_seconds',
        'How often backups are verified (--backup-verify); 0 for never.',
        () => backups.verifyEverySeconds,
      ),
      gauge('quorate_backup_verification_failing', '1 if the last verification that this member knows of failed.', () =>
        Number(backups.verification.problem !== undefined),
      ),
      counter(
        'quorate_backup_verification_failures_total',
        'Backups that this member could not restore, or that differed from the cluster.',
        () => backups.verification.failures,
      ),
    ],
  };
}
