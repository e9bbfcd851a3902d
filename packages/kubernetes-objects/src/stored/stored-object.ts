import { decodeMessage, wireFieldsOf } from '../fields/decode-message.ts';
import { encodeMessage } from '../fields/encode-message.ts';
import type { Field } from '../fields/field.ts';
import { fieldsOfKind } from '../fields/messages.ts';
import type { Json, JsonMap } from '../text/json.ts';
import { bytesOf, textOf, type WireField } from '../wire/read-fields.ts';
import { bytesField, joinBytes } from '../wire/write-field.ts';
import { checkMetadata } from './check-metadata.ts';
import { withMark, withoutMark } from './stored-form.ts';

/** An object in protobuf: its type, and the message with everything else. */
export interface StoredObject {
  readonly apiVersion: string;
  readonly kind: string;
  readonly fields: readonly Field[];
  readonly message: Uint8Array;
  readonly envelope: readonly WireField[];
}

/** Throws if the value is damaged. */
export function openObject(value: Uint8Array): StoredObject {
  const envelope = wireFieldsOf(withoutMark(value));
  const type = wireFieldsOf(bytesOf(envelope, 1));
  const [apiVersion, kind] = [textOf(bytesOf(type, 1)), textOf(bytesOf(type, 2))];
  return { apiVersion, kind, fields: fieldsOfKind(apiVersion, kind), message: bytesOf(envelope, 2), envelope };
}

/** @param onUnknown called for each field that is left out because it is unknown */
export function decodeObject({ apiVersion, kind, fields, message }: StoredObject, onUnknown?: () => void): JsonMap {
  return new Map<string, Json>([
    ['apiVersion', apiVersion],
    ['kind', kind],
    ...decodeMessage(message, fields, onUnknown),
  ]);
}

/** Puts an edited object into the value that it was read from. */
export function replaceObject(stored: StoredObject, after: JsonMap): Uint8Array<ArrayBuffer> {
  checkMetadata(decodeObject(stored), after);
  const message = bytesField(2, encodeMessage(stored.message, after, stored.fields, []));
  return withMark(joinBytes(stored.envelope.map(({ number, encoded }) => (number === 2 ? message : encoded))));
}
