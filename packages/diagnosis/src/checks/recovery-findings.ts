import { shellWord } from '@quorate/go-text';
import { type ClusterView, leaderOf, nameOf } from './cluster-view.ts';
import { quoratectl } from './commands.ts';
import { type Finding, found } from './finding.ts';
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
    const seen = `${who} does not vote until it has heard from ${names}, because ${cause}.`;
    const [ids, file] = [awaited.map(({ id }) => id).join(), 'member/up-to-date in its data directory'];
    findings.push(found('critical', { key: 'vote-withheld/waiting', member: who, awaited: names, ids, file }, seen));
  }
  const second = samples.get('quorate_second_voter_missing')?.[0]?.labels.peer_urls;
  // With a list of members, that has a finding of its own.
  if (second !== undefined && !view) {
    const seen = `The member for ${second} was added, but never started.`;
    findings.push(found('critical', { key: 'member-down/second-voter', founder: who }, seen));
  }
  const { advertised, stored } = samples.get('quorate_peer_urls_differ')?.[0]?.labels ?? {};
  if (advertised === undefined) return findings;
  const problem = `${who} advertises the peer URLs ${advertised}, but the others look for it at ${stored}.`;
  const id = samples.get('etcd_server_id')?.[0]?.labels.server_id;
  if (view && leaderOf(view.members)) {
    const command = quoratectl(view, `member update ${shellWord(id ?? 'ID')} --peer-urls ${shellWord(advertised)}`);
    return [...findings, found('warning', 'peer-urls-differ/update', problem, command)];
  }
  return [...findings, found('warning', 'peer-urls-differ/no-leader', problem)];
}
