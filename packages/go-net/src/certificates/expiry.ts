import type { X509Certificate } from 'node:crypto';
import { certificateBlocks, readableCertificate } from './authorities/read-certificates.ts';

/** When a certificate expires, and how to recognise it. */
export interface Expiry {
  /** On one line, such as `O=example, CN=m1`. For a certificate without one, its alternative names. */
  readonly subject: string;
  readonly fingerprint: string;
  /** In milliseconds since the Unix epoch. */
  readonly notAfterMs: number;
}

export function expiryOf({ subject, subjectAltName, fingerprint256, validTo }: X509Certificate): Expiry {
  return {
    subject: subject?.replaceAll('\n', ', ') || (subjectAltName ?? ''),
    fingerprint: fingerprint256,
    notAfterMs: Date.parse(validTo),
  };
}

/**
 * When the certificates in a PEM file expire. Leaves out an authority whose renewal, with the same name and key, is in
 * the file too, because that one vouches for the same certificates.
 */
export function expiriesIn(pem: Uint8Array | string): Expiry[] {
  const all = certificateBlocks(pem).flatMap(readableCertificate);
  const isRenewed = (old: X509Certificate) =>
    all.some(
      (other) =>
        other.subject === old.subject && Date.parse(other.validTo) > Date.parse(old.validTo) && hasSameKey(other, old),
    );
  return all.filter((each) => !(each.ca && isRenewed(each))).map(expiryOf);
}

function hasSameKey(one: X509Certificate, other: X509Certificate): boolean {
  try {
    return one.publicKey.equals(other.publicKey);
  } catch {
    // Node cannot read every type of key.
    return false;
  }
}
