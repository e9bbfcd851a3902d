import { recentEventMinutes } from '@quorate/protocol/conventions';
import { alarmAlert, type Condition, instance, quantile, thresholds } from './condition.ts';

const percent = (share: number) => `${share * 100} %`;

const defragmentAndDisarm = 'etcdctl defrag --cluster; etcdctl alarm disarm';

/** What a member can run out of. */
export const ofResources = {
  'disk-full': {
    evidence: `A disk has less than ${thresholds.freeBytes / 2 ** 20} MiB free, no inodes, or no room for a copy of the database.`,
    consequence:
      'On a full disk, a member exits. It needs the copy to defragment, and to catch up after a long absence.',
    advice: 'Delete other files on that disk, or enlarge it.',
    cases: { stopped: 'Free up space, then start it again. It still has everything that it acknowledged.' },
    alerts: [
      {
        name: 'QuorateDiskFull',
        expr: `min by (job, instance) (quorate_disk_free_bytes) < ${thresholds.freeBytes}`,
        for: '1m',
        severity: 'critical',
        summary: `The disk of ${instance} has {{ $value | humanize1024 }}B free`,
      },
      {
        name: 'QuorateDiskLow',
        expr: 'quorate_disk_free_bytes{file="database"} < ignoring (file) etcd_mvcc_db_total_size_in_use_in_bytes',
        for: '15m',
        severity: 'warning',
        summary: `The disk of ${instance} has no room for a copy of the database`,
      },
    ],
  },
  'memory-short': {
    evidence: 'The data takes almost all memory.',
    consequence: 'The member rejects writes.',
    advice: 'Delete keys and then compact, or give every member more memory and raise --memory-limit.',
    alerts: [
      {
        name: 'QuorateMemoryShort',
        expr: 'quorate_memory_is_short == 1',
        for: '1m',
        severity: 'critical',
        summary: `${instance} rejects writes for lack of memory`,
      },
    ],
  },
  'database-full': {
    evidence: `A database has reached ${percent(thresholds.quotaShare)} of its quota.`,
    consequence: 'At 100 %, the alarm NOSPACE stops all writes.',
    advice: 'Delete keys or raise --quota-backend-bytes. Compact, defragment, and disarm the alarm.',
    cases: {
      compact: 'A compaction frees {history}, and a defragmentation after it returns {total} to the disk.',
      defragment: 'A defragmentation frees {free}.',
      'no-history': 'There is little history to compact.',
      live: 'A compaction or a defragmentation frees little.',
      delete: 'Delete keys and then compact, or raise --quota-backend-bytes on every member.',
      'delete-too': 'For more room, delete keys and then compact, or raise --quota-backend-bytes on every member.',
      guess:
        'Compact and defragment. If that frees too little, delete keys and then compact, or raise --quota-backend-bytes on every member.',
      // For the log. Semicolons, because defragmenting fails while a member is down, and disarming works anyway.
      'run-compact': `run etcdctl compaction --physical {revision}; ${defragmentAndDisarm}`,
      'run-defragment': `run ${defragmentAndDisarm}`,
      'run-delete': `delete keys that quoratectl usage shows, then run etcdctl compaction --physical REVISION; ${defragmentAndDisarm}`,
      'run-usage': 'run quoratectl usage',
      'then-disarm': 'Then disarm the alarm.',
      disarm: 'There is room again, so disarm the alarm.',
    },
    alerts: [
      {
        name: 'QuorateSpaceLow',
        expr: `etcd_mvcc_db_total_size_in_bytes / (etcd_server_quota_backend_bytes > 0) > ${thresholds.quotaShare}`,
        severity: 'warning',
        summary: `The database of ${instance} has reached {{ $value | humanizePercentage }} of its quota`,
      },
      alarmAlert('NOSPACE'),
    ],
  },
  'space-running-out': {
    evidence: 'The quota, the memory or the disk fills up steadily.',
    consequence: 'Writes stop when it is used up.',
    advice:
      'See what grows with `quoratectl usage`. Compact, delete keys, or raise the limit. If it is the disk, also look for other programs that write to it.',
    alerts: [
      {
        name: 'QuorateSpaceRunningOut',
        expr: `quorate_space_remaining_seconds < ${thresholds.spaceLeftSeconds}`,
        for: '1h',
        severity: 'warning',
        summary: `The {{ $labels.resource }} of ${instance} will be used up in {{ $value | humanizeDuration }}`,
      },
    ],
  },
  'prefix-full': {
    evidence: `A prefix has reached ${percent(thresholds.quotaShare)} of its quota, or has refused a write.`,
    consequence: 'Writes that do not fit are rejected.',
    advice: 'Delete keys and compact, or raise --quota-prefix.',
    cases: {
      'too-large': 'Write smaller values, or raise --quota-prefix.',
      filled:
        'See what fills it with `quoratectl usage PREFIX`: history needs a compaction, and other keys a deletion first. Or raise --quota-prefix.',
    },
    alerts: [
      {
        name: 'QuoratePrefixQuotaLow',
        expr: `quorate_prefix_quota_used_bytes / quorate_prefix_quota_bytes >= ${thresholds.quotaShare}`,
        severity: 'warning',
        summary: `A prefix on ${instance} has reached {{ $value | humanizePercentage }} of its quota`,
      },
      {
        name: 'QuoratePrefixQuotaRefusing',
        expr: 'increase(quorate_prefix_quota_refusals_total[10m]) > 0',
        severity: 'warning',
        summary: `The quota of a prefix on ${instance} has refused writes`,
      },
    ],
  },
  'files-short': {
    evidence: `A member has ${percent(thresholds.openFilesShare)} of the files open that it may open.`,
    consequence: 'Near the limit, it refuses new clients.',
    advice: 'Stop the client that leaks connections, or raise the limit (ulimit -n).',
    alerts: [
      {
        name: 'QuorateFilesShort',
        expr: `process_open_fds / (process_max_fds > 0) > ${thresholds.openFilesShare} and on (job, instance) etcd_server_id`,
        for: '3m',
        severity: 'warning',
        summary: `${instance} uses {{ $value | humanizePercentage }} of its file descriptors`,
      },
    ],
  },
  'disk-slow': {
    evidence: `A sync takes over ${thresholds.syncSeconds} s.`,
    consequence: 'Every write waits for the disks of a quorum.',
    advice: "Put the members' data, or at least the log (--wal-dir), on dedicated disks.",
    alerts: [
      {
        name: 'QuorateSlowLog',
        expr: `${quantile(0.99, 'etcd_disk_wal_fsync_duration_seconds', '5m')} > ${thresholds.syncSeconds}`,
        for: '5m',
        severity: 'warning',
        summary: `${instance} takes {{ $value | humanizeDuration }} to make its log durable`,
      },
      {
        name: 'QuorateSlowDatabase',
        expr: `${quantile(0.99, 'etcd_disk_backend_commit_duration_seconds', '5m')} > ${thresholds.syncSeconds}`,
        for: '5m',
        severity: 'warning',
        summary: `${instance} takes {{ $value | humanizeDuration }} to commit to its database`,
      },
    ],
  },
  'network-slow': {
    evidence: `A round trip between members takes over ${thresholds.roundTripSeconds * 1000} ms.`,
    consequence: 'Every write takes at least one.',
    advice: 'Check the network. Members that are far apart need a longer --election-timeout.',
    alerts: [
      {
        name: 'QuorateSlowNetwork',
        // There are few probes, so a single slow one after a start would be the 99th percentile for minutes.
        expr: `${quantile(0.9, 'etcd_network_peer_round_trip_time_seconds', '15m', 'job, instance, To')} > ${thresholds.roundTripSeconds}`,
        for: '5m',
        severity: 'warning',
        summary: `${instance} waits {{ $value | humanizeDuration }} for answers of member {{ $labels.To }}`,
      },
    ],
  },
  busy: {
    evidence: "A member's thread is nearly always busy.",
    consequence: 'Requests queue up, and writes may be rejected.',
    advice: 'Slow down the clients that `quoratectl top` names, or spread their reads over the members.',
    alerts: [
      {
        name: 'QuorateBusy',
        expr: `quorate_event_loop_utilization > ${thresholds.busyShare}`,
        for: '5m',
        severity: 'warning',
        summary: `${instance} is at the limit of what one thread can do`,
      },
    ],
  },
  'thread-stalled': {
    evidence: `One piece of work held a member's thread for a second, within the last ${recentEventMinutes.stall} minutes.`,
    consequence: 'It serves nobody meanwhile, which can cost an election or leases.',
    advice:
      'Search its log for `event loop took too long`, which says what ran. If the cause is the disk, use a faster one. If it is a program that embeds the member, make its calls asynchronous. Otherwise report that line as a bug.',
    alerts: [
      {
        name: 'QuorateThreadStalled',
        expr: 'quorate_recent_events{event="stall"} > 0',
        severity: 'warning',
        summary: `The thread of ${instance} was blocked for a second or more`,
      },
    ],
  },
  'not-scheduled': {
    evidence: `A member's process did not run for a second, ${thresholds.pauses} times in ${recentEventMinutes.pause} minutes.`,
    consequence: 'It serves nobody meanwhile, which can cost an election or leases.',
    advice: 'Raise its CPU limit, turn off swapping, or move other load off its machine or the host of that machine.',
    alerts: [
      {
        name: 'QuorateNotScheduled',
        expr: `quorate_recent_events{event="pause"} >= ${thresholds.pauses}`,
        severity: 'warning',
        summary: `The process of ${instance} was not scheduled for a second or more, {{ $value }} times`,
      },
    ],
  },
  'certificate-expires': {
    evidence: `A certificate expires within ${thresholds.certificateDays} days.`,
    consequence: 'Connections that depend on it are then refused.',
    advice: 'Replace it. Members reload the files without a restart.',
    cases: {
      client: 'Give the client a new one: it cannot connect with an expired certificate.',
      superseded: 'Renew it, or remove it from the file if it has signed nothing that is still in use.',
    },
    alerts: [
      {
        name: 'QuorateCertificateExpiring',
        expr: `quorate_certificate_remaining_seconds < ${thresholds.certificateDays} * 86400 >= 2 * 86400`,
        severity: 'warning',
        summary: `A {{ $labels.use }} certificate of ${instance} expires in {{ $value | humanizeDuration }}`,
      },
      {
        name: 'QuorateCertificateRunningOut',
        expr: 'quorate_certificate_remaining_seconds < 2 * 86400',
        severity: 'critical',
        summary: `A {{ $labels.use }} certificate of ${instance} has expired, or will within two days`,
      },
    ],
  },
  'log-failing': {
    evidence: 'The log or the audit log cannot be written.',
    consequence: 'Requests are served, but not recorded.',
    advice: 'Free its disk, or restart its reader.',
    alerts: [
      {
        name: 'QuorateLogLinesLost',
        expr: 'quorate_log_failing == 1 or increase(quorate_log_lines_lost_total[5m]) > 0',
        severity: 'warning',
        summary: `${instance} loses lines of its {{ $labels.log }} log`,
      },
    ],
  },
} as const satisfies Record<string, Condition>;
