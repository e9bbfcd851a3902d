import { decode, encode } from 'cborg';
import { isList, isMap, type Json } from '../text/json.ts';
import { textOf } from '../wire/read-fields.ts';
import { joinBytes, utf8 } from '../wire/write-field.ts';

/** The tag that says "this is CBOR" (RFC 8949, section 3.4.6). The API server begins each such object with it. */
const mark = Uint8Array.of(0xd9, 0xd9, 0xf7);

/** Whether a stored value is CBOR, as custom resources are with the feature gate `CBORServingAndStorage`. */
export function isCbor(value: Uint8Array): boolean {
  return mark.every((byte, at) => value[at] === byte);
}

/** Throws a `RangeError` if the value is damaged. */
export function decodeCbor(value: Uint8Array): Json {
  try {
    const asJson = { allowUndefined: false, allowNaN: false, allowInfinity: false };
    return withTexts(decode(value.subarray(mark.length), { ...asJson, useMaps: true }));
  } catch (cause) {
    throw new RangeError('the CBOR is damaged', { cause });
  }
}

export function encodeCbor(value: Json): Uint8Array<ArrayBuffer> {
  return new Uint8Array(joinBytes([mark, encode(withBytes(value))]));
}

/** The API server writes all texts and names as byte strings. */
function withTexts(value: unknown): Json {
  if (value instanceof Uint8Array) return textOf(value);
  if (Array.isArray(value)) return value.map(withTexts);
  if (!(value instanceof Map)) return value as Json;
  return new Map(Array.from(value, ([name, member]) => [String(withTexts(name)), withTexts(member)]));
}

function withBytes(value: Json): unknown {
  if (typeof value === 'string') return utf8(value);
  // In JSON, the API server reads a longer integer as a floating-point number. In CBOR, it fails.
  if (typeof value === 'bigint') return BigInt.asIntN(64, value) === value ? value : Number(value);
  if (isList(value)) return value.map(withBytes);
  return isMap(value) ? new Map(Array.from(value, ([name, member]) => [utf8(name), withBytes(member)])) : value;
}
