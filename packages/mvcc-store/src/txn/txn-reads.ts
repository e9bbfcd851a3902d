import {
  type Compare,
  CompareTarget,
  emptyBytes,
  type RangeRequest,
  type RequestOp,
  type TxnRequest,
} from '@quorate/protocol';
import type { Computation } from '@quorate/scheduler';
import { isReordered, needsAll } from '../range/range-order.ts';
import { requireKnownOrder } from '../range/range-scan.ts';
import { costOfResponse, keysReadMax, type ResponseRoom } from '../range/response-size.ts';
import type { StoreState } from '../state/store-state.ts';
import type { WorkSlice } from '../state/work-slice.ts';
import { StoreError } from '../store-error.ts';
import { rangeEndOf } from '../tree-index/key-text.ts';
import { visibleBytes } from '../tree-index/visible-bytes.ts';

/** Bytes that a txn may read. It holds all of them in memory. */
const bytesReadMax = 200 * 1024 * 1024;

/** Sorting or filtering a key takes as long as reading this many. */
const sortedKeyCost = 5;

/** Passing this many keys in the index takes as long as reading one. */
const passedPerRead = 20;

/** Reading this many bytes takes as long as reading another key. */
const bytesPerRead = 2 * 1024;

/**
 * Limits what a txn reads: its comparisons, and its operations if it writes. Without a limit, a single txn
 * with a hundred reads of all keys would hold up all other writes for minutes, or fill the members' memory.
 * Returns the time that the reads take, as a number of keys. With `memory`, the cost of the response if that is more.
 *
 * @throws StoreError `too-many-operations`, `answer-beyond-memory`, `invalid-sort-option`
 */
export function* requireFewReads(
  state: StoreState,
  request: TxnRequest,
  writes: boolean,
  slice: WorkSlice,
  memory?: ResponseRoom,
): Computation<number> {
  const budget = new ReadBudget(state);
  yield* budget.charge(request, writes, slice);
  for (const range of budget.ranges) yield* budget.chargeKeys(range, slice);
  return Math.max(budget.keysSpent, costOfResponse(budget.responseBytes, memory));
}

/** A range whose first `readMax` keys are read. */
interface ReadRange {
  readonly start: Uint8Array;
  readonly end: Uint8Array | undefined;
  readonly revision: number;
  readonly readMax: number;
  readonly keyCost: number;
  readonly isAnswered: boolean;
}

/** Counts what a txn reads, and stops as soon as it is too much. */
class ReadBudget {
  /** What the operations of both branches would answer with. */
  responseBytes = 0;
  /** Ranges whose keys have not been charged for yet. */
  readonly ranges: ReadRange[] = [];
  readonly #state: StoreState;
  #keysLeft = keysReadMax;
  #bytesLeft = bytesReadMax;

  constructor(state: StoreState) {
    this.#state = state;
  }

  get keysSpent(): number {
    return keysReadMax - this.#keysLeft;
  }

  *charge({ compare, success, failure }: TxnRequest, writes: boolean, slice: WorkSlice): Computation<void> {
    for (let at = 0; at < compare.length; at++) {
      if (slice.isOver) yield* slice.pause();
      slice.spend(1);
      this.#chargeCompare(compare[at] as Compare);
    }
    if (!writes) return;
    for (let at = 0; at < success.length + failure.length; at++) {
      const { request } = (at < success.length ? success[at] : failure[at - success.length]) as RequestOp;
      if (slice.isOver) yield* slice.pause();
      slice.spend(1);
      if (request?.case === 'requestTxn') yield* this.charge(request.value, true, slice);
      else this.#chargeOperation(request);
    }
  }

  #chargeCompare({ key, rangeEnd, target }: Compare): void {
    const readsValues = target === CompareTarget.Value || target === CompareTarget.Lease;
    this.#chargeRange(key, rangeEnd, readsValues ? Number.POSITIVE_INFINITY : 0, false);
  }

  #chargeOperation(request: RequestOp['request']): void {
    if (request?.case === 'requestRange') this.#chargeRead(request.value);
    else if (request?.case === 'requestPut' && request.value.prevKv)
      this.#chargeRange(request.value.key, emptyBytes, 1);
    else if (request?.case === 'requestDeleteRange') {
      const { key, rangeEnd, prevKv } = request.value;
      this.#chargeRange(key, rangeEnd, prevKv ? Number.POSITIVE_INFINITY : 0);
    }
  }

  #chargeRead(request: RangeRequest): void {
    // Once the txn is in the log, only the member that responds would refuse it.
    requireKnownOrder(request);
    const { key, rangeEnd, limit, countOnly, revision } = request;
    const readMax = countOnly ? 0 : limit > 0 && !needsAll(request) ? limit : Number.POSITIVE_INFINITY;
    this.#chargeRange(key, rangeEnd, readMax, true, isReordered(request) ? sortedKeyCost : 1, revision);
  }

  /** Charges for passing all keys of a range, and for reading up to `readMax` of them at a revision (0: the latest). */
  #chargeRange(
    key: Uint8Array,
    rangeEnd: Uint8Array,
    readMax: number,
    isAnswered = true,
    keyCost = 1,
    revision = 0,
  ): void {
    const { index } = this.#state;
    if (rangeEnd.length === 0) {
      const entry = readMax > 0 ? index.find(key) : 0;
      if (entry !== 0) this.#spend(0, visibleBytes(index.entries, entry, revision), isAnswered);
      return;
    }
    const end = rangeEndOf(key, rangeEnd);
    this.#spend((index.span(key, end) / passedPerRead) * keyCost);
    if (readMax === 0) return;
    this.ranges.push({
      start: key,
      end,
      revision: revision > 0 ? revision : this.#state.revision,
      readMax,
      keyCost,
      isAnswered,
    });
  }

  *chargeKeys(range: ReadRange, slice: WorkSlice): Computation<void> {
    let read = 0;
    yield* slice.measure(range, (bytes) => {
      this.#spend(range.keyCost, bytes, range.isAnswered);
      return ++read < range.readMax;
    });
  }

  #spend(keys: number, bytes = 0, isAnswered = false): void {
    if (isAnswered) this.responseBytes += bytes;
    this.#keysLeft -= keys + bytes / bytesPerRead;
    this.#bytesLeft -= bytes;
    if (this.#keysLeft < 0 || this.#bytesLeft < 0) throw new StoreError('too-many-operations');
  }
}
