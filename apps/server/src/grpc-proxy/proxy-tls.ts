import { X509Certificate } from 'node:crypto';
import { join } from 'node:path';
import type { Logger } from '@quorate/ports';
import { skippedSuitesWarning } from '../config/cipher-suites.ts';
import { ConfigError } from '../config/config-error.ts';
import { parseEtcdUrl } from '../config/etcd-url.ts';
import { requireProtection } from '../config/require-protection.ts';
import type { TlsVersion } from '../config/server-config.ts';
import { ClientTls } from '../tls/client-tls.ts';
import { selfSignedFiles } from '../tls/self-signed.ts';
import { ServerTls } from '../tls/server-tls.ts';
import type { ProxyValues } from './proxy-flags.ts';

const newest: TlsVersion = 'TLS1.3';

/** TLS for connections to the members; undefined if no flag asks for it. */
export function memberTls(values: ProxyValues, log: Logger): ClientTls | undefined {
  const { cert, key, cacert } = values;
  const trustAnyServer = values['insecure-skip-tls-verify'];
  if (cert === '' && key === '' && cacert === '' && !trustAnyServer) return undefined;
  const sources = {
    certFile: cert,
    keyFile: key,
    trustedCaFile: cacert,
    crlFile: '',
    cipherSuites: [],
    minVersion: 'TLS1.2' as const,
    maxVersion: newest,
  };
  const tls = new ClientTls({ sources, trustAnyServer }, log);
  if (cert !== '') refuseCommonName(tls, cert);
  return tls;
}

/**
 * Refuses a certificate with a common name, because a member would treat all clients without a token as the user of
 * that name.
 */
function refuseCommonName(tls: ClientTls, file: string): void {
  const name = /^CN=(.+)$/m.exec(new X509Certificate(String(tls.options().cert)).subject ?? '')?.[1];
  if (name === undefined) return;
  throw new ConfigError('invalid', `cert has non empty Common Name (${name}): ${file}`);
}

/**
 * TLS for connections from clients; undefined if no flag asks for it. Throws if the flags ask for protection that they
 * would not get.
 */
export function clientTls(values: ProxyValues, host: string, log: Logger): ServerTls | undefined {
  const limits = limitsOf(values);
  const given = { certFile: values['cert-file'], keyFile: values['key-file'] };
  const isGiven = given.certFile !== '' || given.keyFile !== '';
  const hasCertificate = isGiven || values['auto-tls'];
  const checks = { trustedCaFile: values['trusted-ca-file'], crlFile: values['client-crl-file'] };
  const names = { allowedCommonNames: [], allowedHostnames: [] };
  // The address has no scheme, so it is these flags that ask for TLS.
  const isAsked = checks.trustedCaFile !== '' || checks.crlFile !== '';
  const urls = [...(isAsked ? [parseEtcdUrl(`https://${values['listen-addr']}`)] : []), ...values['metrics-addr']];
  requireProtection(urls, { ...checks, ...names, clientCertAuth: false }, hasCertificate, '');
  if (!hasCertificate) return undefined;
  const folder = join(values['data-dir'], 'fixtures', 'proxy');
  const files = isGiven ? given : selfSignedFiles(folder, [host], values['self-signed-cert-validity']);
  const skipped = skippedSuitesWarning(limits.cipherSuites);
  if (skipped !== undefined) log.warn(skipped);
  return new ServerTls(
    {
      sources: { ...files, ...checks, ...limits },
      policy: { ...names, skipSanVerification: true },
      clientCertAuth: false,
      alpnProtocols: ['h2', 'http/1.1'],
    },
    log,
  );
}

function limitsOf(values: ProxyValues) {
  const minVersion = versionOf('tls-min-version', values['tls-min-version'], 'TLS1.2');
  const maxVersion = versionOf('tls-max-version', values['tls-max-version'], newest);
  const cipherSuites = values['listen-cipher-suites'];
  if (minVersion > maxVersion) {
    throw new ConfigError('invalid', `min version (${minVersion}) is greater than max version (${maxVersion})`);
  }
  return { minVersion, maxVersion, cipherSuites };
}

function versionOf(flag: string, text: string, byDefault: TlsVersion): TlsVersion {
  if (text === '') return byDefault;
  if (text === 'TLS1.2' || text === 'TLS1.3') return text;
  throw new ConfigError(
    'invalid',
    `${flag} is invalid: unexpected TLS version "${text}" (must be one of: TLS1.2, TLS1.3)`,
  );
}
