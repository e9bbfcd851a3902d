import { knob } from '@quorate/ports';
import { varintSize, writeVarint } from '@quorate/protocol/wire';
import { allocateResponse } from './allocate-response.ts';
import { delimitedSize, writeDelimited } from './delimited.ts';

export const rangeKvsTag = 0x12;

/** From this size on, a stored KeyValue becomes a separate part instead of being copied. */
const copiedVersionBytes = knob('copiedVersionBytes', 16 * 1024, 32);

/**
 * Versions as the entries of a RangeResponse, in a few large arrays. A hundred thousand small ones would occupy the
 * garbage collector for longer than it takes to read them.
 */
export class PackedVersions {
  readonly parts: Uint8Array[] = [];
  readonly #tag: number;
  #length = 0;

  /** `tag` is that of the field, if the message is another one. */
  constructor(tag: number = rangeKvsTag) {
    this.#tag = tag;
  }

  /** Number of versions. */
  get length(): number {
    return this.#length;
  }

  get byteLength(): number {
    return this.parts.reduce((bytes, { length }) => bytes + length, 0);
  }

  /**
   * Appends encoded KeyValues from a position on, and returns where it stopped: at the end, or once it has copied about
   * `bytesMax`. Large ones are not copied.
   */
  push(kvs: readonly Uint8Array[], from = 0, bytesMax: number = Number.POSITIVE_INFINITY): number {
    let to = from;
    let bytes = 0;
    while (to < kvs.length && bytes < bytesMax) bytes += copiedBytes(kvs[to++] as Uint8Array);
    const out = allocateResponse(bytes);
    let start = 0;
    let at = 0;
    for (let index = from; index < to; index++) {
      const kv = kvs[index] as Uint8Array;
      if (kv.length < copiedVersionBytes.max) {
        at = writeDelimited(out, at, this.#tag, kv);
        continue;
      }
      out[at++] = this.#tag;
      at = writeVarint(out, at, kv.length);
      this.parts.push(out.subarray(start, at), kv);
      start = at;
    }
    if (at > start) this.parts.push(out.subarray(start, at));
    this.#length += to - from;
    return to;
  }
}

/** What a KeyValue takes in a response, except for a large one itself. */
function copiedBytes({ length }: Uint8Array): number {
  return length < copiedVersionBytes.max ? delimitedSize(length) : 1 + varintSize(length);
}
