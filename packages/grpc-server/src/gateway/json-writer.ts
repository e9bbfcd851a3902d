import type { AnyMessageCodec, FieldDescriptor } from '@quorate/protocol';

type Fields = Readonly<Record<string, unknown>>;

/** A value of a oneof, as the codecs represent it. */
interface OneofValue {
  readonly case: string;
  readonly value: unknown;
}

/**
 * Converts a message to a JSON object in the format of etcd's gateway, which is protobuf's JSON mapping with the field
 * names of the `.proto` files. 64-bit integers become strings, bytes become base64 and enums become names. Fields with
 * their zero value are omitted, except in a oneof.
 */
export function toJson(codec: AnyMessageCodec, message: unknown): Record<string, unknown> {
  const json: Record<string, unknown> = {};
  for (const field of codec.fields) {
    const value = presentValue(field, message as Fields);
    if (value === undefined) continue;
    json[field.protoName] = field.repeated
      ? (value as readonly unknown[]).map((element) => valueToJson(field, element))
      : valueToJson(field, value);
  }
  return json;
}

/** The value of a field, or undefined if the field is omitted. */
function presentValue(field: FieldDescriptor, message: Fields): unknown {
  if (field.oneof !== undefined) {
    const chosen = message[field.oneof] as OneofValue | undefined;
    return chosen?.case === field.property ? chosen.value : undefined;
  }
  const value = message[field.property];
  return isZero(value) ? undefined : value;
}

function isZero(value: unknown): boolean {
  if (value instanceof Uint8Array || Array.isArray(value)) return value.length === 0;
  return value === undefined || value === 0 || value === 0n || value === false || value === '';
}

function valueToJson(field: FieldDescriptor, value: unknown): unknown {
  switch (field.kind) {
    case 'int64':
    case 'uint64':
      return String(value);
    case 'bytes':
      return Buffer.from(value as Uint8Array).toString('base64');
    case 'enum':
      return field.enum?.names.get(value as number) ?? value;
    case 'message':
      return toJson(field.message as AnyMessageCodec, value);
    default:
      return value;
  }
}
