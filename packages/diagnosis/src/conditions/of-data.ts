import { wantedEtcd } from '@quorate/protocol/conventions';
import { alarmAlert, type Condition, instance } from './condition.ts';

/** A regular expression for the releases of etcd that are too old to run beside Quorate. */
const outdatedEtcd = [5, 6, 7]
  .map((minor) => {
    const patches = Array.from({ length: Number(wantedEtcd(`3.${minor}.0`)?.split('.')[2]) }, (_, patch) => patch);
    return `3[.]${minor}[.](${patches.join('|')})`;
  })
  .join('|');

/** The steps while no majority says which data is right. */
const undecided =
  'Start the members that are missing, and delete no data. If all run, compare them with `etcdctl endpoint hashkv --cluster`, for which an etcd member stops serving, for seconds with gigabytes of data, and may let leases expire. Then restore the cluster from the snapshot of a member that you trust.';

const outvoted =
  'Restart it with --auto-replace, and it takes the data of the majority. If it has that flag, its log says why it waits.';

const allowMore = <File extends string>(file: File) => `Check its disk, then delete ${file} to allow more.` as const;

const disputedVotes = 'They count quorums differently, so writes can be lost. Do not migrate or upgrade further.';

/** Whether the members have the right data, and keep the way back to etcd. */
export const ofData = {
  'database-damaged': {
    evidence: 'A database is damaged, or a majority has other keys, users or leases.',
    consequence: 'The member may not survive a restart.',
    advice: 'Its log says why it has not repaired itself. Restore a single member from a backup.',
    cases: {
      repairing: 'If it does not repair itself within minutes, its log says why.',
      outvoted: outvoted,
      either: `If a majority has outvoted it, restart it with --auto-replace, and it takes the data of the majority. Other damage needs no action. If it does not repair itself within minutes, its log says why.`,
      exhausted: `It will not try again. ${allowMore('member/repairs in its data directory')}`,
      'no-more-repairs': allowMore('{file}'),
      alone: 'It may not survive a restart. Restore it from a backup.',
      'no-donor': 'Leave it running. If no member has intact data, restore with `{command}`.',
    },
    alerts: [
      {
        name: 'QuorateDatabaseDamaged',
        expr: 'quorate_database_damaged == 1',
        for: '5m',
        severity: 'critical',
        summary: `The database of ${instance} is damaged`,
      },
    ],
  },
  'database-repaired': {
    evidence: 'A member has repaired its database within 24 hours.',
    consequence: 'The damage may return.',
    advice: 'Check its disk and memory. Then delete member/snap/db.damaged and member/repairs, and restart it.',
    cases: {
      check:
        'Check its disk, then delete {file}, if it is there. The warning about it ends after 24 hours, or if you delete member/repairs too and restart it.',
    },
    alerts: [
      {
        name: 'QuorateDatabaseRepaired',
        expr: 'quorate_database_repairs > 0',
        severity: 'warning',
        summary: `${instance} has replaced its damaged database within the last 24 hours`,
      },
    ],
  },
  'members-differ': {
    evidence: 'The members have different keys, members, users or leases.',
    consequence:
      'Until a majority decides who has the right keys, users and leases, writes and linearizable reads are refused.',
    advice: 'Start the missing members, and delete no data. Replace the member that differs from the others.',
    cases: {
      undecided: undecided,
      disputed:
        'Start the members that are missing, and delete no data. Service returns by itself once a majority agrees. etcd members have no say about users and leases, so switch them to Quorate if those differ. If no majority can agree, ask each member with `etcdctl get --consistency=s`, `user list` or `lease list`, and save a snapshot of the right one. Then remove the lost members and the wrong ones with `etcdctl member remove`, or restore that snapshot.',
      kept: 'Move {file} to another disk, because it takes the space that the next snapshot needs, and a later repair deletes it. The members may agree from here on and still be wrong. Restore that file as a separate cluster with `quoratectl snapshot restore --skip-hash-check`, compare the keys at its revision, and write the right values back.',
      'beside-etcd': 'Switch no more members, and delete no data.',
      state: 'Their logs say who differs from whom. Replace the member that differs from the others.',
      compare: 'Compare the members with `quoratectl doctor`.',
      'after-repair': 'After the repair, compare the members with `quoratectl doctor`.',
      'two-quorums': 'The cluster may have had two quorums. Compare the members with `quoratectl doctor`.',
      'peer-urls': 'Set its peer URLs again, to those at which it listens.',
      unlisted: `${disputedVotes} It is running, so keep it. Replace the members that lack it, one at a time.`,
      ghost: `${disputedVotes} Remove it if no such member runs. Otherwise replace the members that lack it, one at a time.`,
      role: `${disputedVotes} If it was promoted once, run "member promote" again, which corrects the lists even if the command fails, and run doctor again. If it never was, etcd 3.5 or 3.6 has changed its role in a "member update": repeat that update through a Quorate member. If the lists still differ, stop the learner, remove it and add it again.`,
    },
    alerts: [
      {
        name: 'QuorateMembersDiffer',
        expr: 'max by (job, namespace) (quorate_differing_members or quorate_differing_state) > 0',
        for: '1m',
        severity: 'critical',
        summary: 'The members have different keys, members, users or leases',
      },
    ],
  },
  'corrupt-alarm': {
    evidence: 'The alarm CORRUPT is raised.',
    consequence: 'All writes are rejected.',
    advice:
      'Stop the member that it names, remove it, and disarm the alarm. Then add it again with an empty data directory. If it names none, or half of the voters, restore the cluster.',
    cases: {
      member:
        'Stop {name}. Once it is down, run `etcdctl member remove {id}` and `etcdctl alarm disarm`. Then move its data directory and any --wal-dir aside, run `etcdctl member add {name} --peer-urls={peerUrls}`, and start it with --initial-cluster-state=existing.',
      removed: 'Run `etcdctl alarm disarm`.',
      'no-majority': undecided,
      unknown: 'This release does not know what it means. See the log of that member.',
    },
    alerts: [alarmAlert('CORRUPT')],
  },
  'etcd-outdated': {
    evidence: 'An old patch release of etcd runs beside Quorate.',
    consequence: 'It applies some writes that Quorate refuses.',
    advice: 'Upgrade it, or switch it too.',
    cases: {
      before:
        'Before a migration to Quorate, upgrade {members} from etcd {version} to {wanted} or a later patch release.',
      mixed:
        'To end that, upgrade {members} from etcd {version} to {wanted} or a later patch release. Until then, let clients use only the Quorate members.',
      forgetful:
        'It keeps promotions and changed peer URLs only in its log and its .snap files, so upgrade it before you go to etcd 3.6 too. If you cannot, migrate the whole data directory, and run doctor again after each member.',
    },
    alerts: [
      {
        name: 'QuorateEtcdOutdated',
        expr: `etcd_server_version{server_version=~"${outdatedEtcd}"} and on (job, namespace) quorate_build_info`,
        for: '1h',
        severity: 'warning',
        summary: `${instance} runs etcd {{ $labels.server_version }} beside Quorate`,
      },
    ],
  },
  'way-back-closing': {
    evidence: 'An older etcd runs beside Quorate, and no member holds the cluster version.',
    consequence: 'Once it is switched too, etcd can no longer start.',
    advice: 'Restart the Quorate members without hold-cluster-version=false.',
    cases: {
      unheld:
        'It rises as soon as no member runs etcd {version}, which can then no longer start. To keep the way back open, restart the Quorate members without hold-cluster-version=false.',
    },
    alerts: [
      {
        name: 'QuorateWayBackClosing',
        expr: 'max by (job, namespace) (quorate_holds_cluster_version) == 0 and on (job, namespace) etcd_server_version{server_version=~"3[.][56][.].*"}',
        for: '1m',
        severity: 'warning',
        summary: 'The way back to etcd closes when the last member of {{ $labels.job }} is switched',
      },
    ],
  },
} as const satisfies Record<string, Condition>;
