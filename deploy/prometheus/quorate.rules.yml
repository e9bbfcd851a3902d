# Alerts for Quorate. Scrape each cluster in a job or namespace of its own, with quorate or etcd in the job's name.
# Generated from packages/diagnosis/src/conditions. To update it, run `vitest run conditions -u` there.
groups:
  - name: quorate
    rules:
      - alert: QuorateMemberDown
        expr: 'up{job=~".*(quorate|etcd).*"} == 0'
        for: 3m
        labels: { severity: warning, condition: member-down }
        annotations:
          summary: "{{ $labels.instance }} does not answer"
          description: "Writes need more than half of the voters. Start it, and check its log and its client URL. If its data is lost, replace it. If it is not wanted, remove it. `quoratectl doctor` has the details."

      - alert: QuorateMemberMissing
        expr: 'group by (job, namespace, Remote) (etcd_network_known_peers == 1) unless on (job, Remote) label_replace(etcd_server_id, "Remote", "$1", "server_id", "(.*)") unless on (job, namespace) up{job=~".*(quorate|etcd).*"} == 0'
        for: 3m
        labels: { severity: warning, condition: member-down }
        annotations:
          summary: "Member {{ $labels.Remote }} of {{ $labels.job }} has no scrape target"
          description: "Writes need more than half of the voters. Start it, and check its log and its client URL. If its data is lost, replace it. If it is not wanted, remove it. `quoratectl doctor` has the details."

      - alert: QuorateClusterMissing
        expr: 'group by (job, namespace) (max_over_time(etcd_server_id[6h])) unless on (job, namespace) up or absent(up{job=~".*(quorate|etcd).*"}) and absent(max_over_time(etcd_server_id[6h]))'
        for: 3m
        labels: { severity: critical, condition: member-down }
        annotations:
          summary: "The cluster {{ $labels.job }} has no scrape target"
          description: "Writes need more than half of the voters. Start it, and check its log and its client URL. If its data is lost, replace it. If it is not wanted, remove it. `quoratectl doctor` has the details."

      - alert: QuorateMemberRestarts
        expr: "changes(process_start_time_seconds[15m]) >= 4 and on (job, instance) max_over_time(etcd_server_id[15m])"
        labels: { severity: warning, condition: member-down }
        annotations:
          summary: "{{ $labels.instance }} has started {{ $value }} times in 15 minutes"
          description: "Writes need more than half of the voters. Start it, and check its log and its client URL. If its data is lost, replace it. If it is not wanted, remove it. `quoratectl doctor` has the details."

      - alert: QuorateNoLeader
        expr: "etcd_server_has_leader == 0"
        for: 1m
        labels: { severity: critical, condition: no-leader }
        annotations:
          summary: "{{ $labels.instance }} knows of no leader"
          description: "Writes and linearizable reads fail there. Start the missing members, and check that they can reach each other at their peer URLs. `quoratectl doctor` has the details."

      - alert: QuorateWritesStall
        expr: "max by (job, namespace) (quorate_commit_stalled_seconds and on (job, instance) etcd_server_is_leader == 1) > 2"
        for: 1m
        labels: { severity: critical, condition: writes-fail }
        annotations:
          summary: "{{ $labels.job }} has committed nothing for {{ $value | humanizeDuration }}"
          description: "Writes that have timed out may still take effect. Check the disks of the members, and the network between them. `quoratectl doctor` has the details."

      - alert: QuorateProposalsFail
        expr: "increase(etcd_server_proposals_failed_total[15m]) > 5"
        labels: { severity: warning, condition: writes-fail }
        annotations:
          summary: "{{ $labels.instance }} could not get {{ $value | humanize }} writes through in 15 minutes"
          description: "Writes that have timed out may still take effect. Check the disks of the members, and the network between them. `quoratectl doctor` has the details."

      - alert: QuorateRequestsFail
        expr: 'sum by (job, instance) (rate(grpc_server_handled_total{grpc_code=~"Unavailable|DeadlineExceeded|Internal|Unknown|DataLoss"}[5m])) / sum by (job, instance) (rate(grpc_server_handled_total[5m])) > 0.05'
        for: 5m
        labels: { severity: warning, condition: writes-fail }
        annotations:
          summary: "{{ $value | humanizePercentage }} of the requests to {{ $labels.instance }} fail"
          description: "Writes that have timed out may still take effect. Check the disks of the members, and the network between them. `quoratectl doctor` has the details."

      - alert: QuorateLinkBroken
        expr: 'group by (job, instance, Remote) (etcd_network_active_peers == 0 or quorate_peer_probe_seconds == +Inf) and on (job, Remote) label_replace(etcd_server_id, "Remote", "$1", "server_id", "(.*)")'
        for: 3m
        labels: { severity: warning, condition: link-broken }
        annotations:
          summary: "{{ $labels.instance }} cannot reach member {{ $labels.Remote }}"
          description: "They are no quorum together once another member stops. Check their peer URLs and certificates, firewalls, and the MTU between them. `quoratectl doctor` has the details."

      - alert: QuorateMemberBehind
        expr: 'quorate_follower_lag_seconds > 5 and on (job, Remote) label_replace(etcd_server_id, "Remote", "$1", "server_id", "(.*)")'
        for: 3m
        labels: { severity: warning, condition: member-behind }
        annotations:
          summary: "Member {{ $labels.Remote }} is {{ $value | humanizeDuration }} behind its leader {{ $labels.instance }}"
          description: "It cannot stand in for another member. Unless it is catching up, check its disk, and whether large packets reach it (the MTU). `quoratectl doctor` has the details."

      - alert: QuorateDiskHangs
        expr: "max by (job, instance) (quorate_disk_stalled_seconds) > 2"
        for: 1m
        labels: { severity: critical, condition: disk-hangs }
        annotations:
          summary: "The disk of {{ $labels.instance }} has finished no write for {{ $value | humanizeDuration }}"
          description: "The member stores nothing, and cannot stand in for another. Repair its disk or volume, or replace the member. `quoratectl doctor` has the details."

      - alert: QuorateManyLeaderChanges
        expr: '(quorate_recent_events{event="failover"} or increase(etcd_server_leader_changes_seen_total[15m]) unless on (job, namespace) max_over_time(quorate_recent_events[15m])) >= 4'
        labels: { severity: warning, condition: leader-unstable }
        annotations:
          summary: "{{ $labels.instance }} saw {{ $value | humanize }} changes of leader in 15 minutes"
          description: "Each election stops writes for a second or more. Look for pauses of processor, disk or network, or raise --election-timeout on every member. `quoratectl doctor` has the details."

      - alert: QuorateVotersMissing
        expr: "count by (job, namespace) (etcd_server_is_learner == 1) > 1 or count by (job, namespace) (etcd_server_is_learner == 0) == 2 and count by (job, namespace) (etcd_server_id) == count by (job, namespace) (group by (job, namespace, Remote) (etcd_network_known_peers == 1))"
        for: 1h
        labels: { severity: warning, condition: voters-missing }
        annotations:
          summary: "{{ $labels.job }} has only two voters, or learners that wait"
          description: "The cluster tolerates fewer failures than it seems to. Promote the learners, or add a member. `quoratectl doctor` has the details."

      - alert: QuoratePeerUrlsDiffer
        expr: "quorate_peer_urls_differ == 1"
        for: 15m
        labels: { severity: warning, condition: peer-urls-differ }
        annotations:
          summary: "{{ $labels.instance }} advertises {{ $labels.advertised }}, and is known as {{ $labels.stored }}"
          description: "The others look for it at the stored ones. Correct its --initial-advertise-peer-urls, or run `member update`. `quoratectl doctor` has the details."

      - alert: QuorateTwoLeaders
        expr: "count by (job, namespace) (count by (job, namespace, Remote) (etcd_network_known_peers and on (job, instance) etcd_server_is_leader == 1) > 1)"
        for: 1m
        labels: { severity: critical, condition: two-clusters }
        annotations:
          summary: "{{ $labels.job }} has more than one leader"
          description: "They take different writes. Compare their revisions, and stop the side whose data you do not want. `quoratectl doctor` has the details."

      - alert: QuorateCalledByOtherCluster
        expr: "group by (job, instance, cluster_id) (quorate_foreign_peers) and on (job, instance) etcd_server_is_leader == 1"
        for: 1m
        labels: { severity: warning, condition: two-clusters }
        annotations:
          summary: "The cluster {{ $labels.cluster_id }} takes {{ $labels.instance }}, which leads another, for one of its members"
          description: "They take different writes. Compare their revisions, and stop the side whose data you do not want. `quoratectl doctor` has the details."

      - alert: QuorateDiskFull
        expr: "min by (job, instance) (quorate_disk_free_bytes) < 268435456"
        for: 1m
        labels: { severity: critical, condition: disk-full }
        annotations:
          summary: "The disk of {{ $labels.instance }} has {{ $value | humanize1024 }}B free"
          description: "On a full disk, a member exits. It needs the copy to defragment, and to catch up after a long absence. Delete other files on that disk, or enlarge it. `quoratectl doctor` has the details."

      - alert: QuorateDiskLow
        expr: 'quorate_disk_free_bytes{file="database"} < ignoring (file) etcd_mvcc_db_total_size_in_use_in_bytes'
        for: 15m
        labels: { severity: warning, condition: disk-full }
        annotations:
          summary: "The disk of {{ $labels.instance }} has no room for a copy of the database"
          description: "On a full disk, a member exits. It needs the copy to defragment, and to catch up after a long absence. Delete other files on that disk, or enlarge it. `quoratectl doctor` has the details."

      - alert: QuorateMemoryShort
        expr: "quorate_memory_is_short == 1"
        for: 1m
        labels: { severity: critical, condition: memory-short }
        annotations:
          summary: "{{ $labels.instance }} rejects writes for lack of memory"
          description: "The member rejects writes. Delete keys and then compact, or give every member more memory and raise --memory-limit. `quoratectl doctor` has the details."

      - alert: QuorateSpaceLow
        expr: "etcd_mvcc_db_total_size_in_bytes / (etcd_server_quota_backend_bytes > 0) > 0.8"
        labels: { severity: warning, condition: database-full }
        annotations:
          summary: "The database of {{ $labels.instance }} has reached {{ $value | humanizePercentage }} of its quota"
          description: "At 100 %, the alarm NOSPACE stops all writes. Delete keys or raise --quota-backend-bytes. Compact, defragment, and disarm the alarm. `quoratectl doctor` has the details."

      - alert: QuorateAlarm
        expr: 'max by (job, server_id, alarm_type) (etcd_debugging_server_alarms{alarm_type="NOSPACE"}) == 1'
        labels: { severity: critical, condition: database-full }
        annotations:
          summary: "Alarm NOSPACE for member {{ $labels.server_id }}"
          description: "At 100 %, the alarm NOSPACE stops all writes. Delete keys or raise --quota-backend-bytes. Compact, defragment, and disarm the alarm. `quoratectl doctor` has the details."

      - alert: QuorateSpaceRunningOut
        expr: "quorate_space_remaining_seconds < 86400"
        for: 1h
        labels: { severity: warning, condition: space-running-out }
        annotations:
          summary: "The {{ $labels.resource }} of {{ $labels.instance }} will be used up in {{ $value | humanizeDuration }}"
          description: "Writes stop when it is used up. See what grows with `quoratectl usage`. Compact, delete keys, or raise the limit. If it is the disk, also look for other programs that write to it. `quoratectl doctor` has the details."

      - alert: QuoratePrefixQuotaLow
        expr: "quorate_prefix_quota_used_bytes / quorate_prefix_quota_bytes >= 0.8"
        labels: { severity: warning, condition: prefix-full }
        annotations:
          summary: "A prefix on {{ $labels.instance }} has reached {{ $value | humanizePercentage }} of its quota"
          description: "Writes that do not fit are rejected. Delete keys and compact, or raise --quota-prefix. `quoratectl doctor` has the details."

      - alert: QuoratePrefixQuotaRefusing
        expr: "increase(quorate_prefix_quota_refusals_total[10m]) > 0"
        labels: { severity: warning, condition: prefix-full }
        annotations:
          summary: "The quota of a prefix on {{ $labels.instance }} has refused writes"
          description: "Writes that do not fit are rejected. Delete keys and compact, or raise --quota-prefix. `quoratectl doctor` has the details."

      - alert: QuorateFilesShort
        expr: "process_open_fds / (process_max_fds > 0) > 0.6 and on (job, instance) etcd_server_id"
        for: 3m
        labels: { severity: warning, condition: files-short }
        annotations:
          summary: "{{ $labels.instance }} uses {{ $value | humanizePercentage }} of its file descriptors"
          description: "Near the limit, it refuses new clients. Stop the client that leaks connections, or raise the limit (ulimit -n). `quoratectl doctor` has the details."

      - alert: QuorateSlowLog
        expr: "histogram_quantile(0.99, sum by (job, instance, le) (rate(etcd_disk_wal_fsync_duration_seconds_bucket[5m]))) > 0.5"
        for: 5m
        labels: { severity: warning, condition: disk-slow }
        annotations:
          summary: "{{ $labels.instance }} takes {{ $value | humanizeDuration }} to make its log durable"
          description: "Every write waits for the disks of a quorum. Put the members' data, or at least the log (--wal-dir), on dedicated disks. `quoratectl doctor` has the details."

      - alert: QuorateSlowDatabase
        expr: "histogram_quantile(0.99, sum by (job, instance, le) (rate(etcd_disk_backend_commit_duration_seconds_bucket[5m]))) > 0.5"
        for: 5m
        labels: { severity: warning, condition: disk-slow }
        annotations:
          summary: "{{ $labels.instance }} takes {{ $value | humanizeDuration }} to commit to its database"
          description: "Every write waits for the disks of a quorum. Put the members' data, or at least the log (--wal-dir), on dedicated disks. `quoratectl doctor` has the details."

      - alert: QuorateSlowNetwork
        expr: "histogram_quantile(0.9, sum by (job, instance, To, le) (rate(etcd_network_peer_round_trip_time_seconds_bucket[15m]))) > 0.15"
        for: 5m
        labels: { severity: warning, condition: network-slow }
        annotations:
          summary: "{{ $labels.instance }} waits {{ $value | humanizeDuration }} for answers of member {{ $labels.To }}"
          description: "Every write takes at least one. Check the network. Members that are far apart need a longer --election-timeout. `quoratectl doctor` has the details."

      - alert: QuorateBusy
        expr: "quorate_event_loop_utilization > 0.9"
        for: 5m
        labels: { severity: warning, condition: busy }
        annotations:
          summary: "{{ $labels.instance }} is at the limit of what one thread can do"
          description: "Requests queue up, and writes may be rejected. Slow down the clients that `quoratectl top` names, or spread their reads over the members. `quoratectl doctor` has the details."

      - alert: QuorateThreadStalled
        expr: 'quorate_recent_events{event="stall"} > 0'
        labels: { severity: warning, condition: thread-stalled }
        annotations:
          summary: "The thread of {{ $labels.instance }} was blocked for a second or more"
          description: "It serves nobody meanwhile, which can cost an election or leases. Search its log for `event loop took too long`, which says what ran. If the cause is the disk, use a faster one. If it is a program that embeds the member, make its calls asynchronous. Otherwise report that line as a bug. `quoratectl doctor` has the details."

      - alert: QuorateNotScheduled
        expr: 'quorate_recent_events{event="pause"} >= 3'
        labels: { severity: warning, condition: not-scheduled }
        annotations:
          summary: "The process of {{ $labels.instance }} was not scheduled for a second or more, {{ $value }} times"
          description: "It serves nobody meanwhile, which can cost an election or leases. Raise its CPU limit, turn off swapping, or move other load off its machine or the host of that machine. `quoratectl doctor` has the details."

      - alert: QuorateCertificateExpiring
        expr: "quorate_certificate_remaining_seconds < 28 * 86400 >= 2 * 86400"
        labels: { severity: warning, condition: certificate-expires }
        annotations:
          summary: "A {{ $labels.use }} certificate of {{ $labels.instance }} expires in {{ $value | humanizeDuration }}"
          description: "Connections that depend on it are then refused. Replace it. Members reload the files without a restart. `quoratectl doctor` has the details."

      - alert: QuorateCertificateRunningOut
        expr: "quorate_certificate_remaining_seconds < 2 * 86400"
        labels: { severity: critical, condition: certificate-expires }
        annotations:
          summary: "A {{ $labels.use }} certificate of {{ $labels.instance }} has expired, or will within two days"
          description: "Connections that depend on it are then refused. Replace it. Members reload the files without a restart. `quoratectl doctor` has the details."

      - alert: QuorateLogLinesLost
        expr: "quorate_log_failing == 1 or increase(quorate_log_lines_lost_total[5m]) > 0"
        labels: { severity: warning, condition: log-failing }
        annotations:
          summary: "{{ $labels.instance }} loses lines of its {{ $labels.log }} log"
          description: "Requests are served, but not recorded. Free its disk, or restart its reader. `quoratectl doctor` has the details."

      - alert: QuorateCannotRestart
        expr: 'quorate_start_problems{check!="directories"} > 0'
        for: 5m
        labels: { severity: warning, condition: cannot-restart }
        annotations:
          summary: "{{ $labels.instance }} would not return after a restart: check its {{ $labels.check }}"
          description: "It runs on what it opened earlier, and would not return after a restart. Do not stop it. Repair what its log names, which needs no restart. `quoratectl doctor` has the details."

      - alert: QuorateDirectoryUnwritable
        expr: 'quorate_start_problems{check="directories"} > 0'
        for: 1m
        labels: { severity: critical, condition: cannot-restart }
        annotations:
          summary: "{{ $labels.instance }} cannot create files, and exits at its next snapshot"
          description: "It runs on what it opened earlier, and would not return after a restart. Do not stop it. Repair what its log names, which needs no restart. `quoratectl doctor` has the details."

      - alert: QuorateDatabaseDamaged
        expr: "quorate_database_damaged == 1"
        for: 5m
        labels: { severity: critical, condition: database-damaged }
        annotations:
          summary: "The database of {{ $labels.instance }} is damaged"
          description: "The member may not survive a restart. Its log says why it has not repaired itself. Restore a single member from a backup. `quoratectl doctor` has the details."

      - alert: QuorateDatabaseRepaired
        expr: "quorate_database_repairs > 0"
        labels: { severity: warning, condition: database-repaired }
        annotations:
          summary: "{{ $labels.instance }} has replaced its damaged database within the last 24 hours"
          description: "The damage may return. Check its disk and memory. Then delete member/snap/db.damaged and member/repairs, and restart it. `quoratectl doctor` has the details."

      - alert: QuorateMembersDiffer
        expr: "max by (job, namespace) (quorate_differing_members or quorate_differing_state) > 0"
        for: 1m
        labels: { severity: critical, condition: members-differ }
        annotations:
          summary: "The members have different keys, members, users or leases"
          description: "Until a majority decides who has the right keys, users and leases, writes and linearizable reads are refused. Start the missing members, and delete no data. Replace the member that differs from the others. `quoratectl doctor` has the details."

      - alert: QuorateAlarm
        expr: 'max by (job, server_id, alarm_type) (etcd_debugging_server_alarms{alarm_type="CORRUPT"}) == 1'
        labels: { severity: critical, condition: corrupt-alarm }
        annotations:
          summary: "Alarm CORRUPT for member {{ $labels.server_id }}"
          description: "All writes are rejected. Stop the member that it names, remove it, and disarm the alarm. Then add it again with an empty data directory. If it names none, or half of the voters, restore the cluster. `quoratectl doctor` has the details."

      - alert: QuorateEtcdOutdated
        expr: 'etcd_server_version{server_version=~"3[.]5[.](0|1|2|3|4|5|6|7|8|9|10|11|12|13|14|15|16|17|18|19|20|21|22|23|24|25|26|27|28|29|30|31|32|33|34|35)|3[.]6[.](0|1|2|3|4|5|6|7|8|9|10|11|12|13)|3[.]7[.](0)"} and on (job, namespace) quorate_build_info'
        for: 1h
        labels: { severity: warning, condition: etcd-outdated }
        annotations:
          summary: "{{ $labels.instance }} runs etcd {{ $labels.server_version }} beside Quorate"
          description: "It applies some writes that Quorate refuses. Upgrade it, or switch it too. `quoratectl doctor` has the details."

      - alert: QuorateWayBackClosing
        expr: 'max by (job, namespace) (quorate_holds_cluster_version) == 0 and on (job, namespace) etcd_server_version{server_version=~"3[.][56][.].*"}'
        for: 1m
        labels: { severity: warning, condition: way-back-closing }
        annotations:
          summary: "The way back to etcd closes when the last member of {{ $labels.job }} is switched"
          description: "Once it is switched too, etcd can no longer start. Restart the Quorate members without hold-cluster-version=false. `quoratectl doctor` has the details."

      - alert: QuorateBackupBehind
        expr: "quorate_backup_missing_seconds > 30"
        for: 2m
        labels: { severity: warning, condition: backup-failing }
        annotations:
          summary: "The backups of {{ $labels.instance }} lack the last {{ $value | humanizeDuration }}"
          description: "A restore would lack the latest writes. Backups catch up afterwards. Check that the backup target can be reached and has space. The members' logs name the cause. `quoratectl doctor` has the details."

      - alert: QuorateBackupFailing
        expr: "quorate_backup_failing == 1"
        for: 10m
        labels: { severity: warning, condition: backup-failing }
        annotations:
          summary: "Some work on the backups of {{ $labels.instance }} keeps failing"
          description: "A restore would lack the latest writes. Backups catch up afterwards. Check that the backup target can be reached and has space. The members' logs name the cause. `quoratectl doctor` has the details."

      - alert: QuorateBackupNotRestorable
        expr: "quorate_backup_verification_failing == 1"
        labels: { severity: critical, condition: backup-unverified }
        annotations:
          summary: "{{ $labels.instance }} could not restore the newest backup, or it differs from the cluster"
          description: "A restore may fail. Run `quoratectl backup verify`, which marks what is damaged, and then `quoratectl backup base`. A gap may remain. This ends seconds after a `backup verify` that succeeds. `quoratectl doctor` has the details."

      - alert: QuorateBackupUnverified
        expr: "min by (job, namespace) (quorate_backup_unverified_seconds) > 3 * max by (job, namespace) (quorate_backup_verify_interval_seconds)"
        for: 10m
        labels: { severity: warning, condition: backup-unverified }
        annotations:
          summary: "No backup of {{ $labels.job }} has been restored and compared for {{ $value | humanizeDuration }}"
          description: "A restore may fail. Run `quoratectl backup verify`, which marks what is damaged, and then `quoratectl backup base`. A gap may remain. This ends seconds after a `backup verify` that succeeds. `quoratectl doctor` has the details."

      - alert: QuorateBackupRivals
        expr: "quorate_backup_rival_timelines > 0"
        for: 2m
        labels: { severity: warning, condition: backup-rivals }
        annotations:
          summary: "The backup target of {{ $labels.instance }} has a timeline of another cluster"
          description: "A restore must choose with --point. After a loss, restore the earlier timeline. Otherwise stop the clone, and run `backup base --make-default`. `quoratectl doctor` has the details."

      - alert: QuorateBackupBeganAnew
        expr: 'quorate_recent_events{event="backup-restart"} > 0'
        labels: { severity: warning, condition: backup-gap }
        annotations:
          summary: "{{ $labels.instance }} could not continue the earlier backups"
          description: "Some moments cannot be restored. The log says why, and `backup list` shows the gap. The member's restart ends this warning. `quoratectl doctor` has the details."

      - alert: QuorateBackupWindowShortened
        expr: 'quorate_recent_events{event="backup-eviction"} > 0'
        labels: { severity: warning, condition: backup-shortened }
        annotations:
          summary: "The backups of {{ $labels.instance }} reach less far back than --backup-keep"
          description: "They reach less far back than --backup-keep. Raise --backup-size-limit, or lower --backup-keep. `quoratectl doctor` has the details."
