import { isOpenEnd } from '@quorate/protocol';
import { keyAfter } from '@quorate/protocol/conventions';

const { latin1Slice } = Buffer.prototype as unknown as {
  latin1Slice(this: Uint8Array, start: number, end: number): string;
};

/**
 * A key as a string with one character per byte. Leases and watchers store and look up such strings in a fraction of
 * the time and memory that byte arrays take, and the sort order is the same.
 */
export function keyText(bytes: Uint8Array, start = 0, end: number = bytes.length): string {
  return latin1Slice.call(bytes, start, end);
}

/** Converts the result of {@link keyText} back to bytes. */
export function keyBytes(text: string): Uint8Array {
  const length = text.length;
  const bytes = new Uint8Array(length);
  for (let i = 0; i < length; i++) bytes[i] = text.charCodeAt(i);
  return bytes;
}

/** The exclusive end of the range given by a request's key and `range_end`; undefined if it extends to the last key. */
export function rangeEndOf(key: Uint8Array, rangeEnd: Uint8Array): Uint8Array | undefined {
  if (rangeEnd.length === 0) return keyAfter(key);
  return isOpenEnd(rangeEnd) ? undefined : rangeEnd;
}
