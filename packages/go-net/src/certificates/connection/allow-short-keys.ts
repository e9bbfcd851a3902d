import { DEFAULT_CIPHERS } from 'node:tls';

/** Adds to a list of ciphers that OpenSSL may use certificates with RSA keys of 1,024 bits, as Go does. */
export function allowShortKeys(ciphers: string = DEFAULT_CIPHERS): string {
  return `${ciphers}:@SECLEVEL=1`;
}
