import { databaseDamagedPrefix, repairsMaxDefault } from '@quorate/protocol/internal';
import { type ClusterView, type MemberView, metricOf, nameOf } from './cluster-view.ts';
import type { Finding } from './finding.ts';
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
      const text = `${nameOf(member)} has repaired its damaged database ${often}. Check its disk, then delete member/snap/db.damaged in its data directory, if it is there. This warning ends after those 24 hours, or if you delete member/repairs too and restart it.`;
      return repairs > 0 ? [{ level: 'warning', condition: 'database-repaired', text }] : [];
    }
    const outlook =
      repairs >= repairsMaxDefault
        ? `It was repaired ${often}, and will not try again. Check its disk, then delete member/repairs in its data directory to allow more.`
        : damage.includes('its keys differ')
          ? 'Restart it with --auto-replace, and it takes the data of the majority. If it has that flag, its log says why it waits.'
          : 'If it does not repair itself within minutes, its log says why.';
    const advice = members.length > 1 ? outlook : 'It may not survive a restart. Restore it from a backup.';
    return [
      {
        level: 'critical',
        condition: 'database-damaged',
        text: `The database of ${nameOf(member)} is damaged (${damage}). ${advice}`,
      },
    ];
  });
}
