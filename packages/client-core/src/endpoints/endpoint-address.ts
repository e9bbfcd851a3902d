import { isIP } from 'node:net';
import { portMax, readUrl, withValidBrackets } from '@quorate/go-text';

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
  const advice = 'write http://host:port, https://host:port or unix:///path';
  // Outside a URL, `dns:` is gRPC's prefix for a name.
  const bare = name.replace(/^dns:(?=[^/]+:)/, '');
  const hasScheme = /^([a-z]+:\/\/|unixs?:)/i.test(name);
  const text = (hasScheme ? name : `${tlsConfigured ? 'https' : 'http'}://${bare}`).replace(/\/+$/, '');
  const [, unix, path] = /^(unixs?):(?:\/\/)?(.+)$/i.exec(text) ?? [];
  const url = readUrl(withValidBrackets(text));
  if (unix) {
    // A path that is not valid in a URL is taken as it is.
    const target = `unix:${typeof url === 'string' || /[?#@]/.test(text) ? path : url.socketPath}`;
    return { name, target, secure: /s/i.test(unix), host: '', ip: undefined };
  }
  if (/\/\/[^/]*@/.test(text)) return 'it must not contain a user or a password';
  if (typeof url === 'string' || url.refusal !== undefined || !/^[^?#]*:\d+$/.test(text)) return advice;
  if (url.port > portMax) return `its port must not be above ${portMax}`;
  const host = url.host || 'localhost';
  const target = `${host.includes(':') ? `[${host.replace('%', '%25')}]` : host}:${url.port}`;
  return { name, target, secure: url.isSecure, host, ip: isIP(host) === 0 ? undefined : host };
}

/** Where an endpoint listens, as Node.js wants it. */
export function placeOf({ target, host }: EndpointAddress): { readonly path: string } | { host: string; port: number } {
  if (host === '') return { path: target.replace(/^unix:/, '') };
  return { host, port: Number(target.slice(target.lastIndexOf(':') + 1)) };
}
