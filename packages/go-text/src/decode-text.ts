// An entry of its own, because the library takes 20 ms to load where no bundler has trimmed it.
import { getBOMEncoding } from '@exodus/bytes/encoding-lite.js';

/**
 * Decodes a file that people edit: UTF-8, or what its byte order mark names. The mark is not part of the text.
 *
 * @param isStrict throw an `Error` instead of replacing what is invalid
 */
export function decodeText(bytes: Uint8Array, isStrict = false): string {
  const encoding = getBOMEncoding(bytes) ?? 'utf-8';
  try {
    return new TextDecoder(encoding, { fatal: isStrict }).decode(bytes);
  } catch {
    throw new Error(`this is not valid ${encoding.toUpperCase()}: save the file as UTF-8`);
  }
}
