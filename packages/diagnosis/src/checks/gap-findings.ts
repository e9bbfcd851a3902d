import { refusalIn } from './cluster-source.ts';
import { type ClusterView, namesOf } from './cluster-view.ts';
import { type Finding, found, noted } from './finding.ts';

/** Says what could not be checked, once for all members. */
export function gapFindings({ gaps = [], members }: ClusterView): Finding[] {
  const findings = [...Map.groupBy(gaps, ({ what }) => what)].map(([what, same]): Finding => {
    const asked = members.filter(({ id }) => same.some(({ memberId }) => memberId === id));
    const [reason = ''] = same.map((gap) => gap.reason.trim().replace(/\.$/, '')).sort();
    const whose = asked.length > 0 ? ` of ${namesOf(asked)}` : '';
    const seen = `Could not read ${what}${whose}: ${reason}.`;
    const refusal = refusalIn(reason);
    return refusal ? found('unchecked', `hint/${refusal}`, seen) : noted('unchecked', seen);
  });
  return findings.sort((a, b) => a.text.localeCompare(b.text));
}
