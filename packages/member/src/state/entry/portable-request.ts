import { DeleteRangeRequest, emptyBytes, type RequestOp, recursionLimit, TxnRequest } from '@quorate/protocol';
import { delimitedSize, fieldTag, tagOf, wireType, writeVarint } from '@quorate/protocol/wire';
import type { LoggedRequests, RequestKind } from './request-envelope.ts';

/** Txns in txns that every release can decode. Each level is two messages, and the last one's operations count too. */
const levelsMax = recursionLimit / 2 - 1;

const nestedTag = tagOf(4, wireType.delimited);

/**
 * Returns the bytes to log for a request, so that every release of etcd gives them the effect that the request has
 * here. These are usually the client's own, `raw`. It does not matter who the members are, because one that joins later
 * may read the entry too.
 */
export function portableRequest<K extends RequestKind>(
  kind: K,
  request: LoggedRequests[K],
  raw: Uint8Array,
): Uint8Array {
  if (kind === 'deleteRange') return withoutEmptyFields(DeleteRangeRequest, request as DeleteRangeRequest, raw);
  if (kind !== 'txn') return raw;
  const txn = request as TxnRequest;
  const isPlain = !txn.success.some(escapesChecks) && !txn.failure.some(escapesChecks);
  const enclosing = isPlain ? undefined : enclose(txn);
  if (enclosing) return encodeTxn(enclosing);
  return withoutEmptyFields(txnCodec, txn, raw);
}

const txnCodec = { size: TxnRequest.size, encode: encodeTxn };
const isNested = ({ request }: RequestOp) => request?.case === 'requestTxn';

/** The same bytes as from `TxnRequest.encode`, which measures each operation again for every level above it. */
function encodeTxn(txn: TxnRequest): Uint8Array {
  const parts: Uint8Array[] = [];
  return Buffer.concat(parts, addParts(txn, parts));
}

/** Returns the bytes that it has added. */
function addParts(txn: TxnRequest, parts: Uint8Array[]): number {
  const add = (part: Uint8Array) => {
    parts.push(part);
    return part.length;
  };
  if (!txn.success.some(isNested) && !txn.failure.some(isNested)) return add(TxnRequest.encode(txn));
  let bytes = add(TxnRequest.encode(TxnRequest.create({ compare: txn.compare })));
  for (const branch of ['success', 'failure'] as const) {
    for (const operation of txn[branch]) {
      if (operation.request?.case !== 'requestTxn') {
        bytes += add(TxnRequest.encode(TxnRequest.create({ [branch]: [operation] })));
        continue;
      }
      const at = parts.push(emptyBytes) - 1;
      const inner = addParts(operation.request.value, parts);
      const head = nestedHead(fieldTag(TxnRequest, branch), inner);
      parts[at] = head;
      bytes += head.length + inner;
    }
  }
  return bytes;
}

/** What precedes a nested txn of so many bytes: the tag and length of its operation, and then its own. */
function nestedHead(branchTag: number, txnBytes: number): Uint8Array {
  const operationBytes = 1 + delimitedSize(txnBytes);
  const head = new Uint8Array(1 + delimitedSize(operationBytes) - txnBytes);
  let at = 0;
  for (const number of [branchTag, operationBytes, nestedTag, txnBytes]) at = writeVarint(head, at, number);
  return head;
}

/**
 * Some clients encode an empty `range_end`, which etcd never logs. When it finds one in an entry, it deletes or
 * compares all keys from the given one on.
 */
function withoutEmptyFields<T>(
  codec: { size(message: T): number; encode(message: T): Uint8Array },
  request: T,
  raw: Uint8Array,
): Uint8Array {
  return codec.size(request) === raw.length ? raw : codec.encode(request);
}

/**
 * Before 3.7, etcd drops the outermost ranges of another member's txn, so a compacted or future revision does not stop
 * its writes. Older patch releases also overlook nested operations when they check permissions and the NOSPACE alarm.
 */
function escapesChecks({ request }: RequestOp): boolean {
  return request?.case === 'requestTxn' || (request?.case === 'requestRange' && request.value.revision !== 0);
}

/**
 * Nests a txn in one without comparisons, so that its ranges are checked everywhere. The branch that never runs repeats
 * one of its writes: if an alarm is raised or permissions change before the entry is applied, every release refuses it
 * for that write. Undefined if the txn writes nothing, or has no room for another level.
 */
function enclose(txn: TxnRequest): TxnRequest | undefined {
  let write: RequestOp['request'];
  let level = [txn];
  for (let depth = 0; level.length > 0; depth++) {
    if (depth === levelsMax) return undefined;
    const operations = level.flatMap(({ success, failure }) => [...success, ...failure]);
    level = [];
    for (const { request } of operations) {
      if (request?.case === 'requestTxn') level.push(request.value);
      else if (request?.case === 'requestDeleteRange') write ??= request;
      // Only a put is refused for lack of space.
      else if (request?.case === 'requestPut' && write?.case !== 'requestPut') {
        write = { case: 'requestPut', value: { ...request.value, value: emptyBytes } };
      }
    }
  }
  return (
    write && { compare: [], success: [{ request: { case: 'requestTxn', value: txn } }], failure: [{ request: write }] }
  );
}
