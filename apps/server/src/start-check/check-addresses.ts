import { once } from 'node:events';
import { createServer, isIP, isIPv6 } from 'node:net';
import { listenTcp } from '@quorate/grpc-server';
import type { EtcdUrl } from '../config/etcd-url.ts';
import type { ServerConfig } from '../config/server-config.ts';

type Place = Pick<EtcdUrl, 'port'> & { readonly scheme: string };

const listsOf = (of: ServerConfig) => [
  of.listenPeerUrls,
  of.listenClientUrls,
  of.listenClientHttpUrls,
  of.listenMetricsUrls,
];

const isWildcard = (host: string) => host === '0.0.0.0' || host === '::' || host === '';

/**
 * Rejects unless the planned addresses can be bound. A socket keeps listening on one that the machine has lost. If it
 * is not known how a member is `running`, it may have any of the ports.
 */
export async function requireBindable(running: ServerConfig | undefined, planned: ServerConfig): Promise<void> {
  const shared = sharedAddress(planned);
  if (shared && !(running && sharedAddress(running)))
    throw new Error(`two of its listeners would need the port of ${shared.text}`);
  const own = listsOf(running ?? planned).flatMap((urls) => urls.map(({ port }) => port));
  for (const { host, port } of listsOf(planned).flat()) {
    const isOwn = own.includes(port) || planned.socketReusePort;
    if (isIP(host) === 0 || (isOwn && (isWildcard(host) || host === '127.0.0.1'))) continue;
    const server = createServer((socket) => socket.destroy());
    await listenTcp(server, { host, port: isOwn ? 0 : port });
    await once(server.close(), 'close');
  }
}

/** Whether one of the URLs that others call has the scheme and port of a listener. Behind NAT, none may have. */
export function isListening(listening: readonly Place[], called: readonly Place[]): boolean {
  return listening.some(({ scheme, port }) => called.some((url) => url.scheme === scheme && url.port === port));
}

/** A URL whose port another listener needs too. Within one flag for clients, the same address is bound only once. */
function sharedAddress(config: ServerConfig): EtcdUrl | undefined {
  if (config.socketReusePort) return undefined;
  const all = listsOf(config).flatMap((urls) => urls.map((url) => ({ url, urls })));
  return all.find((one, at) =>
    all.slice(0, at).some((other) => {
      const isOneListener =
        one.urls === other.urls && one.urls !== config.listenPeerUrls && one.url.host === other.url.host;
      return !isOneListener && (covers(one.url, other.url) || covers(other.url, one.url));
    }),
  )?.url;
}

function covers({ host, port }: EtcdUrl, other: EtcdUrl): boolean {
  if (port === 0 || port !== other.port) return false;
  // Beside an IPv6 address, this one is bound for IPv4 only.
  if (host === '0.0.0.0') return !isIPv6(other.host);
  return host === other.host || isWildcard(host) || (host === 'localhost' && other.host === '127.0.0.1');
}
