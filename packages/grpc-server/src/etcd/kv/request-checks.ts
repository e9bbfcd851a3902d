import { knob } from '@quorate/ports';
import {
  type DeleteRangeRequest,
  type PutRequest,
  type RangeRequest,
  type RequestOp,
  SortOrderTable,
  SortTargetTable,
  type TxnRequest,
} from '@quorate/protocol';
import type { Computation } from '@quorate/scheduler';
import { etcdError } from '../etcd-errors.ts';
import { checkOverlaps, checkOverlapsInSlices } from './txn-overlaps.ts';

/**
 * Operations of one transaction, including all nested ones. etcd limits only each level, so a one-megabyte request
 * could hold hundreds of thousands. No real client comes near this number: it would take a transaction of 128
 * transactions with 128 operations each.
 */
export const txnOpsTotalMax = 16_384;

/** Up to this many operations, a transaction is checked at once: in a few milliseconds, however it is nested. */
const opsAtOnceMax = knob('checkedAtOnceOps', 256, 1);

/** Throws etcd's error for a range without a key or with an invalid sort order. */
export function checkRange(request: RangeRequest): void {
  if (request.key.length === 0) throw etcdError('empty-key');
  if (request.sortOrder !== 0 && !SortOrderTable.names.has(request.sortOrder)) throw etcdError('invalid-sort-option');
  if (request.sortTarget !== 0 && !SortTargetTable.names.has(request.sortTarget))
    throw etcdError('invalid-sort-option');
}

/** Throws etcd's error for a put without a key, or with a value or lease that it also asks to ignore. */
export function checkPut(request: PutRequest): void {
  if (request.key.length === 0) throw etcdError('empty-key');
  if (request.ignoreValue && request.value.length !== 0) throw etcdError('value-provided');
  if (request.ignoreLease && request.lease !== 0n) throw etcdError('lease-provided');
}

/** Throws etcd's error for a delete without a key. */
export function checkDeleteRange(request: DeleteRangeRequest): void {
  if (request.key.length === 0) throw etcdError('empty-key');
}

/**
 * Throws etcd's error for a transaction that has too many operations, contains an invalid operation, or writes a key
 * twice in one branch. `opsMax` is etcd's `--max-txn-ops`. For `isStrict` see `checkOverlaps`. Of a large
 * nested one, it returns the rest of the check as slices, which the caller must run.
 */
export function checkTxn(request: TxnRequest, opsMax: number, isStrict?: () => boolean): Computation<void> | undefined {
  const counted = { total: 0, isNested: false };
  checkOperations(request, opsMax, counted);
  if (counted.isNested && counted.total > opsAtOnceMax.max) return checkBranchesInSlices(request, isStrict);
  checkOverlaps(request.success, isStrict);
  checkOverlaps(request.failure, isStrict);
  return undefined;
}

function* checkBranchesInSlices({ success, failure }: TxnRequest, isStrict?: () => boolean): Computation<void> {
  yield* checkOverlapsInSlices(success, isStrict);
  yield* checkOverlapsInSlices(failure, isStrict);
}

interface Counted {
  total: number;
  isNested: boolean;
}

/** A nested transaction may use whatever its parent's longest list leaves of `opsMax`. */
function checkOperations(request: TxnRequest, opsMax: number, counted: Counted): void {
  const { compare, success, failure } = request;
  const ops = Math.max(compare.length, success.length, failure.length);
  counted.total += compare.length + success.length + failure.length;
  if (ops > opsMax || counted.total > txnOpsTotalMax) throw etcdError('too-many-ops');
  for (const { key } of compare) {
    if (key.length === 0) throw etcdError('empty-key');
  }
  for (const operation of success) checkOperation(operation, opsMax - ops, counted);
  for (const operation of failure) checkOperation(operation, opsMax - ops, counted);
}

function checkOperation({ request }: RequestOp, opsMax: number, counted: Counted): void {
  // etcd answers an operation without content with "key not found".
  if (request === undefined) throw etcdError('key-not-found');
  if (request.case === 'requestRange') checkRange(request.value);
  else if (request.case === 'requestPut') checkPut(request.value);
  else if (request.case === 'requestDeleteRange') checkDeleteRange(request.value);
  else {
    counted.isNested = true;
    checkOperations(request.value, opsMax, counted);
  }
}
