import { readFileSync } from 'node:fs';
import { type ClientOptions, type Credentials, splitEndpoints, type TlsOptions } from '@quorate/client/raw';
import type { CommandContext } from '../command-spec.ts';
import { badArguments, CtlError, exitCode } from '../ctl-error.ts';
import { readPassword } from '../prompt/read-password.ts';
import { systemReason } from '../text/system-reason.ts';
import type { ClusterAddress } from './discover-cluster.ts';

/** Large enough for any response from etcd. */
const receiveBytesDefault = 2 ** 31 - 1;

/** The client options that the global flags describe. Prompts for the password if `--user` does not include one. */
export async function clientSettings(context: CommandContext): Promise<ClientOptions> {
  const { flags } = context;
  const { endpoints, serverName } = await addressOf(context);
  const tls = await tlsOf(
    { cert: flags.string('cert'), key: flags.string('key'), cacert: flags.string('cacert') },
    {
      isRequired: !flags.bool('insecure-transport') || endpoints.some((endpoint) => /^(https|unixs):/.test(endpoint)),
      skipVerify: flags.bool('insecure-skip-tls-verify'),
    },
  );
  return {
    endpoints,
    tls: tls && { ...tls, serverName },
    credentials: await credentialsOf(context),
    callTimeoutMs: flags.milliseconds('command-timeout'),
    // The time limits come from --dial-timeout and --command-timeout instead.
    connectTimeoutMs: Number.POSITIVE_INFINITY,
    keepaliveIntervalMs: Math.max(flags.milliseconds('keepalive-time'), keepaliveMsMin),
    keepaliveTimeoutMs: flags.milliseconds('keepalive-timeout'),
    sendBytesMax: Math.max(flags.number('max-request-bytes'), 0) || undefined,
    receiveBytesMax: Math.max(flags.number('max-recv-bytes'), 0) || receiveBytesDefault,
  };
}

/** etcd closes connections that send keepalive pings more often than every 5 s. */
const keepaliveMsMin = 10_000;

/**
 * Where the cluster is: the endpoints that DNS lists for `--discovery-srv`, otherwise `--endpoints`. Like etcdctl,
 * falls back to the latter if DNS lists no usable endpoint.
 */
async function addressOf(context: CommandContext): Promise<ClusterAddress> {
  const { flags } = context;
  if (flags.string('discovery-srv') !== '') {
    const { discoverCluster } = await import('./discover-cluster.ts');
    const place = await discoverCluster(context);
    if (place.endpoints.length > 0) return place;
  }
  const endpoints = flags
    .strings('endpoints')
    .flatMap(splitEndpoints)
    .filter((endpoint) => endpoint !== '');
  if (endpoints.length > 0) return { endpoints };
  const hint = 'Specify them with --endpoints host:port,….';
  throw new CtlError(exitCode.badConnection, 'etcdclient: no available endpoints', hint);
}

/** Paths of certificate files, named like the flags. Empty if not given. */
export interface CertificateFiles {
  readonly cert: string;
  readonly key: string;
  readonly cacert: string;
}

/** TLS options from certificate files; `undefined` if neither the files nor the endpoints call for TLS. */
export async function tlsOf(
  files: CertificateFiles,
  { isRequired, skipVerify }: { readonly isRequired: boolean; readonly skipVerify: boolean },
): Promise<TlsOptions | undefined> {
  const { cert, key, cacert } = files;
  if ((cert === '') !== (key === '')) {
    throw badArguments(
      `KeyFile and CertFile must both be present[key: ${key}, cert: ${cert}]`,
      'Give --cert and --key together.',
    );
  }
  if (!isRequired && cert === '' && cacert === '') return undefined;
  const material = { ca: contentOf(cacert), cert: contentOf(cert), key: contentOf(key) };
  // Loaded on demand, because OpenSSL takes as long as a short command.
  const { checkAuthorities, checkClientCertificate, tidyPem } = await import('./check-certificates.ts');
  if (material.cert !== undefined && material.key !== undefined) checkClientCertificate(material.cert, material.key);
  if (material.ca !== undefined) checkAuthorities(material.ca, cacert);
  return { ...material, cert: material.cert && tidyPem(material.cert), insecureSkipVerify: skipVerify };
}

function contentOf(path: string): Uint8Array | undefined {
  if (path === '') return undefined;
  try {
    return readFileSync(path);
  } catch (error) {
    throw badArguments(`open ${path}: ${systemReason(error)}`);
  }
}

async function credentialsOf(context: CommandContext): Promise<Credentials | undefined> {
  const { flags } = context;
  const token = flags.string('auth-jwt-token');
  if (token !== '') return { token };
  return credentialsFrom(context, flags.string('user'), flags.string('password'), 'Password: ');
}

/**
 * Credentials from `name:password`, or from the name and a separate password. Prompts for the password if it is
 * missing.
 */
export async function credentialsFrom(
  { io }: CommandContext,
  user: string,
  password: string,
  prompt: string,
): Promise<Credentials | undefined> {
  if (user === '') return undefined;
  if (password !== '') return { username: user, password };
  const colon = user.indexOf(':');
  if (colon >= 0) return { username: user.slice(0, colon), password: user.slice(colon + 1) };
  return { username: user, password: await readPassword(io, prompt) };
}
