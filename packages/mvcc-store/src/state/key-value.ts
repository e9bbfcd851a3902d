import { emptyBytes, KeyValue } from '@quorate/protocol';
import { allocateResponse } from '../result/allocate-response.ts';

/** Reused for every encoding, to avoid allocations. */
const scratch: KeyValue = KeyValue.create();

/** Provides memory for encoded versions. */
export interface Allocator {
  allocate(length: number): Uint8Array;
}

const ownMemory: Allocator = { allocate: (length) => new Uint8Array(length) };

const responseMemory: Allocator = { allocate: allocateResponse };

let transient = new Uint8Array(0);
const transientMemory: Allocator = {
  allocate(length) {
    if (length > transient.length) transient = new Uint8Array(Math.max(2 * length, 1024));
    return transient.subarray(0, length);
  },
};

/** Encodes a version into memory from the allocator. */
export function encodeVersion(
  memory: Allocator,
  key: Uint8Array,
  createRevision: number,
  modRevision: number,
  version: number,
  value: Uint8Array,
  lease: bigint,
): Uint8Array {
  scratch.key = key;
  scratch.createRevision = createRevision;
  scratch.modRevision = modRevision;
  scratch.version = version;
  scratch.value = value;
  scratch.lease = lease;
  const bytes = memory.allocate(KeyValue.size(scratch));
  KeyValue.write(scratch, bytes, 0);
  scratch.key = emptyBytes;
  scratch.value = emptyBytes;
  return bytes;
}

/** A KeyValue as `keys_only` shows it: no value, no lease. If `isTransient`, it is valid only until the next call. */
export function encodeKeyOnly(
  key: Uint8Array,
  createRevision: number,
  modRevision: number,
  version: number,
  isTransient: boolean,
): Uint8Array {
  const memory = isTransient ? transientMemory : responseMemory;
  return encodeVersion(memory, key, createRevision, modRevision, version, emptyBytes, 0n);
}

/** The database's record of a deletion, which holds only the key. */
export function encodeTombstone(memory: Allocator, key: Uint8Array): Uint8Array {
  return encodeVersion(memory, key, 0, 0, 0, emptyBytes, 0n);
}

/** The KeyValue that a delete event carries. */
export function encodeDeleted(key: Uint8Array, modRevision: number): Uint8Array {
  return encodeVersion(ownMemory, key, 0, modRevision, 0, emptyBytes, 0n);
}
