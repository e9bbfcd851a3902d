import { isUint8Array } from 'node:util/types';
import { describeValue, invalidArgument } from '../errors/local-errors.ts';

/** A key or a value. A string is encoded as UTF-8. */
export type BytesLike = string | Uint8Array;

/** Despite its name, the option keeps a leading byte order mark, which is part of what was stored. */
const decoder = new TextDecoder('utf-8', { ignoreBOM: true });

/**
 * Converts a key or value to bytes. An array is used as it is, without copying.
 *
 * @param what name of the argument for the error message. Anything but a string is ignored, so that `keys.map(toBytes)`
 *   works.
 * @throws {EtcdError} `invalid-argument` for anything other than a string or a Uint8Array, because a number or an
 *   object would silently be stored as an empty value
 */
export function toBytes(data: BytesLike, what?: unknown): Uint8Array {
  if (typeof data !== 'string') {
    // `instanceof` does not recognise arrays from another realm, e.g. a test runner's sandbox.
    if (isUint8Array(data)) return data;
    const advice = what === 'a key' ? '' : '; putJson and getJson store anything that JSON can hold';
    const name = typeof what === 'string' ? what : 'a key or value';
    throw invalidArgument(`${name} must be a string or a Uint8Array, got ${describeValue(data)}${advice}`);
  }
  // Node.js allocates small Buffers from a shared pool. A TextEncoder takes half a kilobyte for even the shortest key.
  const { buffer, byteOffset, byteLength } = Buffer.from(data);
  return new Uint8Array(buffer, byteOffset, byteLength);
}

/** Decodes bytes as UTF-8; invalid sequences become U+FFFD. */
export function text(bytes: Uint8Array): string {
  return decoder.decode(bytes);
}

/**
 * A key as a string, for use in maps. Each byte becomes one character, so that ids are unique and sort like the keys.
 */
export function keyId(key: Uint8Array): string {
  return Buffer.from(key.buffer, key.byteOffset, key.byteLength).toString('latin1');
}
