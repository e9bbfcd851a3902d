import { copyBytes, varintSize, writeVarint } from '@quorate/protocol/wire';

/** What `length` bytes take as a field of a message. */
export function delimitedSize(length: number): number {
  return 1 + varintSize(length) + length;
}

/** Writes a field with its tag and length, and returns where it ends. */
export function writeDelimited(out: Uint8Array, offset: number, tag: number, bytes: Uint8Array): number {
  out[offset] = tag;
  return copyBytes(out, writeVarint(out, offset + 1, bytes.length), bytes);
}

/** A field whose content is in consecutive parts. */
export function delimitedParts(tag: number, parts: readonly Uint8Array[]): Uint8Array[] {
  const length = parts.reduce((bytes, part) => bytes + part.length, 0);
  const start = new Uint8Array(1 + varintSize(length));
  start[0] = tag;
  writeVarint(start, 1, length);
  return [start, ...parts];
}
