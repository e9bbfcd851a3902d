import { thresholds } from '../conditions/condition.ts';
import { conditions } from '../conditions/conditions.ts';
import { type ClusterView, metricOf, namesOf } from './cluster-view.ts';
import { quoratectl } from './commands.ts';
import { type Finding, found } from './finding.ts';
import { formatBytes, formatDuration } from './format.ts';

/** Whether members with `--backup-to` keep up, and what else takes room in their target. */
export function backupFindings(view: ClusterView): Finding[] {
  const { members } = view;
  const failing = members.filter((member) => metricOf(member, 'quorate_backup_failing') === 1);
  const most = (name: string) => Math.max(0, ...members.map((member) => metricOf(member, name) ?? 0));
  const seconds = most('quorate_backup_missing_seconds');
  const [ended, abandoned] = [most('quorate_backup_ended_bytes'), most('quorate_backup_abandoned_bytes')];
  const unshared = members.filter((member) => (metricOf(member, 'quorate_backup_unshared_members') ?? 0) > 0);
  const apart = `The members do not share one backup target: some do not see that of ${namesOf(unshared)}. Each target has only the changes from while its member led, so a restore needs --point.`;
  // Rivals and unshared targets make that gauge count, although the changes are stored.
  const hasRivals = most('quorate_backup_rival_timelines') > 0;
  const problems = [
    ...(failing.length > 0 ? [`Backups fail at ${namesOf(failing)}.`] : []),
    ...(seconds > thresholds.backupMissingSeconds && !hasRivals && unshared.length === 0
      ? [`The last ${formatDuration(seconds)} are not backed up.`]
      : []),
  ];
  const rivals =
    "The backup target has another timeline that may hold the right data. It may be from a clone, from before this cluster lost its data, or from the cluster that this one was restored from. That timeline does not expire, and a restore must choose with --point, or with --cluster if the ids differ. The leader's log names the TIMELINE of this cluster.";
  const notes = [
    ended > 0 &&
      problems.length > 0 &&
      `Earlier timelines take ${formatBytes(ended)} of the backup target. Each is kept for the --backup-keep that it was written with${hasRivals ? ', or until you choose between the clusters' : ''}.`,
    abandoned > 0 &&
      `The backup target has ${formatBytes(abandoned)} of clusters that no longer write to it, such as this one before a restore changed its id. These backups never expire.`,
  ].filter((note) => note !== false);
  const command = quoratectl(view, 'backup list');
  return [
    ...(problems.length > 0 ? [found('warning', 'backup-failing', problems.join(' '), command)] : []),
    ...(unshared.length > 0 ? [found('warning', 'backup-failing/unshared', apart, command)] : []),
    ...(hasRivals ? [found('warning', { key: 'backup-rivals/choose', timeline: 'TIMELINE' }, rivals, command)] : []),
    ...verificationFindings(view),
    ...eventFindings(view, command),
    ...notes.map((note) => found('note', 'hint/old-backups', note, command)),
  ];
}

function verificationFindings(view: ClusterView): Finding[] {
  const values = (name: string) => view.members.flatMap((member) => metricOf(member, name) ?? []);
  const failing = view.members.filter((member) => metricOf(member, 'quorate_backup_verification_failing') === 1);
  if (failing.length > 0) {
    const seen = `${namesOf(failing)} could not restore the newest backup, or it differs from the cluster. The log says why.`;
    return [found('critical', 'backup-unverified', seen)];
  }
  const intervals = values('quorate_backup_verify_interval_seconds');
  const seconds = Math.min(...values('quorate_backup_unverified_seconds'));
  if (intervals.length === 0 || seconds <= thresholds.unverifiedIntervals * Math.max(...intervals)) return [];
  const seen = `No backup has been restored and compared for ${formatDuration(seconds)}.`;
  return [found('warning', 'backup-unverified', seen)];
}

function eventFindings({ members }: ClusterView, command: string): Finding[] {
  const events = { 'backup-restart': 'backup-gap', 'backup-eviction': 'backup-shortened' } as const;
  return Object.entries(events).flatMap(([event, condition]) => {
    const seeing = members.filter((member) => (metricOf(member, 'quorate_recent_events', { event }) ?? 0) > 0);
    const seen = conditions[condition].evidence.replace(/\.$/, ` (${namesOf(seeing)}).`);
    return seeing.length > 0 ? [found('warning', condition, seen, command)] : [];
  });
}
