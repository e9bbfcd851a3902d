import {
  type AlarmRequest,
  type ClusterMemberAttrSetRequest,
  type ClusterVersionSetRequest,
  type CompactionRequest,
  DecodeError,
  type DeleteRangeRequest,
  type DowngradeInfoSetRequest,
  type Entry,
  EntryType,
  emptyBytes,
  InternalRaftRequest,
  type LeaseCheckpointRequest,
  type LeaseGrantRequest,
  type LeaseRevokeRequest,
  type PutRequest,
  RequestHeader,
  type RevisionRaiseRequest,
  type TxnRequest,
  V2Request,
} from '@quorate/protocol';
import {
  allocate,
  copyBytes,
  cursor,
  delimitedSize,
  readLength,
  readTag,
  readTxnRequest,
  readVarint64,
  skipField,
  tagOf,
  takeRoom,
  varintSize,
  varintSize64,
  wireType,
  writeBytes,
  writeVarint,
  writeVarint64,
} from '@quorate/protocol/wire';
import { type Caller, nobody } from '../auth/caller.ts';
import type { AuthRequests } from '../auth/store/auth-requests.ts';

/** The requests that go through the log, by their field in InternalRaftRequest. */
export interface LoggedRequests extends AuthRequests {
  put: PutRequest;
  deleteRange: DeleteRangeRequest;
  txn: TxnRequest;
  compaction: CompactionRequest;
  leaseGrant: LeaseGrantRequest;
  leaseRevoke: LeaseRevokeRequest;
  leaseCheckpoint: LeaseCheckpointRequest;
  alarm: AlarmRequest;
  clusterVersionSet: ClusterVersionSetRequest;
  clusterMemberAttrSet: ClusterMemberAttrSetRequest;
  downgradeInfoSet: DowngradeInfoSetRequest;
  revisionRaise: RevisionRaiseRequest;
}

export type RequestKind = keyof LoggedRequests;

/** A request from the log, with its caller. */
export type LoggedRequest = {
  [K in RequestKind]: { readonly kind: K; readonly request: LoggedRequests[K]; readonly caller: Caller };
}[RequestKind];

const fieldNumbers: Readonly<Record<RequestKind, number>> = {
  put: 4,
  deleteRange: 5,
  txn: 6,
  compaction: 7,
  leaseGrant: 8,
  leaseRevoke: 9,
  alarm: 10,
  leaseCheckpoint: 11,
  clusterVersionSet: 1300,
  clusterMemberAttrSet: 1301,
  downgradeInfoSet: 1302,
  authEnable: 1000,
  authDisable: 1011,
  authenticate: 1012,
  authStatus: 1013,
  authUserAdd: 1100,
  authUserDelete: 1101,
  authUserGet: 1102,
  authUserChangePassword: 1103,
  authUserGrantRole: 1104,
  authUserRevokeRole: 1105,
  authUserList: 1106,
  authRoleList: 1107,
  authRoleAdd: 1200,
  authRoleDelete: 1201,
  authRoleGet: 1202,
  authRoleGrantPermission: 1203,
  authRoleRevokePermission: 1204,
  revisionRaise: 20000,
};
const kinds = Object.keys(fieldNumbers) as RequestKind[];

const headerTag = tagOf(100, wireType.delimited);
const putTag = tagOf(fieldNumbers.put, wireType.delimited);
const txnTag = tagOf(fieldNumbers.txn, wireType.delimited);
/** Tag of the id, in the header and in old envelopes that have no header. */
const idTag = tagOf(1, wireType.varint);

/**
 * Wraps an encoded request in an InternalRaftRequest without decoding it. `raw` is copied, so it may be a view of the
 * chunk that the client sent, unless its buffer has room for the rest. The id is passed as two 32-bit halves.
 */
export function wrapRequest(
  kind: RequestKind,
  raw: Uint8Array,
  idLow: number,
  idHigh: number,
  caller: Caller,
): Uint8Array {
  const tag = tagOf(fieldNumbers[kind], wireType.delimited);
  const sender = caller === nobody ? emptyBytes : encodeSender(caller);
  const headerSize = varintSize(idTag) + varintSize64(idLow, idHigh) + sender.length;
  const requestSize = varintSize(tag) + delimitedSize(raw.length);
  const size = requestSize + varintSize(headerTag) + delimitedSize(headerSize);
  const before = requestSize - raw.length;
  // Fields are written in the order of their numbers.
  const isInPlace = tag < headerTag && takeRoom(raw, before, size - requestSize);
  const out = isInPlace ? new Uint8Array(raw.buffer, raw.byteOffset - before, size) : allocate(size);
  let at = 0;
  if (isInPlace) at = writeVarint(out, writeVarint(out, 0, tag), raw.length) + raw.length;
  else if (tag < headerTag) at = writeBytes(out, writeVarint(out, 0, tag), raw);
  at = writeVarint(out, writeVarint(out, at, headerTag), headerSize);
  at = copyBytes(out, writeVarint64(out, writeVarint(out, at, idTag), idLow, idHigh), sender);
  if (tag > headerTag) writeBytes(out, writeVarint(out, at, tag), raw);
  return out;
}

