import { MemberError, type RemoteMembers } from '@quorate/member';
import { LeaseInternalRequest, LeaseTimeToLiveRequest } from '@quorate/protocol';
import type { Turns } from '@quorate/scheduler';
import { decodeMembers } from '@quorate/snapshot/cluster';
import { PeerClient } from '../peer/client/peer-client.ts';
import type { PeerHttp } from '../peer/http/peer-request.ts';
import { PeerError } from '../peer/peer-error.ts';

/** Time limit for asking a member for its version, in milliseconds. */
const versionTimeoutMs = 2000;

/** Time limit for a request about leases if the caller gives none, in milliseconds. */
const leaseTimeoutMs = 2000;

/** Longer than the others, because a promotion goes through the log; in milliseconds. */
const promoteTimeoutMs = 7000;

/** Sends requests to other members over etcd's peer protocol. */
export function remoteMembers(http: PeerHttp, turns: Turns): RemoteMembers {
  const client = new PeerClient(http);
  return {
    serverVersion: (urls) => client.serverVersion(urls, versionTimeoutMs),
    renewLease: (leaderUrls, id, timeoutMs = leaseTimeoutMs) => client.renewLease(leaderUrls(), id, timeoutMs),
    renewLeases: (urls, ids, timeoutMs) => client.renewLeases(urls, ids, timeoutMs).catch(undefinedIfForbidden),
    leaseTimes: (urls, ids, timeoutMs, asker) =>
      client.leaseTimes(urls, ids, timeoutMs, asker).catch(undefinedIfForbidden),
    leaseTimeToLive: async (leaderUrls, id, withKeys, timeoutMs = leaseTimeoutMs, asker = undefined) => {
      const asked = LeaseTimeToLiveRequest.create({ id, keys: withKeys });
      const request = LeaseInternalRequest.create({ leaseTimeToLiveRequest: asked });
      const response = await client.leaseTimeToLive(leaderUrls(), request, turns, timeoutMs, asker);
      const reply = response?.leaseTimeToLiveResponse;
      if (!reply) return undefined;
      const { grantedTtl, ttl: remainingTtl, keys } = reply;
      return { grantedTtl, remainingTtl, keys, authRevision: response.authRevision ?? 0 };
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

/** A proxy may allow only etcd's routes. Rethrows any other error. */
function undefinedIfForbidden(error: unknown): undefined {
  if (error instanceof PeerError && isLastingRefusal(error.proxyStatus)) return undefined;
  throw error;
}

function isLastingRefusal(status = 0): boolean {
  return status < 500 && status >= 200 && status !== 408 && status !== 429;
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
