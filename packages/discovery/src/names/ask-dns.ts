import { Resolver } from 'node:dns/promises';
import { completeName } from '../search-domains.ts';
import { LookupError } from './lookup-error.ts';
import type { DnsSettings } from './system-files.ts';

/** How long IPv4 addresses wait for those of IPv6, in milliseconds. Some routers ignore IPv6 queries. */
const otherFamilyMsMax = 1_000;

/** Settings for queries. Without `servers`, those of the system are asked. */
export type QuerySettings = DnsSettings & { readonly servers?: readonly string[] };

/** A resolver has its own sockets and needs no thread. A new one sees changes of resolv.conf, and remembers nothing. */
function openResolver({ timeoutMs, attempts, servers }: QuerySettings): Resolver {
  const resolver = new Resolver({ timeout: timeoutMs, tries: attempts });
  if (servers) resolver.setServers(servers);
  return resolver;
}

const reasonOf = (error: unknown): string => String((error as NodeJS.ErrnoException).code);

/** The addresses of the first completion of a name that has any, IPv4 first. Rejects with a `LookupError`. */
export async function addressesInDns(host: string, settings: QuerySettings): Promise<string[]> {
  const errors: LookupError[] = [];
  for (const name of completeName(host, settings)) {
    const resolver = openResolver(settings);
    let timer: NodeJS.Timeout | undefined;
    const found = await Promise.all(
      [resolver.resolve4(name), resolver.resolve6(name)].map(async (query, index) => {
        try {
          const addresses = await query;
          if (index === 0 && addresses.length > 0) timer = setTimeout(() => resolver.cancel(), otherFamilyMsMax);
          return addresses;
        } catch (error) {
          errors.push(new LookupError(host, reasonOf(error)));
          return [];
        }
      }),
    );
    clearTimeout(timer);
    if (found.flat().length > 0) return found.flat();
  }
  const worst = errors.find(({ isTimeout }) => isTimeout) ?? errors.find(({ code }) => code === 'EAI_AGAIN');
  throw worst ?? new LookupError(host, 'ENOTFOUND');
}

/** The names in the PTR records of an address. Rejects with a `LookupError`. */
export function namesInDns(address: string, settings: QuerySettings): Promise<string[]> {
  // `Resolver.reverse` would report a timeout as a name that does not exist.
  return openResolver(settings)
    .resolvePtr(reverseName(address))
    .catch((error) => Promise.reject(new LookupError(address, reasonOf(error))));
}

/** RFC 1035, section 3.5, and RFC 3596, section 2.5. */
function reverseName(address: string): string {
  if (!address.includes(':')) return `${address.split('.').reverse().join('.')}.in-addr.arpa`;
  const halves = address.replace(/%.*/, '').split('::');
  const [start = '', end = ''] = halves.map((half) =>
    half.replaceAll(/\w+:?/g, (group) => group.replace(':', '').padStart(4, '0')),
  );
  return `${[...(start + end.padStart(32 - start.length, '0'))].reverse().join('.')}.ip6.arpa`;
}
