import { constants, createHash, createPrivateKey, X509Certificate } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { createSecureContext, type SecureContextOptions } from 'node:tls';
import { type Authorities, authoritiesIn } from '@quorate/certificates';
import { type Expiry, expiriesIn } from '@quorate/certificates/internal';
import type { TlsVersion } from '../config/server-config.ts';
import { opensslCiphers } from './cipher-suites.ts';
import { pemFileProblem } from './pem-file-problem.ts';
import { parseRevocationList, type RevokedSerials } from './revocation-list.ts';
import type { KeyPairFiles } from './self-signed.ts';
import { TlsSetupError } from './tls-error.ts';

/** The files and limits for TLS. Empty paths mean "not given". */
export interface TlsSources extends KeyPairFiles {
  readonly trustedCaFile: string;
  readonly crlFile: string;
  readonly cipherSuites: readonly string[];
  readonly minVersion: TlsVersion;
  readonly maxVersion: TlsVersion;
}

/** A certificate that a process depends on. */
export interface UsedCertificate extends Expiry {
  /** `server` and `peer` are its own, with their chains. `client` is one that a client has presented. */
  readonly use: 'server' | 'peer' | 'ca' | 'peer-ca' | 'client';
  /** The file that it was read from, or the address of the client. */
  readonly source: string;
}

/** The contents of the files at one time. */
export interface TlsMaterial {
  readonly context: SecureContextOptions;
  /** Who may vouch for the other side: the given CA, or else the authorities that this machine trusts. */
  readonly authorities: () => Authorities;
  readonly revoked: RevokedSerials;
  /** From when the certificate is valid; undefined without one. */
  readonly validFrom: Date | undefined;
  /** When the certificate expires; undefined without one. */
  readonly validTo: Date | undefined;
  /** Those that the operator must renew, as `server` and `ca`. */
  readonly certificates: readonly UsedCertificate[];
  /** Changes whenever one of the files changes. */
  readonly fingerprint: string;
}

const versions = { 'TLS1.2': 'TLSv1.2', 'TLS1.3': 'TLSv1.3' } as const;

/** Reads and checks the files. Throws a `TlsSetupError` that names the file. */
export function loadTlsMaterial(sources: TlsSources): TlsMaterial {
  const fingerprint = createHash('sha256');
  const read = (path: string): Buffer | undefined => {
    if (path === '') return undefined;
    const bytes = readOrExplain(path);
    fingerprint.update(path).update(bytes);
    return bytes;
  };
  const cert = read(sources.certFile);
  const key = read(sources.keyFile);
  if ((cert === undefined) !== (key === undefined)) {
    throw new TlsSetupError(
      'files',
      `KeyFile and CertFile must both be present[key: ${sources.keyFile}, cert: ${sources.certFile}]`,
    );
  }
  const ca = read(sources.trustedCaFile);
  const crl = read(sources.crlFile);
  const given = ca && authoritiesOf(ca, sources.trustedCaFile);
  const context: SecureContextOptions = {
    minVersion: versions[sources.minVersion],
    maxVersion: versions[sources.maxVersion],
    ...(cert !== undefined && key !== undefined && { cert, key }),
    // Only what could be read: OpenSSL refuses the file for a blank line.
    ...(given !== undefined && { ca: given.pem }),
    ciphers: opensslCiphers(sources.cipherSuites),
    honorCipherOrder: sources.cipherSuites.length > 0,
    secureOptions: constants.SSL_OP_NO_RENEGOTIATION,
  };
  checkContext(context, sources, { cert, key });
  const revoked = crl === undefined ? new Set<string>() : parseRevocationList(crl, sources.crlFile);
  return {
    context,
    authorities: () => given ?? authoritiesIn(undefined),
    revoked,
    validFrom: cert && new Date(new X509Certificate(cert).validFrom),
    validTo: cert && new Date(new X509Certificate(cert).validTo),
    certificates: [
      ...usedIn(sources.renew === undefined ? cert : undefined, 'server', sources.certFile),
      ...usedIn(ca, 'ca', sources.trustedCaFile),
    ],
    fingerprint: fingerprint.digest('hex'),
  };
}

function usedIn(pem: Buffer | undefined, use: UsedCertificate['use'], source: string): UsedCertificate[] {
  return pem === undefined ? [] : expiriesIn(pem).map((expiry) => ({ ...expiry, use, source }));
}

function authoritiesOf(ca: Buffer, path: string): Authorities {
  try {
    const authorities = authoritiesIn(ca);
    if (authorities.size > 0) return authorities;
  } catch (error) {
    throw new TlsSetupError('files', `cannot use ${path}: ${String(error)}`, { cause: error });
  }
  throw new TlsSetupError('files', `there are no certificates in ${path}`);
}

function readOrExplain(path: string): Buffer {
  try {
    return readFileSync(path);
  } catch (error) {
    const missing = error instanceof Error && 'code' in error && error.code === 'ENOENT';
    throw new TlsSetupError('files', `open ${path}: ${missing ? 'no such file or directory' : String(error)}`, {
      cause: error,
    });
  }
}

/** Detects a key that does not match its certificate when the files are read, and not only at the first handshake. */
function checkContext(
  context: SecureContextOptions,
  sources: TlsSources,
  { cert, key }: Record<'cert' | 'key', Buffer | undefined>,
): void {
  try {
    createSecureContext(context);
    // OpenSSL compares only keys of the same type.
    const isPair = !cert || !key || new X509Certificate(String(cert)).checkPrivateKey(createPrivateKey(String(key)));
    if (!isPair) throw new Error('tls: private key does not match public key');
  } catch (error) {
    const mistake = cert && key && (pemFileProblem(sources.certFile, cert) ?? pemFileProblem(sources.keyFile, key));
    const reason = mistake ?? (error instanceof Error ? error.message : String(error));
    const files = [sources.certFile, sources.keyFile, sources.trustedCaFile].filter((path) => path !== '').join(', ');
    throw new TlsSetupError('files', `cannot use ${files}: ${reason}`, { cause: error });
  }
}
