import { jsonText } from '../text/json.ts';
import { bytesOf, readFields, textOf, type WireField } from '../wire/read-fields.ts';
import { decodeCbor, isCbor } from './cbor.ts';
import { isProtobufObject, withoutMark } from './stored-form.ts';

/** What owns a Kubernetes object. */
export interface Owner {
  readonly apiVersion: string;
  readonly kind: string;
  readonly name: string;
  readonly uid: string;
}

/** Which object a value is. */
export interface ObjectMetadata {
  readonly apiVersion: string;
  readonly kind: string;
  /** Empty for objects that belong to no namespace. */
  readonly namespace: string;
  readonly name: string;
  readonly uid: string;
  readonly owners: readonly Owner[];
}

/** Reads a stored value, protobuf, JSON or CBOR; `undefined` if it is not a Kubernetes object that can be read. */
export function metadataOf(value: Uint8Array): ObjectMetadata | undefined {
  return isProtobufObject(value) ? fromProtobuf(withoutMark(value)) : fromJson(value);
}

/** Whether a stored value is a Kubernetes object: protobuf, or JSON or CBOR with a type and an identity. */
export function isKubernetesObject(value: Uint8Array): boolean {
  if (isProtobufObject(value)) return true;
  // The API server writes JSON without spaces. It sorts the fields of custom resources, so any of them can be first.
  const isCompactJson = textOf(value.subarray(0, 2)) === '{"' && textOf(value).includes('"apiVersion":"');
  if (!isCompactJson && !isCbor(value)) return false;
  const { apiVersion = '', kind = '' } = fromJson(value) ?? {};
  return apiVersion !== '' && kind !== '';
}

function fromProtobuf(message: Uint8Array): ObjectMetadata | undefined {
  const envelope = readFields(message);
  const type = envelope && readFields(bytesOf(envelope, 1));
  const object = envelope && readFields(bytesOf(envelope, 2));
  const metadata = object && readFields(bytesOf(object, 1));
  if (type === undefined || metadata === undefined) return undefined;
  const text = (fields: readonly WireField[], number: number): string => textOf(bytesOf(fields, number));
  const references = metadata.filter(({ number }) => number === 13);
  return {
    apiVersion: text(type, 1),
    kind: text(type, 2),
    name: text(metadata, 1),
    namespace: text(metadata, 3),
    uid: text(metadata, 5),
    owners: references.map((reference) => {
      const fields = readFields(bytesOf([reference], 13)) ?? [];
      return { kind: text(fields, 1), name: text(fields, 3), uid: text(fields, 4), apiVersion: text(fields, 5) };
    }),
  };
}

/** Custom resources, their definitions and API services are JSON or CBOR. */
function fromJson(value: Uint8Array): ObjectMetadata | undefined {
  // An object begins with a brace. Other values, which can be long, need not be parsed.
  if (value[0] !== 0x7b && !isCbor(value)) return undefined;
  try {
    const {
      apiVersion = '',
      kind = '',
      metadata,
    } = JSON.parse(isCbor(value) ? jsonText(decodeCbor(value)) : textOf(value));
    if (typeof metadata?.uid !== 'string') return undefined;
    const { name = '', namespace = '', uid, ownerReferences } = metadata;
    return { apiVersion, kind, name, namespace, uid, owners: Array.isArray(ownerReferences) ? ownerReferences : [] };
  } catch {
    return undefined;
  }
}
