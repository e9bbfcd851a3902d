/** The parts of a URL that a connection needs. */
export interface UrlParts {
  /** With its colon, such as `https:`. */
  readonly protocol: string;
  /** An IPv6 address has no brackets, and may have a zone: `fe80::1%eth0`. */
  readonly host: string;
  /** Empty if it is the default of the protocol. */
  readonly port: string;
  readonly pathname: string;
}

/**
 * Parses a URL; undefined if it is invalid. Unlike `URL`, it knows zones (RFC 6874), as in `[fe80::1%25eth0]`.
 *
 * @deprecated It follows a browser's rules, and refuses hosts that etcd accepts, such as `etcd.1`.
 */
export function parseUrl(text: string): UrlParts | undefined {
  const [, start, zone, end] = /^([^/]*\/\/\[[\da-f:.]+)%25([^\]/]+)(\].*)$/i.exec(text) ?? [];
  const url = URL.parse(zone === undefined ? text : `${start}${end}`);
  if (url === null) return undefined;
  const host = url.hostname.replace(/^\[|\]$/g, '') + (zone === undefined ? '' : `%${zone}`);
  return { protocol: url.protocol, host, port: url.port, pathname: url.pathname };
}
