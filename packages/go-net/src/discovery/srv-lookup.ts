import type { SrvRecord } from 'node:dns';
import { isIP } from 'node:net';
import { DiscoveryError } from './discovery-error.ts';
import { servicesInDns } from './names/ask-dns.ts';
import { isDomainName } from './names/dns-message.ts';
import { nameServers, systemDnsSettings } from './names/system-files.ts';
import type { SearchDomains } from './search-domains.ts';

/** Looks up the SRV records of a name, best first. Rejects with a {@link DiscoveryError} if there are none. */
export type SrvLookup = (name: string) => Promise<readonly SrvRecord[]>;

export interface SrvLookupOptions {
  /** DNS servers, e.g. `127.0.0.1:5353`. Default: those of the system (`/etc/resolv.conf`). */
  readonly servers?: readonly string[] | undefined;
  /** How to complete names. Default: as the system does. */
  readonly search?: SearchDomains | undefined;
  /** How long a lookup may take, including all attempts, in milliseconds. Default: as `/etc/resolv.conf` allows. */
  readonly timeoutMs?: number | undefined;
}

/**
 * Far more than any etcd cluster has. An answer of 64 KiB could contain over a thousand records, and each would cause a
 * connection.
 */
const recordsMax = 100;

/** Creates a lookup that always finishes in time and returns only valid hosts and ports. */
export function srvLookup({ servers, search, timeoutMs }: SrvLookupOptions = {}): SrvLookup {
  return async (name) => {
    const settings = { ...systemDnsSettings(), ...search, ...(servers && { servers: nameServers(servers) }) };
    if (servers && settings.servers.length < Math.max(1, servers.length)) {
      throw new DiscoveryError('lookup-failed', `lookup ${name}: servers must be IP addresses, got [${servers}]`);
    }
    const limitMs = Math.max(0, Math.min(Math.ceil(timeoutMs ?? 0), 2 ** 31 - 1));
    // Within a limit, each server is asked a second time early on, so that a single lost packet does no harm.
    const limited = { ...settings, servers: [...settings.servers, ...settings.servers], timeoutMs: limitMs };
    const reply = await (timeoutMs === undefined
      ? servicesInDns(name, settings)
      : servicesInDns(name, limited, AbortSignal.timeout(limitMs)));
    if (reply.kind === 'found') return checked(name, reply.records);
    const place = reply.server === undefined ? '' : ` on ${reply.server}`;
    if (reply.kind === 'missing') throw noSuchHost(name, place);
    throw new DiscoveryError('lookup-failed', `lookup ${name}${place}: ${reply.reason}`);
  };
}

function checked(name: string, records: readonly SrvRecord[]): readonly SrvRecord[] {
  if (records.length > recordsMax) {
    throw badAnswer(name, `${records.length} SRV records are more than the ${recordsMax} that a cluster may have`);
  }
  // RFC 2782: the target "." means that the service is explicitly not available at this domain.
  if (records.length === 1 && records[0]?.name === '') throw noSuchHost(name, '');
  // The target of an SRV record is a name, never an address.
  const bad = records.find((record) => !isDomainName(record.name) || isIP(record.name) !== 0 || record.port === 0);
  if (bad !== undefined) {
    throw badAnswer(name, `the SRV record ${JSON.stringify(`${bad.name}:${bad.port}`)} has no valid host and port`);
  }
  return records.toSorted((one, other) => one.priority - other.priority || other.weight - one.weight);
}

function noSuchHost(name: string, place: string): DiscoveryError {
  return new DiscoveryError('not-found', `lookup ${name}${place}: no such host`);
}

function badAnswer(name: string, reason: string): DiscoveryError {
  return new DiscoveryError('bad-answer', `lookup ${name}: ${reason}`);
}
