import { KeyValue } from '@quorate/protocol';
import { cursor, readInt64, readLength, readVarint64 } from '@quorate/protocol/wire';

// Tags of mvccpb.KeyValue: field number and wire type.
const keyTag = 0x0a;
const createRevisionTag = 0x10;
const modRevisionTag = 0x18;
const versionTag = 0x20;
const valueTag = 0x2a;
const leaseTag = 0x30;

/** Finds the key in an encoded KeyValue. It refuses the same records as `KeyValue.decode`, but allocates nothing. */
export class RecordKey {
  /** The key of the latest record is in `bytes`, from `start` up to `end`. */
  bytes: Uint8Array = new Uint8Array(0);
  start = 0;
  end = 0;

  /** Reads the KeyValue from `start` up to `end`. Throws DecodeError. */
  read(bytes: Uint8Array, start: number, end: number): void {
    try {
      if (this.#readUsual(bytes, start, end)) return;
    } catch {
      // The decoder's error also names the field.
    }
    this.bytes = KeyValue.decode(bytes.subarray(start, end)).key;
    this.start = 0;
    this.end = this.bytes.length;
  }

  /** Returns false at a field that etcd does not write. */
  #readUsual(bytes: Uint8Array, start: number, end: number): boolean {
    this.bytes = bytes;
    this.start = 0;
    this.end = 0;
    for (let at = start; at < end; at = cursor.position) {
      const tag = bytes[at++];
      if (tag === keyTag || tag === valueTag) {
        const length = readLength(bytes, at, end);
        cursor.position += length;
        if (tag === valueTag) continue;
        this.start = cursor.position - length;
        this.end = cursor.position;
      } else if (tag === createRevisionTag || tag === modRevisionTag || tag === versionTag) readInt64(bytes, at, end);
      else if (tag === leaseTag) readVarint64(bytes, at, end);
      else return false;
    }
    return true;
  }
}
