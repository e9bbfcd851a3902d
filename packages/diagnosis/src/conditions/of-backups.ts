import { recentEventMinutes } from '@quorate/protocol/conventions';
import { type Condition, instance, thresholds } from './condition.ts';

/** Whether the backups of members with `--backup-to` can be restored. */
export const ofBackups = {
  'backup-failing': {
    evidence: 'Changes, base backups or expiry do not reach the target.',
    consequence: 'A restore would lack the latest writes. Backups catch up afterwards.',
    advice: "Check that the backup target can be reached and has space. The members' logs name the cause.",
    cases: {
      key: 'Name the key file that these backups were made with (--backup-key-file, or --key-file of backup run). A new key needs a new folder or prefix.',
      unshared: 'Give all members the same backup target: mount one network folder on every machine, or use a bucket.',
      leader: "Read the leader's log, and check that it has --backup-to with the same target.",
    },
    alerts: [
      {
        name: 'QuorateBackupBehind',
        expr: `quorate_backup_missing_seconds > ${thresholds.backupMissingSeconds}`,
        for: '2m',
        severity: 'warning',
        summary: `The backups of ${instance} lack the last {{ $value | humanizeDuration }}`,
      },
      {
        name: 'QuorateBackupFailing',
        expr: 'quorate_backup_failing == 1',
        for: '10m',
        severity: 'warning',
        summary: `Some work on the backups of ${instance} keeps failing`,
      },
    ],
  },
  'backup-unverified': {
    evidence: 'The last verification has failed, or is overdue.',
    consequence: 'A restore may fail.',
    advice:
      'Run `quoratectl backup verify`, which marks what is damaged, and then `quoratectl backup base`. A gap may remain. This ends seconds after a `backup verify` that succeeds.',
    alerts: [
      {
        name: 'QuorateBackupNotRestorable',
        expr: 'quorate_backup_verification_failing == 1',
        severity: 'critical',
        summary: `${instance} could not restore the newest backup, or it differs from the cluster`,
      },
      {
        name: 'QuorateBackupUnverified',
        expr: `min by (job, namespace) (quorate_backup_unverified_seconds) > ${thresholds.unverifiedIntervals} * max by (job, namespace) (quorate_backup_verify_interval_seconds)`,
        for: '10m',
        severity: 'warning',
        summary: 'No backup of {{ $labels.job }} has been restored and compared for {{ $value | humanizeDuration }}',
      },
    ],
  },
  'backup-rivals': {
    evidence: 'The target has a timeline of a clone, or of this cluster before it lost its data.',
    consequence: 'A restore must choose with --point.',
    advice:
      'After a loss, restore the earlier timeline. Otherwise stop the clone, and run `backup base --make-default`.',
    cases: {
      choose:
        'After a loss, restore the earlier timeline. Stop a clone or a predecessor, or give it a target of its own. If this cluster has the right data, run `quoratectl backup base --make-default {timeline}`.',
    },
    alerts: [
      {
        name: 'QuorateBackupRivals',
        expr: 'quorate_backup_rival_timelines > 0',
        for: '2m',
        severity: 'warning',
        summary: `The backup target of ${instance} has a timeline of another cluster`,
      },
    ],
  },
  'backup-gap': {
    evidence: `The backups could not be continued, within the last ${recentEventMinutes['backup-restart'] / 60} hours.`,
    consequence: 'Some moments cannot be restored.',
    advice: "The log says why, and `backup list` shows the gap. The member's restart ends this warning.",
    alerts: [
      {
        name: 'QuorateBackupBeganAnew',
        expr: 'quorate_recent_events{event="backup-restart"} > 0',
        severity: 'warning',
        summary: `${instance} could not continue the earlier backups`,
      },
    ],
  },
  'backup-shortened': {
    evidence: `Backups were removed for --backup-size-limit, within the last ${recentEventMinutes['backup-eviction'] / 60} hours.`,
    consequence: 'They reach less far back than --backup-keep.',
    advice: 'Raise --backup-size-limit, or lower --backup-keep.',
    alerts: [
      {
        name: 'QuorateBackupWindowShortened',
        expr: 'quorate_recent_events{event="backup-eviction"} > 0',
        severity: 'warning',
        summary: `The backups of ${instance} reach less far back than --backup-keep`,
      },
    ],
  },
} as const satisfies Record<string, Condition>;
