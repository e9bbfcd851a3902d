import { type EndpointAddress, readEndpoint, tidyEndpoint } from '@quorate/client-core';
import { invalidArgument } from '../errors/local-errors.ts';

/**
 * Splits a comma-separated list of endpoints. It may come from a variable or a file, with a space after the comma, in
 * quotes, or with a newline at the end.
 */
export function splitEndpoints(list: string): readonly string[] {
  return list
    .split(',')
    .map(tidyEndpoint)
    .filter((name) => name !== '');
}

/**
 * Parses `http://host:port`, `https://host:port`, `unix:///path`, `unixs:///path` or `host:port`. The last one uses TLS
 * if TLS is configured.
 *
 * @throws {EtcdError} `invalid-argument` for anything else
 */
export function parseEndpoint(given: string, tlsConfigured: boolean): EndpointAddress {
  const address = readEndpoint(given, tlsConfigured);
  if (typeof address !== 'string') return address;
  const withoutPassword = tidyEndpoint(given).replace(/^(\w+:\/\/)?.*@/s, '$1…@');
  throw invalidArgument(`"${withoutPassword}" is not a valid endpoint: ${address}`);
}
