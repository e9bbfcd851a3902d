import { protectingFlags } from './access-flags.ts';
import type { CommandLine } from './command-line.ts';
import { ConfigError } from './config-error.ts';
import { type Environment, environmentName, unquoted } from './environment.ts';
import { type EtcdUrl, isReachable, isSecure, urlTexts } from './etcd-url.ts';
import { type FlagName, type FlagValues, flagDefinition, flagNames } from './flags.ts';
import { admissionFlags } from './require-protection.ts';
import type { ServerConfig, TransportSecurity } from './server-config.ts';

const isSet = (value: unknown) => (Array.isArray(value) ? value.length > 0 : Boolean(value));

/** Throws a `ConfigError` if flags or variables ask for protection that the file, which alone counts, lacks. */
export function refuseIgnoredProtection(
  path: string,
  inFile: FlagValues,
  { given }: CommandLine,
  environment: Environment,
): void {
  const isAsked = (name: FlagName) => {
    const text = given.get(name) ?? unquoted(environment[environmentName(name)] ?? '');
    try {
      return text !== '' && isSet(flagDefinition(name).kind.parse(text));
    } catch {
      return true;
    }
  };
  const lost = flagNames.filter((name) => protectingFlags.has(name) && !isSet(inFile[name]) && isAsked(name));
  if (lost.length === 0) return;
  const written = lost.map((name) => (given.has(name) ? `--${name}` : environmentName(name))).join(', ');
  throw new ConfigError(
    'invalid',
    `${written} would have no effect, because only the configuration file counts; move ${lost.length > 1 ? 'them' : 'it'} into ${path}`,
  );
}

/** Throws a `ConfigError` if certificates are asked for, and strangers would get in all the same. */
export function refuseOpenPorts(config: ServerConfig): void {
  const { clientTls, peerTls, listenPeerUrls, listenMetricsUrls } = config;
  const clientUrls = [...config.listenClientUrls, ...config.listenClientHttpUrls];
  refusePlain(admissionFlags(clientTls, ''), clientUrls);
  // A member on its way to TLS needs --peer-trusted-ca-file for calling those that are ahead of it.
  refusePlain(admissionFlags({ ...peerTls, trustedCaFile: '' }, 'peer-'), listenPeerUrls);
  refusePublicAuthorities(clientTls, [...clientUrls, ...listenMetricsUrls], '');
  refusePublicAuthorities(peerTls, listenPeerUrls, 'peer-');
}

/** A mix of `https` and `http` is deliberate. */
function refusePlain(flags: readonly string[], urls: readonly EtcdUrl[]): void {
  if (flags.length === 0 || urls.some(isSecure) || !urls.some(isReachable)) return;
  const open = urlTexts(urls.filter(isReachable)).join(', ');
  throw new ConfigError(
    'invalid',
    `${flags.join(' and ')} would keep nobody out of ${open}, because only TLS has certificates; listen on https, or remove ${flags.length > 1 ? 'them' : 'it'}`,
  );
}

function refusePublicAuthorities(tls: TransportSecurity, urls: readonly EtcdUrl[], prefix: '' | 'peer-'): void {
  const namesClients = tls.allowedCommonNames.length + tls.allowedHostnames.length > 0;
  if (!tls.clientCertAuth || tls.trustedCaFile !== '' || namesClients || !urls.some(isSecure)) return;
  throw new ConfigError(
    'invalid',
    `--${prefix}client-cert-auth would admit anybody with a certificate of a public authority; set --${prefix}trusted-ca-file, or remove the flag`,
  );
}
