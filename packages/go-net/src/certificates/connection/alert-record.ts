import { type CipherGCMTypes, createCipheriv, createHmac } from 'node:crypto';

/** Key length in bytes, and the hash of the key schedule, for each cipher suite of TLS 1.3. */
const suites: Readonly<Record<string, { cipher: string; keyBytes: number; hash: string }>> = {
  TLS_AES_128_GCM_SHA256: { cipher: 'aes-128-gcm', keyBytes: 16, hash: 'sha256' },
  TLS_AES_256_GCM_SHA384: { cipher: 'aes-256-gcm', keyBytes: 32, hash: 'sha384' },
  TLS_CHACHA20_POLY1305_SHA256: { cipher: 'chacha20-poly1305', keyBytes: 32, hash: 'sha256' },
};

const nonceBytes = 12;
const authTagLength = 16;

/**
 * Encrypts a fatal alert for TLS 1.3 (RFC 8446, section 5.2). Returns undefined for an unknown cipher suite.
 *
 * @param secret the sender's traffic secret
 * @param sequence number of records that the sender has encrypted with it
 * @param description number of the alert
 */
export function alertRecord(
  secret: Uint8Array,
  suiteName: string,
  sequence: number,
  description: number,
): Buffer | undefined {
  const suite = suites[suiteName];
  if (suite === undefined) return undefined;
  const key = expandLabel(suite.hash, secret, 'key', suite.keyBytes);
  const nonce = expandLabel(suite.hash, secret, 'iv', nonceBytes);
  nonce.writeUInt32BE((nonce.readUInt32BE(nonceBytes - 4) ^ sequence) >>> 0, nonceBytes - 4);
  const [fatal, alertType, applicationData] = [2, 21, 23];
  const content = Buffer.from([fatal, description, alertType]);
  const header = Buffer.from([applicationData, 3, 3, 0, content.length + authTagLength]);
  const cipher = createCipheriv(suite.cipher as CipherGCMTypes, key, nonce, { authTagLength });
  cipher.setAAD(header);
  return Buffer.concat([header, cipher.update(content), cipher.final(), cipher.getAuthTag()]);
}

/** HKDF-Expand-Label (RFC 8446, section 7.1) for results that are no longer than the hash. */
function expandLabel(hash: string, secret: Uint8Array, label: string, bytes: number): Buffer {
  const name = Buffer.from(`tls13 ${label}`);
  const info = Buffer.concat([Buffer.from([0, bytes, name.length]), name, Buffer.from([0, 1])]);
  return createHmac(hash, secret).update(info).digest().subarray(0, bytes);
}
