import { toPem } from './der/create-certificate.ts';

/** One block of a PEM file. */
export interface PemBlock {
  /** Such as `CERTIFICATE`. */
  readonly type: string;
  /** What is between its first and its last line. */
  readonly body: string;
}

/** Finds the complete blocks of a PEM file, without decoding them. Text between them is a comment. */
export function pemBlocks(pem: Uint8Array | string): PemBlock[] {
  const text = typeof pem === 'string' ? pem : Buffer.from(pem).toString('latin1');
  const [, ...parts] = text.split('-----BEGIN ');
  return parts.flatMap((part) => {
    const [start, type] = /^([A-Z0-9 ]+)-----/.exec(part) ?? [];
    const end = part.indexOf(`-----END ${type}-----`);
    return start === undefined || type === undefined || end < 0 ? [] : { type, body: part.slice(start.length, end) };
  });
}

/** Decodes a block as Go does: blank lines, spaces and headers do not matter. */
export function bytesOf({ body }: PemBlock): Buffer {
  const lines = body.split('\n').filter((line) => !line.includes(':'));
  return Buffer.from(lines.join('').replace(/\s+/g, ''), 'base64');
}

/**
 * Rewrites a PEM file for OpenSSL, which refuses some that Go reads, such as those with a blank line in a block. Leaves
 * it as it is if it has no block, or a key whose headers say how it is encrypted.
 */
export function tidyPem(pem: Uint8Array | string): Buffer {
  const blocks = pemBlocks(pem);
  if (blocks.length === 0 || blocks.some(({ body }) => body.includes('Proc-Type:'))) return Buffer.from(pem);
  return Buffer.from(blocks.map((block) => toPem(block.type, bytesOf(block))).join(''));
}

/** Says what is wrong with a PEM file if it is one of the usual mistakes, for which OpenSSL has only a code. */
export function pemFileProblem(path: string, contents: Buffer): string | undefined {
  const text = contents.toString('latin1');
  if (text.trim() === '') return `${path} is empty`;
  if (/BEGIN OPENSSH PRIVATE KEY|BEGIN SSH2 PUBLIC KEY|^(ssh|ecdsa)-\S+ AAAA/.test(text)) {
    return `${path} is in OpenSSH's format; convert a private key with "ssh-keygen -p -m PKCS8 -f FILE", or make one with "openssl genpkey"`;
  }
  if (/BEGIN ENCRYPTED PRIVATE KEY|Proc-Type: *4,ENCRYPTED/.test(text)) {
    return `${path} is encrypted; remove the passphrase with "openssl pkey"`;
  }
  return text.includes('-----BEGIN ') ? undefined : `${path} is not in PEM format`;
}
