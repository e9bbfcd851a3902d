import {
  type DeleteRangeResponse,
  emptyBytes,
  type KeyValue,
  type PutResponse,
  type RangeRequest,
  type RangeResponse,
  SortOrder,
  SortTarget,
  type TxnResponse,
} from '@quorate/protocol';
import { type KeyOutcome, orderOf, textOf } from './key-model.ts';

export type KeyResponse = RangeResponse | PutResponse | DeleteRangeResponse | TxnResponse;

/** Any message as text, for reports and for comparisons of small ones. */
export function show(message: unknown): string {
  return JSON.stringify(message, function plain(this: Record<string, unknown>, name, value) {
    const given = this[name];
    return given instanceof Uint8Array ? textOf(given) : typeof value === 'bigint' ? `${value}` : value;
  });
}

export function isSameVersion(one: KeyValue | undefined, other: KeyValue | undefined): boolean {
  if (!one || !other) return one === other;
  return (
    one.modRevision === other.modRevision &&
    one.createRevision === other.createRevision &&
    one.version === other.version &&
    one.lease === other.lease &&
    Buffer.compare(one.key, other.key) === 0 &&
    Buffer.compare(one.value, other.value) === 0
  );
}

/** What is wrong with a response; undefined if it is the expected one. */
export function compareResponse(expected: KeyOutcome, response: KeyResponse, isNested = false): string | undefined {
  // As in etcd, the header of a nested txn is empty.
  const revision = isNested && expected.kind === 'txn' ? 0 : expected.revision;
  if (response.header?.revision !== revision) return `the header has ${response.header?.revision}, not ${revision}`;
  switch (expected.kind) {
    case 'range':
      return compareRange(expected.request, expected.kvs, response as RangeResponse);
    case 'put':
      return compareVersions([expected.prevKv], [(response as PutResponse).prevKv]);
    case 'deleteRange': {
      const { deleted, prevKvs } = response as DeleteRangeResponse;
      if (deleted !== expected.deleted) return `${deleted} keys are deleted, not ${expected.deleted}`;
      return compareVersions(expected.prevKvs, prevKvs);
    }
    case 'txn': {
      const { succeeded, responses } = response as TxnResponse;
      if (succeeded !== expected.succeeded) return 'the other branch ran';
      if (responses.length !== expected.responses.length) return `there are ${responses.length} responses`;
      for (const [at, each] of expected.responses.entries()) {
        const inner = responses[at]?.response;
        const isOfKind = inner?.case.toLowerCase() === `response${each.kind}`.toLowerCase();
        const problem = inner && isOfKind ? compareResponse(each, inner.value, true) : `it is a ${inner?.case}`;
        if (problem) return `response ${at}: ${problem}`;
      }
      return undefined;
    }
  }
}

function compareVersions(expected: readonly (KeyValue | undefined)[], found: typeof expected): string | undefined {
  for (let at = 0; at < Math.max(expected.length, found.length); at++) {
    if (!isSameVersion(expected[at], found[at])) return `key ${at} is ${show(found[at])}, not ${show(expected[at])}`;
  }
  return undefined;
}

const sortedFields = {
  [SortTarget.Key]: 'key',
  [SortTarget.Version]: 'version',
  [SortTarget.Create]: 'createRevision',
  [SortTarget.Mod]: 'modRevision',
  [SortTarget.Value]: 'value',
} as const;

/** `all` are the keys of the range in their order. Keys that are equal for the sort may come in any order. */
function compareRange(request: RangeRequest, all: readonly KeyValue[], response: RangeResponse): string | undefined {
  const { limit, sortOrder, sortTarget, keysOnly, countOnly } = request;
  const { minModRevision, maxModRevision, minCreateRevision, maxCreateRevision } = request;
  const isWithin = (revision: number, min: number, max: number) => revision >= min && (max === 0 || revision <= max);
  let kvs = (countOnly ? [] : all).filter(
    ({ modRevision, createRevision }) =>
      isWithin(modRevision, minModRevision, maxModRevision) &&
      isWithin(createRevision, minCreateRevision, maxCreateRevision),
  );
  // Without an order or a filter, etcd reads one key beyond the limit, and sorts only those.
  const hasFilter = minModRevision || maxModRevision || minCreateRevision || maxCreateRevision;
  if (limit > 0 && sortOrder === SortOrder.None && !hasFilter) kvs = kvs.slice(0, limit + 1);
  if (sortTarget !== SortTarget.Key || sortOrder === SortOrder.Descend) {
    const field = sortedFields[sortTarget as keyof typeof sortedFields];
    const sign = sortOrder === SortOrder.Descend ? -1 : 1;
    const places = new Map(response.kvs.map(({ key }, at) => [textOf(key), at]));
    const placeOf = ({ key }: KeyValue) => places.get(textOf(key)) ?? places.size;
    kvs.sort((one, other) => sign * orderOf(one[field], other[field]) || placeOf(one) - placeOf(other));
  }
  const more = limit > 0 && kvs.length > limit;
  if (more) kvs.length = limit;
  // Keys alone come from the index, which knows no leases.
  const keepsLease = sortTarget === SortTarget.Value;
  if (keysOnly) kvs = kvs.map((kv) => ({ ...kv, value: emptyBytes, lease: keepsLease ? kv.lease : 0n }));
  if (response.count !== all.length) return `the count is ${response.count}, not ${all.length}`;
  return response.more === more ? compareVersions(kvs, response.kvs) : `more is ${response.more}`;
}
