import { isTrustedKey, usableKeys } from '../chain/signature-algorithm.ts';
import { Authorities } from './authorities.ts';
import { machineAuthorities } from './machine-authorities.ts';
import { readCertificates } from './read-certificates.ts';

/** Returns the authorities in PEM text, or those that this machine trusts. Throws Node's error for malformed ones. */
export function authoritiesIn(pem: Uint8Array | string | undefined): Authorities {
  return pem === undefined ? machineAuthorities() : new Authorities(readCertificates(pem));
}

/** Like `authoritiesIn`, but throws if they could vouch for nobody because of their keys. */
export function usableAuthoritiesIn(pem: Uint8Array): Authorities {
  const certificates = readCertificates(pem);
  if (certificates.length === 0 || certificates.some(isTrustedKey)) return new Authorities(certificates);
  throw new Error(`x509: no authority has a key of a supported type; use ${usableKeys}`);
}
