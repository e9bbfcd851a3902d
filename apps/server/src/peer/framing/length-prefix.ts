const twoTo32 = 0x1_0000_0000;

/** Size of the lengths and counts in a stream, in bytes. */
export const lengthBytes = 8;

/** Writes a whole number as 8 bytes, most significant first; returns the offset after it. */
export function writeLength(out: Uint8Array, offset: number, value: number): number {
  writeWord(out, offset, Math.floor(value / twoTo32));
  writeWord(out, offset + 4, value >>> 0);
  return offset + lengthBytes;
}

/** Reads a value written by `writeLength`. Above 2⁵³ the result is inexact, but far beyond every limit. */
export function readLength(bytes: Uint8Array): number {
  return readWord(bytes, 0) * twoTo32 + readWord(bytes, 4);
}

// Byte by byte, because creating a DataView is a call into the engine.
function writeWord(out: Uint8Array, offset: number, word: number): void {
  for (let at = 0; at < 4; at++) out[offset + at] = word >>> (24 - 8 * at);
}

function readWord(bytes: Uint8Array, offset: number): number {
  let word = 0;
  for (let at = 0; at < 4; at++) word = (word << 8) | (bytes[offset + at] as number);
  return word >>> 0;
}

/** The peer sent a malformed frame, so nothing more can be read from the connection. */
export class FramingError extends Error {
  override readonly name = 'FramingError';
  readonly code = 'bad-frame';
}
