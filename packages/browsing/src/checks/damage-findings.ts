import { type ClusterView, type MemberView, nameOf } from './cluster-view.ts';
import type { Finding } from './finding.ts';

/** As in `@quorate/protocol/internal`, which is too large for the console's page. */
const databaseDamagedPrefix = 'database damaged: ';

/** What a member says is wrong with its database; undefined if it knows of no damage. */
export function damageOf({ status }: MemberView): string | undefined {
  return status?.errors?.find((text) => text.startsWith(databaseDamagedPrefix))?.slice(databaseDamagedPrefix.length);
}

export function damageFindings({ members }: ClusterView): Finding[] {
  return members.flatMap((member) => {
    const damage = damageOf(member);
    if (damage === undefined) return [];
    const advice =
      members.length > 1
        ? 'If it does not repair itself within minutes, its log says why.'
        : 'It may not survive a restart. Restore it from a backup.';
    return [{ level: 'critical', text: `The database of ${nameOf(member)} is damaged (${damage}). ${advice}` }];
  });
}
