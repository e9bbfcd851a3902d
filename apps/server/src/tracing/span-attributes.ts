import type {
  CompactionRequest,
  DeleteRangeRequest,
  LeaseGrantRequest,
  PutRequest,
  RangeRequest,
  RequestOp,
  TxnRequest,
  WatchRequest,
} from '@quorate/protocol';
import type { WatcherOptions } from '@quorate/protocol/conventions';
import type { SpanAttributes } from '@quorate/tracing';

/** The attributes of etcd's spans, by the names of the spans. */
export const attributesOf: Readonly<Record<string, (request: never) => SpanAttributes>> = {
  range: ({ key, rangeEnd, revision, limit, countOnly, keysOnly }: RangeRequest): SpanAttributes => ({
    range_begin: text(key),
    range_end: text(rangeEnd),
    rev: revision,
    limit,
    count_only: countOnly,
    keys_only: keysOnly,
  }),
  range_streaming: ({ key, rangeEnd, revision, limit, countOnly }: RangeRequest): SpanAttributes => ({
    range_begin: text(key),
    range_end: text(rangeEnd),
    rev: revision,
    limit,
    count_only: countOnly,
  }),
  put: ({ key }: PutRequest): SpanAttributes => ({ key: text(key) }),
  delete_range: ({ key, rangeEnd }: DeleteRangeRequest): SpanAttributes => ({
    range_begin: text(key),
    range_end: text(rangeEnd),
  }),
  txn: ({ compare, success, failure }: TxnRequest): SpanAttributes => ({
    compare_first_key: text(compare.find(({ key }) => key.length > 0)?.key),
    success_first_key: text(success.map(keyOf).find((key) => key !== undefined && key.length > 0)),
    success_first_type: operationNames[success[0]?.request?.case ?? 'none'],
    success_first_lease: firstLease(success),
    compare_len: compare.length,
    success_len: success.length,
    failure_len: failure.length,
    read_only: [...success, ...failure].every(({ request }) => request?.case === 'requestRange'),
  }),
  compact: ({ physical, revision }: CompactionRequest) => ({ is_physical: physical, rev: revision }),
  lease_grant: ({ id, ttl }: LeaseGrantRequest) => ({ id: Number(id), ttl }),
  lease_revoke: ({ id }: { id: bigint }) => ({ id: Number(id) }),
  lease_renew: ({ id }: { id: bigint }) => ({ id: Number(id) }),
};

export function watchAttributes(watcher: WatcherOptions, { requestUnion }: WatchRequest): SpanAttributes {
  const create = requestUnion?.case === 'createRequest' ? requestUnion.value : undefined;
  return {
    key: text(watcher.key),
    range_end: text(watcher.rangeEnd),
    start_rev: watcher.startRevision,
    progress_notify: create?.progressNotify ?? false,
    prev_kv: watcher.prevKv,
    fragment: create?.fragment ?? false,
  };
}

const operationNames = {
  requestPut: 'put',
  requestRange: 'range',
  requestDeleteRange: 'delete_range',
  requestTxn: 'txn',
  none: '',
};

/** Converts a key to text, because keys are bytes but attributes are strings. */
function text(bytes: Uint8Array = new Uint8Array(0)): string {
  return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length).toString();
}

function keyOf({ request }: RequestOp): Uint8Array | undefined {
  return request === undefined || request.case === 'requestTxn' ? undefined : request.value.key;
}

/** The lease of the first put; −1 if there is none. */
function firstLease(operations: readonly RequestOp[]): number {
  for (const { request } of operations) if (request?.case === 'requestPut') return Number(request.value.lease);
  return -1;
}
