import { type ClusterView, namesOf } from './cluster-view.ts';
import type { Finding } from './finding.ts';

/** Says what could not be checked, once for all members. */
export function gapFindings({ gaps = [], members }: ClusterView): Finding[] {
  const findings = [...Map.groupBy(gaps, ({ what }) => what)].map(([what, same]): Finding => {
    const asked = members.filter(({ id }) => same.some(({ memberId }) => memberId === id));
    const [reason = ''] = same.map((gap) => gap.reason.trim().replace(/\.$/, '')).sort();
    const advice = /permission denied|user name is empty/.test(reason) ? ' Log in as a user with the role root.' : '';
    const whose = asked.length > 0 ? ` of ${namesOf(asked)}` : '';
    return { level: 'unchecked', text: `Could not read ${what}${whose}: ${reason}.${advice}` };
  });
  return findings.sort((a, b) => a.text.localeCompare(b.text));
}
