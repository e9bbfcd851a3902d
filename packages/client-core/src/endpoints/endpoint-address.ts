import { isIP } from 'node:net';

/** A parsed endpoint. */
export interface EndpointAddress {
  /** The endpoint as the caller wrote it, without spaces or quotes around it. Error messages use this name. */
  readonly name: string;
  /** The target in the format `@grpc/grpc-js` expects. */
  readonly target: string;
  readonly secure: boolean;
  /** Empty for a Unix socket. */
  readonly host: string;
  /** The host if it is an IP address. */
  readonly ip: string | undefined;
}

const portMax = 65_535;

const schemes: Readonly<Record<string, { readonly secure: boolean; readonly unix: boolean }>> = {
  http: { secure: false, unix: false },
  https: { secure: true, unix: false },
  unix: { secure: false, unix: true },
  unixs: { secure: true, unix: true },
};

/** An endpoint without the spaces, line breaks and quotes around it. */
export function tidyEndpoint(name: string): string {
  return name.replace(/^[\s"']+|[\s"']+$/g, '');
}

/**
 * Parses `http://host:port`, `https://host:port`, `unix:///path`, `unixs:///path` or `host:port`. The last one uses TLS
 * if TLS is configured. Returns what is wrong with anything else.
 */
export function readEndpoint(given: string, tlsConfigured: boolean): EndpointAddress | string {
  const name = tidyEndpoint(given);
  const withScheme = /^([a-z]+):\/\/(.+)$/i.exec(name);
  const [scheme, rest] = withScheme
    ? [withScheme[1]?.toLowerCase(), withScheme[2]]
    : [tlsConfigured ? 'https' : 'http', name];
  const kind = scheme === undefined ? undefined : schemes[scheme];
  const place = rest?.replace(/\/+$/, '');
  if (kind === undefined || !place || (!kind.unix && (place.includes('/') || !/:\d+$/.test(place)))) {
    return 'write http://host:port, https://host:port or unix:///path';
  }
  if (!kind.unix && place.includes('@')) return 'it must not contain a user or a password';
  if (!kind.unix && Number(/\d+$/.exec(place)?.[0]) > portMax) return `its port must not be above ${portMax}`;
  const host = kind.unix
    ? ''
    : place
        .replace(/:\d+$/, '')
        .replace(/^\[(.*)\]$/, '$1')
        .replace('%25', '%');
  return {
    name,
    target: kind.unix ? `unix:${place}` : place,
    secure: kind.secure,
    host,
    ip: isIP(host) === 0 ? undefined : host,
  };
}

/** Where an endpoint listens, as Node.js wants it. */
export function placeOf({ target, host }: EndpointAddress): { readonly path: string } | { host: string; port: number } {
  if (host === '') return { path: target.replace(/^unix:/, '') };
  return { host, port: Number(target.slice(target.lastIndexOf(':') + 1)) };
}
