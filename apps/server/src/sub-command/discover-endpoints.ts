import { type ClientEndpoint, DiscoveryError, discoverClientEndpoints, validateSecureEndpoints } from '@quorate/go-net';
import { startupFiles } from '@quorate/node-ports/blocking';
import type { Logger } from '@quorate/ports';
import { ConfigError } from '../config/config-error.ts';
import { flag } from '../config/flag-kind.ts';
import type { ValuesOf } from './sub-command.ts';

/** The flags for finding a cluster through DNS. */
export const discoveryFlags = {
  'discovery-srv': flag.string('', 'DNS domain whose SRV records list the endpoints.'),
  'discovery-srv-name': flag.string('', 'Suffix of the SRV service names to look up.'),
  'insecure-discovery': flag.boolean(
    false,
    'Accept endpoints without TLS, and certificates that are not for the domain.',
  ),
};

/**
 * Finds the cluster's endpoints through DNS; undefined if the flags do not ask for it. DNS answers can be forged. By
 * default, only endpoints with TLS are used, and if `caFile` names a CA, their certificates must be valid for the
 * domain.
 */
export async function discoverEndpoints(
  values: ValuesOf<typeof discoveryFlags>,
  caFile: string,
  logger: Logger,
): Promise<readonly ClientEndpoint[] | undefined> {
  const domain = values['discovery-srv'];
  if (domain === '') return undefined;
  const endpoints = await found(domain, values['discovery-srv-name']);
  logger.info('discovered cluster from SRV', { 'srv-server': domain, endpoints: endpoints.map(({ url }) => url) });
  if (values['insecure-discovery']) return endpoints;
  const ca = caFile === '' ? undefined : startupFiles.readFileSync(caFile);
  const { valid, problems } = await validateSecureEndpoints(endpoints, { serverName: domain, ca });
  if (problems.length > 0) logger.warn('failed to validate discovered endpoints', { 'srv-server': domain, problems });
  if (valid.length > 0) return valid;
  throw new ConfigError(
    'invalid',
    `none of the endpoints that DNS lists for ${domain} can be trusted: ${problems.join('; ')}. To use them anyway, add --insecure-discovery`,
  );
}

async function found(domain: string, serviceName: string): Promise<readonly ClientEndpoint[]> {
  try {
    return await discoverClientEndpoints({ domain, serviceName });
  } catch (error) {
    if (error instanceof DiscoveryError) throw new ConfigError('invalid', error.message);
    throw error;
  }
}
