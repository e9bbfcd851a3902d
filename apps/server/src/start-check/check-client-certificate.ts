import { X509Certificate } from 'node:crypto';
import { checkServerName } from '@quorate/certificates';
import type { EtcdUrl } from '../config/etcd-url.ts';

/**
 * Throws if clients that connect anew would refuse the certificate of the client port, whatever authority they trust.
 * They may call the member by other names than it advertises, so a name counts only if the `earlier` certificate had it.
 */
export function requireAcceptableToClients(
  certificate: X509Certificate,
  earlier: string | undefined,
  advertised: readonly EtcdUrl[],
): void {
  const { validFromDate: from, validToDate: to } = certificate;
  if (Date.now() > to.getTime()) throw new Error(`it has expired at ${to.toISOString()}`);
  if (Date.now() < from.getTime()) throw new Error(`it is not valid before ${from.toISOString()}`);
  const problemsOf = (of: X509Certificate) =>
    advertised.flatMap(({ scheme, host }) => (scheme === 'https' ? [checkServerName(host, of.toLegacyObject())] : []));
  const problems = problemsOf(certificate);
  if (earlier === undefined || problems.includes(undefined)) return;
  if (problemsOf(new X509Certificate(earlier)).includes(undefined)) throw problems[0];
}
