import { type ClusterView, nameOf } from './cluster-view.ts';
import { quoratectl } from './commands.ts';
import type { Finding } from './finding.ts';

/** The alarms other than NOSPACE, which belongs to the findings about space. */
export function alarmFindings(view: ClusterView): Finding[] {
  const alarms = view.alarms.filter(({ kind }) => kind !== 'NOSPACE');
  return alarms.map((alarm) => {
    const { kind, memberId } = alarm;
    const member = view.members.find(({ id }) => id === memberId);
    const name = member === undefined ? memberId : nameOf(member);
    if (kind === 'CORRUPT' && memberId === '0') {
      return {
        level: 'critical',
        condition: 'corrupt-alarm',
        text: 'No majority of the members has the same data. Compare them, then restore the cluster from the snapshot of a member that you trust.',
        command: quoratectl(view, 'endpoint hashkv --cluster'),
        alarm,
      };
    }
    if (kind === 'CORRUPT') {
      return {
        level: 'critical',
        condition: 'corrupt-alarm',
        text: `The data of ${name} differs from that of the others. Stop it, remove it from the cluster and add it again with an empty data directory. Then disarm the alarm.`,
        command: quoratectl(view, `member remove ${memberId}`),
        alarm,
      };
    }
    return {
      level: 'critical',
      condition: 'corrupt-alarm',
      text: `${name} has raised the alarm ${kind}.`,
      command: quoratectl(view, 'alarm list'),
      alarm,
    };
  });
}
