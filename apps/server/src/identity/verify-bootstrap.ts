import { ConfigError } from '../config/config-error.ts';
import { type EtcdUrl, urlTexts } from '../config/etcd-url.ts';
import { formatInitialCluster } from '../config/initial-cluster.ts';
import type { ServerConfig } from '../config/server-config.ts';

/** Resolves a host name to its addresses; rejects if it has none. */
export type ResolveHost = (host: string) => Promise<readonly string[]>;

type BootstrapConfig = Pick<ServerConfig, 'name' | 'initialCluster' | 'initialAdvertisePeerUrls'>;

/**
 * Checks that a member without data has a valid configuration: it is part of the initial cluster, no two members share
 * a URL, and it advertises the URLs by which the others know it. Host names may differ if they resolve to the same
 * address. Only needed before the first start, because afterwards the data directory has this information. Throws a
 * `ConfigError` with etcd's text.
 */
export async function verifyBootstrap(config: BootstrapConfig, resolveHost: ResolveHost): Promise<void> {
  if (config.initialCluster.size === 0) {
    throw new ConfigError('invalid', 'initial cluster unset and no discovery endpoints found');
  }
  const own = config.initialCluster.get(config.name);
  if (own === undefined) {
    throw new ConfigError(
      'invalid',
      `couldn't find local name "${config.name}" in the initial cluster configuration; ` +
        `set --name to a name in --initial-cluster (${[...config.initialCluster.keys()].join(', ')})`,
    );
  }
  await verifyAdvertised(config, own, resolveHost);
  const all = [...config.initialCluster.values()].flatMap(urlTexts);
  if (new Set(all).size < all.length) {
    throw new ConfigError(
      'invalid',
      `initial cluster ${formatInitialCluster(config.initialCluster)} has duplicate url`,
    );
  }
}

async function verifyAdvertised(
  config: BootstrapConfig,
  own: readonly EtcdUrl[],
  resolveHost: ResolveHost,
): Promise<void> {
  const advertised = urlTexts(config.initialAdvertisePeerUrls);
  const expected = urlTexts(own);
  const reason = await difference(config.initialAdvertisePeerUrls, own, resolveHost);
  if (reason === undefined) return;
  const missing = expected.filter((url) => !advertised.includes(url)).map((url) => `${config.name}=${url}`);
  if (missing.length > 0) {
    throw new ConfigError(
      'invalid',
      `--initial-cluster has ${missing.join(',')} but missing from --initial-advertise-peer-urls=${advertised.join(',')} (${reason})`,
    );
  }
  const surplus = advertised.filter((url) => !expected.includes(url));
  throw new ConfigError(
    'invalid',
    `--initial-advertise-peer-urls has ${surplus.join(',')} but missing from --initial-cluster=${config.name}=${expected.join(`,${config.name}=`)}`,
  );
}

/** Returns why the two lists do not contain the same addresses, or undefined if they do. */
async function difference(
  advertised: readonly EtcdUrl[],
  expected: readonly EtcdUrl[],
  resolveHost: ResolveHost,
): Promise<string | undefined> {
  const quoted = (urls: readonly EtcdUrl[]) => `[${urls.map((url) => `"${url.text}"`).join(' ')}]`;
  if (advertised.length !== expected.length) {
    return `len(${quoted(advertised)}) != len(${quoted(expected)})`;
  }
  if (advertised.every((url, index) => url.text === expected[index]?.text)) return undefined;
  try {
    const [left, right] = await Promise.all([resolveAll(advertised, resolveHost), resolveAll(expected, resolveHost)]);
    const unmatched = (some: string[][], others: string[][]) =>
      some.find((forms) => !others.flat().some((form) => forms.includes(form)))?.[0];
    const [one, other] = [unmatched(left, right), unmatched(right, left)];
    if (one === undefined && other === undefined) return undefined;
    return `resolved urls: "${one ?? left[0]?.[0]}" != "${other ?? right[0]?.[0]}"`;
  } catch (error) {
    return `failed to resolve: ${error instanceof Error ? error.message : String(error)}`;
  }
}

/** Each URL with each address of its host. */
function resolveAll(urls: readonly EtcdUrl[], resolveHost: ResolveHost): Promise<string[][]> {
  return Promise.all(
    urls.map(async ({ scheme, host, port, text }) => {
      if (scheme === 'unix' || scheme === 'unixs') return [text];
      // etcd does not resolve `localhost`, because it may have two addresses.
      const addresses = host === 'localhost' || host === '' ? [host] : await resolveHost(host);
      return addresses.map((address) => `${scheme}://${address.includes(':') ? `[${address}]` : address}:${port}`);
    }),
  );
}
