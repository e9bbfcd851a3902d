import type { IncomingHttpHeaders, OutgoingHttpHeaders } from 'node:http';
import { decodeLongList, encodeLongList } from '@quorate/grpc-server/etcd';
import { LeaseInternalResponse, LeaseTimeToLiveResponse } from '@quorate/protocol';
import { hexId, parseHexId } from '@quorate/protocol/conventions';
import { cursor, fieldTag, readLength, writeVarint } from '@quorate/protocol/wire';
import type { Computation } from '@quorate/scheduler';

/** The member that forwards a question, and its raft term when it does. */
export interface LeaseAsker {
  readonly memberId: bigint;
  readonly term: number;
}

/** The leader's response about a lease. */
export interface LeaseResponse extends LeaseInternalResponse {
  /** The revision of its users and roles. Not in etcd. */
  readonly authRevision?: number;
}

const askerHeader = 'x-quorate-asker';
const authRevisionHeader = 'x-quorate-auth-revision';
const responseTag = fieldTag(LeaseInternalResponse, 'leaseTimeToLiveResponse');

/** etcd ignores them. */
export function askerHeaders(asker: LeaseAsker | undefined): Record<string, string> {
  return asker ? { [askerHeader]: `${hexId(asker.memberId)} ${asker.term}` } : {};
}

export function askerIn(headers: IncomingHttpHeaders): LeaseAsker | undefined {
  const [id = '', term] = String(headers[askerHeader] ?? '').split(' ');
  const memberId = parseHexId(id);
  return memberId === undefined ? undefined : { memberId, term: Number(term) };
}

/** A lease may have millions of keys, so this works in slices. */
export function* encodeLeaseResponse({ leaseTimeToLiveResponse: lease, authRevision }: LeaseResponse): Computation<{
  headers: OutgoingHttpHeaders;
  body: Uint8Array;
}> {
  const headers = authRevision === undefined ? {} : { [authRevisionHeader]: authRevision };
  if (lease === undefined) return { headers, body: new Uint8Array(0) };
  const parts = yield* encodeLongList(LeaseTimeToLiveResponse, lease, 'keys');
  const length = parts.reduce((sum, part) => sum + part.length, 0);
  const prefix = Uint8Array.of(responseTag, 0, 0, 0, 0, 0);
  return { headers, body: Buffer.concat([prefix.subarray(0, writeVarint(prefix, 1, length)), ...parts]) };
}

export function* decodeLeaseResponse({
  headers,
  body,
}: {
  readonly headers: IncomingHttpHeaders;
  readonly body: Uint8Array;
}): Computation<LeaseResponse> {
  const revision = headers[authRevisionHeader];
  const extras = revision === undefined ? {} : { authRevision: Number(revision) };
  const isOneField = body[0] === responseTag && readLength(body, 1, body.length) + cursor.position === body.length;
  if (!isOneField) return { ...LeaseInternalResponse.decode(body), ...extras };
  const slices = decodeLongList(LeaseTimeToLiveResponse, body.subarray(cursor.position), 'keys');
  return { leaseTimeToLiveResponse: yield* slices, ...extras };
}
