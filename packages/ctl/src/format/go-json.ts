/** A value for Go's `encoding/json`: bytes become base64, and 64-bit integers become plain numbers. */
export type GoJson =
  null | boolean | number | bigint | string | Uint8Array | readonly GoJson[] | { readonly [name: string]: GoJson };

const htmlEscapes: Readonly<Record<string, string>> = {
  '<': '\\u003c',
  '>': '\\u003e',
  '&': '\\u0026',
  '\u2028': '\\u2028',
  '\u2029': '\\u2029',
};

/** A list that Go built item by item: it is `null` until the first one. */
export function grownList(items: readonly GoJson[]): GoJson {
  return items.length === 0 ? null : items;
}

/** Encodes JSON on one line, byte for byte as Go does. */
export function goJson(value: GoJson): string {
  if (value === null) return 'null';
  if (typeof value === 'string') return goString(value);
  if (value instanceof Uint8Array) return `"${Buffer.from(value).toString('base64')}"`;
  if (typeof value !== 'object') return String(value);
  if (isList(value)) return `[${value.map(goJson).join(',')}]`;
  const members = Object.entries(value).map(([name, member]) => `${goString(name)}:${goJson(member)}`);
  return `{${members.join(',')}}`;
}

/**
 * The same JSON in parts, for values too long for one string.
 *
 * @param convert applied to each part before it is encoded
 */
export function* goJsonParts(
  value: GoJson,
  convert: (part: GoJson) => GoJson = (part) => part,
): Generator<string, void, undefined> {
  if (!isNested(value)) {
    yield goJson(convert(value));
    return;
  }
  const isInList = isList(value);
  let before = isInList ? '[' : '{';
  for (const [name, member] of Object.entries(value)) {
    yield isInList ? before : `${before}${goString(name)}:`;
    yield* goJsonParts(member, convert);
    before = ',';
  }
  yield isInList ? ']' : '}';
}

/** Whether a value contains lists or objects. */
function isNested(value: GoJson): value is readonly GoJson[] | { readonly [name: string]: GoJson } {
  return isContainer(value) && Object.values(value).some(isContainer);
}

function isContainer(value: GoJson): value is readonly GoJson[] | { readonly [name: string]: GoJson } {
  return typeof value === 'object' && value !== null && !(value instanceof Uint8Array);
}

function goString(text: string): string {
  return JSON.stringify(text.toWellFormed()).replace(/[<>&\u2028\u2029]/g, (character) => htmlEscapes[character] ?? '');
}

/**
 * The same JSON with keys and values as text. Bytes that are not valid text become `{ "base64": … }`, so that they
 * cannot be mistaken for it.
 */
export function readable(value: GoJson): GoJson {
  if (value instanceof Uint8Array) return textOf(value);
  if (value === null || typeof value !== 'object') return value;
  if (isList(value)) return value.map(readable);
  return Object.fromEntries(Object.entries(value).map(([name, member]) => [name, readable(member)]));
}

function textOf(bytes: Uint8Array): GoJson {
  try {
    return new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(bytes);
  } catch {
    return { base64: Buffer.from(bytes).toString('base64') };
  }
}

/** Needed because `Array.isArray` does not narrow to readonly arrays. */
export function isList(value: GoJson): value is readonly GoJson[] {
  return Array.isArray(value);
}
