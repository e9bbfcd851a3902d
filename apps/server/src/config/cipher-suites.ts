import { allowShortKeys, tls13Suites } from '@quorate/go-net';
import { TlsSetupError } from './tls-setup-error.ts';

/** OpenSSL's names for the TLS 1.2 suites that Go supports. */
const opensslNames: Readonly<Record<string, string>> = {
  TLS_RSA_WITH_AES_128_CBC_SHA: 'AES128-SHA',
  TLS_RSA_WITH_AES_256_CBC_SHA: 'AES256-SHA',
  TLS_RSA_WITH_AES_128_CBC_SHA256: 'AES128-SHA256',
  TLS_RSA_WITH_AES_128_GCM_SHA256: 'AES128-GCM-SHA256',
  TLS_RSA_WITH_AES_256_GCM_SHA384: 'AES256-GCM-SHA384',
  TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA: 'ECDHE-ECDSA-AES128-SHA',
  TLS_ECDHE_ECDSA_WITH_AES_256_CBC_SHA: 'ECDHE-ECDSA-AES256-SHA',
  TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA256: 'ECDHE-ECDSA-AES128-SHA256',
  TLS_ECDHE_RSA_WITH_AES_128_CBC_SHA: 'ECDHE-RSA-AES128-SHA',
  TLS_ECDHE_RSA_WITH_AES_256_CBC_SHA: 'ECDHE-RSA-AES256-SHA',
  TLS_ECDHE_RSA_WITH_AES_128_CBC_SHA256: 'ECDHE-RSA-AES128-SHA256',
  TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256: 'ECDHE-ECDSA-AES128-GCM-SHA256',
  TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384: 'ECDHE-ECDSA-AES256-GCM-SHA384',
  TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256: 'ECDHE-RSA-AES128-GCM-SHA256',
  TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384: 'ECDHE-RSA-AES256-GCM-SHA384',
  TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305: 'ECDHE-ECDSA-CHACHA20-POLY1305',
  TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256: 'ECDHE-ECDSA-CHACHA20-POLY1305',
  TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305: 'ECDHE-RSA-CHACHA20-POLY1305',
  TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256: 'ECDHE-RSA-CHACHA20-POLY1305',
};

/** Suites that Go supports and OpenSSL has dropped. etcd starts with them, so they are skipped. */
const droppedSuites = [
  'TLS_RSA_WITH_RC4_128_SHA',
  'TLS_RSA_WITH_3DES_EDE_CBC_SHA',
  'TLS_ECDHE_ECDSA_WITH_RC4_128_SHA',
  'TLS_ECDHE_RSA_WITH_RC4_128_SHA',
  'TLS_ECDHE_RSA_WITH_3DES_EDE_CBC_SHA',
];

/** The warning about suites that `opensslCiphers` skips, if there are any. */
export function skippedSuitesWarning(suites: readonly string[]): string | undefined {
  const skipped = suites.filter((suite) => droppedSuites.includes(suite));
  return skipped.length === 0 ? undefined : `skipping cipher suites that are not supported: ${skipped.join(', ')}`;
}

/**
 * Returns the cipher list for OpenSSL; undefined for the default. Throws a `TlsSetupError` for an unknown suite, or if
 * none of them is supported.
 */
export function opensslCiphers(suites: readonly string[]): string | undefined {
  if (suites.length === 0) return undefined;
  if (suites.every((suite) => droppedSuites.includes(suite))) {
    throw new TlsSetupError(
      'cipher',
      'RC4 and triple DES are not supported, and no other suite is left; add one with AES',
    );
  }
  const chosen = suites.flatMap((suite) => {
    if (tls13Suites.includes(suite) || droppedSuites.includes(suite)) return [];
    const name = opensslNames[suite];
    if (name === undefined) throw new TlsSetupError('cipher', `unexpected TLS cipher suite "${suite}"`);
    return [name];
  });
  const list = [...tls13Suites, ...chosen].join(':');
  // Without a suite for TLS 1.2, OpenSSL takes no other setting in the list either.
  return chosen.length === 0 ? list : allowShortKeys(list);
}
