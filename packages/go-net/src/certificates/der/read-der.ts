import { tag } from './der.ts';

/** A decoded element. */
export interface DerElement {
  readonly tag: number;
  readonly content: Uint8Array;
}

/** The bytes are not valid DER; the message says where. */
export class DerError extends Error {
  override readonly name = 'DerError';
}

/** Decodes consecutive elements. Throws a `DerError`. */
export function readDer(bytes: Uint8Array): DerElement[] {
  const elements: DerElement[] = [];
  let position = 0;
  while (position < bytes.length) {
    const tagByte = bytes[position] ?? 0;
    if ((tagByte & 0x1f) === 0x1f) throw new DerError(`tag of several bytes at offset ${position}`);
    let length = bytes[position + 1] ?? Number.NaN;
    let start = position + 2;
    if (length >= 0x80) {
      const count = length & 0x7f;
      // Four length bytes allow 4 GiB, far more than anything decoded here.
      if (count === 0 || count > 4) throw new DerError(`length of ${count} bytes at offset ${position}`);
      length = 0;
      for (const byte of bytes.subarray(start, start + count)) length = length * 256 + byte;
      if (length < 0x80 || bytes[start] === 0) throw new DerError(`padded length at offset ${position}`);
      start += count;
    }
    if (!(start + length <= bytes.length))
      throw new DerError(`element at offset ${position} ends beyond its container`);
    elements.push({ tag: tagByte, content: bytes.subarray(start, start + length) });
    position = start + length;
  }
  return elements;
}

/** The content of an element that must have this tag. Throws a `DerError`. */
export function contentOf(element: DerElement | undefined, wanted: number): Uint8Array {
  if (element?.tag === wanted) return element.content;
  throw new DerError(`tag ${element?.tag ?? 'none'} where ${wanted} is expected`);
}

/** Decodes the elements of a sequence. */
export function readSequence(element: DerElement | undefined): DerElement[] {
  return readDer(contentOf(element, tag.sequence));
}

const malformedId = 'an object identifier is malformed';

/**
 * Decodes an object identifier into dotted notation.
 *
 * @param bitsMax size of each number in it. Go allows 31 bits, except in policies.
 */
export function readObjectId(element: DerElement | undefined, bitsMax = 31): string {
  const numbers: bigint[] = [];
  let number = 0n;
  for (const byte of contentOf(element, tag.objectId)) {
    number = number * 128n + BigInt(byte & 0x7f);
    if ((byte === 0x80 && number === 0n) || number >> BigInt(bitsMax) > 0n) throw new DerError(malformedId);
    if ((byte & 0x80) !== 0) continue;
    numbers.push(number);
    number = 0n;
  }
  if (numbers.length === 0 || number !== 0n) throw new DerError(malformedId);
  const [both = 0n, ...rest] = numbers;
  const first = both < 80n ? both / 40n : 2n;
  return [first, both - first * 40n, ...rest].join('.');
}

/** Decodes a non-negative integer. */
export function readInteger(element: DerElement | undefined): bigint {
  const content = contentOf(element, tag.integer);
  const [first = 0x80, second = 0x80] = content;
  if (first >= 0x80 || (first === 0 && second < 0x80)) throw new DerError('a number is negative or padded');
  return BigInt(`0x${Buffer.from(content).toString('hex')}`);
}

/** Decodes a non-negative integer, whatever tag it has. Larger ones than 2^48 have no use in certificates. */
export function readCount({ content }: DerElement): number {
  if (content.length > 6) throw new DerError('a number is too large');
  return Number(readInteger({ tag: tag.integer, content }));
}

export function readBoolean(element: DerElement | undefined): boolean {
  const content = contentOf(element, tag.boolean);
  if (content.length !== 1 || (content[0] !== 0 && content[0] !== 0xff)) throw new DerError('a boolean is malformed');
  return content[0] !== 0;
}

/** Returns the bytes of a bit string. Its first byte counts the unused bits of the last, which must be zero. */
export function readBits(element: DerElement | undefined): Uint8Array {
  const content = contentOf(element, tag.bitString);
  const [unused = 8] = content;
  if (unused > 7 || (content.at(-1) ?? 0) % 2 ** unused !== 0) throw new DerError('a bit string is malformed');
  return content.subarray(1);
}
