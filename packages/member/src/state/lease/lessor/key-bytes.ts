import { LeaseTimeToLiveResponse } from '@quorate/protocol';
import { fieldTag } from '@quorate/protocol/wire';
import type { KeyChunk } from './sorted-keys.ts';

const keysTag = fieldTag(LeaseTimeToLiveResponse, 'keys');

/** Converts the keys together, which is several times faster than one by one. */
export function bytesOf(chunk: KeyChunk): Uint8Array[] {
  const bytes = Buffer.from(chunk.join(''), 'latin1');
  let end = 0;
  return chunk.map(({ length }) => {
    end += length;
    return bytes.subarray(end - length, end);
  });
}

export function encodingOf(chunk: KeyChunk): [Uint8Array] {
  let text = '';
  let prefix = '';
  let prefixedLength = -1;
  for (const key of chunk) {
    // Neighbours often have the same length.
    if (key.length !== prefixedLength) prefix = prefixOf(key.length);
    prefixedLength = key.length;
    text += prefix + key;
  }
  return [Buffer.from(text, 'latin1')];
}

/** The field's tag, and a length as a varint. */
function prefixOf(length: number): string {
  let prefix = String.fromCharCode(keysTag);
  let rest = length;
  for (; rest > 127; rest >>>= 7) prefix += String.fromCharCode((rest & 127) | 128);
  return prefix + String.fromCharCode(rest);
}
