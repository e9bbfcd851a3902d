import { promises as dns } from 'node:dns';
import { isIP } from 'node:net';
import { addressesInDns, namesInDns } from './ask-dns.ts';
import { LookupError } from './lookup-error.ts';
import { sharedLookups } from './shared-lookups.ts';
import { canonicalAddress, plainName, systemDnsSettings, systemHosts, systemSources } from './system-files.ts';

/** How soon a query without a response may be sent again, in milliseconds. It bounds the sockets that a name takes. */
const repeatMs = 2_000;

/** `getaddrinfo`, even after `replaceNodeLookups`. */
const { lookup: systemLookup } = dns;

const inDns = sharedLookups((host) => addressesInDns(host, systemDnsSettings()), repeatMs);
const inReverse = sharedLookups((address) => namesInDns(address, systemDnsSettings()), repeatMs);
const inSystem = sharedLookups(async (host) => {
  const found = await systemLookup(host, { all: true });
  return found.map(({ address }) => canonicalAddress(address));
}, Number.POSITIVE_INFINITY);

/**
 * The addresses of a host, IPv4 first. Rejects if there are none.
 *
 * `dns.lookup` runs `getaddrinfo` on two of the threads that also serve the disk, so two names without a response hold
 * up all others. Like Go, this function reads the hosts file and asks DNS itself. It leaves to `getaddrinfo` only what
 * other sources may know: mDNS or LDAP if nsswitch.conf lists them, and the resolvers of macOS and Windows.
 */
export async function addressesOf(host: string): Promise<readonly string[]> {
  if (isIP(host) !== 0) return [canonicalAddress(host)];
  const rank = (address: string) => (isIP(address) === 4 ? 0 : 1);
  return [...new Set(await findAddresses(host))].sort((one, other) => rank(one) - rank(other));
}

async function findAddresses(host: string): Promise<readonly string[]> {
  const name = plainName(host);
  const listed = systemHosts().addresses.get(name) ?? [];
  // RFC 6761, section 6.3.
  if (listed.length === 0 && /(^|\.)localhost$/.test(name)) return ['127.0.0.1', '::1'];
  const sources = systemSources();
  const isDnsFirst = sources.includes('dns') && sources.indexOf('dns') < sources.indexOf('files');
  if (listed.length > 0) return isDnsFirst && name !== 'localhost' ? inDns(host).catch(() => listed) : listed;
  // The C library takes forms such as `0` and `127.1` for addresses, without asking anybody.
  if (process.platform !== 'linux' || /^\d+(\.\d+){0,2}$/.test(host)) return inSystem(host);
  try {
    return await inDns(host);
  } catch (error) {
    const hasOthers = sources.some((source) => source !== 'files' && source !== 'dns');
    if (hasOthers && error instanceof LookupError && !error.isTimeout) return inSystem(host);
    throw error;
  }
}

/** The names of an address: all that the hosts file has for it, or else those in DNS. Rejects if there are none. */
export async function namesOf(address: string): Promise<readonly string[]> {
  const wanted = canonicalAddress(address);
  return systemHosts().names.get(wanted) ?? inReverse(wanted);
}
