import type { Compare, CompareResult, CompareTarget, RequestOp, ResponseOp, TxnRequest } from '../gen/rpc.ts';

/** A key to write, unless it has been changed since somebody looked. */
export interface PlannedWrite {
  readonly key: Uint8Array;
  /** `undefined` deletes the key. */
  readonly value: Uint8Array | undefined;
  /** 0 for none. Without it, a key that exists keeps its lease. */
  readonly lease?: bigint | undefined;
  /** The revision that the key must have; 0 if it must not exist, and `undefined` for any. */
  readonly modRevision: number | undefined;
}

/** What the writer needs of the response to a transaction. */
export interface TxnOutcome {
  readonly header: { readonly revision: number } | undefined;
  readonly succeeded: boolean;
  /** Only needed for batches of more than 128 keys. */
  readonly responses?: readonly ResponseOp[];
}

/**
 * etcd's default limit for the comparisons and for the operations of a transaction. Nested transactions share it with
 * the one around them.
 */
export const txnOpsMax = 128;
/** The size of a group, and the number of groups, that allow the most keys. */
const groupKeysMax = txnOpsMax / 2;

/** The number of keys that a transaction with groups can write. */
export const groupedKeysMax = groupKeysMax * groupKeysMax;

// As numbers, because a browser would have to load all codecs for their names.
const equal: typeof CompareResult.Equal = 0;
const mod: typeof CompareTarget.Mod = 2;
const oneKey = new Uint8Array(0);

/** Divides writes that are too many for a simple transaction. */
export function groupsOf(writes: readonly PlannedWrite[], opsMax: number): readonly (readonly PlannedWrite[])[] {
  if (writes.length <= opsMax) return [writes];
  const groups: (readonly PlannedWrite[])[] = [];
  for (let at = 0; at < writes.length; at += groupKeysMax) groups.push(writes.slice(at, at + groupKeysMax));
  return groups;
}

/** A transaction that writes all groups in one revision, except those in which a key has been changed. */
export function guardedTxn(groups: readonly (readonly PlannedWrite[])[]): TxnRequest {
  const txns = groups.map((group) => ({ compare: group.flatMap(guardOf), success: group.map(opOf), failure: [] }));
  if (txns.length === 1 && txns[0] !== undefined) return txns[0];
  return { compare: [], success: txns.map((value) => ({ request: { case: 'requestTxn', value } })), failure: [] };
}

/** For each group of a transaction, whether it was written. */
export function writtenGroups(count: number, { succeeded, responses = [] }: TxnOutcome): readonly boolean[] {
  if (count === 1) return [succeeded];
  return responses.map(({ response }) => response?.case === 'responseTxn' && response.value.succeeded);
}

function opOf({ key, value, lease, modRevision }: PlannedWrite): RequestOp {
  if (value === undefined) {
    return { request: { case: 'requestDeleteRange', value: { key, rangeEnd: oneKey, prevKv: false } } };
  }
  const ignoreLease = lease === undefined && Boolean(modRevision);
  const put = { key, value, lease: lease ?? 0n, prevKv: false, ignoreValue: false, ignoreLease };
  return { request: { case: 'requestPut', value: put } };
}

function guardOf({ key, modRevision: value }: PlannedWrite): readonly Compare[] {
  if (value === undefined) return [];
  return [{ result: equal, target: mod, key, rangeEnd: oneKey, targetUnion: { case: 'modRevision', value } }];
}
