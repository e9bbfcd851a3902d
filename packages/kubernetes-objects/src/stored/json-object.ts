import { isEqual, isList, isMap, type Json, type JsonMap, jsonText, parseJson } from '../text/json.ts';
import { textOf } from '../wire/read-fields.ts';
import { utf8 } from '../wire/write-field.ts';
import { decodeCbor, encodeCbor, isCbor } from './cbor.ts';
import { checkChanges } from './check-changes.ts';
import { checkMetadata } from './check-metadata.ts';

/** Decodes an object that is stored as JSON or CBOR. Throws if it is not one. */
export function decodeJsonObject(value: Uint8Array): JsonMap {
  const object = new Map(parsed(value));
  const metadata = object.get('metadata');
  // As kubectl does; see decode-message.ts.
  if (isMap(metadata))
    object.set('metadata', new Map(Array.from(metadata).filter(([name]) => name !== 'managedFields')));
  return object;
}

/** Encodes an edited object as the API server does. */
export function replaceJsonObject(value: Uint8Array, after: JsonMap): Uint8Array<ArrayBuffer> {
  const shown = decodeJsonObject(value);
  if (isEqual(shown, after)) return new Uint8Array(value);
  checkMetadata(shown, after);
  const before = parsed(value);
  const [old, edited] = [before.get('metadata'), after.get('metadata')];
  const managers = isMap(old) ? old.get('managedFields') : undefined;
  const whole =
    isMap(edited) && managers !== undefined
      ? new Map([...after, ['metadata', new Map([['managedFields', managers], ...edited])]])
      : after;
  const checked = checkChanges(before, whole);
  if (isCbor(value)) return encodeCbor(checked);
  const end = /\s*$/.exec(textOf(value))?.[0] ?? '';
  return utf8(jsonText(inOrderOf(before, checked)) + end);
}

function parsed(value: Uint8Array): JsonMap {
  const object = isCbor(value) ? decodeCbor(value) : parseJson(textOf(value));
  if (!isMap(object)) throw new RangeError('the value is not an object');
  return object;
}

/** Names stay in their order, and new ones follow. */
function inOrderOf(before: Json | undefined, after: Json): Json {
  if (isList(after)) return after.map((item, index) => inOrderOf(isList(before) ? before[index] : undefined, item));
  if (!isMap(after)) return after;
  const old: JsonMap = isMap(before) ? before : new Map();
  const names = new Set([...old.keys(), ...after.keys()]);
  return new Map(
    Array.from(names).flatMap((name) => {
      const value = after.get(name);
      return value === undefined ? [] : [[name, inOrderOf(old.get(name), value)]];
    }),
  );
}
