import type { IncomingMessage } from 'node:http';
import { isKnownHost } from '@quorate/grpc-server/http';
import type { ServerConfig } from '../config/server-config.ts';

/** The host names in a member's own URLs. */
export function ownHostsOf(config: ServerConfig): string[] {
  return [...config.advertiseClientUrls, ...config.initialAdvertisePeerUrls].map(({ host }) => host);
}

/**
 * Whether a request to the peer port, without TLS, may come from a page whose host name was pointed at this machine. A
 * GET has no origin, but a page cannot choose its `Accept-Encoding`, and members ask for gzip or nothing.
 */
export function isRebound({ headers }: IncomingMessage, ownHosts: readonly string[]): boolean {
  const { host = '', origin, 'accept-encoding': encoding = 'gzip', 'user-agent': agent = '' } = headers;
  const mayBeBrowser = origin !== undefined || encoding !== 'gzip' || agent.startsWith('Mozilla/');
  return mayBeBrowser && !isKnownHost(host, ownHosts);
}
