import { assert } from '@quorate/ports';
import type { Compare, RangeRequest, RequestOp, TxnRequest } from '@quorate/protocol';
import type { HeldBytes, Slices } from '@quorate/scheduler';
import { isStreamable } from '../range/range-order.ts';
import { RangeScan, rangeSliceBytes, rangeSliceKeys, requireKnownOrder } from '../range/range-scan.ts';
import { requireSendable } from '../range/response-size.ts';
import { scanUpTo } from '../range/scan-in-slices.ts';
import { type StreamContext, StreamedResponse } from '../range/streamed-response.ts';
import type { OperationResult, RangeResult, TxnResult } from '../result/results.ts';
import { measureAhead } from '../result/versions-size.ts';
import type { StoreState } from '../state/store-state.ts';
import type { WorkSlice } from '../state/work-slice.ts';
import type { LeaseKeeper } from '../store/store-options.ts';
import { StoreError } from '../store-error.ts';
import { applyDeleteRange, applyPut, requireKeyToKeep, requireLease } from '../write/apply-write.ts';
import type { Writing } from '../write/writing.ts';
import { keyHolds, rangeHolds } from './compare.ts';

/** A txn whose comparisons have been evaluated: the branch to run, and the same for the txns nested in it. */
export interface DecidedTxn {
  readonly succeeded: boolean;
  readonly operations: readonly RequestOp[];
  /** One for each nested txn among the operations, in order. */
  readonly nested: readonly DecidedTxn[];
}

/**
 * Evaluates all comparisons, including those of nested txns, at the revision before anything runs. No compaction may
 * pass it meanwhile. The loops in this file count, because a generator would allocate an iterator and its results.
 */
export function* decideTxn(
  state: StoreState,
  request: TxnRequest,
  revision: number,
  slice: WorkSlice,
): Slices<DecidedTxn> {
  let succeeded = true;
  for (let at = 0; succeeded && at < request.compare.length; at++) {
    const compare = request.compare[at] as Compare;
    if (slice.isOver) yield* slice.pause();
    slice.spend(1);
    succeeded =
      compare.rangeEnd.length === 0
        ? keyHolds(state, compare, state.index.find(compare.key), revision, slice)
        : yield* rangeHolds(state, compare, revision, slice);
  }
  const operations = succeeded ? request.success : request.failure;
  const nested: DecidedTxn[] = [];
  for (let at = 0; at < operations.length; at++) {
    const operation = operations[at]?.request;
    if (operation?.case !== 'requestTxn') continue;
    if (slice.isOver) yield* slice.pause();
    slice.spend(1);
    nested.push(yield* decideTxn(state, operation.value, revision, slice));
  }
  return { succeeded, operations, nested };
}

/**
 * Checks everything that depends on the state before any operation runs, so that none fails half-way. The sort order
 * matters only if the ranges are read: etcd 3.5 logs and applies txns with an unknown one.
 *
 * @throws StoreError `compacted`, `future-revision`, `invalid-sort-option`, `key-not-found`, `lease-not-found`
 */
export function* checkTxn(
  state: StoreState,
  leases: LeaseKeeper,
  txn: DecidedTxn,
  slice: WorkSlice,
  readsRanges = true,
): Slices<void> {
  let nestedSeen = 0;
  for (let at = 0; at < txn.operations.length; at++) {
    const request = txn.operations[at]?.request;
    switch (request?.case) {
      case 'requestRange':
        if (readsRanges) requireKnownOrder(request.value);
        checkRangeRevision(state, request.value);
        break;
      case 'requestPut':
        if (slice.isOver) yield* slice.pause();
        slice.spend(1);
        requireLease(request.value, leases);
        requireKeyToKeep(request.value, state);
        break;
      case 'requestTxn':
        yield* checkTxn(state, leases, txn.nested[nestedSeen++] as DecidedTxn, slice, readsRanges);
        break;
    }
  }
}

/** In a txn, unlike in a separate range request, a negative revision does not mean the current one. */
function checkRangeRevision(state: StoreState, { revision }: RangeRequest): void {
  if (revision === 0) return;
  if (revision > state.revision) throw new StoreError('future-revision');
  if (revision < state.compactRevision) throw new StoreError('compacted');
}

/**
 * Runs a txn that only reads, in slices; the generator returns the result. Everything comes from the revision at which
 * the comparisons were evaluated and which the caller has pinned, whatever is written or compacted in the meantime.
 * With `stream`, a large response is only measured.
 */
