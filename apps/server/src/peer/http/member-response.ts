import { hexId } from '@quorate/protocol/conventions';
import { isSameCluster } from '../identity/peer-identity.ts';
import { PeerError } from '../peer-error.ts';
import { type PeerResponse, textOf } from './peer-response.ts';

/** Characters of a proxy's page that go into an error. */
const pageLengthMax = 500;

/** The error for a response that a proxy may have made up. It has no `status`, so that nothing is concluded from it. */
export function notFromMember(who: string, response: PeerResponse): PeerError {
  const text = textOf(response).slice(0, pageLengthMax);
  return new PeerError('unreachable', `${who} responded with ${response.status}: ${text}`, {
    proxyStatus: response.status,
  });
}

/**
 * Throws a PeerError unless a member has accepted a message or a snapshot. A proxy may give any status, but only a
 * member names the cluster, and etcd does so on these routes too.
 */
export function requireDelivered(peerId: bigint, clusterId: bigint, response: PeerResponse): void {
  const { status, headers } = response;
  if ((status !== 204 && status !== 200) || !isSameCluster(headers, clusterId))
    throw refusalIn(peerId, clusterId, response);
}

/** The error for a response that refuses a message, a snapshot or a stream. */
export function refusalIn(peerId: bigint, clusterId: bigint, response: PeerResponse): PeerError {
  const { status, headers } = response;
  const peer = `peer ${hexId(peerId)}`;
  if (headers['x-etcd-cluster-id'] === undefined) return notFromMember(peer, response);
  const text = textOf(response);
  // A member gives 403 to a message for another member too.
  const isRemoved =
    (status === 403 || status === 410) && text.includes('removed member') && isSameCluster(headers, clusterId);
  const code = isRemoved ? 'removed' : status === 412 ? 'incompatible' : 'status';
  return new PeerError(code, `${peer} responded with ${status}: ${text}`, { status });
}
