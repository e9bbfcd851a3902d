import { knob } from '@quorate/ports';
import type { RangeRequest } from '@quorate/protocol';
import type { Account, HeldBytes, Reads, Slices } from '@quorate/scheduler';
import type { RangeResult } from '../result/results.ts';
import type { StoreState } from '../state/store-state.ts';
import { hasFilters, isInKeyOrder, isReordered, isStreamable } from './range-order.ts';
import { RangeScan, rangeSliceBytes, rangeSliceKeys, requireKnownOrder } from './range-scan.ts';
import { scanUpTo } from './scan-in-slices.ts';
import { type StreamContext, StreamedResponse } from './streamed-response.ts';

/** Up to this many keys are sorted without a pause. */
const sortedAtOnce = knob('sortedAtOnce', 100, 1);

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
    isRead = scan.step(rangeSliceKeys.max, rangeSliceBytes.max);
    return !isRead;
  };
  // A slice that is read in vain before a response is streamed is most of the work for each later page of a list.
  const isLargePage = request.revision > 0 && request.limit > 0 && isInKeyOrder(request) && scan.lookAhead();
  if (!isSlow && !isLargePage) reads.tryStep(readOnce, account);
  if (isRead && (scan.keysRead <= sortedAtOnce.max || !isReordered(request))) return scan.result();
  const result = reads.run((held) => finish(scan, held, state), account, requireWanted);
  return result instanceof Promise ? result.finally(state.pins.pin(scan.revision)) : result;
}

/** Reads a range in slices, or only measures it if it has more bytes than one slice. */
export function* scanOrStream(
  state: StoreState,
  scan: RangeScan,
  held: HeldBytes,
  context: StreamContext,
): Slices<RangeResult | StreamedResponse> {
  const bytesMax = isStreamable(scan.request) ? rangeSliceBytes.max : Number.POSITIVE_INFINITY;
  const result = yield* scanUpTo(bytesMax, scan, held, { packs: true, isCopied: false });
  return result ?? (yield* StreamedResponse.measure(state, [scan], context, held, scan.currentRevision));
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
