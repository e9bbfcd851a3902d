import type { PeerCertificate } from 'node:tls';
import { decodeMembers } from '@quorate/snapshot/cluster';
import { PeerClient } from '../peer/client/peer-client.ts';
import { PeerHttp, type PeerHttpOptions } from '../peer/http/peer-request.ts';
import type { ClientTls } from '../tls/client-tls.ts';
import type { MemberResponse } from './member-proof.ts';

/** Time for a connection, its handshake and the list, in milliseconds. */
const responseMsMax = 4_000;

/** Opens a new connection to a member. One that is starting shows its certificate, but lists nobody. */
export async function askMember(
  peerUrls: readonly string[],
  dialing: Omit<PeerHttpOptions, 'tls'>,
  dialer: ClientTls | undefined,
): Promise<MemberResponse> {
  let certificate: PeerCertificate | undefined;
  const options = dialer?.peerOptions();
  // Called only if the certificate comes from a trusted authority.
  const checkServerIdentity = (host: string, shown: PeerCertificate) => {
    const problem = options?.checkServerIdentity?.(host, shown);
    if (problem === undefined) certificate = shown;
    return problem;
  };
  const http = new PeerHttp({ ...dialing, tls: () => ({ ...options, checkServerIdentity }) });
  const members = await new PeerClient(http)
    .members(peerUrls, responseMsMax)
    .then((view) => decodeMembers(view.members))
    .catch(() => [])
    .finally(() => http.close());
  return { certificate, members };
}
