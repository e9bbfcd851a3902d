import type { Compare, RequestOp, TxnResponse } from '@quorate/protocol';
import { CompareResult, CompareTarget, PutRequest, TxnRequest } from '@quorate/protocol';
import type { GuardedPut } from './running-cluster.ts';

/**
 * etcd's default limit for the comparisons and for the operations of a transaction. Nested transactions share it with
 * the one around them.
 */
const txnOpsMax = 128;
/** The size of a group, and the number of groups, that allow the most keys. */
const groupKeysMax = txnOpsMax / 2;

/** The number of keys that one transaction can write. */
export const guardedKeysMax = groupKeysMax * groupKeysMax;

/**
 * A transaction that writes all keys in one revision. Of more keys than a simple transaction can have, each group is
 * guarded by itself. A group in which a key has been changed is not written.
 */
export function guardedTxn(puts: readonly GuardedPut[]): TxnRequest {
  const groups = groupsOf(puts);
  if (groups.length === 1) return simpleTxn(puts);
  return TxnRequest.create({
    success: groups.map((group) => ({ request: { case: 'requestTxn', value: simpleTxn(group) } })),
  });
}

/** The keys that were not written. */
export function unwritten(puts: readonly GuardedPut[], { succeeded, responses }: TxnResponse): readonly GuardedPut[] {
  const groups = groupsOf(puts);
  if (groups.length === 1) return succeeded ? [] : puts;
  return groups.flatMap((group, index) => {
    const response = responses[index]?.response;
    return response?.case === 'responseTxn' && response.value.succeeded ? [] : group;
  });
}

function groupsOf(puts: readonly GuardedPut[]): readonly (readonly GuardedPut[])[] {
  if (puts.length <= txnOpsMax) return [puts];
  const groups: (readonly GuardedPut[])[] = [];
  for (let at = 0; at < puts.length; at += groupKeysMax) groups.push(puts.slice(at, at + groupKeysMax));
  return groups;
}

function simpleTxn(puts: readonly GuardedPut[]): TxnRequest {
  return TxnRequest.create({ compare: puts.map(unchanged), success: puts.map(putOf) });
}

function putOf({ key, value, lease }: GuardedPut): RequestOp {
  return { request: { case: 'requestPut', value: PutRequest.create({ key, value, lease }) } };
}

function unchanged({ key, modRevision }: GuardedPut): Compare {
  return {
    result: CompareResult.Equal,
    target: CompareTarget.Mod,
    key,
    rangeEnd: new Uint8Array(0),
    targetUnion: { case: 'modRevision', value: modRevision },
  };
}
