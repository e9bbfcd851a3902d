import { type ClusterView, leaderOf, nameOf } from './cluster-view.ts';
import { quoratectl, quoted } from './commands.ts';
import type { Finding } from './finding.ts';
import { readMetrics } from './metrics-text.ts';

const causes: Readonly<Record<string, string>> = {
  copied: 'its data directory is a copy, as after a move or from a backup, and may be an old one',
  torn: 'an earlier release has cut off an incomplete write',
};

export function recoveryFindings(view: ClusterView): Finding[] {
  return view.members.flatMap((member) => recoveryFindingsIn(member.metrics ?? '', nameOf(member), view));
}

/** What a member's metrics say keeps it from its cluster. They can be read even if it serves nothing else. */
export function recoveryFindingsIn(metrics: string, who: string, view?: ClusterView): Finding[] {
  const samples = readMetrics(
    metrics,
    new Set(['quorate_vote_withheld', 'quorate_second_voter_missing', 'quorate_peer_urls_differ', 'etcd_server_id']),
  );
  const awaited = (samples.get('quorate_vote_withheld') ?? []).map(({ labels }) => labels);
  const findings: Finding[] = [];
  if (awaited.length > 0) {
    const names = new Intl.ListFormat('en-GB').format(awaited.map(({ name, id = '' }) => name || id));
    const cause = causes[awaited[0]?.reason ?? ''] ?? 'it has lost files, and may lack writes';
    findings.push({
      level: 'critical',
      condition: 'vote-withheld',
      text: `${who} does not vote until it has heard from ${names}, because ${cause}. Start ${names}. Or, if ${who} has not run since its files were copied, say so: create the file member/up-to-date in its data directory while it runs. If it has, that gives up the writes that only ${names} had.`,
    });
  }
  const second = samples.get('quorate_second_voter_missing')?.[0]?.labels.peer_urls;
  // With a list of members, that has a finding of its own.
  if (second !== undefined && !view) {
    findings.push({
      level: 'critical',
      condition: 'member-down',
      text: `The member for ${second} was added, but never started, and there is no quorum without it. Start it, or, if it was a mistake, restart ${who} once with --force-new-cluster, which keeps all data.`,
    });
  }
  const { advertised, stored } = samples.get('quorate_peer_urls_differ')?.[0]?.labels ?? {};
  if (advertised === undefined) return findings;
  const problem = `${who} advertises the peer URLs ${advertised}, but the others look for it at ${stored}. If those are right, correct its --initial-advertise-peer-urls.`;
  const id = samples.get('etcd_server_id')?.[0]?.labels.server_id;
  if (view && leaderOf(view.members)) {
    const command = quoratectl(view, `member update ${quoted(id ?? 'ID')} --peer-urls ${quoted(advertised)}`);
    return [
      ...findings,
      { level: 'warning', condition: 'peer-urls-differ', text: `${problem} Otherwise update the member.`, command },
    ];
  }
  const advice =
    'If the addresses have changed, restart every member once with --update-peer-urls, and all new URLs in --initial-cluster.';
  return [...findings, { level: 'warning', condition: 'peer-urls-differ', text: `${problem} ${advice}` }];
}