/** The fields of a RequestHeader that follow the id. */
function encodeSender({ name, revision }: Caller): Uint8Array {
  return RequestHeader.encode({ id: 0n, username: name, authRevision: revision });
}

/**
 * Finds the request id in an entry without decoding the request. Its halves are then in `cursor.low` and `cursor.high`;
 * both are 0 if there is no id.
 */
export function findRequestId(data: Uint8Array): void {
  for (let position = 0, end = data.length; position < end;) {
    const tag = readTag(data, position, end);
    position = cursor.position;
    if (tag === headerTag) {
      const length = readLength(data, position, end);
      position = cursor.position;
      end = position + length;
    } else if (tag === idTag) {
      readVarint64(data, position, end);
      return;
    } else position = skipField(data, position, end, tag);
  }
  cursor.low = 0;
  cursor.high = 0;
}

/** Returns the request id in an entry as one integer; 0 if there is none. */
export function requestIdOf(data: Uint8Array): bigint {
  findRequestId(data);
  return (BigInt(cursor.high >>> 0) << 32n) | BigInt(cursor.low >>> 0);
}

/** Requests that pass through the log without changing anything. */
const withoutEffect = ['range', 'downgradeVersionTest'] as const;

/**
 * The content of an entry: a request that this member can apply, a v2 request from etcd 3.5, a request without effect,
 * or one that this version does not support.
 */
export type UnwrappedRequest =
  | LoggedRequest
  | { readonly kind: 'v2'; readonly request: V2Request }
  | { readonly kind: 'nothing' }
  | { readonly kind: 'unsupported' };

/** Decodes an entry's data. Throws a DecodeError if it is not a valid request. */
export function unwrapRequest(data: Uint8Array): UnwrappedRequest {
  let envelope: InternalRaftRequest;
  try {
    envelope = InternalRaftRequest.decode(data);
  } catch (error) {
    if (!(error instanceof DecodeError)) throw error;
    if (error.code === 'TOO_DEEP') return unwrapDeepTxn(data);
    // etcd up to 3.5 writes v2 requests without an envelope; they never decode as an InternalRaftRequest.
    return { kind: 'v2', request: V2Request.decode(data) };
  }
  for (const kind of kinds) {
    const request = envelope[kind];
    if (request !== undefined) return { kind, request, caller: callerOf(envelope) } as LoggedRequest;
  }
  if (envelope.v2) return { kind: 'v2', request: envelope.v2 };
  if (withoutEffect.some((name) => envelope[name] !== undefined)) return { kind: 'nothing' };
  return { kind: 'unsupported' };
}

/** Whether an entry begins with a put or a txn, as clients' writes do. The state keeps only copies of their bytes. */
export function isKeyWrite({ type, data }: Entry): boolean {
  return type === EntryType.EntryNormal && (data[0] === putTag || data[0] === txnTag);
}

/** The first byte of an entry whose request follows its header, which those of clients' writes do not. */
const headerTagStart = (headerTag & 0x7f) | 0x80;

/** Whether an entry raises the revision. Clients' writes are not decoded for this. */
export function isRaise(data: Uint8Array): boolean {
  return data[0] === headerTagStart && unwrapRequest(data).kind === 'revisionRaise';
}

/**
 * Messages that a txn in the log may nest beyond the limit for clients: 500 levels of txns in all. etcd accepts as many
 * levels as `--max-txn-ops`, which is 128 by default.
 */
const extraDepth = 800;

/** Decodes a txn from an etcd member that is nested more deeply than this member's clients may. */
function unwrapDeepTxn(data: Uint8Array): UnwrappedRequest {
  let request: TxnRequest | undefined;
  let header: RequestHeader | undefined;
  try {
    for (let end = 0; end < data.length;) {
      const tag = readTag(data, end, data.length);
      const length = readLength(data, cursor.position, data.length);
      const start = cursor.position;
      end = start + length;
      if (tag === headerTag) header = RequestHeader.decode(data, start, end);
      else if (tag === txnTag) request = readTxnRequest(data, start, end, -extraDepth);
    }
  } catch (error) {
    if (!(error instanceof DecodeError)) throw error;
  }
  return request && header ? { kind: 'txn', request, caller: callerOf({ header }) } : { kind: 'unsupported' };
}

function callerOf({ header }: Pick<InternalRaftRequest, 'header'>): Caller {
  return header ? { name: header.username, revision: header.authRevision } : nobody;
}
