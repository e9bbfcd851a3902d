import { createPrivateKey, X509Certificate } from 'node:crypto';
import { dirname, join, resolve } from 'node:path';
import { createCertificate } from '@quorate/go-net';
import { ownCertificateFiles } from '@quorate/node-ports/blocking';

/** A certificate that becomes valid within so many milliseconds is kept: clocks are often corrected by a little. */
const aheadMsMax = 60_000;

/** A clock that shows an earlier year has not been set yet. It is no reason to replace what clients trust. */
const yearMin = 2026;

/** The files of a certificate and its key. */
export interface KeyPairFiles {
  readonly certFile: string;
  readonly keyFile: string;
  /** Replaces them if they are not valid. Undefined for files that the operator maintains. */
  readonly renew?: (() => void) | undefined;
}

/**
 * Returns the certificate that a member creates for itself (`--auto-tls`, `--peer-auto-tls`), stored as `cert.pem` and
 * `key.pem` in `folder`. An existing one is reused, so that clients that trust it can still connect, as long as it
 * is valid. Throws the system's error.
 */
export function selfSignedFiles(
  folder: string,
  hosts: readonly string[],
  validityYears: number,
  now: Date = new Date(),
): KeyPairFiles & { readonly isNew: boolean } {
  const renew = () => void selfSignedFiles(folder, hosts, validityYears);
  const files = { certFile: join(folder, 'cert.pem'), keyFile: join(folder, 'key.pem'), renew };
  if (isUsable(files, now)) return { ...files, isNew: false };
  const notAfter = new Date(now);
  notAfter.setUTCFullYear(notAfter.getUTCFullYear() + validityYears);
  const pair = createCertificate({
    organization: 'etcd',
    hosts: [...new Set(hosts.filter((host) => host !== '').map((host) => host.replace(/%.*/, '')))],
    notBefore: now,
    notAfter,
  });
  const created = ownCertificateFiles.mkdirSync(resolve(folder), { recursive: true, mode: 0o700 });
  replaceFile(files.keyFile, pair.key, 0o600);
  replaceFile(files.certFile, pair.certificate, 0o644);
  syncFolders(resolve(folder), created === undefined ? resolve(folder) : dirname(created));
  return { ...files, isNew: true };
}

/** Whether a certificate of our own has expired, or was made while the clock was ahead. */
export function needsRenewal(validFrom: Date, validTo: Date, now: Date): boolean {
  return now > validTo || (validFrom.getTime() - now.getTime() > aheadMsMax && now.getUTCFullYear() >= yearMin);
}

/** A crash may have left files empty, or replaced only one of them. Throws if they cannot be read. */
function isUsable({ certFile, keyFile }: KeyPairFiles, now: Date): boolean {
  if (!ownCertificateFiles.existsSync(certFile) || !ownCertificateFiles.existsSync(keyFile)) return false;
  const [pem, key] = [ownCertificateFiles.readFileSync(certFile), ownCertificateFiles.readFileSync(keyFile)];
  try {
    const certificate = new X509Certificate(pem);
    const isValid = !needsRenewal(new Date(certificate.validFrom), new Date(certificate.validTo), now);
    return isValid && certificate.checkPrivateKey(createPrivateKey(key));
  } catch {
    return false;
  }
}

function replaceFile(path: string, text: string, mode: number): void {
  ownCertificateFiles.writeFileSync(`${path}.tmp`, text, { mode, flush: true });
  ownCertificateFiles.renameSync(`${path}.tmp`, path);
}

/** Syncs a folder and its parents up to `last`. Not every system can, and lost files are only made again. */
function syncFolders(folder: string, last: string): void {
  let descriptor: number | undefined;
  try {
    descriptor = ownCertificateFiles.openSync(folder, 'r');
    ownCertificateFiles.fsyncSync(descriptor);
  } catch {
    return;
  } finally {
    if (descriptor !== undefined) ownCertificateFiles.closeSync(descriptor);
  }
  if (folder !== last && dirname(folder) !== folder) syncFolders(dirname(folder), last);
}
