import { DecodeError, KeyValue } from '@quorate/protocol';
import { cursor, readInt64, readInt64Bigint, readLength, readTag, skipField } from '@quorate/protocol/wire';
import { keyText } from '../tree-index/key-text.ts';

// Tags of mvccpb.KeyValue: field number and wire type.
const keyTag = 0x0a;
const createRevisionTag = 0x10;
const modRevisionTag = 0x18;
const versionTag = 0x20;
const valueTag = 0x2a;
const leaseTag = 0x30;

/** The key in an encoded KeyValue, without decoding the rest: etcd writes it first. */
export function keyOf(kv: Uint8Array): Uint8Array {
  if (kv[0] !== keyTag) return KeyValue.decode(kv).key;
  const length = readLength(kv, 1, kv.length);
  const start = cursor.position;
  return kv.subarray(start, start + length);
}

/** The same as a string, one character per byte. */
export function keyTextOf(kv: Uint8Array): string {
  if (kv[0] !== keyTag) return keyText(keyOf(kv));
  const length = readLength(kv, 1, kv.length);
  return keyText(kv, cursor.position, cursor.position + length);
}

/** What is wrong with the record of a revision, by the error of its decoder. Throws any other error. */
export function undecodable(error: unknown, main: number, sub: number): string {
  if (!(error instanceof DecodeError)) throw error;
  return `revision ${main}/${sub} cannot be decoded: ${error.reason}`;
}

/** Reads the fields that the index needs from encoded versions, one at a time, and skips their values. */
export class RecordReader {
  /** Position of the key in the bytes passed to `read`, up to `keyEnd`. */
  keyStart = 0;
  keyEnd = 0;
  createRevision = 0;
  version = 0;
  lease = 0n;

  /** Reads the KeyValue from `start` up to `end`. @throws DecodeError if it is not valid */
  read(kv: Uint8Array, start: number, end: number): void {
    this.keyStart = 0;
    this.keyEnd = 0;
    this.createRevision = 0;
    this.version = 0;
    this.lease = 0n;
    for (let at = start; at < end; at = cursor.position) {
      const tag = readTag(kv, at, end);
      at = cursor.position;
      switch (tag) {
        case keyTag:
          this.keyEnd = readLength(kv, at, end);
          this.keyStart = cursor.position;
          this.keyEnd += this.keyStart;
          cursor.position = this.keyEnd;
          break;
        case createRevisionTag:
          this.createRevision = readInt64(kv, at, end);
          break;
        case modRevisionTag:
          readInt64(kv, at, end);
          break;
        case versionTag:
          this.version = readInt64(kv, at, end);
          break;
        case valueTag: {
          const length = readLength(kv, at, end);
          cursor.position += length;
          break;
        }
        case leaseTag:
          this.lease = readInt64Bigint(kv, at, end);
          break;
        default:
          if (tag >>> 3 <= leaseTag >>> 3) throw new DecodeError('WRONG_WIRE_TYPE', at, `no field has the tag ${tag}`);
          cursor.position = skipField(kv, at, end, tag);
      }
    }
  }
}
