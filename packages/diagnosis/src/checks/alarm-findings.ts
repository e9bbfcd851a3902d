import { corruptionAdvice } from '../conditions/corruption-advice.ts';
import { type ClusterView, nameOf } from './cluster-view.ts';
import { quoratectl } from './commands.ts';
import { type Finding, found } from './finding.ts';
import { removalOf } from './removal.ts';

/** The alarms other than NOSPACE, which belongs to the findings about space. */
export function alarmFindings(view: ClusterView): Finding[] {
  const alarms = view.alarms.filter(({ kind }) => kind !== 'NOSPACE');
  const namedIds = alarms.flatMap(({ kind, memberId }) => (kind === 'CORRUPT' ? [memberId] : []));
  return alarms.map((alarm) => {
    const { kind, memberId } = alarm;
    const member = view.members.find(({ id }) => id === memberId);
    const name = member === undefined ? memberId : nameOf(member);
    if (kind !== 'CORRUPT') {
      const seen = `${name} has raised the alarm ${kind}.`;
      return found('critical', 'corrupt-alarm/unknown', seen, quoratectl(view, 'alarm list'), alarm);
    }
    const advice = corruptionAdvice(memberId, namedIds, view.members);
    if (advice === 'corrupt-alarm/no-majority') {
      const seen =
        memberId === '0'
          ? 'No majority of the members has the same data.'
          : `The alarm CORRUPT names ${name}, but no majority of the members is known to be right.`;
      return found('critical', advice, seen, quoratectl(view, 'endpoint hashkv --cluster'), alarm);
    }
    if (advice === 'corrupt-alarm/removed') {
      const seen = `The alarm CORRUPT names ${name}, which is no member any more.`;
      return found('critical', advice, seen, quoratectl(view, 'alarm disarm'), alarm);
    }
    const seen = `The data of ${name} differs from that of the others.`;
    return found('critical', advice, seen, removalOf(memberId, view), alarm);
  });
}
