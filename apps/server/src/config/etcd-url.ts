import { isIP } from 'node:net';
import { checkUrl, portMax, splitList, withValidBrackets } from '@quorate/go-text';

/** A parsed URL of the kind that etcd accepts, to listen on or to connect to. */
export interface EtcdUrl {
  /** The URL as etcd spells it. Identities are derived from it. */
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

/** Parses one URL. Throws `EtcdUrlError`. */
export function parseEtcdUrl(given: string): EtcdUrl {
  const typed = given.trim();
  if (/\/\/[^/]*:[^/]*@/.test(typed)) throw new EtcdUrlError(`URL must not contain a password: ${typed}`);
  const advice = /^[^/]+:\d+$/.test(typed) ? `; write http://${typed}` : '';
  const errorOf = (problem: string) => new EtcdUrlError(problem + advice);
  const { text, scheme, host, port, socketPath } = checkUrl(withValidBrackets(typed), errorOf);
  if (port > portMax) throw new EtcdUrlError(`URL must not have a port above ${portMax}: ${text}`);
  return { text, scheme, host: socketPath ?? host, port };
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

/** Whether other machines can connect to a URL that the server listens on. */
export function isReachable({ scheme, host }: EtcdUrl): boolean {
  return !scheme.startsWith('unix') && !/^(localhost|127\.\d+\.\d+\.\d+|::1)$/.test(host);
}

/** The URLs as text, as used in logs, identities and messages. */
export function urlTexts(urls: readonly EtcdUrl[]): string[] {
  return urls.map((url) => url.text);
}
