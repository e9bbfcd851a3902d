import { decodeMembers, MemberError, type RemoteMembers } from '@quorate/member';
import { PeerClient, PeerError, type PeerHttp } from '@quorate/peer';
import { LeaseInternalRequest, LeaseTimeToLiveRequest } from '@quorate/protocol';
import { Gate, limits } from '@quorate/sharing';

/** Time limit for asking a member for its version, in milliseconds. */
const versionTimeoutMs = 2000;

/**
 * Time limit for one attempt to reach the leader on behalf of a client, in milliseconds. The caller retries within the
 * request's own timeout.
 */
const leaseTimeoutMs = 2000;

/** Time limit for a lease's keys, in milliseconds. The leader sends long lists one after the other. */
const keyListTimeoutMs = 7000;

/** Longer than the others, because a promotion goes through the log; in milliseconds. */
const promoteTimeoutMs = 7000;

/** Sends requests to other members over etcd's peer protocol. `followers` returns how many members share a leader. */
export function remoteMembers(http: PeerHttp, followers: () => number): RemoteMembers {
  const client = new PeerClient(http);
  // A renewal or question takes up a place for each follower, so that the others can use theirs.
  const renewals = new Gate({ sizeMax: limits.renewals.max });
  const questions = new Gate({ sizeMax: limits.leaseQuestions.max });
  const keyLists = new Gate({ sizeMax: limits.leaseKeys.max });
  return {
    serverVersion: (urls) => client.serverVersion(urls, versionTimeoutMs),
    renewLease: (leaderUrls, id) =>
      renewals.run(() => client.renewLease(leaderUrls(), id, leaseTimeoutMs), followers()),
    leaseTimeToLive: async (leaderUrls, id, withKeys) => {
      const asked = LeaseTimeToLiveRequest.create({ id, keys: withKeys });
      const request = LeaseInternalRequest.create({ leaseTimeToLiveRequest: asked });
      const response = withKeys
        ? await keyLists.run(() => client.leaseTimeToLive(leaderUrls(), request, keyListTimeoutMs))
        : await questions.run(() => client.leaseTimeToLive(leaderUrls(), request, leaseTimeoutMs), followers());
      const answer = response?.leaseTimeToLiveResponse;
      return answer && { grantedTtl: answer.grantedTtl, remainingTtl: answer.ttl, keys: answer.keys };
    },
    promote: async (urls, id, authorization) => {
      try {
        return decodeMembers(await client.promote(urls, id, promoteTimeoutMs, authorization));
      } catch (error) {
        throw promotionError(error);
      }
    },
  };
}

/**
 * Translates the leader's refusal as etcd members do. One text contains the other, so only the part that differs is
 * searched for; a 404 needs no text.
 */
function promotionError(error: unknown): unknown {
  if (!(error instanceof PeerError)) return error;
  if (error.status === 404) return new MemberError('member-not-found');
  if (error.status !== 412) return error;
  return new MemberError(error.message.includes('in sync with leader') ? 'learner-not-ready' : 'member-not-learner');
}
