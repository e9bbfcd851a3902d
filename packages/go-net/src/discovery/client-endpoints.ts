import type { SrvRecord } from 'node:dns';
import { DiscoveryError } from './discovery-error.ts';
import { type DiscoveryDomain, lookUpService } from './service-records.ts';

/** An address where a cluster serves clients, from an SRV record. */
export interface ClientEndpoint {
  /**
   * `https://host.:port` or `http://host.:port`. The dot after the host keeps resolvers from trying their search
   * domains, as in etcd.
   */
  readonly url: string;
  readonly secure: boolean;
  readonly host: string;
  readonly port: number;
  /** Try endpoints with a lower number first. */
  readonly priority: number;
  /** Relative share of connections among endpoints with the same priority. */
  readonly weight: number;
}

/**
 * The endpoints in a domain's SRV records: `_etcd-client-ssl._tcp` for TLS, then `_etcd-client._tcp` for plain
 * connections, each sorted by priority and weight. One of the two is enough.
 *
 * @throws {DiscoveryError} if neither name has usable records
 */
export async function discoverClientEndpoints(domain: DiscoveryDomain): Promise<readonly ClientEndpoint[]> {
  const { secure, plain } = await lookUpService('etcd-client', domain);
  if (secure instanceof DiscoveryError && plain instanceof DiscoveryError) {
    throw new DiscoveryError(secure.code, `dns lookup errors: ${secure.message} and ${plain.message}`);
  }
  return [
    ...(secure instanceof DiscoveryError ? [] : secure.map((record) => endpoint('https', record))),
    ...(plain instanceof DiscoveryError ? [] : plain.map((record) => endpoint('http', record))),
  ];
}

function endpoint(scheme: 'http' | 'https', { name, port, priority, weight }: SrvRecord): ClientEndpoint {
  return { url: `${scheme}://${name}.:${port}`, secure: scheme === 'https', host: name, port, priority, weight };
}
