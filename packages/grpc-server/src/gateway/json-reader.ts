import { knob } from '@quorate/ports';
import { type AnyMessageCodec, type FieldDescriptor, recursionLimit } from '@quorate/protocol';
import { allAtOnce, type Computation } from '@quorate/scheduler';
import { tooDeepText } from '../status/rpc-error.ts';

/** The JSON does not describe a valid message. `message` names the field and the problem. */
export class JsonMappingError extends Error {
  override readonly name = 'JsonMappingError';
  readonly code = 'json-mapping';
}

/** Brackets that may be open at once. A level of transactions takes three, and the stack has room for far more. */
const bracketsMax = 1000;

/**
 * Number of values that any request may have, counting the names of fields. Each takes about a microsecond. The largest
 * transaction allowed by default has a few thousand.
 */
const valuesMaxOfShortText = 100_000;

/**
 * Longer requests may have one value for this many characters. Each operation of a transaction has more; only text such
 * as `[[[[0,0,0` does not, which costs far more than it took to send.
 */
const charactersPerValueMin = 5;

/** Fields and elements that are converted in one slice. */
const sliceValues = knob('jsonSliceValues', 2_000, 1);

/** Every integer with this many digits is too large for 64 bits. Converting millions of digits would take seconds. */
const digitsMax = 40;

/** Characters of a wrong value that an error repeats. */
const shownMax = 80;

const quote = 0x22;
const backslash = 0x5c;
const openObject = 0x7b;
const openArray = 0x5b;
const closeObject = 0x7d;
const closeArray = 0x5d;
const comma = 0x2c;
const colon = 0x3a;

type Reviver = (key: string, value: unknown, context: { readonly source?: string }) => unknown;

