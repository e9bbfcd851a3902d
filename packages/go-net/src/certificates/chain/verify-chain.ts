import type { X509Certificate } from 'node:crypto';
import type { Authorities } from '../authorities/authorities.ts';
import { CertificateError } from './certificate-error.ts';
import { type CertificateFacts, certificateFacts } from './certificate-facts.ts';
import { commonNamesOf } from './check-server-name.ts';
import type { GeneralNames } from './general-names.ts';
import { violation } from './name-constraints.ts';
import { policiesAreValid } from './policies.ts';
import { isTrustedKey } from './signature-algorithm.ts';

/** What the owner of a certificate wants to be. */
export type CertificateUse = 'server' | 'client';

/** The extended key usages (RFC 5280, section 4.2.1.12). */
const usageId = { server: '1.3.6.1.5.5.7.3.1', client: '1.3.6.1.5.5.7.3.2' } as const;
const anyUsageId = '2.5.29.37.0';

/** Maximum number of signatures to check for a chain, so that a malicious one cannot keep the process busy. */
const signaturesMax = 100;

/** Larger RSA keys take too long to verify signatures with. */
const rsaBitsMax = 8192;

/**
 * Verifies a certificate as Go does, and so etcd. Any certificate among the authorities is trusted, whether or not it
 * is self-signed. An issuer is found by its name and key; the key usage of the leaf does not matter. Libraries on npm
 * take longer for a certificate than a handshake does, or ignore extended key usages.
 *
 * @param presented what the other side sent: its own certificate, then others that may lead to an authority, in any
 *   order
 * @returns the chain from the leaf to an authority
 * @throws {CertificateError} for the reason of the first chain that failed
 */
export function verifyChain(
  presented: readonly X509Certificate[],
  authorities: Authorities,
  use: CertificateUse,
  now: Date = new Date(),
): readonly CertificateFacts[] {
  try {
    const [leaf, ...others] = presented.map(certificateFacts);
    if (leaf === undefined) throw new CertificateError('invalid', 'tls: no certificate was presented');
    if (presented.some(({ publicKey }) => (publicKey.asymmetricKeyDetails?.modulusLength ?? 0) > rsaBitsMax)) {
      throw new CertificateError('invalid', `tls: certificate contains an RSA key larger than ${rsaBitsMax} bits`);
    }
    return new ChainSearch(authorities, others, use, now).from(leaf);
  } catch (error) {
    if (error instanceof CertificateError) throw error;
    // Node throws errors of its own, for example for keys that it does not support.
    const reason = error instanceof Error ? error.message : String(error);
    throw new CertificateError('invalid', `x509: malformed certificate: ${reason}`);
  }
}

/** Looks for a chain that passes every check. The certificates of a chain are in order, with the leaf first. */
class ChainSearch {
  readonly #authorities: Authorities;
  readonly #others: readonly CertificateFacts[];
  readonly #use: CertificateUse;
  readonly #now: Date;
  #signatures = 0;
  /** Why the first certificate that could be the issuer's cannot be. */
  #hint = '';
  /** Why the first issuer was refused. */
  #issuerProblem: CertificateError | undefined;
  /** Why the first complete chain was refused. */
  #chainProblem: CertificateError | undefined;

  constructor(authorities: Authorities, others: readonly CertificateFacts[], use: CertificateUse, now: Date) {
    this.#authorities = authorities;
    this.#others = others;
    this.#use = use;
    this.#now = now;
  }

  from(leaf: CertificateFacts): readonly CertificateFacts[] {
    const problem = this.#problem(leaf);
    if (problem !== undefined) throw problem;
    if (!isTrustedKey(leaf.certificate)) {
      throw new CertificateError('invalid', 'tls: certificate contains an unsupported type of public key');
    }
    const found = this.#authorities.has(leaf) ? this.#complete([leaf]) : this.#extend([leaf]);
    if (found !== undefined) return found;
    const unknown = new CertificateError('authority', `x509: certificate signed by unknown authority${this.#hint}`);
    throw this.#chainProblem ?? this.#issuerProblem ?? unknown;
  }

  /** Continues a chain with each possible issuer, authorities first. */
  #extend(chain: readonly CertificateFacts[]): readonly CertificateFacts[] | undefined {
    const last = chain.at(-1) as CertificateFacts;
    const malformed = this.#authorities.whyLeftOut(last.certificate.issuer);
    if (malformed !== undefined) this.#hint ||= ` (the authority's certificate is malformed: ${malformed})`;
    const issuers = [
      ...this.#authorities.named(last.issuer).map((issuer) => ({ issuer, isAnchor: true })),
      ...this.#others.filter(({ subject }) => subject === last.issuer).map((issuer) => ({ issuer, isAnchor: false })),
    ];
    for (const { issuer, isAnchor } of issuers) {
      if (chain.some((earlier) => isSameEntity(earlier, issuer))) continue;
      if (++this.#signatures > signaturesMax) return undefined;
      const mismatch = signatureProblem(last, issuer);
      if (mismatch !== undefined) {
        this.#hint ||= ` (possibly because of "${mismatch}" while trying to verify candidate authority certificate "${nameOf(issuer)}")`;
        continue;
      }
      const problem = this.#problem(issuer, chain.length - 1, !isAnchor);
      if (problem !== undefined) {
        this.#issuerProblem ??= problem;
        continue;
      }
      const longer = [...chain, issuer];
      const found = isAnchor ? this.#complete(longer) : this.#extend(longer);
      if (found !== undefined) return found;
    }
    return undefined;
  }