export function* readTxn(
  state: StoreState,
  { succeeded, operations }: DecidedTxn,
  revision: number,
  held: HeldBytes,
  packs: boolean,
  stream: StreamContext | undefined,
): Slices<TxnResult | StreamedResponse> {
  const scans = operations.map(({ request }) => {
    assert(request?.case === 'requestRange', 'the txn only reads');
    return new RangeScan(state, request.value, revision, request.value.revision <= 0);
  });
  const release = state.pins.pin(scans.reduce((oldest, scan) => Math.min(oldest, scan.revision), revision));
  try {
    const mayStream = stream !== undefined && scans.every(({ request }) => isStreamable(request));
    const responses: OperationResult[] = [];
    let bytes = 0;
    const slice = { keys: 0, bytes: 0 };
    for (const scan of scans) {
      if (slice.keys >= rangeSliceKeys.max || slice.bytes >= rangeSliceBytes.max) {
        yield;
        slice.keys = 0;
        slice.bytes = 0;
      }
      const bytesMax = mayStream ? rangeSliceBytes.max - bytes : Number.POSITIVE_INFINITY;
      const value = yield* scanUpTo(bytesMax, scan, held, { packs, isCopied: !packs });
      if (value === undefined) {
        return yield* StreamedResponse.measure(state, scans, stream as StreamContext, held, revision, succeeded);
      }
      slice.keys += scan.keysRead;
      slice.bytes += scan.bytesRead;
      for (const kv of value.kvs) bytes += kv.length;
      bytes += value.packed?.byteLength ?? 0;
      // All of it is in memory until the response is complete.
      requireSendable(bytes);
      responses.push({ case: 'range', value });
    }
    return { revision, succeeded, responses };
  } finally {
    release();
  }
}

/** Runs the operations in order, in slices. Each sees the writes of those before it. Returns the result at the end. */
export function* runTxn(state: StoreState, writing: Writing, txn: DecidedTxn, readsRanges: boolean): Slices<TxnResult> {
  const responses: OperationResult[] = [];
  let nestedSeen = 0;
  /** Shared by all puts that return nothing else, because they have the same revision. */
  let plainPut: OperationResult | undefined;
  const { slice } = writing;
  for (let at = 0; at < txn.operations.length; at++) {
    const request = txn.operations[at]?.request;
    if (slice.isOver) yield* slice.pause();
    slice.spend(1);
    switch (request?.case) {
      case 'requestRange': {
        if (!readsRanges) {
          responses.push({ case: 'range', value: { revision: writing.readRevision, kvs: [], count: 0, more: false } });
          break;
        }
        const scan = new RangeScan(state, request.value, writing.readRevision);
        responses.push({ case: 'range', value: yield* readWithin(scan, slice) });
        break;
      }
      case 'requestPut': {
        const value = applyPut(state, writing, request.value);
        if (value.prevKv === undefined) {
          plainPut ??= { case: 'put', value };
          responses.push(plainPut);
        } else responses.push({ case: 'put', value });
        break;
      }
      case 'requestDeleteRange':
        responses.push({ case: 'deleteRange', value: yield* applyDeleteRange(state, writing, request.value) });
        break;
      case 'requestTxn': {
        const nested = txn.nested[nestedSeen++] as DecidedTxn;
        responses.push({ case: 'txn', value: yield* runTxn(state, writing, nested, readsRanges) });
        break;
      }
    }
  }
  return { revision: writing.readRevision, succeeded: txn.succeeded, responses };
}

/** Reads a range as part of a write. Nothing else is written meanwhile, so it needs no pin. */
function* readWithin(scan: RangeScan, slice: WorkSlice): Slices<RangeResult> {
  for (let isRead = false; !isRead;) {
    if (slice.isOver) yield* slice.pause();
    yield* slice.fetch(() => scan.fetch(rangeSliceKeys.max, undefined));
    const { keysRead, bytesRead } = scan;
    isRead = scan.step(rangeSliceKeys.max, rangeSliceBytes.max);
    // A step that has only passed deleted keys has read none.
    slice.spend(isRead ? scan.keysRead - keysRead : rangeSliceKeys.max, scan.bytesRead - bytesRead);
  }
  const sorting = scan.resultInSlices();
  let step = sorting.next();
  for (; !step.done; step = sorting.next()) yield* slice.pause();
  yield* measureAhead(step.value.kvs, slice);
  return step.value;
}
