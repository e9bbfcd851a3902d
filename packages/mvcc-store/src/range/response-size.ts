import type { DeleteRangeRequest } from '@quorate/protocol';
import { type Computation, type HeldBytes, limits, type Sharing } from '@quorate/scheduler';
import type { WorkSlice } from '../state/work-slice.ts';
import { StoreError } from '../store-error.ts';
import { rangeEndOf } from '../tree-index/key-text.ts';

/** The largest answer that gRPC clients can receive, in bytes. */
const responseBytesMax = 2 ** 31 - 1;

/** Keys that a txn may read while all other writes wait, which takes about half a second. Kubernetes reads one key. */
export const keysReadMax: number = limits.keysRead.max;

export type ResponseRoom = Pick<Sharing, 'shareOfResponse'>;

/**
 * Refuses a response that no client could receive, before it fills the memory.
 *
 * @throws StoreError `answer-too-large`
 */
export function requireSendable(bytes: number): void {
  if (bytes > responseBytesMax) throw new StoreError('answer-too-large');
}

/**
 * Counts bytes that a read holds.
 *
 * @throws StoreError `answer-beyond-memory`
 */
export function hold(held: HeldBytes, bytes: number): void {
  if (!held.add(bytes)) throw new StoreError('answer-beyond-memory');
}

/**
 * Checks the deleted keys that a deletion asks for, and returns its cost as {@link costOfResponse} does.
 *
 * @throws StoreError `answer-too-large`, `answer-beyond-memory`
 */
export function* requireSendableDeletion(
  { key, rangeEnd, prevKv }: DeleteRangeRequest,
  slice: Pick<WorkSlice, 'measure'>,
  memory?: ResponseRoom,
): Computation<number> {
  if (!prevKv || rangeEnd.length === 0) return 0;
  let bytes = 0;
  yield* slice.measure({ start: key, end: rangeEndOf(key, rangeEnd), revision: 0 }, (more) => {
    bytes += more;
    return true;
  });
  requireSendable(bytes);
  return costOfResponse(bytes, memory);
}

/**
 * The memory for the bytes that a write reads and answers with, as a number of keys: all free memory costs as much as
 * pending writes may read together.
 *
 * @throws StoreError `answer-beyond-memory`
 */
export function costOfResponse(bytes: number, memory: ResponseRoom | undefined): number {
  // The response is a copy of what was read.
  const share = bytes > 0 && memory ? memory.shareOfResponse(2 * bytes) : 0;
  if (share > 1) throw new StoreError('answer-beyond-memory');
  return Math.floor(share * keysReadMax);
}
