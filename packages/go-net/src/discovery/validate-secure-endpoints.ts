import { authoritiesIn } from '../certificates/authorities/authorities-in.ts';
import { connectTls } from '../certificates/connection/connect-tls.ts';
import type { ClientEndpoint } from './client-endpoints.ts';
import { expectedServerName } from './expected-server-name.ts';

export interface ValidationOptions {
  /** The domain whose records were looked up. A host outside this domain must have a certificate for the domain. */
  readonly serverName: string;
  /**
   * Certificate authorities in PEM. Without them it is enough that an endpoint uses TLS, because private authorities
   * are common.
   */
  readonly ca?: string | Uint8Array | undefined;
  /** Client certificate for servers that request one, and its key, both in PEM. */
  readonly cert?: string | Uint8Array | undefined;
  readonly key?: string | Uint8Array | undefined;
  /** How long each endpoint has to finish its handshake, in milliseconds. Default: 5,000. */
  readonly timeoutMs?: number | undefined;
}

export interface ValidatedEndpoints {
  readonly valid: readonly ClientEndpoint[];
  /** The reason why each of the others was dropped, e.g. `"http://m1.example.com.:2379" is insecure`. */
  readonly problems: readonly string[];
}

const timeoutMsDefault = 5_000;

/**
 * Keeps the endpoints that complete a TLS handshake. If authorities are given, the certificate must be for the domain
 * or a host in it. Otherwise an attacker who can forge DNS answers could direct clients to their own servers.
 */
export async function validateSecureEndpoints(
  endpoints: readonly ClientEndpoint[],
  options: ValidationOptions,
): Promise<ValidatedEndpoints> {
  const problems = await Promise.all(endpoints.map((endpoint) => problemOf(endpoint, options)));
  return {
    valid: endpoints.filter((_, index) => problems[index] === undefined),
    problems: problems.filter((problem) => problem !== undefined),
  };
}

function problemOf(
  endpoint: ClientEndpoint,
  { serverName, ca, cert, key, timeoutMs = timeoutMsDefault }: ValidationOptions,
): Promise<string | undefined> {
  const { url, secure, host, port } = endpoint;
  if (!secure) return Promise.resolve(`"${url}" is insecure`);
  const { promise, resolve } = Promise.withResolvers<string | undefined>();
  const material = { ca: pem(ca), cert: pem(cert), key: pem(key), rejectUnauthorized: ca !== undefined };
  const servername = expectedServerName([endpoint], serverName) ?? host;
  const authorities = () => authoritiesIn(ca);
  const socket = connectTls({ authorities, host, port, servername, ALPNProtocols: ['h2'], ...material });
  const timer = setTimeout(
    () => resolve(`"${url}" did not finish a TLS handshake within ${timeoutMs} ms`),
    Math.min(timeoutMs, 2 ** 31 - 1),
  );
  socket.once('secureConnect', () => resolve(undefined));
  socket.on('error', (error) => resolve(`"${url}": ${error.message}`));
  return promise.finally(() => {
    clearTimeout(timer);
    socket.destroy();
  });
}

function pem(material: string | Uint8Array | undefined): string | Buffer | undefined {
  return material === undefined || typeof material === 'string' ? material : Buffer.from(material);
}
