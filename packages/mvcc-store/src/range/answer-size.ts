import type { DeleteRangeRequest } from '@quorate/protocol';
import type { HeldBytes } from '@quorate/sharing';
import type { StoreState } from '../state/store-state.ts';
import { StoreError } from '../store-error.ts';
import { rangeEndOf } from '../tree-index/key-text.ts';

/** The largest answer that gRPC clients can receive, in bytes. */
const answerBytesMax = 2 ** 31 - 1;

/**
 * Refuses an answer that no client could receive, before it fills the memory.
 *
 * @throws StoreError `answer-too-large`
 */
export function requireSendable(bytes: number): void {
  if (bytes > answerBytesMax) throw new StoreError('answer-too-large');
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
 * Checks the deleted keys that a deletion asks for. `memoryBytes` is what the member has for one answer.
 *
 * @throws StoreError `answer-too-large`, `answer-beyond-memory`
 */
export function requireSendableDeletion(
  { index }: Pick<StoreState, 'index'>,
  { key, rangeEnd, prevKv }: DeleteRangeRequest,
  memoryBytes: number = Number.POSITIVE_INFINITY,
): void {
  if (!prevKv || rangeEnd.length === 0) return;
  let bytes = 0;
  index.visit(key, rangeEndOf(key, rangeEnd), (entry) => {
    if (!index.entries.isDeleted(entry)) bytes += index.entries.valueBytes(entry);
    return true;
  });
  requireSendable(bytes);
  // The answer is a copy of what was read.
  if (2 * bytes > memoryBytes) throw new StoreError('answer-beyond-memory');
}
