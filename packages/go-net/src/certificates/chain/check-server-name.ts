import { X509Certificate } from 'node:crypto';
import { isIP } from 'node:net';
import type { PeerCertificate } from 'node:tls';
import { CertificateError } from './certificate-error.ts';
import { type CertificateFacts, certificateFacts } from './certificate-facts.ts';

/**
 * Checks that a certificate is valid for a host, given as a name or an IP address, by Go's rules. Can take the place of
 * Node's `checkServerIdentity`. Unlike in Go, the common name counts as a host name if the certificate has no
 * alternative names of any kind; `verifyChain` then holds it to the name constraints.
 */
export function checkServerName(host: string, peer: PeerCertificate): CertificateError | undefined {
  const certificate = new X509Certificate(peer.raw);
  let facts: CertificateFacts;
  try {
    facts = certificateFacts(certificate);
  } catch (error) {
    return new CertificateError('invalid', `x509: malformed certificate: ${(error as Error).message}`);
  }
  if (lists(facts, host)) return undefined;
  const isByCommonName = facts.names === undefined && isIP(host) === 0;
  if (isByCommonName && commonNamesOf(certificate).some((name) => matches(name, host))) return undefined;
  const names = namesOf(facts, host);
  if (names.length > 0) {
    return new CertificateError('name', `x509: certificate is valid for ${names.join(', ')}, not ${host}`);
  }
  const problem =
    isIP(host) === 0
      ? `certificate is not valid for any names, but wanted to match ${host}`
      : `cannot validate certificate for ${host} because it doesn't contain any IP SANs`;
  return new CertificateError('name', `x509: ${problem}`);
}

/** Whether the subject alternative names include a host, given as a name or an IP address. */
export function listsHost(certificate: X509Certificate, host: string): boolean {
  try {
    return lists(certificateFacts(certificate), host);
  } catch {
    // A malformed certificate is valid for nothing.
    return false;
  }
}

export function commonNamesOf(certificate: X509Certificate): string[] {
  return [certificate.toLegacyObject().subject?.CN ?? []].flat();
}

function lists(facts: CertificateFacts, host: string): boolean {
  if (facts.version < 3) return false;
  if (isIP(host) !== 0) return !host.includes('%') && facts.certificate.checkIP(host) !== undefined;
  return namesOf(facts, host).some((name) => matches(name, host));
}

/** The alternative names of the same kind as the host. Only certificates of version 3 have any. */
function namesOf({ version, names, certificate }: CertificateFacts, host: string): readonly string[] {
  if (version < 3) return [];
  if (isIP(host) === 0) return names?.hosts ?? [];
  const kind = 'IP Address:';
  return (certificate.subjectAltName ?? '')
    .split(', ')
    .flatMap((name) => (name.startsWith(kind) ? name.slice(kind.length) : []));
}

/** A wildcard stands for exactly one whole label, the first one. The host may end with a dot. */
function matches(pattern: string, host: string): boolean {
  const [known, given] = [lowerCase(pattern), lowerCase(host)];
  if (known === given) return known !== '' && known !== '.';
  // Anything that is not a host name matches only the identical text.
  const [, wanted] = /^(\w[\w-]*(?:\.\w[\w-]*)*)\.?$/.exec(given) ?? [];
  return known === wanted || (known.startsWith('*.') && wanted?.replace(/^[^.]+/, '*') === known);
}

/** Changes ASCII letters only: `toLowerCase` would turn the Kelvin sign into a k. */
function lowerCase(name: string): string {
  return name.replace(/[A-Z]+/g, (letters) => letters.toLowerCase());
}
