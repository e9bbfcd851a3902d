import { type Member, MemberError, type MemberHash } from '@quorate/member';
import { StoreError } from '@quorate/mvcc-store';
import type { Failpoints } from '@quorate/ports';
import { HashKVResponse, LeaseKeepAliveResponse, LeaseTimeToLiveResponse, ResponseHeader } from '@quorate/protocol';
import { encodeMembers } from '@quorate/snapshot/cluster';
import { PeerRequestError, type PeerRequests } from '../peer/listener/peer-requests.ts';

const notFound = 404;
const requestTimeout = 408;
const preconditionFailed = 412;
const internalError = 500;

/** Answers the requests of peers, except raft messages. */
export function peerRequests(member: Member, version: () => string, failpoints?: Failpoints): PeerRequests {
  const { state } = member;
  const header = (revision: number) =>
    ResponseHeader.create({ clusterId: member.clusterId, memberId: member.id, revision, raftTerm: member.term });
  const hashResponse = (hashing: Promise<MemberHash>) =>
    hashing.then(
      ({ revision, ...hashed }) => ({ ...HashKVResponse.create({ header: header(revision) }), ...hashed }),
      (error) => Promise.reject(hashRefused(error)),
    );
  return {
    members: () => encodeMembers(state.membership.list()),
    digests: () => member.agreement.digests,
    positions: () => member.positions,
    version,
    promote: async (id, authorization) => {
      try {
        const token = authorization?.replace(/^Bearer /, '');
        member.authorization.permissions.requireAdministrator(
          await member.authorization.callers.identify({ token, commonName: undefined }),
        );
        return encodeMembers(await member.membershipRequests.promoteHere(id));
      } catch (error) {
        throw promotionRefused(error);
      }
    },
    hashKv: ({ revision }) => hashResponse(member.hashForPeer(revision)),
    hashRange: (range) => hashResponse(member.agreement.respond(range)),
    renewLease: async ({ id }) => {
      await failpoints?.hit('beforeServeHTTPLeaseRenew');
      // Read before the renewal, as for clients, so that a lease that expired in between does not appear to have been
      // renewed later.
      const { revision } = state.store;
      const ttl = await member.leases.renewHere(id).catch(tooLate);
      return ttl === undefined ? undefined : LeaseKeepAliveResponse.create({ header: header(revision), id, ttl });
    },
    renewLeases: async (ids) => {
      await failpoints?.hit('beforeServeHTTPLeaseRenew');
      return member.leases.renewAllHere(ids);
    },
    leaseTimes: (ids, asker) => member.leases.timesHere(ids, asker).catch(tooLate),
    leaseTimeToLive: async ({ leaseTimeToLiveRequest: request }, asker) => {
      if (!request) return undefined;
      const { revision, lease } = await member.leases.timeToLiveHere(request.id, request.keys, asker).catch(tooLate);
      if (!lease) return undefined;
      const { remainingTtl, grantedTtl, keys, authRevision = 0 } = lease;
      const response = { header: header(revision), id: request.id, ttl: remainingTtl, grantedTtl, keys: [...keys] };
      return { leaseTimeToLiveResponse: LeaseTimeToLiveResponse.create(response), authRevision };
    },
    downgradeEnabled: async () => {
      await member.linearizableBarrier();
      return state.clusterStore.downgrade.enabled;
    },
  };
}

/** Throws etcd's response if the leader did not apply committed entries in time; rethrows any other error. */
function tooLate(cause: unknown): never {
  if (!(cause instanceof MemberError) || cause.code !== 'timeout-applied-index') throw cause;
  throw new PeerRequestError(requestTimeout, 'waiting for node to catch up its applied index has timed out', { cause });
}

function textOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}

/** etcd answers with the error's text without its prefix. A compaction can overtake any comparison. */
function hashRefused(cause: unknown): PeerRequestError {
  const isRoutine = cause instanceof StoreError && cause.code === 'compacted';
  return new PeerRequestError(400, textOf(cause).replace(/^etcdserver: /, ''), { isRoutine });
}

/** etcd members recognise refusals by these texts and retry endlessly after any other. */
function promotionRefused(cause: unknown): PeerRequestError {
  switch (cause instanceof MemberError ? cause.code : undefined) {
    case 'member-not-found':
      return new PeerRequestError(notFound, 'membership: ID not found', { cause });
    case 'member-not-learner':
      return new PeerRequestError(preconditionFailed, 'membership: can only promote a learner member', { cause });
    case 'learner-not-ready':
      return new PeerRequestError(preconditionFailed, textOf(cause), { cause });
    default:
      return new PeerRequestError(internalError, textOf(cause), { cause });
  }
}
