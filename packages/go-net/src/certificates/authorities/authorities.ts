import type { X509Certificate } from 'node:crypto';
import { type CertificateFacts, certificateFacts } from '../chain/certificate-facts.ts';
import { DerError } from '../der/read-der.ts';

/** Certificates that are trusted and may vouch for others. */
export class Authorities {
  readonly #byName = new Map<string, CertificateFacts[]>();
  readonly #fingerprints = new Set<string>();
  readonly #leftOut = new Map<string, string>();

  constructor(certificates: Iterable<X509Certificate>) {
    for (const certificate of certificates) this.#add(certificate);
  }

  get size(): number {
    return this.#fingerprints.size;
  }

  /** All of them in one PEM text. */
  get pem(): string {
    return [...this.#byName.values()]
      .flatMap((named) => named.map(({ certificate }) => certificate.toString()))
      .join('');
  }

  has({ certificate }: CertificateFacts): boolean {
    return this.#fingerprints.has(certificate.fingerprint256);
  }

  /** Returns those with this encoded name. There are several while an authority is being replaced. */
  named(subject: string): readonly CertificateFacts[] {
    return this.#byName.get(subject) ?? [];
  }

  /** What is malformed in the certificate with this subject, as `X509Certificate` writes it. Undefined if none is. */
  whyLeftOut(subject: string): string | undefined {
    return this.#leftOut.get(subject);
  }

  /** Leaves out what is malformed: it vouches for nobody. */
  #add(certificate: X509Certificate): void {
    const { fingerprint256 } = certificate;
    if (this.#fingerprints.has(fingerprint256)) return;
    try {
      const facts = certificateFacts(certificate);
      this.#byName.set(facts.subject, [...this.named(facts.subject), facts]);
      this.#fingerprints.add(fingerprint256);
    } catch (error) {
      if (!(error instanceof DerError)) throw error;
      this.#leftOut.set(certificate.subject, error.message);
    }
  }
}
