import { type EtcdUrl, isSecure } from './etcd-url.ts';
import type { TransportSecurity } from './server-config.ts';
import { TlsSetupError } from './tls-setup-error.ts';

/** The settings that decide who may connect to a listener. */
export type Admission = Pick<
  TransportSecurity,
  'clientCertAuth' | 'trustedCaFile' | 'crlFile' | 'allowedCommonNames' | 'allowedHostnames'
>;

/** What the names of a side's flags begin with. */
export type FlagPrefix = '' | 'peer-';

/** Whether a listener with TLS asks for certificates. */
export function requiresCertificates(tls: Admission): boolean {
  return tls.clientCertAuth || tls.trustedCaFile !== '';
}

/** The flags that are set to keep somebody out. */
export function admissionFlags(tls: Admission, prefix: FlagPrefix): string[] {
  const side = prefix || 'client-';
  const flags = {
    [`--${prefix}client-cert-auth`]: tls.clientCertAuth,
    [`--${prefix}trusted-ca-file`]: tls.trustedCaFile !== '',
    [`--${side}crl-file`]: tls.crlFile !== '',
    [`--${side}cert-allowed-cn`]: tls.allowedCommonNames.length > 0,
    [`--${side}cert-allowed-hostname`]: tls.allowedHostnames.length > 0,
  };
  return Object.keys(flags).filter((name) => flags[name]);
}

/**
 * Throws a `TlsSetupError` if a URL with TLS would protect less than the flags ask for: because the listener has no
 * certificate, or because it would never ask for the certificates that it is told to check. A URL that says `http` asks
 * for plain text, and gets it.
 */
export function requireProtection(
  urls: readonly EtcdUrl[],
  tls: Admission,
  hasCertificate: boolean,
  prefix: FlagPrefix,
): void {
  const secure = urls.find(isSecure);
  if (secure === undefined) return;
  const where = secure.scheme === 'https' ? `${secure.host}:${secure.port}` : secure.text;
  if (!hasCertificate) {
    throw new TlsSetupError(
      'files',
      `cannot listen on TLS for ${where}: KeyFile and CertFile are not presented; set --${prefix}cert-file and --${prefix}key-file, or --${prefix}auto-tls`,
    );
  }
  const flags = admissionFlags(tls, prefix);
  if (flags.length === 0 || requiresCertificates(tls)) return;
  throw new TlsSetupError(
    'files',
    `${flags.join(' and ')} would keep nobody out of ${where}, because no certificate is required there; set --${prefix}trusted-ca-file, or remove ${flags.length > 1 ? 'them' : 'it'}`,
  );
}
