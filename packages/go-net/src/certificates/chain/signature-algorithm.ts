import type { X509Certificate } from 'node:crypto';
import { type DerElement, readCount, readDer, readObjectId, readSequence } from '../der/read-der.ts';

/** RSA, ECDSA with SHA-256, -384 and -512, Ed25519 and ML-DSA. MD5 and SHA-1 can be forged. */
const trusted: ReadonlySet<string> = new Set([
  ...['1.2.840.113549.1.1.11', '1.2.840.113549.1.1.12', '1.2.840.113549.1.1.13'],
  ...['1.2.840.10045.4.3.2', '1.2.840.10045.4.3.3', '1.2.840.10045.4.3.4'],
  '1.3.101.112',
  ...['2.16.840.1.101.3.4.3.17', '2.16.840.1.101.3.4.3.18', '2.16.840.1.101.3.4.3.19'],
]);

const rsaPss = '1.2.840.113549.1.1.10';

/** Length of a hash in bytes, by its identifier. */
const hashBytes: Readonly<Record<string, number>> = {
  '2.16.840.1.101.3.4.2.1': 32,
  '2.16.840.1.101.3.4.2.2': 48,
  '2.16.840.1.101.3.4.2.3': 64,
};

/** Whether certificates with a signature of this algorithm are accepted. Throws a `DerError` if it is malformed. */
export function isTrustedAlgorithm([type, parameters]: readonly DerElement[]): boolean {
  const id = readObjectId(type);
  return id === rsaPss ? isTrustedPss(parameters) : trusted.has(id);
}

/** The parameters name the hash twice (`[0]`, `[1]`), and the length of the salt (`[2]`), which must be the hash's. */
function isTrustedPss(parameters: DerElement | undefined): boolean {
  const [hash, mask, salt] = readSequence(parameters).map((part) => readDer(part.content)[0]);
  if (hash === undefined || mask === undefined || salt === undefined) return false;
  const hashId = readObjectId(readSequence(hash)[0]);
  const maskHashId = readObjectId(readSequence(readSequence(mask)[1])[0]);
  return hashId === maskHashId && hashBytes[hashId] === readCount(salt);
}

const curves: ReadonlySet<string> = new Set(['secp224r1', 'prime256v1', 'secp384r1', 'secp521r1']);

/** Shorter RSA keys can be factored. */
const rsaBitsMin = 1024;

/** For messages. */
export const usableKeys = 'RSA, ECDSA with P-256, P-384 or P-521, Ed25519, or ML-DSA';

/** Whether Go can verify signatures made with the key of this certificate, or it is for ML-DSA and Node.js can. */
export function isTrustedKey(certificate: X509Certificate): boolean {
  try {
    const { asymmetricKeyType, asymmetricKeyDetails } = certificate.publicKey;
    if (asymmetricKeyType === 'rsa') return (asymmetricKeyDetails?.modulusLength ?? 0) >= rsaBitsMin;
    if (asymmetricKeyType === 'ec') return curves.has(asymmetricKeyDetails?.namedCurve ?? '');
    return /^(ed25519|ml-dsa-\d+)$/.test(asymmetricKeyType ?? '');
  } catch {
    // OpenSSL does not know the algorithm.
    return false;
  }
}
