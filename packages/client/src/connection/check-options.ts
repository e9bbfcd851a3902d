import { describeValue, invalidArgument } from '../errors/local-errors.ts';
import { refuseUnknown } from '../known-options.ts';
import type { ClientOptions } from './client-options.ts';
import { splitEndpoints } from './endpoint-address.ts';

const example = "{ endpoints: 'http://127.0.0.1:2379' }";

const numbers = [
  'callTimeoutMs',
  'connectTimeoutMs',
  'keepaliveIntervalMs',
  'keepaliveTimeoutMs',
  'autoSyncIntervalMs',
  'sendBytesMax',
  'receiveBytesMax',
  'attemptsMax',
] as const;

/**
 * Validates the options at runtime, for callers without TypeScript.
 *
 * @returns the endpoints as a list
 * @throws {EtcdError} `invalid-argument`
 */
export function checkOptions(options: ClientOptions): readonly string[] {
  if (!isObject(options))
    throw invalidArgument(`the client needs options, e.g. ${example}, got ${describeValue(options)}`);
  for (const name of numbers) {
    const value: unknown = options[name];
    if (value !== undefined && (typeof value !== 'number' || Number.isNaN(value))) {
      throw invalidArgument(`the option ${name} must be a number, got ${describeValue(value)}`);
    }
  }
  for (const name of ['tls', 'credentials'] as const) {
    const value: unknown = options[name];
    if (value !== undefined && !isObject(value)) {
      // A text in their place is probably a password or a key.
      const shown = typeof value === 'string' ? '…' : value;
      throw invalidArgument(`the option ${name} must be an object, got ${describeValue(shown)}`);
    }
  }
  const endpoints = endpointsOf(options);
  refuseUnknown('the client', options, 'client');
  refuseUnknown('tls', options.tls, 'tls');
  refuseUnknown('credentials', options.credentials, 'credentials');
  return endpoints;
}

/** Throws if TLS is asked for, and every endpoint turns it off. The command line ignores that, as etcd's does. */
export function withUsedTls(options: ClientOptions): ClientOptions {
  if (!checkOptions(options).every((endpoint) => /^http:/i.test(endpoint)) || options.tls === undefined) return options;
  throw invalidArgument('the option tls has no effect on endpoints with http://; write https://, or remove it');
}

function endpointsOf(options: ClientOptions): readonly string[] {
  const names = listOf(options).flatMap((given) => (/^unixs?:/i.test(given) ? [given] : splitEndpoints(given)));
  if (names.length === 0) throw invalidArgument(`the client needs at least one endpoint, e.g. ${example}`);
  return names;
}

function listOf(options: ClientOptions): readonly string[] {
  const endpoints: unknown = options.endpoints;
  if (typeof endpoints === 'string') return splitEndpoints(endpoints);
  if (endpoints === undefined) {
    const renamed = 'hosts' in options ? '; `hosts` is its name in the package etcd3' : '';
    throw invalidArgument(`the client needs the option \`endpoints\`, e.g. ${example}${renamed}`);
  }
  if (!Array.isArray(endpoints)) {
    throw invalidArgument(
      `endpoints must be a string or an array of strings, e.g. ${example}, got ${describeValue(endpoints)}`,
    );
  }
  return endpoints.map((endpoint: unknown) => {
    if (typeof endpoint === 'string') return endpoint;
    throw invalidArgument(`each endpoint must be a string, e.g. ${example}, got ${describeValue(endpoint)}`);
  });
}

function isObject(value: unknown): value is object {
  return typeof value === 'object' && value !== null;
}
