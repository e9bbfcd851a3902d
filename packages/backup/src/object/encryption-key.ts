import { createCipheriv, createDecipheriv, hkdfSync } from 'node:crypto';
import { decodeText } from '@quorate/go-text/decode';
import { BackupError } from '../backup-error.ts';

const keyBytes = 32;
const tagBytes = 16;

/** Encrypts the blocks of objects with AES-256-GCM. Each object has its own key, derived from the user's. */
export class EncryptionKey {
  readonly #secret: Uint8Array;

  private constructor(secret: Uint8Array) {
    this.#secret = secret;
  }

  /** Reads a key file: 32 bytes, raw, in hexadecimal or in base64. `openssl rand -base64 32` makes one. */
  static parse(content: Uint8Array): EncryptionKey {
    if (content.length === keyBytes) return new EncryptionKey(Uint8Array.from(content));
    const text = decodeText(content).trim();
    const secret = /^[\da-f]{64}$/i.test(text) ? Buffer.from(text, 'hex') : Buffer.from(text, 'base64');
    if (secret.length === keyBytes && /^[\w+/=-]+$/.test(text)) return new EncryptionKey(secret);
    throw new BackupError(
      'key',
      'the file with the key must have 32 random bytes, as `openssl rand -base64 32` writes them',
    );
  }

  /** The key for one object. `salt` is random and stored with the object. */
  forPiece(salt: Uint8Array): ObjectKey {
    return new ObjectKey(Buffer.from(hkdfSync('sha256', this.#secret, salt, 'quorate backup piece', keyBytes)));
  }
}

/** Encrypts and decrypts the blocks of one object. The block's number and the context are authenticated too. */
export class ObjectKey {
  readonly #key: Uint8Array;

  constructor(key: Uint8Array) {
    this.#key = key;
  }

  encrypt(block: Uint8Array, number: number, context: Uint8Array): Uint8Array {
    const cipher = createCipheriv('aes-256-gcm', this.#key, nonceOf(number)).setAAD(context);
    return Buffer.concat([cipher.update(block), cipher.final(), cipher.getAuthTag()]);
  }

  /** @throws BackupError `key` if the key is another one or the block was changed */
  decrypt(block: Uint8Array, number: number, context: Uint8Array): Uint8Array {
    const decipher = createDecipheriv('aes-256-gcm', this.#key, nonceOf(number)).setAAD(context);
    decipher.setAuthTag(block.subarray(-tagBytes));
    try {
      return Buffer.concat([decipher.update(block.subarray(0, -tagBytes)), decipher.final()]);
    } catch (cause) {
      throw new BackupError('key', 'the backup was encrypted with another key, or changed afterwards', { cause });
    }
  }
}

function nonceOf(number: number): Uint8Array {
  const nonce = new Uint8Array(12);
  new DataView(nonce.buffer).setUint32(8, number);
  return nonce;
}
