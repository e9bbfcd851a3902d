import { X509Certificate } from 'node:crypto';
import { checkServerName } from '@quorate/certificates';
import type { EtcdUrl } from '../config/etcd-url.ts';

/**
 * Throws if clients that connect anew would refuse the certificate of the client port, whatever authority they trust.
 * They may call the member by other names than it advertises, so a name counts only if the `earlier` certificate
 * had it.
 */
export function requireAcceptableToClients(
  certificate: X509Certificate,
  earlier: string | undefined,
  advertised: readonly EtcdUrl[],
): void {
  const { validFromDate: from, validToDate: to } = certificate;
  if (Date.now() > to.getTime()) throw new Error(`it has expired at ${to.toISOString()}`);
  if (Date.now() < from.getTime()) throw new Error(`it is not valid before ${from.toISOString()}`);
  if (earlier === undefined) return;
  const [now, before] = [certificate.toLegacyObject(), new X509Certificate(earlier).toLegacyObject()];
  for (const { scheme, host } of advertised) {
    const problem = scheme === 'https' && checkServerName(host, now);
    if (problem && checkServerName(host, before) === undefined) throw problem;
  }
}
