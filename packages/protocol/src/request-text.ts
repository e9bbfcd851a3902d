import type { AnyMessageCodec, FieldDescriptor } from './codec.ts';
import { type Compare, Compare as CompareCodec, PutRequest, RequestOp, TxnRequest } from './gen/rpc.ts';

/** Maximum length of a request in a log line, in characters. Keys may be a megabyte long. */
const textLengthMax = 4096;

/** These fields must never appear in a log. */
const secretFields: ReadonlySet<string> = new Set(['password', 'hashedPassword', 'token']);

/**
 * Formats a request as in etcd's log: protobuf's text format on one line, with the sizes of values instead of the
 * values, and without passwords. Truncated after a few thousand characters.
 */
export function requestText(codec: AnyMessageCodec, request: object): string {
  const text = textOf(codec, request);
  return text.length <= textLengthMax ? text : `${text.slice(0, textLengthMax)}…`;
}

function textOf(codec: AnyMessageCodec, message: object): string {
  if (codec === (PutRequest as AnyMessageCodec)) return putText(message as PutRequest);
  if (codec === (TxnRequest as AnyMessageCodec)) return txnText(message as TxnRequest);
  return fieldTexts(codec, message).join(' ');
}

// The formats of put and txn, including the angle brackets and spaces, are etcd's.

function putText(put: PutRequest): string {
  const [key = '', ...others] = fieldTexts(PutRequest as AnyMessageCodec, { ...put, value: new Uint8Array(0) });
  const size = put.value.length > 0 ? [`value_size:${put.value.length}`] : [];
  return `${[key, ...size, ...others].join(' ')} `;
}

/** Once the text has `lengthMax` characters, the remaining operations are left out, since it is cut there anyway. */
function txnText({ compare, success, failure }: TxnRequest, lengthMax = textLengthMax): string {
  let text = '';
  const add = <Item>(name: string, items: readonly Item[], itemText: (item: Item, lengthMax: number) => string) => {
    text += `${name}:<`;
    for (let at = 0; at < items.length && text.length <= lengthMax; at++) {
      text += `${at > 0 ? ' ' : ''}${itemText(items[at] as Item, lengthMax - text.length)}`;
    }
    text += '>';
  };
  add('compare', compare, compareText);
  add(' success', success, operationText);
  add(' failure', failure, operationText);
  return text;
}

function compareText(compare: Compare): string {
  const { targetUnion } = compare;
  const isValue = targetUnion?.case === 'value';
  const texts = fieldTexts(CompareCodec as AnyMessageCodec, isValue ? { ...compare, targetUnion: undefined } : compare);
  return isValue ? `${[...texts, `value_size:${targetUnion.value.length}`].join(' ')} ` : texts.join(' ');
}

function operationText(operation: RequestOp, lengthMax: number): string {
  const { request } = operation;
  if (request?.case === 'requestPut') return `request_put:<${putText(request.value)}>`;
  if (request?.case === 'requestTxn') return `request_txn:<${txnText(request.value, lengthMax)}>`;
  return fieldTexts(RequestOp as AnyMessageCodec, operation).join(' ');
}

/** `name:value` for every field that is set. */
function fieldTexts(codec: AnyMessageCodec, message: object): string[] {
  const source = message as Readonly<Record<string, unknown>>;
  return codec.fields.flatMap((field) => {
    if (secretFields.has(field.protoName)) return [];
    if (field.oneof !== undefined) {
      const chosen = source[field.oneof] as { readonly case: string; readonly value: unknown } | undefined;
      return chosen?.case === field.property ? [fieldText(field, chosen.value)] : [];
    }
    const value = source[field.property];
    if (field.repeated) return (value as readonly unknown[]).map((element) => fieldText(field, element));
    return isZero(value) ? [] : [fieldText(field, value)];
  });
}

function isZero(value: unknown): boolean {
  if (value instanceof Uint8Array) return value.length === 0;
  return value === undefined || value === 0 || value === 0n || value === false || value === '';
}

function fieldText(field: FieldDescriptor, value: unknown): string {
  return `${field.protoName}:${valueText(field, value)}`;
}

function valueText(field: FieldDescriptor, value: unknown): string {
  switch (field.kind) {
    case 'message':
      return `{${textOf(field.message as AnyMessageCodec, value as object)}}`;
    case 'enum':
      return field.enum?.names.get(value as number) ?? String(value);
    case 'bytes':
      return quoted(value as Uint8Array);
    case 'string':
      return quoted(Buffer.from(value as string));
    default:
      return String(value);
  }
}

/** Quotes bytes like Go: printable ASCII remains as it is, everything else is escaped. */
function quoted(bytes: Uint8Array): string {
  let text = '';
  for (const byte of bytes.subarray(0, textLengthMax)) {
    if (byte === 0x22 || byte === 0x5c) text += `\\${String.fromCharCode(byte)}`;
    else if (byte === 0x0a) text += '\\n';
    else if (byte >= 0x20 && byte < 0x7f) text += String.fromCharCode(byte);
    else text += `\\x${byte.toString(16).padStart(2, '0')}`;
  }
  return `"${text}"`;
}
