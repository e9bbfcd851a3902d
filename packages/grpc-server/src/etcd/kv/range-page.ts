import { KeyValue, ResponseHeader } from '@quorate/protocol';
import {
  copyBytes,
  cursor,
  readInt64,
  readLength,
  readTag,
  skipField,
  tagOf,
  varintSize,
  wireType,
  writeVarint,
} from '@quorate/protocol/wire';

const headerTag = tagOf(1, wireType.delimited);
const kvsTag = tagOf(2, wireType.delimited);
const moreTag = tagOf(3, wireType.varint);
const countTag = tagOf(4, wireType.varint);

/** A RangeResponse split into its parts, with the key-value pairs left encoded. */
export interface RangePage {
  readonly header: ResponseHeader | undefined;
  /** The encoded fields that hold the pairs, including their tags, as they were in the response. */
  readonly kvFields: Uint8Array;
  readonly kvCount: number;
  /** The last pair's key; empty if there are no pairs. */
  readonly lastKey: Uint8Array;
  readonly more: boolean;
  readonly count: number;
}

/**
 * Splits an encoded RangeResponse into its parts. Expects the pairs to be contiguous, as every encoder writes a
 * repeated field.
 */
export function readRangePage(bytes: Uint8Array): RangePage {
  let header: ResponseHeader | undefined;
  let kvStart = 0;
  let kvEnd = 0;
  let kvCount = 0;
  let lastStart = 0;
  let more = false;
  let count = 0;
  let position = 0;
  while (position < bytes.length) {
    const fieldStart = position;
    const tag = readTag(bytes, position, bytes.length);
    position = cursor.position;
    if (tag === headerTag || tag === kvsTag) {
      const length = readLength(bytes, position, bytes.length);
      const start = cursor.position;
      position = start + length;
      if (tag === headerTag) {
        header = ResponseHeader.decode(bytes, start, position);
        continue;
      }
      if (kvCount === 0) kvStart = fieldStart;
      kvCount++;
      lastStart = start;
      kvEnd = position;
    } else if (tag === moreTag || tag === countTag) {
      const value = readInt64(bytes, position, bytes.length);
      position = cursor.position;
      if (tag === moreTag) more = value !== 0;
      else count = value;
    } else {
      position = skipField(bytes, position, bytes.length, tag);
    }
  }
  const lastKey = kvCount === 0 ? new Uint8Array(0) : KeyValue.decode(bytes, lastStart, kvEnd).key;
  return { header, kvFields: bytes.subarray(kvStart, kvEnd), kvCount, lastKey, more, count };
}

/** What the last piece of a streamed range contains besides its pairs. */
export interface RangeEnd {
  readonly header: ResponseHeader | undefined;
  readonly more: boolean;
  readonly count: number;
}

/** Encodes a RangeStreamResponse with a page's pairs. The last piece also carries `end`. */
export function encodeRangePiece(page: RangePage, end?: RangeEnd): Uint8Array[] {
  const head =
    end?.header === undefined ? new Uint8Array(0) : delimitedField(headerTag, ResponseHeader.encode(end.header));
  const tail = Buffer.allocUnsafe(2 + 11);
  let tailLength = 0;
  if (end?.more === true) tailLength = writeVarint(tail, writeVarint(tail, tailLength, moreTag), 1);
  if (end !== undefined && end.count !== 0) {
    tailLength = writeVarint(tail, writeVarint(tail, tailLength, countTag), end.count);
  }
  const length = head.length + page.kvFields.length + tailLength;
  const prefix = Buffer.allocUnsafe(1 + varintSize(length));
  writeVarint(prefix, writeVarint(prefix, 0, headerTag), length);
  return [prefix, head, page.kvFields, tail.subarray(0, tailLength)];
}

function delimitedField(tag: number, content: Uint8Array): Uint8Array {
  const field = Buffer.allocUnsafe(1 + varintSize(content.length) + content.length);
  copyBytes(field, writeVarint(field, writeVarint(field, 0, tag), content.length), content);
  return field;
}
