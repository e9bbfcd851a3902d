import { Resolver } from 'node:dns';
import { isIP, SocketAddress } from 'node:net';
import { portMax, readUrl, withValidBrackets } from '@quorate/go-text';
import { systemFiles } from '@quorate/node-ports/blocking';
import { ownDomainLine, parseSearchDomains, type SearchDomains } from '../search-domains.ts';

/** What the hosts file says. Names are in lower case, without a dot at the end. */
export interface Hosts {
  readonly addresses: ReadonlyMap<string, readonly string[]>;
  readonly names: ReadonlyMap<string, readonly string[]>;
}

/** What resolv.conf says. */
export interface DnsSettings extends SearchDomains {
  /** With their ports: `10.0.0.1:53`, `[fd00::1]:53`. */
  readonly servers: readonly string[];
  /** How long to wait for one server, in milliseconds. */
  readonly timeoutMs: number;
  /** How often to go through the servers. */
  readonly attempts: number;
  /** Whether each question begins at a random server. */
  readonly rotates: boolean;
  readonly usesTcp: boolean;
}

/** One spelling for each IP address. An IPv4 address that is mapped to IPv6 becomes itself again. */
export function canonicalAddress(text: string): string {
  if (isIP(text) !== 6) return text;
  const [address = '', ...zone] = text.split('%');
  const short = new SocketAddress({ address, family: 'ipv6' }).address;
  return [short.replace(/^::ffff:(?=\d+\.)/, ''), ...zone].join('%');
}

/** A name as the hosts file is searched for it. */
export function plainName(name: string): string {
  return name.toLowerCase().replace(/\.$/, '');
}

/** Reads hosts(5). Lines that do not begin with an address are ignored. */
export function parseHosts(text: string): Hosts {
  const hosts = { addresses: new Map<string, string[]>(), names: new Map<string, string[]>() };
  const add = (map: Map<string, string[]>, key: string, value: string) =>
    map.get(key)?.push(value) ?? map.set(key, [value]);
  for (const line of text.split('\n')) {
    const [first = '', ...names] = line.replace(/#.*/s, '').trim().split(/\s+/);
    if (isIP(first) === 0) continue;
    const address = canonicalAddress(first);
    for (const name of names.map(plainName)) {
      add(hosts.addresses, name, address);
      add(hosts.names, address, name);
    }
  }
  return hosts;
}

/** The servers among the texts, with their ports. */
export function nameServers(texts: readonly string[]): readonly string[] {
  return texts.flatMap((text) => {
    const url = readUrl(withValidBrackets(`http://${isIP(text) === 6 ? `[${text}]` : text}`));
    if (typeof url === 'string' || isIP(url.host) === 0 || url.port === 0 || url.port > portMax) return [];
    return `${isIP(url.host) === 6 ? `[${url.host}]` : url.host}:${url.refusal === undefined ? url.port : 53}`;
  });
}

/** Reads resolv.conf(5), with its defaults and limits. */
export function parseDnsSettings(file: string): DnsSettings {
  const text = file.replaceAll(/^[ \t\uFEFF]+/gm, '');
  const option = (name: string, byDefault: number, max: number) => {
    const found = [...text.matchAll(new RegExp(`^options[^#;\\n]*\\s${name}:(\\d+)`, 'gm'))].at(-1);
    return Math.max(1, Math.min(Number(found?.[1] ?? byDefault), max));
  };
  const has = (names: string) => new RegExp(`^options[^#;\\n]*\\s(${names})(\\s|$)`, 'm').test(text);
  const servers = nameServers(text.match(/(?<=^nameserver[ \t]+)[^\s#;]+/gm) ?? []);
  return {
    ...parseSearchDomains(text),
    servers: servers.length > 0 ? servers : ['127.0.0.1:53', '[::1]:53'],
    timeoutMs: 1000 * option('timeout', 5, 30),
    attempts: option('attempts', 2, 5),
    rotates: has('rotate'),
    usesTcp: has('use-vc|usevc|tcp'),
  };
}

/** Reads the sources of host names from nsswitch.conf(5), in order. */
export function parseSources(text: string): readonly string[] {
  const line = /^\s*hosts\s*:([^#\n]*)/m.exec(text)?.[1] ?? '';
  return line.replaceAll(/\[.*?\]/g, ' ').match(/\S+/g) ?? ['files', 'dns'];
}

/**
 * Follows a file. It is read synchronously, so that a lookup never waits for a thread. While it cannot be read, for
 * example because the process has too many open files, its last contents count.
 */
function follow<T>(path: string, parse: (text: string) => T): () => T {
  let stamp = '';
  let contents: T | undefined;
  return () => {
    try {
      const stats = systemFiles.statSync(path, { throwIfNoEntry: false });
      const now = `${stats?.ino}:${stats?.size}:${stats?.ctimeMs}`;
      if (now !== stamp) contents = parse(stats ? systemFiles.readFileSync(path, 'utf8') : '');
      stamp = now;
    } catch {
      // The next lookup tries again.
    }
    return contents ?? parse('');
  };
}

export const systemHosts: () => Hosts = follow('/etc/hosts', parseHosts);
const inResolvConf: () => DnsSettings = follow('/etc/resolv.conf', (text) => {
  // The C library lets these variables override the file.
  const { LOCALDOMAIN: domains, RES_OPTIONS: options = '' } = process.env;
  return parseDnsSettings(`${ownDomainLine()}${text}\n${domains ? `search ${domains}` : ''}\noptions ${options}`);
});
export const systemSources: () => readonly string[] = follow('/etc/nsswitch.conf', parseSources);

/** macOS and Windows keep their servers elsewhere. */
export function systemDnsSettings(): DnsSettings {
  if (process.platform === 'linux') return inResolvConf();
  return { ...inResolvConf(), servers: nameServers(new Resolver().getServers()) };
}
