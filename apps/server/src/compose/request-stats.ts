import { formatGoDuration } from '@quorate/go-text';
import type { SlowCall } from '@quorate/grpc-server';
import type { EncodedMessage } from '@quorate/grpc-server/client';
import type { LogFields } from '@quorate/ports';
import { methods, type RequestOp, RequestOp as RequestOpCodec, type TxnRequest } from '@quorate/protocol';
import { requestText } from '@quorate/protocol/conventions';
import { cursor, readTag, readUint64Bigint, wireType } from '@quorate/protocol/wire';

/** Field numbers: `count` of RangeResponse, `deleted` of DeleteRangeResponse, `succeeded` of TxnResponse. */
const countField = 4;
const deletedField = 2;
const succeededField = 2;

/** The fields of etcd's log line `request stats`. */
export function requestStats(call: SlowCall): LogFields {
  const counts = countsOf(call);
  const codec = methods.get(call.path)?.request;
  const isCounted = counts !== undefined && codec !== undefined;
  return {
    'start time': new Date(Date.now() - call.durationMs).toISOString(),
    'time spent': formatGoDuration(call.durationMs),
    remote: call.peerAddress,
    'response type': call.path,
    // etcd only inspects requests for keys and logs -1 for all others.
    'request count': isCounted ? counts.requests : -1,
    'request size': isCounted ? (counts.requestBytes ?? call.requestBytes) : -1,
    'response count': isCounted ? counts.responses : -1,
    'response size': isCounted ? call.responseBytes : -1,
    'request content': isCounted ? requestText(codec, call.request as object) : '',
  };
}

interface Counts {
  readonly requests: number;
  readonly responses: number;
  /** Size of the operations that were executed. */
  readonly requestBytes?: number;
}

/** Undefined for requests that do not concern keys, and for those refused before they were decoded. */
function countsOf({ path, request, response }: SlowCall): Counts | undefined {
  if (request === undefined) return undefined;
  switch (path) {
    case '/etcdserverpb.KV/Range':
      return { requests: 0, responses: numberIn(endOfRange(response), countField) };
    case '/etcdserverpb.KV/Put':
      return { requests: 1, responses: 0 };
    case '/etcdserverpb.KV/DeleteRange':
      return { requests: 0, responses: numberIn(response, deletedField) };
    case '/etcdserverpb.KV/Txn': {
      const { success, failure } = request as TxnRequest;
      const operations: readonly RequestOp[] = numberIn(response, succeededField) === 1 ? success : failure;
      const requestBytes = operations.reduce((sum, operation) => sum + RequestOpCodec.size(operation), 0);
      return { requests: operations.length, responses: 0, requestBytes };
    }
    default:
      return undefined;
  }
}

/** A long range has its count in a last part of its own. Skipping 100,000 keys to get there would take 5 ms. */
function endOfRange(response: EncodedMessage | undefined): Uint8Array | undefined {
  return response instanceof Uint8Array ? response : response?.at(-1);
}

/**
 * Reads a number from an encoded response; 0 if the field is missing. The response is not decoded, because it may be a
 * hundred megabytes long. It may consist of several parts, each of which starts with a field or is the content of one.
 */
function numberIn(response: EncodedMessage | undefined, field: number): number {
  if (response === undefined) return 0;
  const parts = response instanceof Uint8Array ? [response] : response;
  let position = 0;
  for (const part of parts) {
    while (position < part.length) {
      const tag = readTag(part, position, part.length);
      const value = Number(readUint64Bigint(part, cursor.position, part.length));
      position = cursor.position;
      if ((tag & 7) === wireType.delimited) position += value;
      else if (tag >>> 3 === field) return value;
    }
    position -= part.length;
  }
  return 0;
}
