import { decodeMessage } from '../fields/decode-message.ts';
import { encodeMessage } from '../fields/encode-message.ts';
import { fieldsOfKind } from '../fields/messages.ts';
import { isEqual, isList, isMap, type Json, type JsonMap } from '../text/json.ts';

/**
 * Checks what was changed in an object that is stored as JSON or CBOR: all fields of a built-in kind, and the metadata
 * of a custom resource. Throws a `ValueError` if a value does not fit its field.
 *
 * @returns the edited object, with times and base64 in the form that the API server requires
 */
export function checkChanges(before: JsonMap, after: JsonMap): Json {
  const fields = fieldsOfKind(String(before.get('apiVersion')), String(before.get('kind')));
  const isCustom = fields.length === 1;
  const typed = isCustom ? new Map([['metadata', after.get('metadata') ?? null]]) : after;
  const message = encodeMessage(new Uint8Array(0), changedFields(before, typed), fields, []);
  return withTextsOf(decodeMessage(message, fields), after);
}

/** Leaves out what is as before, which includes fields that are newer than the table. */
function changedFields(before: Json | undefined, after: JsonMap): JsonMap {
  const old: JsonMap = isMap(before) ? before : new Map();
  const changed = Array.from(after).filter(([name, value]) => !isEqual(old.get(name), value));
  return new Map(changed.map(([name, value]) => [name, changes(old.get(name), value)]));
}

function changes(before: Json | undefined, after: Json): Json {
  if (isMap(after)) return changedFields(before, after);
  if (!isList(after) || !isList(before)) return after;
  return after.map((item, index) => changes(before.find((old) => isEqual(old, item)) ?? before[index], item));
}

function withTextsOf(decoded: Json | undefined, after: Json): Json {
  if (typeof after === 'string' && typeof decoded === 'string') return decoded;
  if (isList(after) && isList(decoded)) return after.map((item, index) => withTextsOf(decoded[index], item));
  if (!isMap(after) || !isMap(decoded)) return after;
  return new Map(Array.from(after, ([name, value]) => [name, withTextsOf(decoded.get(name), value)]));
}
