import { recentEventMinutes } from '@quorate/protocol/conventions';
import { type Condition, instance, thresholds } from './condition.ts';

const targets = 'up{job=~".*(quorate|etcd).*"}';

/** The members that Prometheus scrapes, with their ids in the label that their peers use. */
const scraped = 'label_replace(etcd_server_id, "Remote", "$1", "server_id", "(.*)")';

/** Whether enough members run, reach each other and store entries. */
export const ofQuorum = {
  'member-down': {
    evidence: 'A member does not respond, keeps restarting, or has never started.',
    consequence: 'Writes need more than half of the voters.',
    advice:
      'Start it, and check its log and its client URL. If its data is lost, replace it. If it is not wanted, remove it.',
    cases: {
      silent: 'Start it again. If its data is lost, replace it.',
      'no-quorum': 'Start the missing members. If they run, look for a firewall between them and this machine.',
      hidden:
        'Check the advertised client URLs and their certificates. After a start, a member serves only once it has a leader.',
      unreachable: 'Check the client URLs that the members advertise, and the network.',
      learner: 'Start it again, or remove it.',
      'without-data':
        'Mount its disk if that is missing, and start the others. Only if a majority has lost its data for good, restore a backup, or use --force-new-cluster on an intact member, which loses the writes that it lacks.',
      removed:
        'To let it join again, run `member add`, then start it with an empty data directory and --initial-cluster-state=existing. If it has a --wal-dir, that must be empty too.',
      replaced: 'It joins as a learner.',
      marker: 'If it runs, its log says why it waits, such as for a marker file of --auto-replace.',
      unwanted: 'Remove it, if it is not wanted.',
      'second-voter':
        'Without it there is no quorum to remove it. Start it, or, if it was a mistake, restart {founder} once with --force-new-cluster, which keeps all data.',
      unremovable: 'It can be removed only once there is a quorum again, so start the other members.',
      replace: 'Only if the data of {member} is lost, and not just on a disk that is not mounted, run:',
      join: 'Start {member} with an empty data directory, and an empty --wal-dir if it has one. Set these in its flags or its --config-file, in place of what it has:',
      unnamed: '(NAME stands for its name.)',
      'bring-back':
        'First try to start {which} with the data and the flags from before. That loses nothing, and the later steps are then not needed. An empty data directory does not help. To see who runs:',
      survivor: 'Only if that data is lost for good, go on from {member}, the best survivor: its log ends with {end}.',
      'nothing-at-risk': 'It has every write that was acknowledged.',
      'at-risk':
        'It keeps the writes {kept}. Any later write that the others have acknowledged is lost, unless a backup has it.',
      'etcd-drops':
        'It runs etcd, which also drops the last writes that it has stored but not seen committed. Started as Quorate, it keeps them.',
      disputed: 'Its keys differ from those of another member, and it is not known which are right, so delete no data.',
      flawed: '{member} is ruled out, because it {flaw}.',
      'flawed-ahead':
        '{member} has a longer log, but {flaw}. If it repairs itself within minutes, run this check again, because it may keep more.',
      unread:
        'The log of {members} could not be read from here, and may have more. Run this check again where it can be.',
      'no-survivor':
        'No survivor has data that can be trusted. Only if the other data is lost for good, stop all members and restore a snapshot on each, which loses the writes since it was saved.',
      'stop-all':
        'Save these steps, which cannot be shown again. Stop {member} and copy its data directory. Make sure that nothing runs or restarts on the data of {others}, or there will be two clusters.',
      force:
        'Start {member} with this flag added, or with `force-new-cluster: true` in its --config-file. If it has the flag already, first start it once without.',
      'etcd-learner': 'Use Quorate for this, because etcd crashes if it is forced on a learner.',
      'force-once': 'Once it serves, remove the flag and restart it.',
      'add-again': 'Add {member} again:',
      'await-vote':
        'Wait until this shows that {member} is not a learner, after about ten seconds. If a member runs etcd, run `member promote ID` yourself.',
      check: 'Check the result:',
    },
    alerts: [
      {
        name: 'QuorateMemberDown',
        expr: `${targets} == 0`,
        for: '3m',
        severity: 'warning',
        summary: `${instance} does not answer`,
      },
      {
        name: 'QuorateMemberMissing',
        expr: `group by (job, namespace, Remote) (etcd_network_known_peers == 1) unless on (job, Remote) ${scraped} unless on (job, namespace) ${targets} == 0`,
        for: '3m',
        severity: 'warning',
        summary: 'Member {{ $labels.Remote }} of {{ $labels.job }} has no scrape target',
      },
      {
        name: 'QuorateClusterMissing',
        expr: `group by (job, namespace) (max_over_time(etcd_server_id[6h])) unless on (job, namespace) up or absent(${targets}) and absent(max_over_time(etcd_server_id[6h]))`,
        for: '3m',
        severity: 'critical',
        summary: 'The cluster {{ $labels.job }} has no scrape target',
      },
      {
        name: 'QuorateMemberRestarts',
        expr: 'changes(process_start_time_seconds[15m]) >= 4 and on (job, instance) max_over_time(etcd_server_id[15m])',
        severity: 'warning',
        summary: `${instance} has started {{ $value }} times in 15 minutes`,
      },
    ],
  },
  'no-leader': {
    evidence: 'A member knows of no leader.',
    consequence: 'Writes and linearizable reads fail there.',
    advice: 'Start the missing members, and check that they can reach each other at their peer URLs.',
    cases: {
      anywhere:
        'An election usually takes a few seconds. If this persists, start the missing members, and check that they can reach each other at their peer URLs. A member that waits for others before it votes says so in its log.',
      'cut-off': 'Check that the members can reach each other at their peer URLs.',
    },
    alerts: [
      {
        name: 'QuorateNoLeader',
        expr: 'etcd_server_has_leader == 0',
        for: '1m',
        severity: 'critical',
        summary: `${instance} knows of no leader`,
      },
    ],
  },
  'vote-withheld': {
    evidence: 'A member on copied or incomplete files waits for another.',
    consequence: 'Without its vote there is no leader.',
    advice: 'Start the member that it waits for.',
    cases: {
      waiting:
        'Start {awaited}. If you only moved {member}, and copied its files after it had stopped, create the file {file} while it runs. Do not do that with an older copy, or writes can be lost. To go on without {awaited} for good, restart {member} with --lost-members={ids}. That loses the writes that only {awaited} had.',
    },
    alerts: 'member-down',
  },
  'writes-fail': {
    evidence: 'There is a leader, but writes fail.',
    consequence: 'Writes that have timed out may still take effect.',
    advice: 'Check the disks of the members, and the network between them.',
    alerts: [
      {
        name: 'QuorateWritesStall',
        expr: `max by (job, namespace) (quorate_commit_stalled_seconds and on (job, instance) etcd_server_is_leader == 1) > ${thresholds.stalledSeconds}`,
        for: '1m',
        severity: 'critical',
        summary: '{{ $labels.job }} has committed nothing for {{ $value | humanizeDuration }}',
      },
      {
        name: 'QuorateProposalsFail',
        expr: 'increase(etcd_server_proposals_failed_total[15m]) > 5',
        severity: 'warning',
        summary: `${instance} could not get {{ $value | humanize }} writes through in 15 minutes`,
      },
      {
        name: 'QuorateRequestsFail',
        expr: 'sum by (job, instance) (rate(grpc_server_handled_total{grpc_code=~"Unavailable|DeadlineExceeded|Internal|Unknown|DataLoss"}[5m])) / sum by (job, instance) (rate(grpc_server_handled_total[5m])) > 0.05',
        for: '5m',
        severity: 'warning',
        summary: `{{ $value | humanizePercentage }} of the requests to ${instance} fail`,
      },
    ],
  },
  'link-broken': {
    evidence: 'Two running members cannot reach each other.',
    consequence: 'They are no quorum together once another member stops.',
    advice: 'Check their peer URLs and certificates, firewalls, and the MTU between them.',
    alerts: [
      {
        name: 'QuorateLinkBroken',
        expr: `group by (job, instance, Remote) (etcd_network_active_peers == 0 or quorate_peer_probe_seconds == +Inf) and on (job, Remote) ${scraped}`,
        for: '3m',
        severity: 'warning',
        summary: `${instance} cannot reach member {{ $labels.Remote }}`,
      },
    ],
  },
  'member-behind': {
    evidence: 'A running member does not keep up with the log.',
    consequence: 'It cannot stand in for another member.',
    advice: 'Unless it is catching up, check its disk, and whether large packets reach it (the MTU).',
    alerts: [
      {
        name: 'QuorateMemberBehind',
        expr: `quorate_follower_lag_seconds > ${thresholds.laggingSeconds} and on (job, Remote) ${scraped}`,
        for: '3m',
        severity: 'warning',
        summary: `Member {{ $labels.Remote }} is {{ $value | humanizeDuration }} behind its leader ${instance}`,
      },
    ],
  },
  'disk-hangs': {
    evidence: 'A disk has writes to do, and finishes none.',
    consequence: 'The member stores nothing, and cannot stand in for another.',
    advice: 'Repair its disk or volume, or replace the member.',
    alerts: [
      {
        name: 'QuorateDiskHangs',
        expr: `max by (job, instance) (quorate_disk_stalled_seconds) > ${thresholds.stalledSeconds}`,
        for: '1m',
        severity: 'critical',
        summary: `The disk of ${instance} has finished no write for {{ $value | humanizeDuration }}`,
      },
    ],
  },
  'leader-unstable': {
    evidence: `The leader has failed ${thresholds.failovers} times in ${recentEventMinutes.failover} minutes.`,
    consequence: 'Each election stops writes for a second or more.',
    advice: 'Look for pauses of processor, disk or network, or raise --election-timeout on every member.',
    alerts: [
      {
        name: 'QuorateManyLeaderChanges',
        expr: `(quorate_recent_events{event="failover"} or increase(etcd_server_leader_changes_seen_total[15m]) unless on (job, namespace) max_over_time(quorate_recent_events[15m])) >= ${thresholds.failovers}`,
        severity: 'warning',
        summary: `${instance} saw {{ $value | humanize }} changes of leader in ${recentEventMinutes.failover} minutes`,
      },
    ],
  },
  'voters-missing': {
    evidence: 'There are two voters, or several learners.',
    consequence: 'The cluster tolerates fewer failures than it seems to.',
    advice: 'Promote the learners, or add a member.',
    cases: {
      learner: 'If it should be a voter, or once was, promote it.',
      two: 'Use an odd number.',
    },
    alerts: [
      {
        name: 'QuorateVotersMissing',
        expr: 'count by (job, namespace) (etcd_server_is_learner == 1) > 1 or count by (job, namespace) (etcd_server_is_learner == 0) == 2 and count by (job, namespace) (etcd_server_id) == count by (job, namespace) (group by (job, namespace, Remote) (etcd_network_known_peers == 1))',
        for: '1h',
        severity: 'warning',
        summary: '{{ $labels.job }} has only two voters, or learners that wait',
      },
    ],
  },
  'peer-urls-differ': {
    evidence: 'A member advertises other peer URLs than the cluster has stored.',
    consequence: 'The others look for it at the stored ones.',
    advice: 'Correct its --initial-advertise-peer-urls, or run `member update`.',
    cases: {
      update: 'If those are right, correct its --initial-advertise-peer-urls. Otherwise update the member.',
      'no-leader':
        'If those are right, correct its --initial-advertise-peer-urls. If the addresses have changed, restart every member once with --update-peer-urls, and all new URLs in --initial-cluster.',
    },
    alerts: [
      {
        name: 'QuoratePeerUrlsDiffer',
        expr: 'quorate_peer_urls_differ == 1',
        for: '15m',
        severity: 'warning',
        summary: `${instance} advertises {{ $labels.advertised }}, and is known as {{ $labels.stored }}`,
      },
    ],
  },
  'two-clusters': {
    evidence: 'Members that belong together have different leaders or cluster ids.',
    consequence: 'They take different writes.',
    advice: 'Compare their revisions, and stop the side whose data you do not want.',
    cases: {
      leaders:
        'During an election, that passes within seconds. Otherwise they have become separate clusters, as after --force-new-cluster, and take different writes: stop the one whose data you do not want.',
      endpoint:
        'Check the endpoints, and whether a member was started with an empty data directory. Either side may be the wrong one: compare their sizes and revisions before you delete anything.',
      founder:
        'What was written to {member} since is not in the first cluster. Compare the two, and delete no data. To keep the first, stop {member}, move its data directory and any --wal-dir aside, run `quoratectl member replace {id}` against the others, and start it with all members in --initial-cluster. To keep its data instead, stop the others, and start {member} once with --force-new-cluster.',
      origins:
        'Stop the side whose data you do not want, and delete nothing. Then bring its members into the other with `quoratectl member replace`, each with an empty data directory.',
      blank:
        'Nothing was written to it. If its disk is only not mounted, mount it. Otherwise move {directory} aside, and start it again while that cluster runs. It then joins, or tells you to run `quoratectl member replace {name}`. For a new, empty cluster, stop the old members first.',
      join: 'To join that cluster, move {directory} aside. If this member has been part of that cluster, run `quoratectl member replace {name}` there. Then start this member again.',
      add: 'To join that cluster, move {directory} aside, run `quoratectl member add {name}` with its --peer-urls against it, and start this member with the flags that it prints.',
      'restore-all':
        'Restore every member from the same snapshot if you want this data instead: stop them all, and run `{command}` on each, with its own name and directory.',
      'keep-own':
        'To keep this data instead, stop that cluster, and start this member again. If this member exits again or gets no quorum, start it once with --force-new-cluster.',
      'restored-alone':
        'To restore all members, stop them, and run `{command}` on each, with its own name and directory. `backup restore` takes the same flags. If the data lists fewer members, add --initial-cluster. To go on with this one alone, stop the others, and let --initial-cluster name only this member.',
      'forced-after-restore':
        'Remove --force-new-cluster. For a cluster of this member alone, restore it with an --initial-cluster that names only itself.',
      'left-behind':
        'Compare the two, and delete no data. To keep this one, stop the other members, and start it again. To join them, move {directory} aside, run `quoratectl member replace` with its name against them, and start it with the flags that this prints.',
      'short-copy':
        'If you have the complete files, put those in its place. To go on without these writes, start it once with --force-new-cluster.',
      'restored-for-other':
        'Each member needs a restore of its own. Move this directory aside, and run `{command}` here, with the same file and other options as for the others.',
      'others-files':
        'Start it with its own data directory. If that is lost, move {directory} aside, and run `quoratectl member replace {name}`.',
      forced:
        'To rejoin that cluster, remove --force-new-cluster. If that cluster was itself forced, it has removed this member, so also run `quoratectl member add` there. To discard the writes of that cluster instead, stop its members, and start this one again.',
      backups:
        'If the disk is only not mounted, mount it. Otherwise restore the data with `{command}`. To begin empty, choose another --backup-to.',
      mismatch:
        'Give all members the same --initial-cluster and --initial-cluster-token. If this one has data from an earlier cluster, move that aside, and start it with an empty --data-dir.',
      called:
        'This may be a second cluster, founded on an empty disk or an old copy. Run `quoratectl doctor` with the endpoints of both sides, and delete no data. If the callers are left over from an earlier cluster, stop them.',
    },
    alerts: [
      {
        name: 'QuorateTwoLeaders',
        expr: 'count by (job, namespace) (count by (job, namespace, Remote) (etcd_network_known_peers and on (job, instance) etcd_server_is_leader == 1) > 1)',
        for: '1m',
        severity: 'critical',
        summary: '{{ $labels.job }} has more than one leader',
      },
      {
        name: 'QuorateCalledByOtherCluster',
        expr: 'group by (job, instance, cluster_id) (quorate_foreign_peers) and on (job, instance) etcd_server_is_leader == 1',
        for: '1m',
        severity: 'warning',
        summary: `The cluster {{ $labels.cluster_id }} takes ${instance}, which leads another, for one of its members`,
      },
    ],
  },
} as const satisfies Record<string, Condition>;
