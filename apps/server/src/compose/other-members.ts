import { X509Certificate } from 'node:crypto';
import { authoritiesIn } from '@quorate/go-net';
import { RpcError, StatusCode } from '@quorate/grpc-server';
import type { HttpOrigin, MemberDirectory } from '@quorate/grpc-server/http';
import type { Member } from '@quorate/member';
import type { Clock } from '@quorate/ports';
import { hexId, remoteFirst } from '@quorate/protocol/conventions';
import type { ServerConfig } from '../config/server-config.ts';
import { PeerClient } from '../peer/client/peer-client.ts';
import type { PeerHttp } from '../peer/http/peer-request.ts';
import type { ClientTls } from '../tls/client-tls.ts';
import type { ServerTls } from '../tls/server-tls.ts';

/** What a member tells its peers about its JSON gateway. */
interface Gateway {
  /** The certificate that it presents, in PEM. */
  readonly certificate?: string | undefined;
  /** By scheme, if it is not served at the client URLs. */
  readonly ports?: Readonly<Record<string, number>> | undefined;
}

type GatewayFinder = (peerUrls: readonly string[]) => Promise<Gateway>;

/** Both in milliseconds. The console waits four seconds for a member, and asks again every few. */
const askMsMax = 1500;
const keepMs = 10_000;

/** The JSON for peers that forward requests to this member. */
export function ownGateway({ listenClientHttpUrls }: ServerConfig, tls: ServerTls | undefined): string {
  const pem = tls?.options().cert;
  return JSON.stringify({
    // The file may contain the key too.
    certificate: pem && new X509Certificate(pem as Buffer).toString(),
    ports: Object.fromEntries(listenClientHttpUrls.map(({ scheme, port }) => [scheme, port])),
  } satisfies Gateway);
}

/**
 * Asks members about their gateways at their peer URLs, if the advertised client URL may not be enough. A member can
 * have no CA for client URLs without requiring certificates from clients, so it cannot verify the others by itself.
 * It believes its peers, who can write to its log anyway.
 */
export function gatewayFinder(config: ServerConfig, http: PeerHttp, clock: Clock): GatewayFinder | undefined {
  const { certFile, trustedCaFile } = config.clientTls;
  const lacksCa = certFile !== '' && trustedCaFile === '';
  if (!lacksCa && config.listenClientHttpUrls.length === 0) return undefined;
  const known = new Map<string, { readonly untilMs: number; readonly gateway: Promise<Gateway> }>();
  const ask = async (peerUrls: readonly string[]): Promise<Gateway> => {
    const { certificate, ports } = (await new PeerClient(http).gateway(peerUrls, askMsMax)) as Gateway;
    return { certificate: lacksCa && certificate ? new X509Certificate(certificate).toString() : undefined, ports };
  };
  return (peerUrls) => {
    const nowMs = clock.monotonicMs();
    for (const [name, { untilMs }] of known) if (untilMs < nowMs) known.delete(name);
    const entry = known.get(peerUrls.join()) ?? { untilMs: nowMs + keepMs, gateway: ask(peerUrls).catch(() => ({})) };
    known.set(peerUrls.join(), entry);
    return entry.gateway;
  };
}

/** Finds the client URLs of other members, for requests that name one of them. */
export function otherMembers(member: Member, tls: ClientTls | undefined, findGateway?: GatewayFinder): MemberDirectory {
  const here = hexId(member.id);
  return {
    isHere: (memberId) => memberId === here,
    leaderId: () => {
      const { leaderId } = member.status();
      return leaderId === 0n ? undefined : hexId(leaderId);
    },
    originOf: (memberId) => {
      const found = member.state.membership.list().find(({ id }) => hexId(id) === memberId);
      if (found === undefined) throw new RpcError(StatusCode.NotFound, `no member has the id ${memberId}`);
      const urls = remoteFirst(found.clientUrls).filter((each) => /^https?:/.test(each));
      // Requests contain tokens.
      const url = (tls && urls.find((each) => each.startsWith('https:'))) ?? urls[0];
      if (url === undefined) {
        throw new RpcError(StatusCode.Unavailable, `member ${memberId} has not published its client URLs yet`);
      }
      const origin = { url, tls: tls?.options() };
      return findGateway?.(found.peerUrls).then((gateway) => originOfGateway(origin, gateway)) ?? origin;
    },
  };
}

function originOfGateway({ url: advertised, tls }: HttpOrigin, { certificate, ports }: Gateway): HttpOrigin {
  const port = ports?.[advertised.slice(0, advertised.indexOf(':'))];
  const url = port === undefined ? advertised : advertised.replace(/(:\d+)?\/?$/, `:${port}`);
  // It is the very certificate, so its names do not matter.
  const pinned = certificate && { authorities: () => authoritiesIn(certificate), checkServerIdentity: () => undefined };
  return { url, tls: tls && { ...tls, ...pinned } };
}
