import { X509Certificate } from 'node:crypto';
import { checkServerName, verifyChain } from '@quorate/go-net';
import { readUrl } from '@quorate/go-text';
import type { EtcdUrl } from '../config/etcd-url.ts';
import type { TlsMaterial } from '../tls/tls-material.ts';

/** Throws if a member with the same authorities would refuse this certificate at all of these URLs. */
export function requireAcceptable(material: TlsMaterial, urls: readonly string[], serverName?: string): void {
  const hosts = urls.map((url) => readUrl(url)).map((url) => typeof url !== 'string' && url.isSecure && url.host);
  const pems = material.parts.pair?.cert.toString().match(/-----BEGIN CERTIFICATE-----.*?-----END CERTIFICATE-----/gs);
  if (!material.own || !pems || !hosts.every((host) => host !== false)) return;
  const chain = pems.map((pem) => new X509Certificate(pem));
  verifyChain(chain, material.authorities(), 'server');
  const own = material.own.toLegacyObject();
  const problems = hosts.map((host) => checkServerName(serverName ?? (host || 'localhost'), own));
  if (problems.length > 0 && !problems.includes(undefined)) throw problems[0];
}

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
