# Alerts for Quorate. They use the metrics it shares with etcd wherever etcd has them. tools/e2e/src/alerts.long.test.ts
# causes each of these faults in a cluster and has promtool check that the alert fires, and that no alert fires
# beforehand.
groups:
  - name: quorate
    rules:
      - alert: QuorateMemberDown
        expr: up{job=~".*(quorate|etcd).*"} == 0
        for: 3m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} does not answer"
          description: The cluster goes on as long as more than half of its members do. Start this one again, or replace it.

      - alert: QuorateNoLeader
        expr: etcd_server_has_leader == 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} knows of no leader"
          description: Nothing can be written or read linearizably through this member. Look whether more than half of the members run and reach each other.

      - alert: QuorateManyLeaderChanges
        expr: increase(etcd_server_leader_changes_seen_total[15m]) >= 4
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} saw {{ $value | humanize }} changes of leader in 15 minutes"
          description: Disk, network or processor are too slow for the timeouts. Each change stops writes for about a second.

      - alert: QuorateProposalsFail
        expr: increase(etcd_server_proposals_failed_total[15m]) > 5
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} could not get {{ $value | humanize }} writes through in 15 minutes"
          description: There is no quorum, or the members are overloaded. The writes may have happened or not.

      - alert: QuorateRequestsFail
        expr: >-
          sum by (job, instance) (rate(grpc_server_handled_total{grpc_code=~"Unavailable|DeadlineExceeded|Internal|Unknown|DataLoss"}[5m]))
          / sum by (job, instance) (rate(grpc_server_handled_total[5m])) > 0.05
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $value | humanizePercentage }} of the requests to {{ $labels.instance }} fail"
          description: The log of the member says why; look for `request stats` and for changes of leader.

      - alert: QuorateSlowLog
        expr: >-
          histogram_quantile(0.99, sum by (job, instance, le) (rate(etcd_disk_wal_fsync_duration_seconds_bucket[5m]))) > 0.5
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} takes {{ $value | humanizeDuration }} to make its log durable"
          description: Every write waits for it. Give the log (--wal-dir) a disk that it shares with nobody.

      - alert: QuorateSlowDatabase
        expr: >-
          histogram_quantile(0.99, sum by (job, instance, le) (rate(etcd_disk_backend_commit_duration_seconds_bucket[5m]))) > 0.5
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} takes {{ $value | humanizeDuration }} to commit to its database"
          description: The disk of --data-dir is too slow for the load.

      - alert: QuorateSlowNetwork
        expr: >-
          histogram_quantile(0.99, sum by (job, instance, To, le) (rate(etcd_network_peer_round_trip_time_seconds_bucket[15m]))) > 0.15
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} waits {{ $value | humanizeDuration }} for answers of member {{ $labels.To }}"
          description: Every write takes at least one round trip. Members that are far apart need longer timeouts, see --election-timeout.

      - alert: QuorateSpaceLow
        expr: etcd_mvcc_db_total_size_in_bytes / (etcd_server_quota_backend_bytes > 0) > 0.8
        labels: { severity: warning }
        annotations:
          summary: The database of {{ $labels.instance }} has reached {{ $value | humanizePercentage }} of its quota
          description: At 100 % nothing can be written. "quoratectl doctor" says what fills it, and what helps.

      - alert: QuorateSpaceRunningOut
        expr: quorate_space_remaining_seconds < 86400
        for: 1h
        labels: { severity: warning }
        annotations:
          summary: The {{ $labels.resource }} of {{ $labels.instance }} will be used up in {{ $value | humanizeDuration }}
          description: It has been shrinking for an hour. "quoratectl usage" shows what grows. Compact, delete keys, or raise the limit.

      - alert: QuoratePrefixQuotaLow
        expr: quorate_prefix_quota_used_bytes / quorate_prefix_quota_bytes >= 0.8
        labels: { severity: warning }
        annotations:
          summary: A prefix on {{ $labels.instance }} has reached {{ $value | humanizePercentage }} of its quota
          description: At 100 % its writes are rejected. "quoratectl doctor" names it. Compact, delete keys, or raise --quota-prefix.

      - alert: QuoratePrefixQuotaRefusing
        expr: increase(quorate_prefix_quota_refusals_total[10m]) > 0
        labels: { severity: warning }
        annotations:
          summary: The quota of a prefix on {{ $labels.instance }} has refused writes
          description: Large values are refused before it is full. "quoratectl doctor" names it. Compact, delete keys, or raise --quota-prefix.

      - alert: QuorateCertificateExpiring
        expr: quorate_certificate_remaining_seconds < 28 * 86400 >= 2 * 86400
        labels: { severity: warning }
        annotations:
          summary: A {{ $labels.use }} certificate of {{ $labels.instance }} expires in {{ $value | humanizeDuration }}
          description: '"quoratectl doctor" and the log of the member name it. Members reload replaced files without a restart.'

      - alert: QuorateCertificateRunningOut
        expr: quorate_certificate_remaining_seconds < 2 * 86400
        labels: { severity: critical }
        annotations:
          summary: A {{ $labels.use }} certificate of {{ $labels.instance }} has expired, or will within two days
          description: Connections that depend on it are then refused. "quoratectl doctor" and the log of the member name it.

      - alert: QuorateAlarm
        expr: max by (job, server_id, alarm_type) (etcd_debugging_server_alarms) == 1
        labels: { severity: critical }
        annotations:
          summary: Alarm {{ $labels.alarm_type }} for member {{ $labels.server_id }}
          description: 'NOSPACE: make room, then "etcdctl alarm disarm". CORRUPT: the data of this member differ from the others’; replace it.'

      - alert: QuorateDatabaseDamaged
        expr: quorate_database_damaged == 1
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: The database of {{ $labels.instance }} is damaged
          description: The member has not repaired itself, and may not survive a restart. Its log says why.

      - alert: QuorateMembersDiffer
        expr: max by (job) (quorate_differing_members or quorate_differing_state) > 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: The members have different keys, members, users or leases
          description: '"quoratectl doctor" says which one a majority has outvoted. Delete no data before that is known.'

      - alert: QuorateDatabaseRepaired
        expr: quorate_database_repairs > 0
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} has replaced its damaged database within the last 24 hours"
          description: Check its disk and memory, then delete member/snap/db.damaged.

      - alert: QuorateBackupBehind
        expr: quorate_backup_missing_seconds > 30
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: The backups of {{ $labels.instance }} lack the last {{ $value | humanizeDuration }}
          description: The backup target does not respond, is too slow, full or not mounted, no intact base backup leads to the newest changes, or a restore needs --point because of another timeline. The log of this member says why. Nothing is lost while the cluster runs.

      - alert: QuorateBackupBeganAnew
        expr: increase(quorate_backup_restarts_total[3h]) > 0
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} could not continue the earlier backups"
          description: They were deleted or damaged, the cluster was restored or has lost its data, a clone writes to the same target, a member's data differed, or changes were compacted before they were stored. The log says which. "quoratectl backup list" shows the gap.

      - alert: QuorateBackupFailing
        expr: quorate_backup_failing == 1
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: Some work on the backups of {{ $labels.instance }} keeps failing
          description: The log of this member names the job. Without base backups, restores get slower. Without expiry, the target fills up.

      - alert: QuorateBackupWindowShortened
        expr: increase(quorate_backup_evictions_total[1d]) > 0
        labels: { severity: warning }
        annotations:
          summary: The backups of {{ $labels.instance }} reach less far back than --backup-keep
          description: They have reached --backup-size-limit. "quoratectl backup list" shows how far they reach and how fast they grow.

      - alert: QuorateBackupNotRestorable
        expr: increase(quorate_backup_verification_failures_total[3h]) > 0
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} could not restore the newest backup, or it differs from the cluster"
          description: The log of this member says why. Run "quoratectl backup verify" after the next base backup, which is taken by itself.

      - alert: QuorateBackupUnverified
        expr: >-
          min by (job) (quorate_backup_unverified_seconds) > 3 * max by (job) (quorate_backup_verify_interval_seconds)
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: No backup of {{ $labels.job }} has been restored and compared for {{ $value | humanizeDuration }}
          description: Look for "the backup could not be verified" in the logs of the members.

      - alert: QuorateLogLinesLost
        expr: increase(quorate_log_lines_lost_total[1h]) > 0
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} has lost lines of its {{ $labels.log }} log"
          description: The disk of the log is full, or its reader is stuck. Requests are still served. The log records the gap once it can be written again.

      - alert: QuorateBusy
        expr: quorate_event_loop_utilization > 0.9
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} is at the limit of what one thread can do"
          description: Look for clients that read large ranges or watch too much; spread reads over the members.
