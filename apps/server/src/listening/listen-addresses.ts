import { lstat, rm } from 'node:fs/promises';
import { connect, createServer, isIPv6 } from 'node:net';
import { addressesOf } from '@quorate/go-net';
import type { ListenAddress } from '@quorate/grpc-server/listening';
import type { EtcdUrl } from '../config/etcd-url.ts';
import type { ServerConfig } from '../config/server-config.ts';

/**
 * Returns the addresses of a listen URL, ready to be bound. Removes a unix socket left behind by a killed process.
 * With `reusePort`, other processes may listen on the same port. `0.0.0.0` includes IPv6, unless one of the `others`
 * names an IPv6 address with the same port.
 */
export async function listenAddresses(
  url: EtcdUrl,
  reusePort: boolean,
  others: readonly EtcdUrl[] = [],
): Promise<ListenAddress[]> {
  const addresses = await addressesFor(url, reusePort, others);
  for (const address of addresses) if ('path' in address) await removeAbandonedSocket(address.path);
  return addresses;
}

async function addressesFor(url: EtcdUrl, reusePort: boolean, others: readonly EtcdUrl[]): Promise<ListenAddress[]> {
  if (url.scheme === 'unix' || url.scheme === 'unixs') return [{ path: url.host }];
  if (url.host !== 'localhost') {
    const ipv4Only = url.host === '0.0.0.0' && others.some(({ host, port }) => isIPv6(host) && port === url.port);
    return [{ host: url.host, port: url.port, reusePort, ipv4Only }];
  }
  return (await listenHostsOf(url.host)).map((host) => ({ host, port: url.port, reusePort }));
}

/**
 * The addresses of a name that this machine has; IPv6 may be switched off. Clients may use any of them. `localhost`
 * stands for loopback alone, whatever else the hosts file calls so. Rejects if the name has no address.
 */
export async function listenHostsOf(name: string): Promise<readonly string[]> {
  const found = await addressesOf(name);
  const isLoopback = (address: string) => address === '::1' || address.startsWith('127.');
  const hosts = name === 'localhost' ? [...new Set(['127.0.0.1', ...found.filter(isLoopback)])] : found;
  const isOwn = await Promise.all(hosts.map(isOwnAddress));
  // If none is, the attempt to listen says why.
  return isOwn.includes(true) ? hosts.filter((_, index) => isOwn[index]) : hosts;
}

function isOwnAddress(host: string): Promise<boolean> {
  return new Promise((resolve) => {
    const server = createServer((socket) => socket.destroy());
    server.once('error', () => resolve(false));
    server.listen(0, host, () => server.close(() => resolve(true)));
  });
}

/** Every address that a member listens on, those for clients first. Unlike `listenAddresses`, it removes nothing. */
export async function listenersOf(config: ServerConfig): Promise<{ address: ListenAddress; isForPeers: boolean }[]> {
  const { listenClientUrls, listenClientHttpUrls, listenMetricsUrls, listenPeerUrls, socketReusePort } = config;
  const ofClients = [listenClientUrls, listenClientHttpUrls, listenMetricsUrls];
  const of = async (url: EtcdUrl, isForPeers: boolean) => {
    const addresses = await addressesFor(url, socketReusePort, isForPeers ? listenPeerUrls : ofClients.flat());
    return addresses.map((address) => ({ address, isForPeers }));
  };
  const clients = ofClients.flatMap((urls) => byAddress(urls).map(([first]) => of(first, false)));
  return (await Promise.all([...clients, ...listenPeerUrls.map((url) => of(url, true))])).flat();
}

/** Groups the URLs of one flag for clients. With `http://H:P,https://H:P`, one listener accepts both. */
export function byAddress(urls: readonly EtcdUrl[]): [EtcdUrl, ...EtcdUrl[]][] {
  return [...Map.groupBy(urls, ({ host, port }) => `${host}:${port}`).values()] as [EtcdUrl, ...EtcdUrl[]][];
}

async function removeAbandonedSocket(path: string): Promise<void> {
  const file = await lstat(path).catch(() => undefined);
  if (file?.isSocket() && !(await isAnswered(path))) await rm(path, { force: true });
}

/** Whether a process may be listening on this unix socket. */
export function isAnswered(path: string): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connect(path);
    socket.once('connect', () => resolve(true));
    socket.once('error', (error: NodeJS.ErrnoException) => resolve(error.code !== 'ECONNREFUSED'));
    socket.once('connect', () => socket.destroy());
  });
}
