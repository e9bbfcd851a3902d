import { createPrivateKey, X509Certificate } from 'node:crypto';
import { createSecureContext, type SecureContextOptions } from 'node:tls';
import { isTrustedKey, usableKeys } from '../chain/signature-algorithm.ts';
import { withChosenOptions } from './chosen-options.ts';

/**
 * Throws if no handshake could succeed with the certificate and key of these options. OpenSSL would accept most such
 * pairs, and then fail for every connection.
 */
export function checkKeyPair(given: SecureContextOptions & Record<'cert' | 'key', Buffer>): void {
  const options = withChosenOptions({ ...given, ca: [] });
  const certificate = new X509Certificate(options.cert);
  const kind = kindOfKey(certificate);
  if (!isTrustedKey(certificate) || kind === 'secp224r1') {
    throw new Error(`tls: keys of type ${kind} are not supported; use ${usableKeys}`);
  }
  if (options.maxVersion === 'TLSv1.2' && kind.startsWith('ml-dsa')) {
    throw new Error('tls: ML-DSA needs TLS 1.3; raise --tls-max-version');
  }
  // This comes first, because OpenSSL compares only keys of the same type, and its message is a code.
  if (!certificate.checkPrivateKey(createPrivateKey(options.key))) {
    throw new Error('tls: private key does not match public key');
  }
  createSecureContext(options);
}

function kindOfKey(certificate: X509Certificate): string {
  try {
    const { asymmetricKeyType = 'unknown', asymmetricKeyDetails: details } = certificate.publicKey;
    return details?.namedCurve ?? `${asymmetricKeyType}${details?.modulusLength ? `-${details.modulusLength}` : ''}`;
  } catch {
    // OpenSSL does not know the algorithm.
    return 'unknown';
  }
}
