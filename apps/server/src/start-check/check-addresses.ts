import { once } from 'node:events';
import { lstat } from 'node:fs/promises';
import { createServer, isIPv6, type Server } from 'node:net';
import { dirname } from 'node:path';
import { type ListenAddress, listenTcp } from '@quorate/grpc-server/listening';
import type { EtcdUrl } from '../config/etcd-url.ts';
import type { ServerConfig } from '../config/server-config.ts';
import { isAnswered, listenersOf } from '../listening/listen-addresses.ts';
import { canonicalHost, holdersOf, mayServe, type PortHolder } from '../listening/port-holders.ts';
import { requireWritable } from './check-directories.ts';
import type { StartFiles } from './start-files.ts';

type Place = Pick<EtcdUrl, 'port'> & { readonly scheme: string };
type TcpAddress = Extract<ListenAddress, { port: number }>;

/** A member that may be running, and gives up its addresses before the start. */
interface Predecessor {
  /** Undefined if it is known only by its data directory. */
  readonly config: ServerConfig | undefined;
  readonly files: StartFiles;
}

/** Binds all addresses of a start at once, and releases them. Rejects as their listeners would. */
export async function requireBindable(planned: ServerConfig, predecessor?: Predecessor): Promise<void> {
  const own = predecessor?.config && (await listenersOf(predecessor.config)).map(({ address }) => address);
  const listeners = await listenersOf(planned);
  // The system cannot be asked about a port that the member has. Others than Linux allow more.
  if (predecessor && process.platform === 'linux')
    requireApart(listeners.flatMap(({ address }) => ('port' in address ? [address] : [])));
  const servers: Server[] = [];
  const bind = async (address: ListenAddress) => {
    const server = createServer((socket) => socket.destroy());
    await listenTcp(server, address);
    servers.push(server);
  };
  try {
    for (const { address, isForPeers } of listeners) {
      if ('path' in address) {
        const { path } = address;
        const mayBeOwn =
          predecessor !== undefined && (own?.some((each) => 'path' in each && each.path === path) ?? true);
        const look = () => isSocketMissing(path, isForPeers, mayBeOwn);
        if (await (predecessor?.files.at(dirname(path), look) ?? look())) await bind(address);
        continue;
      }
      const ownHere = own?.filter((each): each is TcpAddress => 'port' in each && each.port === address.port);
      // A socket keeps listening on an address that the machine has lost. With `reusePort`, a second one would take
      // connections away from the member.
      const isOwn = ownHere?.some(({ host }) => host === address.host);
      const isShared = predecessor !== undefined && address.reusePort;
      if (isOwn && (isWildcard(address.host) || address.host === '127.0.0.1')) continue;
      if (isOwn || isShared) await bind({ ...address, port: 0 });
      else {
        await bind(address).catch(async (error: NodeJS.ErrnoException) => {
          if (error.code !== 'EADDRINUSE' || !predecessor || !(await getsFree(address, ownHere, planned))) throw error;
        });
      }
    }
  } finally {
    await Promise.all(servers.map((server) => once(server.close(), 'close')));
  }
}

/** Whether one of the URLs that others call has the scheme and port of a listener. Behind NAT, none may have. */
export function isListening(listening: readonly Place[], called: readonly Place[]): boolean {
  return listening.some(({ scheme, port }) => called.some((url) => url.scheme === scheme && url.port === port));
}

function requireApart(addresses: readonly TcpAddress[]): void {
  const exclusive = addresses.filter(({ port, reusePort }) => port !== 0 && !reusePort);
  const shared = exclusive.find((one, at) =>
    exclusive.slice(0, at).some((other) => other.port === one.port && overlap(one, other)),
  );
  if (shared) throw new Error(`two of its listeners would need the port ${shared.port}`);
}

/** Rejects if a unix socket could not be made here. A client port replaces any file, and a peer port a dead socket. */
async function isSocketMissing(path: string, isForPeers: boolean, mayBeOwn: boolean): Promise<boolean> {
  await requireWritable(dirname(path));
  const found = await lstat(path).catch(() => undefined);
  if (found === undefined) return true;
  const isTaken = isForPeers ? !found.isSocket() || (!mayBeOwn && (await isAnswered(path))) : found.isDirectory();
  if (isTaken) throw new Error(`cannot listen on ${path}: address already in use`);
  return false;
}

/** Whether an address that is in use is free once the member has stopped. `own` are its addresses with that port. */
async function getsFree(address: TcpAddress, own: readonly TcpAddress[] | undefined, { dataDir }: ServerConfig) {
  const isOfMember = async (holder: PortHolder) =>
    own?.some(({ host }) => (isWildcard(host) ? isWildcard(holder.host) : canonicalHost(host) === holder.host)) ??
    mayServe(holder, `${dataDir}/member/snap/db`);
  if (own?.length === 0) return false;
  for (const holder of await holdersOf(address.port)) {
    // The table does not say whether `::` includes IPv4. It does unless the program has asked otherwise.
    const other = { ...holder, ipv4Only: holder.host === '0.0.0.0' };
    if (overlap(address, other) && !(await isOfMember(holder))) return false;
  }
  return true;
}

const isWildcard = (host: string) => host === '0.0.0.0' || host === '::' || host === '';

function overlap(...pair: [Omit<TcpAddress, 'port'>, Omit<TcpAddress, 'port'>]): boolean {
  const covers = ([{ host, ipv4Only }, other]: typeof pair) =>
    ipv4Only ? !isIPv6(other.host) : isWildcard(host) || canonicalHost(host) === canonicalHost(other.host);
  return covers(pair) || covers([pair[1], pair[0]]);
}
