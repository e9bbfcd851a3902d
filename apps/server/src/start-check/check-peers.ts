import { X509Certificate } from 'node:crypto';
import { checkServerName, type TlsConnectOptions, verifyChain } from '@quorate/certificates';
import { lookUpHost } from '@quorate/discovery/internal';
import { type HttpPeerTransport, PeerClient, type PeerError, PeerHttp } from '@quorate/peer';
import { readUrl } from '@quorate/ports/internal';
import { hexId } from '@quorate/protocol';
import type { TlsMaterial } from '../tls/tls-material.ts';
import type { StartProblem } from './start-check.ts';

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
    clock: transport.clock,
    lookup: lookUpHost,
    localAddress,
    ...(tls && { tls: () => tls }),
  });
  const check = async (id: bigint): Promise<StartProblem[]> => {
    const sinceMs = transport.activeSinceMs(id);
    if (sinceMs === undefined) return [];
    const urls = transport.urlsOf(id) ?? [];
    const text = await new PeerClient(http).members(urls, responseMsMax).then(
      ({ clusterId }) => clusterId !== transport.identity.clusterId && `${urls.join(', ')} leads to another cluster`,
      ({ message }: PeerError) => message,
    );
    return text && transport.activeSinceMs(id) === sinceMs ? [{ check: 'peers', peerId: hexId(id), text }] : [];
  };
  return (await Promise.all([...transport.counters().keys()].map(check)).finally(() => http.close())).flat();
}

/** Throws if a member with the same authorities would refuse this certificate at all of these URLs. */
export function requireAcceptable(material: TlsMaterial, urls: readonly string[], serverName?: string): void {
  const hosts = urls.map((url) => readUrl(url)).map((url) => typeof url !== 'string' && url.isSecure && url.host);
  const pems = material.parts.pair?.cert.toString().match(/-----BEGIN CERTIFICATE-----.*?-----END CERTIFICATE-----/gs);
  if (!material.own || !pems || !hosts.every((host) => host !== false)) return;
  const chain = pems.map((pem) => new X509Certificate(pem));
  verifyChain(chain, material.authorities(), 'server');
  const own = material.own.toLegacyObject();
  const problems = hosts.map((host) => checkServerName(serverName ?? (host || 'localhost'), own));
  if (problems.length > 0 && !problems.includes(undefined)) throw problems[0];
}
