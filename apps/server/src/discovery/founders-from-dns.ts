import type { SrvRecord } from 'node:dns';
import { setMaxListeners } from 'node:events';
import { DiscoveryError, lookUpService, type SrvLookup } from '@quorate/go-net';
import { hostTimerMsMax, type Logger, unlessAborted } from '@quorate/ports';
import { ConfigError } from '../config/config-error.ts';
import { type EtcdUrl, urlTexts } from '../config/etcd-url.ts';
import { type InitialCluster, readInitialCluster } from '../config/initial-cluster.ts';
import type { ResolveHost } from '../identity/verify-bootstrap.ts';

/** The member that is looking for its cluster, and the domain to search. */
export interface DnsSearch {
  readonly name: string;
  readonly initialAdvertisePeerUrls: readonly EtcdUrl[];
  readonly domain: string;
  readonly serviceName: string;
}

/** Functions for DNS lookups; the system's by default, replaced in tests. */
export interface DnsAccess {
  /** For the member's own names; `resolveHost` by default. */
  readonly resolveOwnHost?: ResolveHost;
  readonly lookup?: SrvLookup | undefined;
  readonly resolveHost: ResolveHost;
  /** Time limit for resolving the hosts of all records, in milliseconds; 30 000 by default. */
  readonly hostsMsMax?: number | undefined;
}

/**
 * The system's resolver may take 10 s or more to give up on a host, which would be too long for each of a hundred
 * records.
 */
const hostsMsMaxDefault = 30_000;

/** A member found through its DNS record. */
interface Founder {
  readonly name: string;
  readonly url: string;
}

/**
 * Finds the founders of the cluster in the records `_etcd-server-ssl._tcp` and `_etcd-server._tcp` of a domain. The
 * target with an address of this member is the member itself. The others are named 0, 1, 2 … until they publish their
 * names. Throws a `ConfigError` if this member is not among the targets.
 */
export async function foundersFromDns(search: DnsSearch, dns: DnsAccess, logger: Logger): Promise<InitialCluster> {
  const { name, domain, serviceName, initialAdvertisePeerUrls: ownUrls } = search;
  const ownAddresses = await addressesOf(ownUrls, dns.resolveOwnHost ?? dns.resolveHost);
  const records = await lookUpService('etcd-server', { domain, serviceName, lookup: dns.lookup });
  const signal = AbortSignal.timeout(Math.min(dns.hostsMsMax ?? hostsMsMaxDefault, hostTimerMsMax));
  // Each record listens to it.
  setMaxListeners(0, signal);
  const naming = new Naming(name, ownAddresses, dns.resolveHost, signal);
  const founders: Founder[] = [];
  for (const [scheme, service, found] of [
    ['https', 'etcd-server-ssl', records.secure],
    ['http', 'etcd-server', records.plain],
  ] as const) {
    const failed = found instanceof DiscoveryError;
    const some = failed ? [] : await naming.founders(scheme, found);
    logger.info(`get cluster for ${service} SRV`, {
      'service-scheme': scheme,
      'service-name': serviceName === '' ? service : `${service}-${serviceName}`,
      'server-name': name,
      'discovery-srv': domain,
      'advertise-peer-urls': urlTexts(ownUrls),
      'found-cluster': some.map(nodeText),
      ...(failed ? { error: found.message } : {}),
    });
    founders.push(...some);
  }
  const { secure, plain } = records;
  if (secure instanceof DiscoveryError && plain instanceof DiscoveryError) {
    throw new ConfigError('invalid', `error querying DNS SRV records: ${secure.message} and ${plain.message}`);
  }
  for (const founder of founders) logger.info('got bootstrap from DNS for etcd-server', { node: nodeText(founder) });
  requireSelf(search, founders);
  return readInitialCluster(founders.map(nodeText).join(','));
}

function nodeText({ name, url }: Founder): string {
  return `${name}=${url}`;
}

function requireSelf({ name, initialAdvertisePeerUrls }: DnsSearch, founders: readonly Founder[]): void {
  const own = founders.filter((founder) => founder.name === name);
  const advertised = urlTexts(initialAdvertisePeerUrls).join(',');
  if (own.length === 0) {
    throw new ConfigError(
      'invalid',
      `cannot find local etcd member "${name}" in SRV records: none of ${founders.map(({ url }) => url).join(', ')} has an address and port ` +
        `of --initial-advertise-peer-urls=${advertised}`,
    );
  }
  const other = own.find(({ url }) => !initialAdvertisePeerUrls.some(({ scheme }) => url.startsWith(`${scheme}:`)));
  if (other === undefined) return;
  throw new ConfigError(
    'invalid',
    `bootstrap at ${other.url} from DNS has scheme mismatch with expected peer ${advertised}: records of _etcd-server-ssl are for https, those ` +
      'of _etcd-server for http',
  );
}

/** Assigns a member name to each record. */
class Naming {
  readonly #ownName: string;
  readonly #ownAddresses: ReadonlySet<string>;
  readonly #resolveHost: ResolveHost;
  readonly #timeIsUp: AbortSignal;
  /**
   * Names by host and by the number of earlier records with the same host in a lookup. A member may have one URL for
   * each scheme.
   */
  readonly #others = new Map<string, string>();

  constructor(ownName: string, ownAddresses: ReadonlySet<string>, resolveHost: ResolveHost, timeIsUp: AbortSignal) {
    this.#ownName = ownName;
    this.#ownAddresses = ownAddresses;
    this.#resolveHost = resolveHost;
    this.#timeIsUp = timeIsUp;
  }

  async founders(scheme: 'http' | 'https', records: readonly SrvRecord[]): Promise<Founder[]> {
    const isOwn = await Promise.all(records.map((record) => this.#isOwn(record)));
    const seen = new Map<string, number>();
    return records.map(({ name: host, port }, index) => {
      const url = `${scheme}://${host}:${port}`;
      if (isOwn[index]) return { name: this.#ownName, url };
      const before = seen.get(host) ?? 0;
      seen.set(host, before + 1);
      const key = `${host} ${before}`;
      const name = this.#others.get(key) ?? String(this.#others.size);
      this.#others.set(key, name);
      return { name, url };
    });
  }

  /**
   * A host that cannot be resolved yet counts as another member. Leaving it out would found a smaller cluster than the
   * one that the others found.
   */
  async #isOwn({ name, port }: SrvRecord): Promise<boolean> {
    if (this.#timeIsUp.aborted) return false;
    const addresses = await unlessAborted(this.#resolveHost(name), this.#timeIsUp).catch(() => []);
    return addresses.some((address) => this.#ownAddresses.has(`${address} ${port}`));
  }
}

async function addressesOf(urls: readonly EtcdUrl[], resolveHost: ResolveHost): Promise<ReadonlySet<string>> {
  const resolved = urls.map(async ({ host, port, text }) => {
    try {
      return (await resolveHost(host)).map((address) => `${address} ${port}`);
    } catch (error) {
      const reason = error instanceof Error ? error.message : String(error);
      throw new ConfigError('invalid', `cannot resolve --initial-advertise-peer-urls ${text}: ${reason}`);
    }
  });
  return new Set((await Promise.all(resolved)).flat());
}
