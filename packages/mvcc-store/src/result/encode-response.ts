import { knob } from '@quorate/ports';
import { ResponseHeader } from '@quorate/protocol';
import { varintSize, writeVarint } from '@quorate/protocol/wire';
import { allAtOnce, type Computation } from '@quorate/scheduler';
import { allocateResponse } from './allocate-response.ts';
import { delimitedParts, delimitedSize, writeDelimited } from './delimited.ts';
import { PackedVersions } from './packed-versions.ts';
import type { DeleteRangeResult, OperationResult, PutResult, RangeResult, TxnResult } from './results.ts';
import { versionsSize } from './versions-size.ts';

/** The response header without its revision, which comes from the result. */
export type ReplyHeader = Pick<ResponseHeader, 'clusterId' | 'memberId' | 'raftTerm'>;

// Tags of the response messages: field number and wire type.
const headerTag = 0x0a;
const rangeKvsTag = 0x12;
const rangeMoreTag = 0x18;
const rangeCountTag = 0x20;
const putPrevKvTag = 0x12;
const deletedTag = 0x10;
const deletedPrevKvsTag = 0x1a;
const succeededTag = 0x10;
const responsesTag = 0x1a;
/** Tags of ResponseOp, which wraps the response to one operation of a txn. */
const operationTags = { range: 0x0a, put: 0x12, deleteRange: 0x1a, txn: 0x22 } as const;

/** Bytes copied per slice, and the size of a response's parts. */
const encodedSliceBytes = knob('encodedSliceBytes', 256 * 1024, 100);

/** An encoded RangeResponse, in one array. For results of many megabytes see {@link rangeResponseParts}. */
export function encodeRangeResponse(header: ReplyHeader, result: RangeResult): Uint8Array {
  const full = headerOf(header, result.revision);
  const out = allocateResponse(rangeSize(full, result));
  writeRange(out, 0, full, result);
  return out;
}

/** An encoded RangeResponse as consecutive parts, which avoids copying large values. */
export function rangeResponseParts(header: ReplyHeader, result: RangeResult): Uint8Array[] {
  return allAtOnce(rangeResponseInSlices(header, result));
}

/** The same in slices, for results that take many milliseconds. */
export function* rangeResponseInSlices(header: ReplyHeader, result: RangeResult): Computation<Uint8Array[]> {
  const { kvs, revision, packed = new PackedVersions() } = result;
  for (let at = 0; at < kvs.length;) {
    at = packed.push(kvs, at, encodedSliceBytes.max);
    yield;
  }
  const start = encodeRangeResponse(header, { kvs: [], more: false, count: 0, revision });
  const end = allocateResponse(rangeEndSize(result));
  writeRangeEnd(end, 0, result);
  return [start, ...packed.parts, end];
}

/**
 * What comes before and after the versions of a RangeResponse, which take `versionBytes` as fields. Without a header,
 * the response is one of those in a TxnResponse, and `start` includes their tags and lengths.
 */
export function rangeFrame(
  header: ReplyHeader | undefined,
  result: RangeResult,
  versionBytes: number,
): { readonly start: Uint8Array; readonly end: Uint8Array } {
  const full = header ? headerOf(header, result.revision) : innerHeader(result.revision);
  const end = new Uint8Array(rangeEndSize(result));
  writeRangeEnd(end, 0, result);
  const size = headerSize(full) + versionBytes + end.length;
  const tagBytes = header ? 0 : delimitedSize(delimitedSize(size)) - size;
  const start = new Uint8Array(tagBytes + headerSize(full));
  if (header === undefined) {
    start[0] = responsesTag;
    const at = writeVarint(start, 1, delimitedSize(size));
    start[at] = operationTags.range;
    writeVarint(start, at + 1, size);
  }
  writeHeader(start, tagBytes, full);
  return { start, end };
}

export function encodePutResponse(header: ReplyHeader, result: PutResult): Uint8Array {
  const full = headerOf(header, result.revision);
  const out = allocateResponse(putSize(full, result));
  writePut(out, 0, full, result);
  return out;
}

export function encodeDeleteRangeResponse(header: ReplyHeader, result: DeleteRangeResult): Uint8Array {
  const full = headerOf(header, result.revision);
  return wholeDeleteRange(full, result, deleteRangeSize(full, result));
}

/** An encoded TxnResponse. Headers of inner responses carry only the revision; that of a nested txn is empty. */
export function encodeTxnResponse(header: ReplyHeader, result: TxnResult): Uint8Array {
  const full = headerOf(header, result.revision);
  const sizes: number[] = [];
  return wholeTxn(full, result, txnSize(full, result, sizes), sizes);
}

/** The same as {@link encodeDeleteRangeResponse}, but in consecutive parts if it is large. */
export function deleteRangeResponse(header: ReplyHeader, result: DeleteRangeResult): Uint8Array | Uint8Array[] {
  const full = headerOf(header, result.revision);
  const size = deleteRangeSize(full, result);
  return size > encodedSliceBytes.max
    ? allAtOnce(deleteRangeParts(full, result))
    : wholeDeleteRange(full, result, size);
}

