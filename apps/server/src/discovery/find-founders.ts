import { setTimeout } from 'node:timers/promises';
import { addressesOf, awaitAddresses } from '@quorate/go-net';
import { hostTimerMsMax, type Logger } from '@quorate/ports';
import { memberIdFromPeerUrls } from '@quorate/snapshot/cluster';
import { ConfigError } from '../config/config-error.ts';
import type { DiscoveryService } from '../config/discovery-settings.ts';
import { urlTexts } from '../config/etcd-url.ts';
import { formatInitialCluster } from '../config/initial-cluster.ts';
import type { ServerConfig } from '../config/server-config.ts';
import type { ResolveHost } from '../identity/verify-bootstrap.ts';

/** Resolves the names that a first start depends on, and waits for those that do not exist yet. */
export function patientResolver(logger: Logger): ResolveHost {
  return (host) => awaitAddresses(host, (error) => logger.warn('waiting for a name to resolve', { host, error }));
}

/**
 * If the flags leave it to DNS or a discovery service, finds out who founds the cluster, and returns the configuration
 * with the founders in it. Only for a member without data; any other already knows its cluster.
 */
export async function findFounders(config: ServerConfig, logger: Logger, signal: AbortSignal): Promise<ServerConfig> {
  const { discovery } = config;
  if (discovery === undefined) return config;
  if (discovery.by === 'service') return withDiscoveryService(config, discovery.service, logger, signal);
  const { foundersFromDns } = await import('./founders-from-dns.ts');
  const dns = { resolveHost: addressesOf, resolveOwnHost: patientResolver(logger) };
  return { ...config, initialCluster: await foundersFromDns({ ...config, ...discovery }, dns, logger) };
}

async function withDiscoveryService(
  config: ServerConfig,
  service: DiscoveryService,
  logger: Logger,
  signal: AbortSignal,
): Promise<ServerConfig> {
  if (config.initialClusterState === 'existing') {
    throw new ConfigError('invalid', 'discovery URL should not be set when joining existing initial cluster');
  }
  const { name, initialAdvertisePeerUrls } = config;
  const { token, endpoints } = service;
  const place = { 'discovery-endpoints': endpoints };
  logger.info('Bootstrapping cluster using v3 discovery.', place);
  // Loaded on demand, because only this way of founding a cluster needs to call another one.
  const [{ ServiceConnection }, { Registry, RegistryError }, { joinRegistry }] = await Promise.all([
    import('./service-connection.ts'),
    import('./registry.ts'),
    import('./join-registry.ts'),
  ]);
  const self = formatInitialCluster(new Map([[name, initialAdvertisePeerUrls]]));
  const memberId = memberIdFromPeerUrls(urlTexts(initialAdvertisePeerUrls), token);
  try {
    using connection = new ServiceConnection(service, logger, signal);
    const pause = (ms: number) => setTimeout(Math.min(ms, hostTimerMsMax), undefined, { signal });
    const initialCluster = await joinRegistry(new Registry(connection, token, memberId), self, logger, pause);
    logger.info('discovery joined cluster successfully', { ...place, cluster: formatInitialCluster(initialCluster) });
    return { ...config, initialCluster, initialClusterToken: token };
  } catch (error) {
    const reason = `failed to join discovery cluster (${error instanceof Error ? error.message : String(error)})`;
    if (error instanceof RegistryError) {
      logger.warn('failed to bootstrap; discovery token was already used', { ...place, error: reason });
      logger.warn('do not reuse discovery token; generate a new one to bootstrap a cluster');
    }
    throw new Error(reason, { cause: error });
  }
}
