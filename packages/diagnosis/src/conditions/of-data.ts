import { wantedEtcd } from '@quorate/protocol/internal';
import { alarmAlert, type Condition, instance } from './condition.ts';

/** A regular expression for the releases of etcd that are too old to run beside Quorate. */
const outdatedEtcd = [5, 6, 7]
  .map((minor) => {
    const patches = Array.from({ length: Number(wantedEtcd(`3.${minor}.0`)?.split('.')[2]) }, (_, patch) => patch);
    return `3[.]${minor}[.](${patches.join('|')})`;
  })
  .join('|');

/** Whether the members have the right data, and keep the way back to etcd. */
export const ofData = {
  'database-damaged': {
    evidence: 'A database is damaged, or a majority has other keys.',
    consequence: 'The member may not survive a restart.',
    advice: 'Its log says why it has not repaired itself. Restore a single member from a backup.',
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
    consequence: 'Answers depend on the member that is asked.',
    advice: 'Start the missing members, and delete no data. Replace the member that differs from the others.',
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
    advice: 'Replace the member that it names, and disarm it. If it names none, restore the cluster.',
    alerts: [alarmAlert('CORRUPT')],
  },
  'etcd-outdated': {
    evidence: 'An old patch release of etcd runs beside Quorate.',
    consequence: 'It applies some writes that Quorate refuses.',
    advice: 'Upgrade it, or switch it too.',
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
