import type { X509Certificate } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { isUnanswered, listsHost, normalizeSerial, type RevokedSerials } from '@quorate/go-net';
import { commonNameOf } from '@quorate/grpc-server/listening';

/** How long the lookups of a certificate's names wait for the reverse lookup, which may spare them, in milliseconds. */
const reverseLeadMs = 100;

/** Resolves host names to addresses and addresses to host names. Both methods reject if there are none. */
export interface Resolver {
  addressesOf(host: string): Promise<readonly string[]>;
  namesOf(address: string): Promise<readonly string[]>;
}

/** Requirements for a client's certificate, in addition to the signature of the trusted CA. */
export interface CertificatePolicy {
  readonly allowedCommonNames: readonly string[];
  readonly allowedHostnames: readonly string[];
  readonly skipSanVerification: boolean;
}

/**
 * Checks a whole chain, starting with the leaf. Returns the reason for refusing the client; undefined if it is
 * accepted.
 */
export async function verifyPeerCertificate(
  chain: readonly X509Certificate[],
  remoteAddress: string,
  policy: CertificatePolicy,
  revoked: RevokedSerials,
  resolver: Resolver,
): Promise<string | undefined> {
  const [leaf] = chain;
  if (leaf === undefined) return undefined;
  const bad = chain.find((certificate) => revoked.has(normalizeSerial(certificate.serialNumber)));
  if (bad !== undefined) return `transport: certificate serial ${serialText(bad)} revoked`;
  const allowed = policyProblem(leaf, policy);
  if (allowed !== undefined) return allowed;
  return policy.skipSanVerification ? undefined : sanProblem(leaf, remoteAddress, resolver);
}

/** The serial number as whole bytes in hexadecimal, as in etcd's log. */
function serialText({ serialNumber }: X509Certificate): string {
  const digits = normalizeSerial(serialNumber).toLowerCase();
  return digits.padStart(digits.length + (digits.length % 2), '0');
}

/** Checks the allowed names. Returns the reason for refusing the certificate; undefined if it is accepted. */
export function policyProblem(
  leaf: X509Certificate,
  policy: Pick<CertificatePolicy, 'allowedCommonNames' | 'allowedHostnames'>,
): string | undefined {
  if (policy.allowedCommonNames.length > 0) {
    const name = commonNameOf(leaf.toLegacyObject());
    if (!policy.allowedCommonNames.includes(name))
      return `client certificate authentication failed: CN "${name}" is not allowed`;
  }
  if (policy.allowedHostnames.length > 0) {
    if (!policy.allowedHostnames.some((host) => listsHost(leaf, host))) {
      return 'client certificate authentication failed: it carries none of the allowed host names';
    }
  }
  return undefined;
}

/** As in etcd, a certificate that names hosts or addresses must include the one from which the client connects. */
async function sanProblem(
  leaf: X509Certificate,
  remoteAddress: string,
  resolver: Resolver,
): Promise<string | undefined> {
  const { addresses, hosts } = alternativeNames(leaf);
  if (addresses.length === 0 && hosts.length === 0) return undefined;
  const address = remoteAddress.replace(/^::ffff:(?=\d+\.)|%.*/g, '');
  // A unix socket has no address that a certificate could contain.
  if (address === '' || leaf.checkIP(address) !== undefined) return undefined;
  if (hosts.length === 0) return `x509: certificate is valid for ${addresses.join(', ')}, not ${address}`;
  const failures = await failedMatches(hosts, address, resolver);
  if (failures === undefined) return undefined;
  const causes = failures.filter(isUnanswered).map(({ message }) => `; ${message}`);
  const listed = hosts.map((host) => `"${host}"`).join(' ');
  return `tls: "${address}" does not match any of DNSNames [${listed}]${causes.join('')}`;
}

function alternativeNames(leaf: X509Certificate): { addresses: string[]; hosts: string[] } {
  const names = (leaf.subjectAltName ?? '').split(', ');
  const ofKind = (kind: string): string[] =>
    names.flatMap((name) => (name.startsWith(kind) ? [name.slice(kind.length)] : []));
  return { addresses: ofKind('IP Address:'), hosts: ofKind('DNS:') };
}

/**
 * Resolves with undefined as soon as the address is known to belong to one of the hosts, either by its own names or by
 * the addresses of the hosts. Otherwise resolves with the errors. As in etcd, `*` stands for any number of labels.
 */
function failedMatches(hosts: readonly string[], address: string, resolver: Resolver): Promise<unknown[] | undefined> {
  const plain = (name: string) => name.toLowerCase().replace(/\.$/, '');
  const isListed = (name: string) =>
    hosts.map(plain).some((host) => (host.startsWith('*.') ? name.endsWith(host.slice(1)) : name === host));
  const byName = resolver.namesOf(address).then((names) => names.map(plain).some(isListed));
  const isSettled = Promise.race([byName.catch(() => false), sleep(reverseLeadMs, false)]);
  const byAddress = async (host: string) => (await isSettled) || (await resolver.addressesOf(host)).includes(address);
  const matches = [byName, ...hosts.filter((host) => !host.startsWith('*.')).map(byAddress)];
  return Promise.any(matches.map(async (match) => (await match) || Promise.reject())).then(
    () => undefined,
    ({ errors }: AggregateError) => errors,
  );
}
