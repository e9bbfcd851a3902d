import { lookup } from 'node:dns/promises';
import { readFile } from 'node:fs/promises';
import { endianness, networkInterfaces } from 'node:os';
import { readUrl } from '@quorate/go-text';

/**
 * Whether a URL is an address of this machine at which nothing listens. A firewall can refuse a connection, but it
 * cannot hide a socket from Linux's own list. False on other systems.
 */
export async function isVacantAddress(text: string): Promise<boolean> {
  const url = readUrl(text);
  if (typeof url === 'string' || !url.scheme.startsWith('http')) return false;
  try {
    const own = Object.values(networkInterfaces()).flatMap((each = []) => each.map(({ address }) => address));
    const addresses = (await lookup(url.host, { all: true })).map(({ address }) => address);
    if (!addresses.every((address) => own.includes(address) || address.startsWith('127.'))) return false;
    const port = hex(url.port, 4);
    // A socket of IPv6 may accept IPv4 too. Without IPv6, there is no such list.
    const ofIpv6 = await listenersIn('tcp6').catch((error) => (error.code === 'ENOENT' ? [] : Promise.reject(error)));
    const ofIpv4 = await listenersIn('tcp');
    const serving = ['0.0.0.0', ...addresses].map((address) => `${asListed(address)}:${port}`);
    return !ofIpv6.some((each) => each.endsWith(`:${port}`)) && !ofIpv4.some((each) => serving.includes(each));
  } catch {
    return false;
  }
}

/** The local addresses of the sockets in the state LISTEN, such as `0100007F:094C`. See proc_net(5). */
async function listenersIn(list: 'tcp' | 'tcp6'): Promise<string[]> {
  const lines = (await readFile(`/proc/net/${list}`, 'latin1')).matchAll(/^ *\d+: (\S+) \S+ 0A /gm);
  return [...lines].map(([, address = '']) => address);
}

function asListed(ipv4: string): string {
  const bytes = ipv4.split('.').map((byte) => hex(Number(byte), 2));
  return (endianness() === 'LE' ? bytes.reverse() : bytes).join('');
}

function hex(value: number, digits: number): string {
  return value.toString(16).toUpperCase().padStart(digits, '0');
}
