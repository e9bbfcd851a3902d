import { join } from 'node:path';
import { rootCertificates } from 'node:tls';
import { systemFiles } from '@quorate/node-ports/blocking';
import { Authorities } from './authorities.ts';
import { certificateBlocks, readableCertificate } from './read-certificates.ts';

/** The files in which Linux distributions keep their authorities. The first one that exists counts. */
const usualFiles = [
  '/etc/ssl/certs/ca-certificates.crt',
  '/etc/pki/tls/certs/ca-bundle.crt',
  '/etc/ssl/ca-bundle.pem',
  '/etc/pki/tls/cacert.pem',
  '/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem',
  '/etc/ssl/cert.pem',
];

/** Folders with one file for each authority. All of them count, in addition to the file. */
const usualFolders = ['/etc/ssl/certs', '/etc/pki/tls/certs'];

let shared: Authorities | undefined;

/** Returns the authorities that this machine trusts. They are read once, when they are first needed. */
export function machineAuthorities(): Authorities {
  shared ??= readMachineAuthorities(process.env);
  return shared;
}

/**
 * Reads the machine's authorities where Go does: in `SSL_CERT_FILE` and `SSL_CERT_DIR` if they are set, otherwise in
 * the usual places. `NODE_EXTRA_CA_CERTS` and `GRPC_DEFAULT_SSL_ROOTS_FILE_PATH` add more, because Node.js
 * and its gRPC library know them. If the machine has none, those of Node.js count.
 */
export function readMachineAuthorities(env: Readonly<Record<string, string | undefined>>): Authorities {
  const { SSL_CERT_FILE: file = '', SSL_CERT_DIR: folders = '' } = env;
  const found = (file === '' ? usualFiles : [file]).map(textOf).find((text) => text !== undefined) ?? '';
  const inFolders = (folders === '' ? usualFolders : folders.split(':')).flatMap(filesIn).map(textOf);
  // Most certificates are in both places, and parsing them takes longer than comparing them.
  const blocks = new Set([found, ...inFolders].flatMap((text) => certificateBlocks(text ?? '')));
  const own = blocks.size > 0 || file !== '' || folders !== '' ? [...blocks] : rootCertificates;
  const extra = [env.NODE_EXTRA_CA_CERTS, env.GRPC_DEFAULT_SSL_ROOTS_FILE_PATH].map((path) => textOf(path ?? ''));
  const more = extra.flatMap((text) => certificateBlocks(text ?? ''));
  return new Authorities([...new Set([...own, ...more])].flatMap(readableCertificate));
}

function textOf(path: string): string | undefined {
  try {
    return systemFiles.readFileSync(path, 'latin1');
  } catch {
    return undefined;
  }
}

/** Leaves out links within the folder: OpenSSL needs them, and they lead to files that are listed anyway. */
function filesIn(folder: string): string[] {
  try {
    return systemFiles
      .readdirSync(folder, { withFileTypes: true })
      .map((entry) => ({ path: join(folder, entry.name), isLink: entry.isSymbolicLink() }))
      .filter(({ path, isLink }) => !isLink || systemFiles.readlinkSync(path).includes('/'))
      .map(({ path }) => path);
  } catch {
    return [];
  }
}
