import type { Member } from '@quorate/member';
import { hexId } from '@quorate/protocol';
import { gauges } from './metric-family.ts';
import type { MetricGroup } from './metric-registry.ts';

/** What keeps a member from its cluster until an operator acts. Neither has a series while all is well. */
export function recoveryMetrics(member: Member, advertisedPeerUrls: readonly string[]): MetricGroup {
  const { membership } = member.state;
  const advertised = advertisedPeerUrls.toSorted().join();
  return {
    families: [
      gauges('quorate_vote_withheld', 'The members that this one waits for before it votes, and why.', () => {
        const { doubt = '', awaited = [] } = member.withheldVote ?? {};
        return awaited.map((id) => [{ reason: doubt, id: hexId(id), name: membership.get(id)?.name ?? '' }, 1]);
      }),
      gauges('quorate_peer_urls_differ', 'This member advertises other peer URLs than the cluster has stored.', () => {
        const stored = membership.get(member.id)?.peerUrls.toSorted().join() ?? advertised;
        return stored === advertised ? [] : [[{ advertised, stored }, 1]];
      }),
    ],
  };
}
