import type { HeldBytes, Slices } from '@quorate/scheduler';
import type { RangeResult } from '../result/results.ts';
import { type RangeScan, rangeSliceBytes, rangeSliceKeys, type TakeSorted } from './range-scan.ts';
import { hold, requireSendable } from './response-size.ts';

/** What sorting takes for each key besides its bytes: its row, its rank and its position, and room for them to grow. */
const sortBytesPerKey = 64;

/** What becomes of the result of a long range. */
export interface ResultUse {
  /** Whether to encode it for the response as it is read, so that it does not keep the database's pages in memory. */
  readonly packs: boolean;
  /** Whether the response will be a second copy of it. */
  readonly isCopied: boolean;
  /** Gets the versions of a sorted range, which the result then lacks. */
  readonly take?: TakeSorted;
}

/**
 * Reads a range in slices; the generator returns the result.
 *
 * @throws StoreError `answer-too-large`, `answer-beyond-memory`
 */
export function* scanInSlices(scan: RangeScan, held: HeldBytes, use: ResultUse): Slices<RangeResult> {
  return (yield* scanUpTo(Number.POSITIVE_INFINITY, scan, held, use)) as RangeResult;
}

/** Like {@link scanInSlices}, but gives up and returns undefined once the range is expected to exceed `bytesMax`. */
export function* scanUpTo(
  bytesMax: number,
  scan: RangeScan,
  held: HeldBytes,
  { packs, isCopied, take }: ResultUse,
): Slices<RangeResult | undefined> {
  let countedBytes = 0;
  const copies = scan.isResponse && (scan.isSorted || isCopied) ? 2 : 1;
  for (let isRead = false, isFirst = true; ; isFirst = false) {
    if (Number.isFinite(bytesMax) && scan.mayExceed(bytesMax)) {
      scan.discard();
      return undefined;
    }
    const bytes = copies * scan.bytesRead + (scan.isSorted ? sortBytesPerKey * scan.keysRead : 0);
    hold(held, bytes - countedBytes);
    countedBytes = bytes;
    if (isRead) break;
    if (!isFirst) {
      if (packs) scan.pack();
      yield;
    }
    for (let wait = held.room(); wait; wait = held.room()) yield wait;
    const fetched = scan.fetch(rangeSliceKeys.max, held.account);
    if (fetched) yield fetched;
    isRead = scan.step(rangeSliceKeys.max, rangeSliceBytes.max);
    if (scan.isResponse) requireSendable(scan.bytesRead);
  }
  const result = yield* scan.resultInSlices(packs, take);
  const packedBytes = result.packed?.byteLength ?? 0;
  if (!scan.isResponse) requireSendable(result.kvs.reduce((bytes, kv) => bytes + kv.length, packedBytes));
  return result;
}
