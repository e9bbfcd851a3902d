import { createPrivateKey, createPublicKey, type KeyObject, X509Certificate } from 'node:crypto';
import { bytesOf, type PemBlock, pemBlocks, toPem } from '@quorate/go-net';
import { badArguments } from '../ctl-error.ts';

export { tidyPem } from '@quorate/go-net';

/**
 * Detects unusable certificates and keys before connecting. The error messages are those of Go's TLS library, because
 * that is what people search for.
 *
 * @throws {CtlError}
 */
export function checkClientCertificate(cert: Uint8Array, key: Uint8Array): void {
  const certificate = parsed(certificateBlock(pemBlocks(cert)));
  const privateKey = keyOf(pemBlocks(key));
  if (certificate.checkPrivateKey(privateKey)) return;
  const isOtherKind = createPublicKey(privateKey).asymmetricKeyType !== certificate.publicKey.asymmetricKeyType;
  throw badArguments(
    isOtherKind ? 'tls: private key type does not match public key type' : 'tls: private key does not match public key',
    '--cert and --key do not belong together.',
  );
}

/**
 * Does the same for the CA certificates that servers are verified against.
 *
 * @throws {CtlError}
 */
export function checkAuthorities(bytes: Uint8Array, path: string): void {
  const blocks = pemBlocks(bytes);
  if (blocks.length === 0) {
    throw badArguments(`no certificates in ${path}`, 'Give --cacert a file with certificates in PEM.');
  }
  for (const block of blocks) parsed(block);
}

function certificateBlock(blocks: readonly PemBlock[]): PemBlock {
  const block = blocks.find(({ type }) => type === 'CERTIFICATE');
  if (block !== undefined) return block;
  const types = blocks.map(({ type }) => type);
  if (types.length === 0) throw badArguments('tls: failed to find any PEM data in certificate input');
  if (types.length === 1 && isPrivateKey(types[0])) {
    throw badArguments(
      'tls: failed to find certificate PEM data in certificate input, but did find a private key; PEM inputs may have been switched',
      'The files of --cert and --key may be swapped.',
    );
  }
  throw badArguments(
    `tls: failed to find "CERTIFICATE" PEM block in certificate input after skipping PEM blocks of the following types: [${types.join(' ')}]`,
  );
}

function keyOf(blocks: readonly PemBlock[]): KeyObject {
  const block = blocks.find(({ type }) => isPrivateKey(type));
  if (block === undefined) {
    const types = blocks.map(({ type }) => type);
    if (types.length === 0) throw badArguments('tls: failed to find any PEM data in key input');
    if (types.length === 1 && types[0] === 'CERTIFICATE') {
      throw badArguments(
        'tls: found a certificate rather than a key in the PEM for the private key',
        'The files of --key and --cert may be swapped.',
      );
    }
    throw badArguments(
      `tls: failed to find PEM block with type ending in "PRIVATE KEY" in key input after skipping PEM blocks of the following types: [${types.join(' ')}]`,
    );
  }
  try {
    return createPrivateKey(toPem(block.type, bytesOf(block)));
  } catch {
    throw badArguments('tls: failed to parse private key', 'Is it encrypted? Keys with a passphrase cannot be used.');
  }
}

function parsed(block: PemBlock): X509Certificate {
  // Go reads a block as a certificate whatever its label says, and fails on the body if it is a key.
  if (isPrivateKey(block.type)) throw badArguments('x509: malformed tbs certificate', 'This file holds a key.');
  try {
    return new X509Certificate(bytesOf(block));
  } catch {
    throw badArguments('x509: malformed certificate');
  }
}

function isPrivateKey(type: string | undefined): boolean {
  return type === 'PRIVATE KEY' || type?.endsWith(' PRIVATE KEY') === true;
}