/** Finds an integer with so many digits that it may be beyond 2^53. */
const longInteger = /[:,[]\s*-?\d{16}/;

/** Keeps all digits of integers beyond 2^53 by parsing them as bigint. */
const keepBigIntegers: Reviver = (_key, value, { source }) =>
  typeof value === 'number' && !Number.isSafeInteger(value) && source !== undefined && /^-?\d+$/.test(source)
    ? BigInt(source.slice(0, digitsMax))
    : value;

/** Parses JSON text. Throws a `JsonMappingError` if the text is not valid JSON, or has too many values or levels. */
export function parseJson(text: string): unknown {
  if (text.length > bracketsMax) requireModest(text);
  try {
    // Without a function to call for each value, parsing takes a tenth of the time.
    if (!longInteger.test(text)) return JSON.parse(text);
    return JSON.parse(text, keepBigIntegers as (key: string, value: unknown) => unknown);
  } catch (error) {
    throw new JsonMappingError(`the request body is not valid JSON: ${(error as Error).message}`, { cause: error });
  }
}

/** Counts the brackets, commas and colons outside strings, and throws if there are too many. */
function requireModest(text: string): void {
  const valuesMax = Math.max(valuesMaxOfShortText, Math.floor(text.length / charactersPerValueMin));
  let [values, brackets] = [0, 0];
  for (let at = 0; at < text.length; at++) {
    const code = text.charCodeAt(at);
    if (code === quote) at = endOfString(text, at);
    else if (code === comma || code === colon) values++;
    else if (code === closeObject || code === closeArray) brackets--;
    else if (code === openObject || code === openArray) {
      values++;
      if (++brackets > bracketsMax)
        throw new JsonMappingError(`the request body has more than ${bracketsMax} levels of JSON`);
    }
    if (values > valuesMax) {
      throw new JsonMappingError(`the request body has more than ${valuesMax} JSON values; send less`);
    }
  }
}

/** The position of the quote that ends the string which begins at `start`, or the end of the text. */
function endOfString(text: string, start: number): number {
  for (let at = text.indexOf('"', start + 1); at >= 0; at = text.indexOf('"', at + 1)) {
    let backslashes = 0;
    while (text.charCodeAt(at - backslashes - 1) === backslash) backslashes++;
    if (backslashes % 2 === 0) return at;
  }
  return text.length;
}

/**
 * Converts a parsed JSON object to a message, following protobuf's JSON mapping. Fields may use their name in the
 * `.proto` file or its camel-case form. Unknown fields are ignored, and null means not set. 64-bit integers may be
 * strings or numbers, bytes may use either base64 alphabet, and enums may be names or numbers.
 */
export function fromJson(codec: AnyMessageCodec, json: unknown): object {
  return allAtOnce(fromJsonInSlices(codec, json));
}

/** The same with pauses. `done` counts the fields and elements of the whole message. */
export function* fromJsonInSlices(
  codec: AnyMessageCodec,
  json: unknown,
  depth = 0,
  done = { values: 0 },
): Computation<object> {
  if (depth > recursionLimit) throw new JsonMappingError(tooDeepText);
  if (typeof json !== 'object' || json === null || Array.isArray(json)) {
    throw new JsonMappingError(`${codec.typeName} must be a JSON object, not ${shown(json)}`);
  }
  const message: Record<string, unknown> = {};
  for (const name of Object.keys(json)) {
    if (++done.values % sliceValues.max === 0) yield;
    const value = (json as Record<string, unknown>)[name];
    const field = codec.fields.find(({ protoName, jsonName }) => protoName === name || jsonName === name);
    if (field === undefined || value === null) continue;
    if (field.repeated && !Array.isArray(value)) throw invalid(field, value, 'an array');
    if (field.oneof !== undefined && message[field.oneof] !== undefined) {
      throw new JsonMappingError(`${field.protoName}: another field of its oneof is set already`);
    }
    const read = [];
    for (const element of field.repeated ? (value as unknown[]) : [value]) {
      if (++done.values % sliceValues.max === 0) yield;
      const converted =
        field.kind === 'message'
          ? yield* fromJsonInSlices(field.message as AnyMessageCodec, element, depth + 1, done)
          : scalarFromJson(field, element);
      if (converted !== undefined) read.push(converted);
    }
    if (field.repeated) message[field.property] = read;
    else if (field.oneof !== undefined) message[field.oneof] = { case: field.property, value: read[0] };
    else if (read.length > 0) message[field.property] = read[0];
  }
  return codec.create(message);
}

/** Returns `undefined` for an unknown enum name, which is ignored like an unknown field. */
function scalarFromJson(field: FieldDescriptor, value: unknown): unknown {
  switch (field.kind) {
    case 'bool':
      if (typeof value !== 'boolean') throw invalid(field, value, 'true or false');
      return value;
    case 'string':
      if (typeof value !== 'string') throw invalid(field, value, 'a string');
      return value;
    case 'bytes':
      return bytesFromJson(field, value);
    case 'enum':
      return enumFromJson(field, value);
    default:
      return integerFromJson(field, value);
  }
}

function bytesFromJson(field: FieldDescriptor, value: unknown): Uint8Array {
  // The program `base64` breaks its lines after 76 characters.
  const bytes = typeof value === 'string' ? (fromBase64(value) ?? fromBase64(value.replace(/[\r\n]/g, ''))) : undefined;
  if (bytes === undefined) throw invalid(field, value, 'base64 text');
  return new Uint8Array(bytes);
}

/**
 * Decodes text in one of the two alphabets, with all its padding or none. Node passes over what it cannot decode, which
 * shows in the length. A pattern would be slow for large values.
 */
function fromBase64(text: string): Uint8Array | undefined {
  const padding = text.endsWith('==') ? 2 : text.endsWith('=') ? 1 : 0;
  const isComplete = padding > 0 ? text.length % 4 === 0 : text.length % 4 !== 1;
  const isMixed = (text.includes('-') || text.includes('_')) && (text.includes('+') || text.includes('/'));
  if (!isComplete || isMixed || Buffer.byteLength(text) !== text.length) return undefined;
  const bytes = Buffer.from(text, 'base64');
  return bytes.length === Math.floor(((text.length - padding) * 3) / 4) ? bytes : undefined;
}

function enumFromJson(field: FieldDescriptor, value: unknown): number | undefined {
  if (typeof value === 'number' && Number.isInteger(value)) return value | 0;
  if (typeof value === 'string') return field.enum?.numbers.get(value);
  throw invalid(field, value, `a name of ${field.enum?.typeName}`);
}

const ranges = {
  int32: [-(2n ** 31n), 2n ** 31n - 1n],
  uint32: [0n, 2n ** 32n - 1n],
  int64: [-(2n ** 63n), 2n ** 63n - 1n],
  uint64: [0n, 2n ** 64n - 1n],
} as const;

function integerFromJson(field: FieldDescriptor, value: unknown): number | bigint {
  const integer = toInteger(value);
  const [min, max] = ranges[field.kind as keyof typeof ranges];
  if (integer === undefined || integer < min || integer > max)
    throw invalid(field, value, `an integer (${field.kind})`);
  if (field.integer === 'identifier') return integer;
  const number = Number(integer);
  if (Number.isSafeInteger(number)) return number;
  if (field.integer !== 'saturating') throw invalid(field, value, 'an integer below 2^53');
  return number < 0 ? Number.MIN_SAFE_INTEGER : Number.MAX_SAFE_INTEGER;
}

/** Accepts an integer in any notation that JSON allows: `10`, `"10"`, `1e1`, `10.0`. */
function toInteger(value: unknown): bigint | undefined {
  if (typeof value === 'bigint') return value;
  if (typeof value === 'number') return Number.isInteger(value) ? BigInt(value) : undefined;
  if (typeof value !== 'string') return undefined;
  if (/^-?\d{1,20}$/.test(value)) return BigInt(value);
  const number = /^-?\d+(\.\d+)?([eE][+-]?\d+)?$/.test(value) ? Number(value) : Number.NaN;
  return Number.isInteger(number) ? BigInt(number) : undefined;
}

function invalid(field: FieldDescriptor, value: unknown, expected: string): JsonMappingError {
  return new JsonMappingError(`${field.protoName}: expected ${expected}, got ${shown(value)}`);
}

function shown(value: unknown): string | undefined {
  return JSON.stringify(value, describeBigint)?.slice(0, shownMax);
}

function describeBigint(_key: string, value: unknown): unknown {
  return typeof value === 'bigint' ? String(value) : value;
}
