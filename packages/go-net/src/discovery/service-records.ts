import type { SrvRecord } from 'node:dns';
import { DiscoveryError } from './discovery-error.ts';
import { type SrvLookup, srvLookup } from './srv-lookup.ts';

/** Where to find the records of a cluster. */
export interface DiscoveryDomain {
  /** The domain, as given to `--discovery-srv`. */
  readonly domain: string;
  /**
   * Distinguishes several clusters in a domain, as given to `--discovery-srv-name`: `prod` for
   * `_etcd-client-prod._tcp`.
   */
  readonly serviceName?: string | undefined;
  /** Default: the system's DNS. */
  readonly lookup?: SrvLookup | undefined;
}

/** The records for the two names of a service: one for TLS, one for plain connections. */
export interface ServiceRecords {
  readonly secure: readonly SrvRecord[] | DiscoveryError;
  readonly plain: readonly SrvRecord[] | DiscoveryError;
}

/** Looks up both names of a service: `_SERVICE-ssl._tcp.DOMAIN` and `_SERVICE._tcp.DOMAIN`. */
export async function lookUpService(
  service: 'etcd-server' | 'etcd-client',
  { domain, serviceName = '', lookup = srvLookup() }: DiscoveryDomain,
): Promise<ServiceRecords> {
  const suffix = serviceName === '' ? '' : `-${serviceName}`;
  const [secure, plain] = await Promise.all(
    [`_${service}-ssl${suffix}._tcp.${domain}`, `_${service}${suffix}._tcp.${domain}`].map((name) =>
      lookup(name).catch((error: unknown) => {
        if (error instanceof DiscoveryError) return error;
        throw error;
      }),
    ),
  );
  return { secure: secure ?? [], plain: plain ?? [] };
}
