/** A field of an encoded message: a number for scalars, and bytes for strings, messages and fixed widths. */
export interface WireField {
  readonly number: number;
  readonly value: number | bigint | Uint8Array;
  /** The field as it is encoded, with its tag. */
  readonly encoded: Uint8Array;
}

/** A varint has at most ten bytes. */
const varintBytesMax = 10;

/** Up to this many bytes, a varint is a number without loss. */
const numberBytesMax = 7;

/** Decodes the fields of a message in order; `undefined` if the bytes are not a valid message. */
export function readFields(bytes: Uint8Array): readonly WireField[] | undefined {
  const fields: WireField[] = [];
  let at = 0;
  const varint = (): number | bigint | undefined => {
    let value = 0;
    for (let i = 0; i < varintBytesMax; i++) {
      const byte = bytes[at + i];
      if (byte === undefined) return undefined;
      value += (byte & 0x7f) * 2 ** (7 * i);
      if (byte >= 0x80) continue;
      at += i + 1;
      return i < numberBytesMax ? value : longVarint(bytes.subarray(at - i - 1, at));
    }
    return undefined;
  };
  while (at < bytes.length) {
    const start = at;
    const tag = varint();
    if (typeof tag !== 'number' || tag < 8) return undefined;
    const number = Math.floor(tag / 8);
    const kind = tag % 8;
    if (kind === 0) {
      const value = varint();
      if (value === undefined) return undefined;
      fields.push({ number, value, encoded: bytes.subarray(start, at) });
      continue;
    }
    const length = kind === 2 ? varint() : kind === 1 ? 8 : kind === 5 ? 4 : undefined;
    if (typeof length !== 'number' || at + length > bytes.length) return undefined;
    const value = bytes.subarray(at, at + length);
    at += length;
    fields.push({ number, value, encoded: bytes.subarray(start, at) });
  }
  return fields;
}

/** Negative numbers take all ten bytes. */
function longVarint(bytes: Uint8Array): number | bigint {
  const value = bytes.reduceRight((sum, byte) => (sum << 7n) | BigInt(byte & 0x7f), 0n);
  return safeInteger(BigInt.asIntN(64, value));
}

/** A number if it keeps all its digits. */
export function safeInteger(value: bigint): number | bigint {
  const number = Number(value);
  return Number.isSafeInteger(number) ? number : value;
}

/** The bytes of the last field with this number, which is the one that counts; empty if there is none. */
export function bytesOf(fields: readonly WireField[], number: number): Uint8Array {
  const value = fields.findLast((field) => field.number === number)?.value;
  return value instanceof Uint8Array ? value : new Uint8Array(0);
}

const decoder = new TextDecoder('utf-8', { ignoreBOM: true });

/** Bytes that are not UTF-8 become replacement characters, as in the API server's responses. */
export function textOf(bytes: Uint8Array): string {
  return decoder.decode(bytes);
}
