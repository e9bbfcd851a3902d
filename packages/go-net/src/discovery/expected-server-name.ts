import type { ClientEndpoint } from './client-endpoints.ts';

/**
 * The name to expect in certificates instead of the endpoints' hosts; `undefined` if the hosts can be used. An attacker
 * who can forge DNS answers can return a host for which they have a valid certificate. But they have none for the
 * domain, or for a host in it.
 */
export function expectedServerName(endpoints: readonly ClientEndpoint[], domain: string): string | undefined {
  const suffix = `.${domain.replace(/\.$/, '').toLowerCase()}`;
  const isInside = ({ host }: ClientEndpoint) => `.${host.toLowerCase()}`.endsWith(suffix);
  return endpoints.every(isInside) ? undefined : suffix.slice(1);
}