/** The same as {@link encodeTxnResponse}, but in consecutive parts if it is large. */
export function txnPrintout(header: ReplyHeader, result: TxnResult): Uint8Array | Uint8Array[] {
  const full = headerOf(header, result.revision);
  const sizes: number[] = [];
  const size = txnSize(full, result, sizes);
  return size > encodedSliceBytes.max ? allAtOnce(txnParts(full, result)) : wholeTxn(full, result, size, sizes);
}

/** The parts of either answer in slices; undefined if it is so small that it needs none. */
export function largeResponseInSlices(
  header: ReplyHeader,
  result: PutResult | DeleteRangeResult | TxnResult,
): Computation<Uint8Array[]> | undefined {
  if ('responses' in result)
    return bytesLeftAfter(result.responses, encodedSliceBytes.max) < 0
      ? txnParts(headerOf(header, result.revision), result)
      : undefined;
  const isLarge = 'prevKvs' in result && bytesLeftAfterAll(result.prevKvs, encodedSliceBytes.max) < 0;
  return isLarge ? deleteRangeParts(headerOf(header, result.revision), result) : undefined;
}

/** Subtracts the sizes of the versions that have to be copied, until nothing is left. */
function bytesLeftAfter(responses: readonly OperationResult[], bytes: number): number {
  let left = bytes;
  for (const response of responses) {
    if (response.case === 'txn') left = bytesLeftAfter(response.value.responses, left);
    else if (response.case === 'put') left -= response.value.prevKv?.length ?? 0;
    else left = bytesLeftAfterAll(response.case === 'range' ? response.value.kvs : response.value.prevKvs, left);
  }
  return left;
}

function bytesLeftAfterAll(kvs: readonly Uint8Array[], bytes: number): number {
  let left = bytes;
  for (let at = 0; at < kvs.length && left >= 0; at++) left -= (kvs[at] as Uint8Array).length;
  return left;
}

/** The bytes of an encoded response with nothing but the revision in its header. */
export function responseSize(response: OperationResult): number {
  if (response.case !== 'txn') return operationSize(response, []);
  return txnSize(innerHeader(response.value.revision), response.value, []);
}

function wholeDeleteRange(header: ResponseHeader, result: DeleteRangeResult, size: number): Uint8Array {
  const out = allocateResponse(size);
  writeDeleteRange(out, 0, header, result);
  return out;
}

function wholeTxn(header: ResponseHeader, result: TxnResult, size: number, sizes: readonly number[]): Uint8Array {
  const out = allocateResponse(size);
  writeTxn(out, 0, header, result, { sizes, next: 0 });
  return out;
}

// Parts fit into memory that earlier answers have used. One large array needs new memory from the system.
function* txnParts(header: ResponseHeader, result: TxnResult): Computation<Uint8Array[]> {
  const parts = [encodeTxnResponse(header, { ...result, revision: header.revision, responses: [] })];
  for (const response of result.responses) {
    const operation = delimitedParts(operationTags[response.case], yield* operationParts(response));
    for (const part of delimitedParts(responsesTag, operation)) parts.push(part);
  }
  return parts;
}

function* operationParts(response: OperationResult): Computation<Uint8Array[]> {
  const header = innerHeader(response.case === 'txn' ? 0 : response.value.revision);
  switch (response.case) {
    case 'range':
      return yield* rangeResponseInSlices(header, response.value);
    case 'put':
      if (response.value.prevKv !== undefined) yield;
      return [encodePutResponse(header, response.value)];
    case 'deleteRange':
      return yield* deleteRangeParts(header, response.value);
    case 'txn':
      return yield* txnParts(header, response.value);
  }
}

function* deleteRangeParts(header: ResponseHeader, result: DeleteRangeResult): Computation<Uint8Array[]> {
  const packed = new PackedVersions(deletedPrevKvsTag);
  for (let at = 0; at < result.prevKvs.length; yield) at = packed.push(result.prevKvs, at, encodedSliceBytes.max);
  return [encodeDeleteRangeResponse(header, { ...result, prevKvs: [] }), ...packed.parts];
}

function headerOf({ clusterId, memberId, raftTerm }: ReplyHeader, revision: number): ResponseHeader {
  return { clusterId, memberId, revision, raftTerm };
}

/** Reused as long as the revision stays the same, as it does for all puts of a txn. */
let lastInnerHeader: ResponseHeader = { clusterId: 0n, memberId: 0n, revision: 0, raftTerm: 0 };

/** The header of a response within a txn's response. For a nested txn, pass revision 0. */
function innerHeader(revision: number): ResponseHeader {
  if (lastInnerHeader.revision !== revision) lastInnerHeader = { ...lastInnerHeader, revision };
  return lastInnerHeader;
}