  /** Checks a certificate by itself. `below` is the number of intermediate certificates between it and the leaf. */
  #problem(facts: CertificateFacts, below = 0, isIntermediate = false): CertificateError | undefined {
    if (facts.hasUnknownExtension) return new CertificateError('invalid', 'x509: unhandled critical extension');
    const { validFrom, validTo } = facts.certificate;
    const [from, to] = [new Date(validFrom), new Date(validTo)];
    // Written so that a date that cannot be read counts as expired.
    if (!(this.#now >= from && this.#now <= to)) {
      const which = this.#now < from ? `before ${secondsOf(from)}` : `after ${secondsOf(to)}`;
      const detail = `current time ${secondsOf(this.#now)} is ${which}`;
      return new CertificateError('expired', `x509: certificate has expired or is not yet valid: ${detail}`);
    }
    if (isIntermediate && (facts.isAuthority !== true || facts.version < 3)) {
      return new CertificateError('invalid', 'x509: certificate is not authorized to sign other certificates');
    }
    if (below > facts.pathLengthMax) {
      return new CertificateError('invalid', 'x509: too many intermediates for path length constraint');
    }
    return undefined;
  }

  /** Checks what depends on the whole chain. */
  #complete(chain: readonly CertificateFacts[]): readonly CertificateFacts[] | undefined {
    const problem = this.#problemOfChain(chain);
    if (problem === undefined) return chain;
    this.#chainProblem ??= problem;
    return undefined;
  }

  #problemOfChain(chain: readonly CertificateFacts[]): CertificateError | undefined {
    if (!policiesAreValid(chain)) {
      return new CertificateError('invalid', 'x509: no valid chains built: 1 candidate chains with invalid policies');
    }
    const wanted = [usageId[this.#use], anyUsageId];
    if (chain.some(({ usages }) => usages.length > 0 && !usages.some((usage) => wanted.includes(usage)))) {
      return new CertificateError('usage', 'x509: certificate specifies an incompatible key usage');
    }
    const names = chain.map((facts, index) => facts.names ?? (index === 0 ? this.#commonNames(facts) : undefined));
    for (const [index, { constraints }] of chain.entries()) {
      if (constraints === undefined) continue;
      const problem = names.slice(0, index).flatMap((each) => (each && violation(each, constraints)) ?? [])[0];
      if (problem === undefined) continue;
      const refusal = 'x509: a root or intermediate certificate is not authorized to sign for this name';
      return new CertificateError('invalid', `${refusal}: ${problem}`);
    }
    return undefined;
  }

  /**
   * Without alternative names, the common name of a server counts as a host, so authorities must be allowed to sign it.
   */
  #commonNames({ certificate }: CertificateFacts): GeneralNames | undefined {
    const hosts = commonNamesOf(certificate);
    return this.#use === 'server' ? { hosts, emails: [], uris: [], addresses: [], hasOtherKinds: false } : undefined;
  }
}

/** Why `issuer` cannot have signed a certificate. Undefined if it has. */
function signatureProblem(signed: CertificateFacts, issuer: CertificateFacts): string | undefined {
  const needsConstraints = issuer.version === 3 || issuer.isAuthority !== undefined;
  if ((needsConstraints && issuer.isAuthority !== true) || !issuer.maySign) {
    return 'x509: invalid signature: parent certificate cannot sign this kind of certificate';
  }
  if (!signed.hasTrustedAlgorithm) return 'x509: cannot verify signature: insecure or unknown algorithm';
  if (!isTrustedKey(issuer.certificate)) return 'x509: cannot verify signature: insecure or unknown key';
  return signed.certificate.verify(issuer.certificate.publicKey) ? undefined : 'x509: invalid signature';
}

/** The same authority may have several certificates. One of them is enough in a chain, which keeps loops out. */
function isSameEntity(one: CertificateFacts, other: CertificateFacts): boolean {
  const namesOf = ({ certificate }: CertificateFacts) => certificate.subjectAltName;
  return one.subject === other.subject && one.publicKey === other.publicKey && namesOf(one) === namesOf(other);
}

function secondsOf(date: Date): string {
  return Number.isNaN(date.getTime()) ? 'an unreadable date' : date.toISOString().replace(/\.\d+/, '');
}

/** The certificate's common name, or whatever it has instead. */
function nameOf({ certificate: { subject, serialNumber } }: CertificateFacts): string {
  return /^(?:CN|O)=(.*)$/m.exec(subject ?? '')?.[1] ?? `serial:${BigInt(`0x${serialNumber}`)}`;
}
