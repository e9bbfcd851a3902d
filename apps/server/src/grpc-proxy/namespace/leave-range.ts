import { knob } from '@quorate/ports';
import { KeyValue, RangeResponse } from '@quorate/protocol';
import {
  copyBytes,
  cursor,
  delimitedSize,
  fieldTag,
  readLength,
  readTag,
  skipField,
  writeBytes,
  writeVarint,
} from '@quorate/protocol/wire';
import type { Computation } from '@quorate/scheduler';

const pairsTag = fieldTag(RangeResponse, 'kvs');
const keyTag = fieldTag(KeyValue, 'key');

/** Bytes to process in a slice: less than a millisecond of work. */
const sliceBytes = knob('translatedSliceBytes', 256 * 1024, 50);

/**
 * Removes the first `prefixBytes` from every key in the response to a range request. It works in slices, so that an
 * answer of a hundred megabytes does not delay other calls. Values are copied without being decoded.
 */
export function* leaveRange(response: Uint8Array, prefixBytes: number): Computation<Uint8Array> {
  // The response can only become shorter.
  const out = Buffer.allocUnsafe(response.length);
  let written = 0;
  let sliceEnd = sliceBytes.max;
  for (let position = 0; position < response.length;) {
    if (position >= sliceEnd) {
      yield;
      sliceEnd = position + sliceBytes.max;
    }
    const start = position;
    const tag = readTag(response, position, response.length);
    position = cursor.position;
    if (tag === pairsTag) {
      const length = readLength(response, position, response.length);
      position = cursor.position + length;
      written = writePair(response.subarray(position - length, position), prefixBytes, out, written);
    } else {
      position = skipField(response, position, response.length, tag);
      written = copyBytes(out, written, response.subarray(start, position));
    }
  }
  return out.subarray(0, written);
}

function writePair(pair: Uint8Array, prefixBytes: number, out: Uint8Array, offset: number): number {
  for (let position = 0; position < pair.length;) {
    const start = position;
    const tag = readTag(pair, position, pair.length);
    position = cursor.position;
    if (tag !== keyTag) {
      position = skipField(pair, position, pair.length, tag);
      continue;
    }
    const length = readLength(pair, position, pair.length);
    const keyStart = cursor.position;
    const keyEnd = keyStart + length;
    const key = pair.subarray(keyStart + prefixBytes, keyEnd);
    const size = pair.length - (keyEnd - start) + 1 + delimitedSize(key.length);
    let at = writeVarint(out, writeVarint(out, offset, pairsTag), size);
    at = copyBytes(out, at, pair.subarray(0, start));
    at = writeBytes(out, writeVarint(out, at, keyTag), key);
    return copyBytes(out, at, pair.subarray(keyEnd));
  }
  throw new Error('a member returned a key-value pair without a key');
}
