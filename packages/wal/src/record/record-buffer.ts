import { crc32c } from '@quorate/crc32c';
import { allocateOwned, free, knob, type OwnedBytes } from '@quorate/ports';
import { Entry } from '@quorate/protocol';
import { alignmentBytes, frameBytes, RecordType, WriteMark } from './record-type.ts';

/** A varint of 32 bits takes at most five bytes. */
const varint32Bytes = 5;
/** Maximum overhead of a record around its data: frame, type, checksum, length and padding. */
const overheadBytesMax = frameBytes + 2 + (1 + varint32Bytes) + (1 + varint32Bytes) + alignmentBytes;
/** Batches under load differ in size by up to this factor. */
const unusedFactorMax = 16;
/** A larger buffer is freed at once, because the next batch may be far off. */
const keptBytesMax = 4 * 1024 * 1024;
const walBufferBytes = knob('walBufferBytes', 64 * 1024, 512);

/**
 * Encodes records into one growing buffer, ready for a single write. Every method takes the checksum so far and returns
 * the next one, because the chain continues from buffer to buffer.
 *
 *     | length 7 B | 0x80+pad | 08 type | 10 crc | 1a length | data | pad |
 */
export class RecordBuffer {
  #bytes: OwnedBytes = allocateOwned(walBufferBytes.max);
  #length = 0;

  /** Bytes encoded so far. */
  get length(): number {
    return this.#length;
  }

  /** The encoded records, as a view that is valid until `clear`. */
  get content(): Uint8Array {
    return this.#bytes.subarray(0, this.#length);
  }

  /** Call it when the write has completed. The buffer shrinks with the batches, so a burst keeps no memory. */
  clear(): void {
    const isMostlyUnused =
      this.#bytes.length > Math.max(walBufferBytes.max, Math.min(keptBytesMax, unusedFactorMax * this.#length));
    this.#length = 0;
    if (isMostlyUnused) this.#resize(walBufferBytes.max);
  }

  /** Adds the first record of a segment. It contains the checksum so far and does not change it. */
  addCrc(crc: number): number {
    this.#reserve(0);
    const start = this.#length;
    const end = this.#putHeader(start + frameBytes, RecordType.Crc, crc);
    this.#putFrame(start, end);
    return crc;
  }

  addEntry(entry: Entry, crc: number, mark: number): number {
    const dataLength = Entry.size(entry);
    const lengthBytes = Math.min(varintBytes(dataLength) + mark, varint32Bytes);
    const dataStart = this.#dataStart(dataLength, lengthBytes);
    Entry.write(entry, this.#bytes, dataStart);
    return this.#finish(RecordType.Entry, dataStart, dataLength, lengthBytes, crc);
  }

  addData(type: number, data: Uint8Array, crc: number, mark: number = WriteMark.None): number {
    const lengthBytes = varintBytes(data.length) + mark;
    const dataStart = this.#dataStart(data.length, lengthBytes);
    this.#bytes.set(data, dataStart);
    return this.#finish(type, dataStart, data.length, lengthBytes, crc);
  }

  /** Position of the data, assuming that the checksum takes five bytes, as it does in 15 of 16 cases. */
  #dataStart(dataLength: number, lengthBytes: number): number {
    this.#reserve(dataLength);
    return this.#length + frameBytes + 2 + 1 + varint32Bytes + 1 + lengthBytes;
  }

  #finish(type: number, dataStart: number, dataLength: number, lengthBytes: number, before: number): number {
    const start = this.#length;
    const crc = crc32c(this.#bytes, before, dataStart, dataStart + dataLength);
    let at = this.#putHeader(start + frameBytes, type, crc);
    this.#bytes[at++] = 0x1a;
    at = this.#putVarint(at, dataLength, lengthBytes);
    if (at !== dataStart) this.#bytes.copyWithin(at, dataStart, dataStart + dataLength);
    this.#putFrame(start, at + dataLength);
    return crc;
  }

  #putHeader(start: number, type: number, crc: number): number {
    this.#bytes[start] = 0x08;
    this.#bytes[start + 1] = type;
    this.#bytes[start + 2] = 0x10;
    return this.#putVarint(start + 3, crc);
  }

  /** Writes the length before the record and the padding after it. `end` is the end of the record. */
  #putFrame(start: number, end: number): void {
    const bytes = this.#bytes;
    const recordBytes = end - start - frameBytes;
    const padding = -recordBytes & (alignmentBytes - 1);
    bytes[start] = recordBytes;
    bytes[start + 1] = recordBytes >>> 8;
    bytes[start + 2] = recordBytes >>> 16;
    bytes[start + 3] = recordBytes >>> 24;
    bytes[start + 4] = 0;
    bytes[start + 5] = 0;
    bytes[start + 6] = 0;
    bytes[start + 7] = padding === 0 ? 0 : 0x80 | padding;
    for (let at = end; at < end + padding; at++) bytes[at] = 0;
    this.#length = end + padding;
  }

  #putVarint(start: number, value: number, bytesMin = 1): number {
    let at = start;
    let rest = value;
    while (rest > 0x7f || at + 1 < start + bytesMin) {
      this.#bytes[at++] = (rest & 0x7f) | 0x80;
      rest >>>= 7;
    }
    this.#bytes[at++] = rest;
    return at;
  }

  #reserve(dataLength: number): void {
    const needed = this.#length + dataLength + overheadBytesMax;
    if (needed > this.#bytes.length) this.#resize(Math.max(needed, 2 * this.#bytes.length));
  }

  #resize(length: number): void {
    const resized = allocateOwned(length);
    resized.set(this.content);
    free(this.#bytes);
    this.#bytes = resized;
  }
}

export function varintBytes(value: number): number {
  return value < 0x80 ? 1 : ((38 - Math.clz32(value)) / 7) | 0;
}
