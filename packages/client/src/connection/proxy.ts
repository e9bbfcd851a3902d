import { proxyUrlFor } from '@quorate/go-net';

/** An HTTP proxy, to be asked for a tunnel with `CONNECT`. */
export interface HttpProxy {
  /** `host:port` */
  readonly address: string;
  /** `name:password`, if the proxy asks for them. */
  readonly credentials: string | undefined;
}

type Environment = Readonly<Record<string, string | undefined>>;

/**
 * The proxy to reach a host through, by the rules of Go, which etcd's tools follow: `HTTPS_PROXY` or `https_proxy`
 * alone counts, whether the connection uses TLS or not. This machine is always reached directly, and so is what
 * `NO_PROXY` or `no_proxy` lists: names with their subdomains, `.names` for subdomains alone, addresses, networks such
 * as `10.0.0.0/8`, each with a port or without, and `*` for everything.
 */
export function proxyFor(host: string, port: string, env: Environment = process.env): HttpProxy | undefined {
  const url = proxyUrlFor(host, port, env);
  if (url === undefined) return undefined;
  const { hostname, username, password } = url;
  return {
    address: `${hostname}:${url.port || '80'}`,
    credentials: username === '' ? undefined : decodeURIComponent(`${username}:${password}`),
  };
}
