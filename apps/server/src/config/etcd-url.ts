import { isIP } from 'node:net';
import { splitList } from '@quorate/ports';

/** A parsed URL of the kind that etcd accepts, to listen on or to connect to. */
export interface EtcdUrl {
  /** The URL as given. Identities are derived from it, so it is not normalised. */
  readonly text: string;
  readonly scheme: 'http' | 'https' | 'unix' | 'unixs';
  /** Host name, or IP address without brackets; the socket's path for `unix` and `unixs`. */
  readonly host: string;
  /** TCP port; 0 for `unix` and `unixs`. */
  readonly port: number;
}

/** The text is not a URL that etcd accepts; the message gives the reason in etcd's words. */
export class EtcdUrlError extends Error {
  override readonly name = 'EtcdUrlError';
}

/** The highest TCP port. */
export const portMax = 65_535;

const schemes = ['http', 'https', 'unix', 'unixs'] as const;

function splitAuthority(text: string, authority: string): { host: string; port: string | undefined } {
  if (/:.*@/.test(authority)) throw new EtcdUrlError(`URL must not contain a password: ${text}`);
  const bracketed = /^\[([^\]]*)\](?::(.*))?$/.exec(authority);
  const plain = /^([^:]*)(?::(.*))?$/.exec(authority);
  const parts = bracketed ?? plain;
  if (parts === null) {
    const colon = authority.indexOf(':');
    throw new EtcdUrlError(`parse "${text}": invalid port "${authority.slice(colon)}" after host`);
  }
  const port = parts[2];
  if (port !== undefined && !/^\d*$/.test(port)) {
    throw new EtcdUrlError(`parse "${text}": invalid port ":${port}" after host`);
  }
  return { host: parts[1]?.replace('%25', '%') ?? '', port };
}

/** Parses one URL. Throws `EtcdUrlError`. */
export function parseEtcdUrl(given: string): EtcdUrl {
  const text = given.trim();
  const match = /^([a-zA-Z][a-zA-Z0-9+.-]*):\/\/([^/?#]*)(.*)$/s.exec(text);
  if (match === null) {
    const advice = /^[^/]+:\d+$/.test(text) ? `; write http://${text}` : '';
    if (/^[^/]*:/.test(text) && !/^[a-zA-Z][a-zA-Z0-9+.-]*:/.test(text)) {
      throw new EtcdUrlError(`parse "${text}": first path segment in URL cannot contain colon${advice}`);
    }
    throw new EtcdUrlError(`URL scheme must be http, https, unix, or unixs: ${text}${advice}`);
  }
  const authority = match[2] ?? '';
  const path = match[3] ?? '';
  const scheme = schemes.find((known) => known === match[1]?.toLowerCase());
  const space = /[\s<>"]/.exec(authority);
  if (space !== null) throw new EtcdUrlError(`parse "${text}": invalid character "${space[0]}" in host name`);
  if (scheme === undefined) throw new EtcdUrlError(`URL scheme must be http, https, unix, or unixs: ${text}`);
  if (scheme === 'unix' || scheme === 'unixs') return { text, scheme, host: `${authority}${path}`, port: 0 };
  const { host, port } = splitAuthority(text, authority);
  if (port === undefined) throw new EtcdUrlError(`URL address does not have the form "host:port": ${text}`);
  if (path !== '') throw new EtcdUrlError(`URL must not contain a path: ${text}`);
  if (Number(port) > portMax) throw new EtcdUrlError(`URL must not have a port above ${portMax}: ${text}`);
  return { text, scheme, host, port: Number(port) };
}

/**
 * Parses URLs, or a text that lists them. The result is sorted as in etcd and has no duplicates. Throws `EtcdUrlError`.
 */
export function parseEtcdUrls(list: string | readonly string[]): readonly EtcdUrl[] {
  const urls = (typeof list === 'string' ? splitList(list) : list).map(parseEtcdUrl);
  const byText = new Map(urls.map((url) => [url.text, url]));
  return [...byText.values()].sort((a, b) => (a.text < b.text ? -1 : 1));
}

/** Whether the server can listen on a URL: an IP address, `localhost`, or a unix socket. */
export function isBindable(url: EtcdUrl): boolean {
  if (url.scheme === 'unix' || url.scheme === 'unixs') return true;
  return url.host === '' || url.host === 'localhost' || isIP(url.host) !== 0;
}

/** Whether a URL uses TLS. */
export function isSecure(url: EtcdUrl): boolean {
  return url.scheme === 'https' || url.scheme === 'unixs';
}

/** The URLs as text, as used in logs, identities and messages. */
export function urlTexts(urls: readonly EtcdUrl[]): string[] {
  return urls.map((url) => url.text);
}
