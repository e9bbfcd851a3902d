import { promises as dns } from 'node:dns';
import { type ChannelOptions, experimental } from '@grpc/grpc-js';
import { addressesOf } from '@quorate/go-net';

const scheme = 'quorate-dns';

const { lookup: ownOfNode } = dns;

/** An application that has replaced Node's lookup, for example with a cache or a mock, keeps it. */
async function lookUp(host: string): Promise<readonly string[]> {
  if (dns.lookup === ownOfNode) return addressesOf(host);
  return (await dns.lookup(host, { all: true })).map(({ address }) => address);
}

/** The resolver of grpc-js, with its pauses between lookups. Its `getaddrinfo` would let names delay each other. */
class NameResolver implements experimental.Resolver {
  readonly #resolver: experimental.Resolver;

  constructor({ path }: experimental.GrpcUri, listener: experimental.ResolverListener, options: ChannelOptions) {
    const port = Number(path.slice(path.lastIndexOf(':') + 1));
    this.#resolver = Object.assign(experimental.createResolver({ scheme: 'dns', path }, listener, options), {
      lookup: async (name: string) => (await lookUp(name)).map((host) => ({ host, port })),
    });
  }

  /** grpc-js makes a `URL` of it, which refuses zones and names such as `etcd.1`. Channels set their own authority. */
  static getDefaultAuthority({ path }: experimental.GrpcUri): string {
    return URL.canParse(`http://${path}`) ? path : 'localhost';
  }

  updateResolution(): void {
    this.#resolver.updateResolution();
  }

  destroy(): void {
    this.#resolver.destroy();
  }
}

/** Makes the target of a channel use this resolver, unless it is a Unix socket. */
export function withNameResolver(target: string): string {
  if (target.startsWith('unix:')) return target;
  experimental.registerResolver(scheme, NameResolver);
  return `${scheme}:${target.replace(/^dns:(?!\d+$)/, '').replace('%25', '%')}`;
}
