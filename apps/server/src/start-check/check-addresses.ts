import { once } from 'node:events';
import { createServer, isIP } from 'node:net';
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

const isWildcard = (host: string) => host === '0.0.0.0' || host === '::';

/** Rejects unless the planned addresses can be bound. A socket keeps listening on an address that the machine has lost. */
export async function requireBindable(running: ServerConfig, planned: ServerConfig): Promise<void> {
  const shared = sharedAddress(planned);
  if (shared && !sharedAddress(running)) throw new Error(`two of its listeners would need the port of ${shared.text}`);
  const own = listsOf(running).flatMap((urls) => urls.map(({ port }) => port));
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

/** Within one flag, a plain and a secure URL may share a port. */
function sharedAddress(config: ServerConfig): EtcdUrl | undefined {
  const overlap = (a: EtcdUrl, b: EtcdUrl) =>
    a.port > 0 && a.port === b.port && (a.host === b.host || isWildcard(a.host) || isWildcard(b.host));
  const lists = config.socketReusePort ? [] : listsOf(config);
  return lists.flatMap((urls, at) => {
    const later = lists.slice(at + 1).flat();
    return later.filter((url) => urls.some((other) => overlap(url, other)));
  })[0];
}