function headerSize(header: ResponseHeader): number {
  return delimitedSize(ResponseHeader.size(header));
}

function writeHeader(out: Uint8Array, offset: number, header: ResponseHeader): number {
  out[offset] = headerTag;
  return ResponseHeader.write(header, out, writeVarint(out, offset + 1, ResponseHeader.size(header)));
}

function rangeSize(header: ResponseHeader, result: RangeResult): number {
  return headerSize(header) + (result.packed?.byteLength ?? 0) + versionsSize(result.kvs) + rangeEndSize(result);
}

function rangeEndSize({ more, count }: RangeResult): number {
  return (more ? 2 : 0) + (count === 0 ? 0 : 1 + varintSize(count));
}

function writeRange(out: Uint8Array, offset: number, header: ResponseHeader, result: RangeResult): number {
  let at = writeHeader(out, offset, header);
  if (result.packed) {
    for (const part of result.packed.parts) {
      out.set(part, at);
      at += part.length;
    }
  }
  for (const kv of result.kvs) at = writeDelimited(out, at, rangeKvsTag, kv);
  return writeRangeEnd(out, at, result);
}

function writeRangeEnd(out: Uint8Array, offset: number, { more, count }: RangeResult): number {
  let at = offset;
  if (more) {
    out[at++] = rangeMoreTag;
    out[at++] = 1;
  }
  if (count !== 0) {
    out[at++] = rangeCountTag;
    at = writeVarint(out, at, count);
  }
  return at;
}

function putSize(header: ResponseHeader, { prevKv }: PutResult): number {
  return headerSize(header) + (prevKv === undefined ? 0 : delimitedSize(prevKv.length));
}

function writePut(out: Uint8Array, offset: number, header: ResponseHeader, { prevKv }: PutResult): number {
  const at = writeHeader(out, offset, header);
  return prevKv === undefined ? at : writeDelimited(out, at, putPrevKvTag, prevKv);
}

function deleteRangeSize(header: ResponseHeader, { deleted, prevKvs }: DeleteRangeResult): number {
  let size = headerSize(header);
  if (deleted !== 0) size += 1 + varintSize(deleted);
  return size + versionsSize(prevKvs);
}

function writeDeleteRange(
  out: Uint8Array,
  offset: number,
  header: ResponseHeader,
  { deleted, prevKvs }: DeleteRangeResult,
): number {
  let at = writeHeader(out, offset, header);
  if (deleted !== 0) {
    out[at++] = deletedTag;
    at = writeVarint(out, at, deleted);
  }
  for (const kv of prevKvs) at = writeDelimited(out, at, deletedPrevKvsTag, kv);
  return at;
}

/**
 * Returns the size of a TxnResponse. Appends the size of every inner response to `sizes`, in the order in which they
 * are written.
 */
function txnSize(header: ResponseHeader, { succeeded, responses }: TxnResult, sizes: number[]): number {
  let size = headerSize(header) + (succeeded ? 2 : 0);
  for (const response of responses) {
    const place = sizes.push(0) - 1;
    const inner = operationSize(response, sizes);
    sizes[place] = inner;
    size += delimitedSize(delimitedSize(inner));
  }
  return size;
}

function operationSize(response: OperationResult, sizes: number[]): number {
  switch (response.case) {
    case 'range':
      return rangeSize(innerHeader(response.value.revision), response.value);
    case 'put':
      return putSize(innerHeader(response.value.revision), response.value);
    case 'deleteRange':
      return deleteRangeSize(innerHeader(response.value.revision), response.value);
    case 'txn':
      return txnSize(innerHeader(0), response.value, sizes);
  }
}

interface Sizes {
  readonly sizes: readonly number[];
  next: number;
}

function writeTxn(out: Uint8Array, offset: number, header: ResponseHeader, result: TxnResult, sizes: Sizes): number {
  let at = writeHeader(out, offset, header);
  if (result.succeeded) {
    out[at++] = succeededTag;
    out[at++] = 1;
  }
  for (const response of result.responses) {
    const inner = sizes.sizes[sizes.next++] as number;
    out[at++] = responsesTag;
    at = writeVarint(out, at, delimitedSize(inner));
    out[at++] = operationTags[response.case];
    at = writeVarint(out, at, inner);
    at = writeOperation(out, at, response, sizes);
  }
  return at;
}

function writeOperation(out: Uint8Array, offset: number, response: OperationResult, sizes: Sizes): number {
  switch (response.case) {
    case 'range':
      return writeRange(out, offset, innerHeader(response.value.revision), response.value);
    case 'put':
      return writePut(out, offset, innerHeader(response.value.revision), response.value);
    case 'deleteRange':
      return writeDeleteRange(out, offset, innerHeader(response.value.revision), response.value);
    case 'txn':
      return writeTxn(out, offset, innerHeader(0), response.value, sizes);
  }
}
