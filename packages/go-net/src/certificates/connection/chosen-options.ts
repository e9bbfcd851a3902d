import { constants } from 'node:crypto';
import type { CommonConnectionOptions, SecureContextOptions } from 'node:tls';
import { tidyPem } from '../pem.ts';
import { allowShortKeys } from './allow-short-keys.ts';

/** The suites of TLS 1.3. As in Go, they are always enabled, and the fastest is preferred. */
export const tls13Suites: readonly string[] = [
  'TLS_AES_128_GCM_SHA256',
  'TLS_AES_256_GCM_SHA384',
  'TLS_CHACHA20_POLY1305_SHA256',
];

/** Go's default suites for TLS 1.2, the best first. All have forward secrecy. */
const tls12Suites = ['AES128-GCM-SHA256', 'AES256-GCM-SHA384', 'CHACHA20-POLY1305', 'AES128-SHA', 'AES256-SHA'].flatMap(
  (cipher) => [`ECDHE-ECDSA-${cipher}`, `ECDHE-RSA-${cipher}`],
);

const ciphers = allowShortKeys([...tls13Suites, ...tls12Suites].join(':'));

/** HTTP/2 forbids the suites with CBC (RFC 9113, appendix A), so gRPC clients do not offer them. */
const http2Ciphers = `${ciphers}:!SHA1`;

const [major = 0, minor = 0] = process.versions.openssl.split('.').map(Number);

/** OpenSSL has ML-KEM and ML-DSA from 3.5 on. There, `?` skips what a build lacks. */
const isPostQuantum = major > 3 || (major === 3 && minor >= 5);

/** Go's key exchanges. A client sends a key for those with `*`, and a server prefers those before the `/`. */
const groups = isPostQuantum
  ? '?*X25519MLKEM768:?SecP256r1MLKEM768:?SecP384r1MLKEM1024/?*X25519:P-256:P-384:P-521'
  : 'X25519:P-256:P-384:P-521';

/** Go's signatures in a handshake, and ML-DSA. */
const signatures = [
  ...['SHA256', 'SHA384', 'SHA512'].flatMap((hash) => [`ECDSA+${hash}`, `RSA-PSS+${hash}`, `RSA+${hash}`]),
  ...(isPostQuantum ? ['?ed25519', '?mldsa44', '?mldsa65', '?mldsa87'] : ['ed25519']),
];

/**
 * Every option of a TLS context, for servers and clients alike. Node's defaults are not Go's, and `NODE_OPTIONS` can
 * change them. Undefined means that the feature is off unless the caller asks for it.
 */
const choices: { readonly [Name in keyof Required<SecureContextOptions>]: SecureContextOptions[Name] } = {
  minVersion: 'TLSv1.2',
  maxVersion: 'TLSv1.3',
  ciphers,
  ecdhCurve: groups,
  sigalgs: signatures.join(':'),
  // The server chooses the suite, but takes ChaCha20 for a client that prefers it: that one has no hardware for AES.
  honorCipherOrder: true,
  secureOptions:
    constants.SSL_OP_PRIORITIZE_CHACHA |
    // A second handshake could bring a certificate that nobody checks.
    constants.SSL_OP_NO_RENEGOTIATION |
    // A resumed session would skip the checks of certificates, and Node never changes the key of its tickets.
    constants.SSL_OP_NO_TICKET,
  sessionIdContext: undefined,
  sessionTimeout: undefined,
  ticketKeys: undefined,
  // The caller's files.
  ca: undefined,
  cert: undefined,
  key: undefined,
  // `verifyChain` and `readRevocationLists` do this work.
  allowPartialTrustChain: undefined,
  crl: undefined,
  // The protocols are a fixed list for each port.
  ALPNCallback: undefined,
  // Go has none of these.
  certificateCompression: undefined,
  clientCertEngine: undefined,
  dhparam: undefined,
  passphrase: undefined,
  pfx: undefined,
  privateKeyEngine: undefined,
  privateKeyIdentifier: undefined,
  secureProtocol: undefined,
};

/**
 * Completes the options of a TLS server, client or context with our choices, and makes their PEM files readable for
 * OpenSSL. What the caller has set stays, but renegotiation and resumption are always off.
 */
export function withChosenOptions<Options extends SecureContextOptions & CommonConnectionOptions>(
  given: Options,
): Options {
  // Node refuses limits for the version beside this older way to set them.
  const { minVersion: _min, maxVersion: _max, ...others } = choices;
  const all = [...Object.entries(given.secureProtocol ? others : choices), ...Object.entries(given)];
  const options: SecureContextOptions = Object.fromEntries(all.filter(([, value]) => value !== undefined));
  if (options.ciphers === ciphers && String(given.ALPNProtocols) === 'h2') options.ciphers = http2Ciphers;
  for (const name of ['ca', 'cert', 'key'] as const) {
    const pem = options[name];
    if (pem && (typeof pem === 'string' || pem instanceof Uint8Array)) options[name] = tidyPem(pem);
  }
  return { ...given, ...options, secureOptions: (given.secureOptions ?? 0) | (choices.secureOptions ?? 0) };
}
