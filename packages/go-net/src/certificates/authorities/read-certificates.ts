import { X509Certificate } from 'node:crypto';
import { bytesOf, pemBlocks } from '../pem.ts';

/** Returns the certificates of a PEM file in base64, without parsing them. */
export function certificateBlocks(pem: Uint8Array | string): string[] {
  const blocks = pemBlocks(pem).filter(({ type }) => /^(TRUSTED |X509 )?CERTIFICATE$/.test(type));
  return blocks.map((block) => bytesOf(block).toString('base64'));
}

/** Reads the certificates of a PEM file. As in Go, unreadable ones are left out. Throws Node's error if all are. */
export function readCertificates(pem: Uint8Array | string): X509Certificate[] {
  const blocks = certificateBlocks(pem);
  const readable = blocks.flatMap(readableCertificate);
  return readable.length > 0 ? readable : blocks.map(parsed);
}

/** The certificate in a block, or nothing if it is malformed. */
export function readableCertificate(block: string): X509Certificate[] {
  try {
    return [parsed(block)];
  } catch {
    return [];
  }
}

function parsed(block: string): X509Certificate {
  return new X509Certificate(Buffer.from(block, 'base64'));
}
