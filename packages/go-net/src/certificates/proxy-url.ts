import { BlockList, isIP } from 'node:net';

/** The proxy for a host, by the rules that Go has for `HTTPS_PROXY` and `NO_PROXY`. Undefined if there is none. */
export function proxyUrlFor(
  host: string,
  port: string,
  env: Readonly<Record<string, string | undefined>>,
): URL | undefined {
  const url = parseProxy(env.HTTPS_PROXY || env.https_proxy || '');
  if (url === undefined || isLoopback(host)) return undefined;
  const exceptions = (env.NO_PROXY || env.no_proxy || '').split(',');
  return exceptions.some((exception) => matches(exception.trim().toLowerCase(), host.toLowerCase(), port))
    ? undefined
    : url;
}

function parseProxy(text: string): URL | undefined {
  if (text === '') return undefined;
  const url = URL.parse(text);
  return url === null || url.host === '' ? (URL.parse(`http://${text}`) ?? undefined) : url;
}

const loopback = new BlockList();
loopback.addSubnet('127.0.0.0', 8, 'ipv4');
loopback.addAddress('::1', 'ipv6');

function isLoopback(host: string): boolean {
  return host.toLowerCase() === 'localhost' || contains(loopback, host);
}

function contains(list: BlockList, host: string): boolean {
  const version = isIP(host);
  return version !== 0 && list.check(host, version === 6 ? 'ipv6' : 'ipv4');
}

function matches(exception: string, host: string, port: string): boolean {
  if (exception === '*') return true;
  const [, network = '', bits = ''] = /^([^/]+)\/(\d+)$/.exec(exception) ?? [];
  if (isIP(network) !== 0) return contains(subnet(network, Number(bits)), host);
  const [, bracketed, plain, wantedPort = port] = /^(?:\[(.+)\]|([^:]+))(?::(\d+))?$/.exec(exception) ?? [];
  const name = bracketed ?? plain ?? exception;
  if (name === '' || wantedPort !== port) return false;
  if (isIP(name) !== 0) return contains(subnet(name, isIP(name) === 6 ? 128 : 32), host);
  const domain = name.replace(/^\*(?=\.)/, '');
  return domain.startsWith('.') ? host.endsWith(domain) : host === domain || host.endsWith(`.${domain}`);
}

function subnet(address: string, bits: number): BlockList {
  const list = new BlockList();
  const isIPv6 = isIP(address) === 6;
  if (bits <= (isIPv6 ? 128 : 32)) list.addSubnet(address, bits, isIPv6 ? 'ipv6' : 'ipv4');
  return list;
}
