import { type ClusterView, metricOf, namesOf } from './cluster-view.ts';
import { quoratectl } from './commands.ts';
import type { Finding } from './finding.ts';
import { formatDuration } from './format.ts';

/** Changes may wait this long for their backup, in seconds, as in the alert. */
const missingSecondsMax = 30;

/** Whether members with `--backup-to` keep up. */
export function backupFindings(view: ClusterView): Finding[] {
  const { members } = view;
  const failing = members.filter((member) => metricOf(member, 'quorate_backup_failing') === 1);
  const seconds = Math.max(0, ...members.map((member) => metricOf(member, 'quorate_backup_missing_seconds') ?? 0));
  const problems = [
    ...(failing.length > 0 ? [`Backups fail at ${namesOf(failing)}.`] : []),
    ...(seconds > missingSecondsMax ? [`The last ${formatDuration(seconds)} are not backed up.`] : []),
  ];
  if (problems.length === 0) return [];
  const text = `${problems.join(' ')} Check that the backup target can be reached and has space. The members' logs name the cause.`;
  return [{ level: 'warning', text, command: quoratectl(view, 'backup list') }];
}
