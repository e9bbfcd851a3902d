import { X509Certificate } from 'node:crypto';
import type { SecureContextOptions } from 'node:tls';
import {
  type Authorities,
  authoritiesIn,
  checkKeyPair,
  type Expiry,
  expiriesIn,
  pemFileProblem,
  type RevokedSerials,
  readRevocationLists,
  usableAuthoritiesIn,
  withChosenOptions,
} from '@quorate/go-net';
import { tlsFiles } from '@quorate/node-ports/blocking';
import { opensslCiphers } from '../config/cipher-suites.ts';
import type { ReadFile } from '../config/read-config.ts';
import type { TlsVersion } from '../config/server-config.ts';
import { TlsSetupError } from '../config/tls-setup-error.ts';
import type { KeyPairFiles } from './self-signed.ts';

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
  /** Our own certificate, if there is one. */
  readonly own: X509Certificate | undefined;
  /** Those that the operator must renew, as `server` and `ca`. */
  readonly certificates: readonly UsedCertificate[];
  /** What it is made of. Each part is replaced by itself, and is undefined if its files are not given. */
  readonly parts: {
    readonly pair: Record<'cert' | 'key', Buffer> | undefined;
    readonly ca: { readonly file: Buffer; readonly authorities: Authorities } | undefined;
    readonly revoked: RevokedSerials | undefined;
  };
}

const versions = { 'TLS1.2': 'TLSv1.2', 'TLS1.3': 'TLSv1.3' } as const;

/**
 * Reads and checks the files. Throws a `TlsSetupError` that names the file. If there is `earlier` material, a part that
 * is unusable is taken from that instead, and the error is added to `problems`.
 */
export function loadTlsMaterial(
  sources: TlsSources,
  earlier?: TlsMaterial,
  problems: unknown[] = [],
  readFile: ReadFile = tlsFiles.readFileSync,
): TlsMaterial {
  const contentsOf = (path: string) => readOrExplain(path, readFile);
  const { certFile, keyFile, trustedCaFile, crlFile } = sources;
  const limits = {
    minVersion: versions[sources.minVersion],
    maxVersion: versions[sources.maxVersion],
    ciphers: opensslCiphers(sources.cipherSuites),
  };
  const part = <Part>(paths: string, read: () => Part, old: Part | undefined): Part | undefined => {
    try {
      return paths === '' ? undefined : read();
    } catch (error) {
      if (earlier === undefined) throw error;
      problems.push(error);
      return old;
    }
  };
  const pair = part(certFile + keyFile, () => readPair(sources, limits, contentsOf), earlier?.parts.pair);
  const ca = part(trustedCaFile, () => readAuthorities(trustedCaFile, contentsOf), earlier?.parts.ca);
  const revoked = part(crlFile, () => readRevoked(crlFile, contentsOf), earlier?.parts.revoked);
  const context = withChosenOptions({ ...limits, ...pair, ca: ca?.authorities.pem ?? [] });
  return {
    context,
    authorities: () => ca?.authorities ?? authoritiesIn(undefined),
    revoked: revoked ?? new Set(),
    own: context.cert && new X509Certificate(context.cert),
    certificates: [
      ...usedIn(sources.renew === undefined ? pair?.cert : undefined, 'server', certFile),
      ...usedIn(ca?.file, 'ca', trustedCaFile),
    ],
    parts: { pair, ca, revoked },
  };
}

function usedIn(pem: Buffer | undefined, use: UsedCertificate['use'], source: string): UsedCertificate[] {
  return pem === undefined ? [] : expiriesIn(pem).map((expiry) => ({ ...expiry, use, source }));
}

function readPair(
  { certFile, keyFile }: TlsSources,
  limits: SecureContextOptions,
  read: ReadFile,
): TlsMaterial['parts']['pair'] {
  if (certFile === '' || keyFile === '') {
    throw new TlsSetupError('files', `KeyFile and CertFile must both be present[key: ${keyFile}, cert: ${certFile}]`);
  }
  const pair = { cert: read(certFile), key: read(keyFile) };
  const mistake = () => pemFileProblem(certFile, pair.cert) ?? pemFileProblem(keyFile, pair.key);
  explained(`cannot use ${certFile}, ${keyFile}`, () => checkKeyPair({ ...limits, ...pair }), mistake);
  return pair;
}

function readAuthorities(path: string, read: ReadFile): TlsMaterial['parts']['ca'] {
  const file = read(path);
  const authorities = explained(`cannot use ${path}`, () => usableAuthoritiesIn(file));
  if (authorities.size === 0) throw new TlsSetupError('files', `there are no certificates in ${path}`);
  return { file, authorities };
}

function readRevoked(path: string, read: ReadFile): RevokedSerials {
  const file = read(path);
  return explained(`${path} is not a certificate revocation list`, () => readRevocationLists(file));
}

function explained<Result>(what: string, work: () => Result, reason?: () => string | undefined): Result {
  try {
    return work();
  } catch (cause) {
    throw new TlsSetupError('files', `${what}: ${reason?.() ?? (cause as Error).message}`, { cause });
  }
}

function readOrExplain(path: string, read: ReadFile): Buffer {
  try {
    return read(path);
  } catch (error) {
    const missing = error instanceof Error && 'code' in error && error.code === 'ENOENT';
    throw new TlsSetupError('files', `open ${path}: ${missing ? 'no such file or directory' : String(error)}`, {
      cause: error,
    });
  }
}
