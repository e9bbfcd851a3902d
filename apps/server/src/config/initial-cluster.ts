import { splitNamedList } from '@quorate/go-text';
import { ConfigError } from './config-error.ts';
import { type EtcdUrl, EtcdUrlError, parseEtcdUrls } from './etcd-url.ts';

/** Member names and their peer URLs, sorted by name. */
export type InitialCluster = ReadonlyMap<string, readonly EtcdUrl[]>;

/** Parses `name=url,name=url,…`; a member with several URLs is listed once for each. Throws a `ConfigError`. */
export function readInitialCluster(text: string): InitialCluster {
  const urlsOf = splitNamedList(text);
  const names = [...urlsOf.keys()].sort();
  return new Map(names.map((name) => [name, memberUrls(name, urlsOf.get(name) ?? [])]));
}

function memberUrls(name: string, urls: readonly string[]): readonly EtcdUrl[] {
  try {
    return parseEtcdUrls(urls);
  } catch (error) {
    if (!(error instanceof EtcdUrlError)) throw error;
    throw new ConfigError(
      'invalid',
      `error setting up initial cluster: ${error.message}; in --initial-cluster, the entry of "${name}" has to be ${name}=http://HOST:PORT`,
    );
  }
}

/** Formats a cluster for `--initial-cluster`. */
export function formatInitialCluster(cluster: InitialCluster): string {
  return [...cluster].flatMap(([name, urls]) => urls.map((url) => `${name}=${url.text}`)).join(',');
}
