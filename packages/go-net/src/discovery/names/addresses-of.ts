import { isIP } from 'node:net';
import { hostname, networkInterfaces } from 'node:os';
import { missingNetworkFlags, needsFlags } from '../../node-permissions.ts';
import { addressesInDns, namesInDns } from './ask-dns.ts';
import { systemLookups, whomToAsk } from './ask-system.ts';
import { sharedLookups } from './shared-lookups.ts';
import { canonicalAddress, plainName, systemDnsSettings, systemHosts, systemSources } from './system-files.ts';

/** How soon a query without a response may be sent again, in milliseconds. It bounds the sockets that a name takes. */
const repeatMs = 2_000;

const loopback = ['127.0.0.1', '::1'];

const inDns = sharedLookups((host) => addressesInDns(host, systemDnsSettings()), repeatMs);
const inReverse = sharedLookups((address) => namesInDns(address, systemDnsSettings()), repeatMs);
const inSystem = systemLookups();

/**
 * The addresses of a host, in the order in which to try them. Rejects if there are none.
 *
 * `dns.lookup` runs `getaddrinfo` on two of the threads that also serve the disk, so two names without a response hold
 * up all others. Like Go, this function reads the hosts file and asks DNS itself. It leaves to `getaddrinfo` only what
 * other sources may know: mDNS or LDAP if nsswitch.conf lists them, and the resolvers of macOS and Windows.
 */
export async function addressesOf(host: string): Promise<readonly string[]> {
  if (isIP(host) !== 0) return [canonicalAddress(host)];
  const found = [...new Set(await findAddresses(host))];
  // RFC 6724, section 2.1: global IPv6, if this machine has it, then IPv4, then the rest.
  const prefersIpv6 = found.length > 1 && found.some(isGlobalIpv6) && hasGlobalIpv6();
  const rank = (address: string) => (isIP(address) === 4 ? 1 : prefersIpv6 && isGlobalIpv6(address) ? 0 : 2);
  return found.sort((one, other) => rank(one) - rank(other));
}

const isGlobalIpv6 = (address: string) => /^[23][\da-f]{3}:/.test(address);

function hasGlobalIpv6(): boolean {
  try {
    return Object.values(networkInterfaces()).some((all) => all?.some(({ address }) => isGlobalIpv6(address)));
  } catch {
    // A service may be denied the netlink socket.
    return false;
  }
}

async function findAddresses(host: string): Promise<readonly string[]> {
  const name = plainName(host);
  const listed = systemHosts().addresses.get(name) ?? [];
  if (name === 'localhost') return listed.length > 0 ? listed : loopback;
  const flags = missingNetworkFlags([name]);
  if (flags.length > 0) throw new Error(needsFlags(`the lookup of ${host}`, flags));
  const sources = systemSources();
  const isDnsFirst = sources.includes('dns') && sources.indexOf('dns') < sources.indexOf('files');
  if (listed.length > 0) return isDnsFirst ? inDns(host).catch(() => listed) : listed;
  const errors: unknown[] = [];
  for (const source of process.platform === 'linux' ? whomToAsk(name, sources, plainName(hostname())) : ['system']) {
    try {
      return await (source === 'dns' ? inDns : inSystem)(host);
    } catch (error) {
      errors.push(error);
    }
  }
  // RFC 6761, section 6.3. Containers may have such names in DNS.
  if (name.endsWith('.localhost')) return loopback;
  throw errors[0];
}

/** The names of an address: all that the hosts file has for it, or else those in DNS. Rejects if there are none. */
export async function namesOf(address: string): Promise<readonly string[]> {
  const wanted = canonicalAddress(address);
  return systemHosts().names.get(wanted) ?? inReverse(wanted);
}
