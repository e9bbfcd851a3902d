import type { TlsConnectOptions } from '@quorate/go-net';
import { lookUpHost } from '@quorate/go-net';
import { hexId } from '@quorate/protocol/conventions';
import { unauthorized } from '../admission/member-proof.ts';
import { PeerClient } from '../peer/client/peer-client.ts';
import { PeerHttp } from '../peer/http/peer-request.ts';
import type { HttpPeerTransport } from '../peer/http-peer-transport.ts';
import type { PeerError } from '../peer/peer-error.ts';
import type { StartProblem } from './start-check.ts';
import { withoutPauses } from './without-pauses.ts';

/** Time for a connection, its handshake and one request, in milliseconds. */
const responseMsMax = 4_000;

/** How a member connects to its peers. */
export interface Dialing {
  readonly tls: TlsConnectOptions | undefined;
  readonly localAddress: string | undefined;
}

/**
 * Opens a new connection to each peer, and asks for its members as a joining member does. Neither etcd nor Quorate logs
 * that. A failure counts only if the old connections have worked all along: otherwise the peer is merely down.
 */
export async function checkPeers(
  transport: HttpPeerTransport,
  { tls, localAddress }: Dialing,
): Promise<StartProblem[]> {
  const http = new PeerHttp({
    clock: withoutPauses(transport.clock),
    lookup: lookUpHost,
    localAddress,
    ...(tls && { tls: () => tls }),
  });
  const peers = new PeerClient(http);
  // A peer lists its members also for a certificate that it takes for a client's, and refuses the other routes.
  const refusalAt = (urls: readonly string[]) =>
    peers.gateway(urls, responseMsMax).then(
      () => false as const,
      ({ status, message }: PeerError) => status === unauthorized && message,
    );
  const check = async (id: bigint): Promise<StartProblem[]> => {
    const sinceMs = transport.activeSinceMs(id);
    if (sinceMs === undefined) return [];
    const urls = transport.urlsOf(id) ?? [];
    const text = await peers.members(urls, responseMsMax).then(
      ({ clusterId }) =>
        clusterId === transport.identity.clusterId ? refusalAt(urls) : `${urls.join(', ')} leads to another cluster`,
      ({ message }: PeerError) => message,
    );
    return text && transport.activeSinceMs(id) === sinceMs ? [{ check: 'peers', peerId: hexId(id), text }] : [];
  };
  return (await Promise.all([...transport.counters().keys()].map(check)).finally(() => http.close())).flat();
}
