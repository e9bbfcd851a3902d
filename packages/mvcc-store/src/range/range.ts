import type { RangeRequest } from '@quorate/protocol';
import type { Account, HeldBytes, Reads, Slices } from '@quorate/sharing';
import type { RangeResult } from '../result/results.ts';
import type { StoreState } from '../state/store-state.ts';
import { hold, requireSendable } from './answer-size.ts';
import { hasFilters, isInKeyOrder, isReordered } from './range-order.ts';
import { RangeScan, requireKnownOrder, sliceBytesMax, sliceKeysMax } from './range-scan.ts';
import { type StreamContext, StreamedResponse } from './streamed-response.ts';

/** Ranges in key order that read more bytes than this are streamed, if their caller can send a stream. */
export const heldBytesMax: number = sliceBytesMax;

/** Up to this many keys are sorted without a pause. */
const sortedAtOnceMax = 100;

/** What becomes of the result of a long range. */
export interface ResultUse {
  /** Whether to encode it for the answer as it is read, so that it does not keep the database's pages in memory. */
  readonly packs: boolean;
  /** Whether the answer will be a second copy of it. */
  readonly isCopied: boolean;
}

/** Reads a whole range synchronously. */
export function rangeNow(state: StoreState, request: RangeRequest, currentRevision: number): RangeResult {
  return isPlainGet(request) ? get(state, request, currentRevision) : scanAtOnce(state, request, currentRevision);
}

function scanAtOnce(state: StoreState, request: RangeRequest, currentRevision: number): RangeResult {
  const scan = new RangeScan(state, request, currentRevision);
  scan.step(Number.POSITIVE_INFINITY, Number.POSITIVE_INFINITY);
  return scan.result();
}

/**
 * Reads a range at one revision. Returns the result directly if one slice is enough and this turn has time for it,
 * otherwise runs `finish` in slices over many turns.
 */
export function rangeInSlices<Result>(
  state: StoreState,
  request: RangeRequest,
  reads: Reads,
  account: Account | undefined,
  requireWanted: () => void,
  finish: (scan: RangeScan, held: HeldBytes, state: StoreState) => Slices<Result>,
): RangeResult | Result | Promise<Result> {
  const { isSlow } = state.backend;
  if (isPlainGet(request) && !(isSlow && isStored(state, request))) return get(state, request, state.revision);
  const scan = new RangeScan(state, request, state.revision);
  let isRead = false;
  const readOnce = () => {
    isRead = scan.step(sliceKeysMax, sliceBytesMax);
    return !isRead;
  };
  if (!isSlow) reads.tryStep(readOnce, account);
  if (isRead && (scan.keysRead <= sortedAtOnceMax || !isReordered(request))) return scan.result();
  const result = reads.run((held) => finish(scan, held, state), account, requireWanted);
  return result instanceof Promise ? result.finally(state.pins.pin(scan.revision)) : result;
}

/**
 * Reads a range in slices; the generator returns the result.
 *
 * @throws StoreError `answer-too-large`, `answer-beyond-memory`
 */
export function* scanInSlices(scan: RangeScan, held: HeldBytes, use: ResultUse): Slices<RangeResult> {
  return (yield* scanUpTo(Number.POSITIVE_INFINITY, scan, held, use)) as RangeResult;
}

/** The same, but a large range in key order is only measured. */
export function* scanOrStream(
  state: StoreState,
  scan: RangeScan,
  held: HeldBytes,
  context: StreamContext,
): Slices<RangeResult | StreamedResponse> {
  const bytesMax = isInKeyOrder(scan.request) ? heldBytesMax : Number.POSITIVE_INFINITY;
  const result = yield* scanUpTo(bytesMax, scan, held, { packs: true, isCopied: false });
  return result ?? (yield* StreamedResponse.measure(state, [scan], context, scan.currentRevision));
}

/** Like {@link scanInSlices}, but gives up and returns undefined once the range is expected to exceed `bytesMax`. */
export function* scanUpTo(
  bytesMax: number,
  scan: RangeScan,
  held: HeldBytes,
  { packs, isCopied }: ResultUse,
): Slices<RangeResult | undefined> {
  let countedBytes = 0;
  const copies = scan.isAnswer && (scan.isSorted || isCopied) ? 2 : 1;
  for (let isRead = false, isFirst = true; ; isFirst = false) {
    if (Number.isFinite(bytesMax) && scan.mayExceed(bytesMax)) {
      scan.discard();
      return undefined;
    }
    hold(held, copies * (scan.bytesRead - countedBytes));
    countedBytes = scan.bytesRead;
    if (isRead) break;
    if (!isFirst) {
      if (packs) scan.pack();
      yield;
    }
    for (let wait = held.room(); wait; wait = held.room()) yield wait;
    const fetched = scan.fetch(sliceKeysMax, held.account);
    if (fetched) yield fetched;
    isRead = scan.step(sliceKeysMax, sliceBytesMax);
    if (scan.isAnswer) requireSendable(scan.bytesRead);
  }
  const result = yield* scan.resultInSlices(packs);
  if (!scan.isAnswer) requireSendable(result.kvs.reduce((bytes, kv) => bytes + kv.length, 0));
  return result;
}

/** Whether the request reads the current value of one key, as most do. */
function isPlainGet(request: RangeRequest): boolean {
  return (
    request.rangeEnd.length === 0 &&
    request.revision <= 0 &&
    !request.keysOnly &&
    !request.countOnly &&
    !hasFilters(request)
  );
}

/** Whether the current value is not in memory. */
function isStored(state: StoreState, { key }: RangeRequest): boolean {
  const entry = state.index.find(key);
  return entry !== 0 && state.storedKeyAt(entry, state.revision) !== undefined;
}

function get(state: StoreState, request: RangeRequest, revision: number): RangeResult {
  requireKnownOrder(request);
  const { entries } = state.index;
  const entry = state.index.find(request.key);
  // A write that takes several turns is not visible before it is complete.
  if (entry !== 0 && entries.main(entry) > revision) return scanAtOnce(state, request, revision);
  if (entry === 0 || entries.isDeleted(entry)) return { kvs: [], more: false, count: 0, revision };
  return { kvs: [state.readLatestKept(entry)], more: false, count: 1, revision };
}
