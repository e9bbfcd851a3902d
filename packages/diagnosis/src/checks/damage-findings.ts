import { databaseDamagedPrefix, repairsMaxDefault } from '@quorate/protocol/conventions';
import { type ClusterView, type MemberView, metricOf, nameOf } from './cluster-view.ts';
import { type Finding, found } from './finding.ts';
import { plural } from './format.ts';

/** What a member says is wrong with its database; undefined if it knows of no damage. */
export function damageOf({ status }: MemberView): string | undefined {
  return status?.errors?.find((text) => text.startsWith(databaseDamagedPrefix))?.slice(databaseDamagedPrefix.length);
}

export function damageFindings({ members }: ClusterView): Finding[] {
  return members.flatMap((member): Finding[] => {
    const damage = damageOf(member);
    const repairs = metricOf(member, 'quorate_database_repairs') ?? 0;
    const often = `${plural(repairs, 'time')} within 24 hours`;
    if (damage === undefined) {
      const seen = `${nameOf(member)} has repaired its damaged database ${often}.`;
      const file = 'member/snap/db.damaged in its data directory';
      return repairs > 0 ? [found('warning', { key: 'database-repaired/check', file }, seen)] : [];
    }
    const seen = `The database of ${nameOf(member)} is damaged (${damage}).`;
    if (members.length === 1) return [found('critical', 'database-damaged/alone', seen)];
    if (repairs >= repairsMaxDefault) {
      return [found('critical', 'database-damaged/exhausted', `${seen} It was repaired ${often}.`)];
    }
    // Its metrics may be out of reach.
    const outvoted = metricOf(member, 'quorate_database_outvoted');
    const kind = outvoted === undefined ? 'either' : outvoted === 1 ? 'outvoted' : 'repairing';
    return [found('critical', `database-damaged/${kind}`, seen)];
  });
}
