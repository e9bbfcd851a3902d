import type { ClusterSource } from './cluster-source.ts';
import { type ClusterView, type LaggingWatch, type MemberView, metricOf, nameOf } from './cluster-view.ts';
import { quoratectl } from './commands.ts';
import type { Finding } from './finding.ts';
import { formatCount, plural } from './format.ts';

/** A watch stands out if it is this many revisions behind. Fewer are normal during a burst of writes. */
export const laggingRevisions = 1000;

interface LagJson {
  readonly caller?: { readonly address?: string };
  readonly revisions?: string;
  readonly unsent_bytes?: string;
}

/** Watch streams that are far behind, or whose clients do not read, the worst first. Needs the role root. */
export async function readLaggingWatches(source: ClusterSource, member: MemberView): Promise<LaggingWatch[]> {
  if (member.status?.build === undefined || !metricOf(member, 'etcd_debugging_mvcc_slow_watcher_total')) return [];
  const { lagging = [] } = await source.call<{ lagging?: readonly LagJson[] }>('activity/status', {}, member.id);
  return lagging
    .filter(({ revisions = 0, unsent_bytes = 0 }) => Number(revisions) >= laggingRevisions || Number(unsent_bytes) > 0)
    .map(({ caller, revisions = 0 }) => ({
      address: caller?.address ?? 'a unix socket',
      revisions: Number(revisions),
    }));
}

/** These are notes, because one sample cannot tell a stuck watch from one that is catching up. */
export function watchFindings(view: ClusterView): Finding[] {
  return view.members.flatMap((member): Finding[] => {
    const [worst, ...others] = member.laggingWatches ?? [];
    if (worst === undefined) return [];
    const more = others.length > 0 ? `, the worst of ${formatCount(others.length + 1)} that lag` : '';
    const text = `A watch from ${worst.address} is ${plural(worst.revisions, 'revision')} behind at ${nameOf(member)}${more}. If that persists, its client reads too slowly or is stuck.`;
    return [{ level: 'note', text, command: quoratectl(view, 'top --cluster') }];
  });
}
