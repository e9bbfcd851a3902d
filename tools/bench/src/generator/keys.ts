import { defaultValueBytes } from './generator-task.ts';

/** The default size of a key. All keys have the same length, so that requests differ only in their digits. */
const defaultKeyBytes = 20;

const prefix = 'bench/';
const zero = 0x30;

/** The key with the given number. */
export function keyOf(index: number, keyBytes = defaultKeyBytes): Uint8Array {
  return Buffer.from(prefix + String(index).padStart(keyBytes - prefix.length, '0'), 'latin1');
}

/** Overwrites the key at `offset` with another one of the same length. */
export function overwriteKey(bytes: Uint8Array, offset: number, index: number, keyBytes = defaultKeyBytes): void {
  const start = offset + prefix.length;
  let at = offset + keyBytes;
  for (let rest = index; rest > 0 && at > start; rest = Math.floor(rest / 10)) bytes[--at] = zero + (rest % 10);
  // Without dividing, which for long keys would take a tenth of a processor from the server.
  while (at > start) bytes[--at] = zero;
}

/** A recognisable byte pattern. */
export function patternBytes(valueBytes: number): Uint8Array {
  return Uint8Array.from({ length: valueBytes }, (_, index) => index % 251);
}

/** The value of every key, unless a load asks for another size. */
export const value: Uint8Array = patternBytes(defaultValueBytes);

/** The key used by loads that need only one. */
export const theKey: Uint8Array = keyOf(0);
