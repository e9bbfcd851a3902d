import { type ClusterView, metricOf, nameOf } from './cluster-view.ts';
import { type Finding, found } from './finding.ts';
import { formatBytes } from './format.ts';

/** Members whose directories still have the files of their predecessors. */
export function setAsideFindings({ members }: ClusterView): Finding[] {
  return members.flatMap((member) => {
    const bytes = metricOf(member, 'quorate_set_aside_bytes') ?? 0;
    const seen = `${nameOf(member)} keeps ${formatBytes(bytes)} of files that replaced or removed members have left.`;
    return bytes > 0 ? [found('note', 'hint/set-aside', seen)] : [];
  });
}
