import type { Member } from '@quorate/member';
import { hexId } from '@quorate/protocol/conventions';
import { gauges } from './metric-family.ts';
import type { MetricGroup } from './metric-registry.ts';

/** Once a member has data, operators often leave out the flag, and then it has this value. */
const peerUrlDefault = 'http://localhost:2380';

/** What keeps a member from its cluster until an operator acts. None has a series while all is well. */
export function recoveryMetrics(
  member: Member,
  advertisedPeerUrls: readonly string[],
  isReachable: (id: bigint) => boolean,
): MetricGroup {
  const { membership } = member.state;
  const advertised = advertisedPeerUrls.toSorted().join();
  const { leadership } = member;
  // A learner never stands for election, so it keeps the id of a leader that is gone.
  const isLed = () =>
    leadership.hasLeader && (!membership.get(member.id)?.isLearner || isReachable(leadership.leaderId));
  return {
    families: [
      gauges('quorate_vote_withheld', 'The members that this one waits for before it votes, and why.', () => {
        const { doubt = '', awaited = [] } = member.withheldVote ?? {};
        return awaited.map((id) => [{ reason: doubt, id: hexId(id), name: membership.get(id)?.name ?? '' }, 1]);
      }),
      gauges('quorate_leaderless_members', 'The members that this one lists, while it has no leader.', () =>
        (isLed() ? [] : membership.list()).map(({ id, name, peerUrls, clientUrls, isLearner }) => [
          {
            id: hexId(id),
            name,
            peer_urls: peerUrls.join(),
            client_urls: clientUrls.join(),
            is_learner: `${isLearner}`,
          },
          1,
        ]),
      ),
      gauges('quorate_second_voter_missing', 'The only other voter was added, and has never started.', () => {
        const [other, ...more] = membership.voters().filter(({ id }) => id !== member.id);
        const isMissing = other?.name === '' && more.length === 0 && membership.voters().length === 2;
        return isMissing ? [[{ peer_urls: other.peerUrls.join() }, 1]] : [];
      }),
      gauges('quorate_peer_urls_differ', 'This member advertises other peer URLs than the cluster has stored.', () => {
        const stored = membership.get(member.id)?.peerUrls.toSorted().join() ?? advertised;
        return stored === advertised || advertised === peerUrlDefault ? [] : [[{ advertised, stored }, 1]];
      }),
    ],
  };
}
