import { isEqual, isList, isMap, type Json, type JsonMap } from '../text/json.ts';
import { bytesOf, type WireField } from '../wire/read-fields.ts';
import { bytesField, joinBytes, utf8 } from '../wire/write-field.ts';
import { bytesIn, decodeField, decodeMessage, decodeValue, wireFieldsOf } from './decode-message.ts';
import { encodeScalar } from './encode-scalar.ts';
import type { Field } from './field.ts';
import { originsOf } from './list-origins.ts';
import { fieldsOf } from './messages.ts';
import { type Path, ValueError } from './value-error.ts';

/**
 * Encodes an edited message. What is shown as before keeps its bytes, and so do fields that are unknown or hidden.
 * Throws a `ValueError` if a value does not fit its field.
 */
export function encodeMessage(before: Uint8Array, after: JsonMap, fields: readonly Field[], path: Path): Uint8Array {
  const known = new Set(namesOf(fields));
  // The type of an object is not part of its message.
  if (known.has('metadata')) known.add('apiVersion').add('kind');
  for (const name of after.keys()) {
    if (!known.has(name)) throw new ValueError([...path, name], `is not a field that ${ownerText(path)} can have`);
  }
  const found = wireFieldsOf(before);
  const numbers = new Set(fields.map(({ number }) => number));
  const parts = found.filter(({ number }) => !numbers.has(number));
  for (const field of fields) {
    const values = found.filter(({ number }) => number === field.number);
    for (const encoded of encodeField(field, values, after, path)) parts.push({ ...field, encoded, value: encoded });
  }
  // As Go does. The order of equal numbers stays.
  return joinBytes(parts.sort((a, b) => a.number - b.number).map(({ encoded }) => encoded));
}

/** The names in JSON, with those of messages whose fields appear in the object around them. */
function namesOf(fields: readonly Field[]): readonly string[] {
  return fields.flatMap(({ name, message }) => (name === '' ? namesOf(fieldsOf(message)) : [name]));
}

function ownerText(path: Path): string {
  const owner = path.findLast((part) => typeof part === 'string');
  return owner === undefined ? 'this kind' : String(owner);
}

function encodeField(field: Field, values: readonly WireField[], after: JsonMap, path: Path): readonly Uint8Array[] {
  const unchanged = values.map(({ encoded }) => encoded);
  if (field.name === '') {
    const inner = fieldsOf(field.message);
    const names = new Set(namesOf(inner));
    const wanted = new Map(Array.from(after).filter(([name]) => names.has(name)));
    const before = bytesOf(values, field.number);
    if (isEqual(decodeMessage(before, inner), wanted)) return unchanged;
    return [bytesField(field.number, encodeMessage(before, wanted, inner, path))];
  }
  const wanted = after.get(field.name);
  if (isEqual(decodeField(field, values), wanted)) return unchanged;
  const isZeroTime = wanted === null && 'TM'.includes(field.kind) && !field.isOptional && field.shape === 'one';
  if (wanted === undefined || (wanted === null && !isZeroTime)) return [];
  const at = [...path, field.name];
  if (field.shape === 'list') return encodeList(field, values, wanted, at);
  if (field.shape === 'map') return encodeMap(field, values, wanted, at);
  return [encodeValue(field, values.at(-1)?.value, wanted, at)];
}

function encodeList(field: Field, values: readonly WireField[], wanted: Json, path: Path): readonly Uint8Array[] {
  if (!isList(wanted)) throw new ValueError(path, 'must be a list');
  const before = values.map((value) => {
    let hasUnknown = false;
    const shown = decodeValue(field, value.value, () => (hasUnknown = true));
    return { ...value, shown, hasUnknown };
  });
  const origins = originsOf(
    before.map(({ shown }) => shown),
    wanted,
  );
  const taken = new Set(origins);
  if (taken.has(undefined) && before.some(({ hasUnknown }, index) => hasUnknown && !taken.has(index))) {
    throw new ValueError(
      path,
      'has items with unknown fields, which this edit could lose: change, add or remove one item at a time',
    );
  }
  return origins.map((origin, index) => {
    const item = wanted[index] ?? null;
    const old =
      origin === undefined
        ? before.find(({ shown, hasUnknown }) => !hasUnknown && isEqual(shown, item))
        : before[origin];
    return old && isEqual(old.shown, item) ? old.encoded : encodeValue(field, old?.value, item, [...path, index]);
  });
}

function encodeMap(field: Field, values: readonly WireField[], wanted: Json, path: Path): readonly Uint8Array[] {
  if (!isMap(wanted)) throw new ValueError(path, 'must have names and values');
  const before = new Map(values.map((value) => [decodeKey(value), value]));
  const names = Array.from(wanted.keys()).sort((a, b) => (a < b ? -1 : 1));
  return names.map((name) => {
    const old = before.get(name);
    const oldValue = old && wireFieldsOf(old.value).findLast(({ number }) => number === 2)?.value;
    const value = wanted.get(name) ?? null;
    if (old !== undefined && isEqual(decodeValue(field, oldValue), value)) return old.encoded;
    const encoded = encodeValue({ ...field, number: 2 }, oldValue, value, [...path, name]);
    return bytesField(field.number, joinBytes([bytesField(1, utf8(name)), encoded]));
  });
}

function decodeKey({ value }: WireField): string {
  return String(decodeValue(keyField, bytesOf(wireFieldsOf(value), 1)));
}

const keyField: Field = {
  name: 'key',
  number: 1,
  kind: 's',
  message: 0,
  shape: 'one',
  isOptional: false,
  isAlwaysShown: true,
};

/** Encodes one value, with its tag. */
function encodeValue(field: Field, before: WireField['value'] | undefined, after: Json, path: Path): Uint8Array {
  const { kind, number, message } = field;
  const schema = (old: Uint8Array, value: Json): Uint8Array => {
    if (!isMap(value)) throw new ValueError(path, 'must have fields');
    return encodeMessage(old, value, fieldsOf(message), path);
  };
  if (kind === 'm') return bytesField(number, schema(bytesIn(before ?? 0), after));
  if (kind !== 'B' && kind !== 'A' && kind !== 'S') return encodeScalar(field, after, path);
  const old = wireFieldsOf(before ?? 0);
  const at = kind === 'B' ? 2 : 1;
  if (isMap(after)) {
    // True stands for "any", also beside a schema.
    const rest = kind === 'B' ? [Uint8Array.of(8, 1)] : [];
    return bytesField(number, joinBytes([...rest, bytesField(at, schema(bytesOf(old, at), after))]));
  }
  if (kind === 'B') {
    if (typeof after !== 'boolean') throw new ValueError(path, 'must be a schema, true or false');
    return bytesField(number, Uint8Array.of(8, after ? 1 : 0));
  }
  if (!isList(after)) throw new ValueError(path, 'must be a schema or a list');
  const itemField = kind === 'A' ? { ...field, kind: 'm' as const, number: 2 } : { ...keyField, number: 2 };
  const items = encodeList(
    itemField,
    old.filter((part) => part.number === 2),
    after,
    path,
  );
  return bytesField(number, joinBytes(items));
}
