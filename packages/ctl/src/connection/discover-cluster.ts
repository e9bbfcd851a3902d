import { DiscoveryError, discoverClientEndpoints, expectedServerName } from '@quorate/go-net';
import type { CommandContext } from '../command-spec.ts';
import { CtlError, exitCode } from '../ctl-error.ts';

/** Where a cluster is. */
export interface ClusterAddress {
  readonly endpoints: readonly string[];
  /** The name to expect in certificates, instead of the endpoints' hosts. */
  readonly serverName?: string | undefined;
}

/**
 * The endpoints that DNS lists for `--discovery-srv`. Unless `--insecure-discovery` is set, endpoints without TLS are
 * left out, and servers outside the domain must have a certificate for it.
 *
 * @throws {CtlError} if there are no records
 */
export async function discoverCluster({ flags, io }: CommandContext): Promise<ClusterAddress> {
  const domain = flags.string('discovery-srv');
  const found = await discoverClientEndpoints({ domain, serviceName: flags.string('discovery-srv-name') }).catch(
    (error: unknown) => {
      if (!(error instanceof DiscoveryError)) throw error;
      const hint = 'See --discovery-srv and --discovery-srv-name, or name the endpoints with --endpoints.';
      throw new CtlError(exitCode.error, error.message, hint);
    },
  );
  if (flags.bool('insecure-discovery')) return { endpoints: found.map(({ url }) => url) };
  for (const { url } of found.filter(({ secure }) => !secure)) {
    io.stderr.write(`ignoring discovered insecure endpoint "${url}"\n`);
  }
  const secure = found.filter((endpoint) => endpoint.secure);
  return { endpoints: secure.map(({ url }) => url), serverName: expectedServerName(secure, domain) };
}
