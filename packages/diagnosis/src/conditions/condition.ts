/** A rule for Prometheus. */
export interface Alert {
  readonly name: string;
  readonly expr: string;
  /** For how long the expression must hold. */
  readonly for?: `${number}${'m' | 'h'}`;
  readonly severity: 'warning' | 'critical';
  readonly summary: string;
}

/** Something that can be wrong with a cluster. */
export interface Condition {
  /** How it shows. */
  readonly evidence: string;
  readonly consequence: string;
  readonly advice: string;
  /** Replaces the consequence and the advice where the steps depend on the case. `{name}` stands for a detail. */
  readonly cases?: Readonly<Record<string, string>>;
  /** Or the condition whose alerts fire, because the member serves no metrics meanwhile. */
  readonly alerts: readonly Alert[] | 'member-down';
}

/** From where on `doctor`, the console and the alerts report something. */
export const thresholds = {
  /** A member lacks an entry, or a disk or a quorum has finished nothing, for this long. */
  stalledSeconds: 2,
  laggingSeconds: 5,
  /** Smaller differences can result from asking the members at different times. */
  laggingEntries: 5_000,
  failovers: 4,
  /** A machine may be paused once or twice, for example to be migrated. */
  pauses: 3,
  /** From here on, a disk causes timeouts and elections. */
  syncSeconds: 0.5,
  roundTripSeconds: 0.15,
  busyShare: 0.9,
  /** A member keeps up to a third of its files for itself, and refuses clients before. */
  openFilesShare: 0.6,
  quotaShare: 0.8,
  /** At the current growth. */
  spaceLeftSeconds: 86_400,
  /** Room for a few segments of the log. */
  freeBytes: 256 * 1024 * 1024,
  /** Tools that renew certificates usually do so 30 days before their end. */
  certificateDays: 28,
  backupMissingSeconds: 30,
  /** In multiples of `--backup-verify`. */
  unverifiedIntervals: 3,
} as const;

/** The member in the summary of an alert. */
export const instance = '{{ $labels.instance }}';

/** The alert for an alarm of this kind. */
export function alarmAlert(kind: 'NOSPACE' | 'CORRUPT'): Alert {
  return {
    name: 'QuorateAlarm',
    expr: `max by (job, server_id, alarm_type) (etcd_debugging_server_alarms{alarm_type="${kind}"}) == 1`,
    severity: 'critical',
    summary: `Alarm ${kind} for member {{ $labels.server_id }}`,
  };
}

/** The expression for a quantile of a histogram. */
export function quantile(share: number, histogram: string, range: string, labels = 'job, instance'): string {
  return `histogram_quantile(${share}, sum by (${labels}, le) (rate(${histogram}_bucket[${range}])))`;
}
