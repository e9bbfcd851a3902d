import { promises as dns } from 'node:dns';
import { sharedLookups } from './shared-lookups.ts';
import { canonicalAddress } from './system-files.ts';

/** More names that have failed are not remembered. A process dials only a few. */
const failedMax = 1_000;

/** `getaddrinfo`, even after `replaceNodeLookups`. */
const { lookup: getaddrinfo } = dns;

/**
 * Asks the C library, which runs only two lookups at a time. Names that failed last time take turns, so that one of the
 * two is left for names that work.
 */
export function systemLookups(
  lookup: (host: string) => Promise<readonly { address: string }[]> = (host) => getaddrinfo(host, { all: true }),
): (host: string) => Promise<readonly string[]> {
  const failed = new Set<string>();
  let lastOfFailed: Promise<unknown> = Promise.resolve();
  const ask = async (host: string) => {
    try {
      const found = await lookup(host);
      failed.delete(host);
      return found.map(({ address }) => canonicalAddress(address));
    } catch (error) {
      if (failed.size < failedMax) failed.add(host);
      throw error;
    }
  };
  return sharedLookups((host) => {
    if (!failed.has(host)) return ask(host);
    const result = lastOfFailed.then(() => ask(host));
    lastOfFailed = result.catch(() => {});
    return result;
  }, Number.POSITIVE_INFINITY);
}

/**
 * Whom to ask for a name that the hosts file lacks, in order, given the sources of nsswitch.conf. The system is asked
 * only if a source besides DNS may know the name.
 */
export function whomToAsk(name: string, sources: readonly string[], ownName: string): readonly ('dns' | 'system')[] {
  // The C library takes forms such as `0` and `127.1` for addresses.
  if (/^\d+(\.\d+){0,2}$/.test(name) || !sources.some((source) => /^(dns|resolve)$/.test(source))) return ['system'];
  const isMulticast = /^[^.]+\.local$/.test(name);
  const isOwn = name === ownName || name.startsWith('_');
  const isFor = (source: string) => (source.startsWith('mdns') ? isMulticast : source === 'myhostname' && isOwn);
  if (sources.some(isFor)) return ['system', 'dns'];
  const mayKnow = (source: string) =>
    /^(resolve|mymachines)$/.test(source)
      ? isMulticast || !name.includes('.')
      : !/^(files|dns|myhostname|mdns.*)$/.test(source);
  return sources.some(mayKnow) || !sources.includes('dns') ? ['dns', 'system'] : ['dns'];
}
