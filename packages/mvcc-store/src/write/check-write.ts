import type { RequestOp } from '@quorate/protocol';
import type { Computation, Sharing } from '@quorate/scheduler';
import { requireSendableDeletion } from '../range/response-size.ts';
import type { StoreState } from '../state/store-state.ts';
import { WorkSlice } from '../state/work-slice.ts';
import { requireFewReads } from '../txn/txn-reads.ts';
import { mayDeleteRanges, requireMemoryToDelete } from './deletion-memory.ts';

/** Checks a txn or a deletion before it enters the log. Returns what it costs, as a number of keys to read. */
export function* checkWrite(state: StoreState, request: RequestOp['request'], sharing: Sharing): Computation<number> {
  const slice = new WorkSlice(state);
  const isTxn = request?.case === 'requestTxn';
  const reads = isTxn ? yield* requireFewReads(state, request.value, true, slice, sharing) : 0;
  if (mayDeleteRanges(request)) yield* requireMemoryToDelete(state, request, slice, sharing);
  if (request?.case !== 'requestDeleteRange') return reads;
  return yield* requireSendableDeletion(request.value, slice, sharing);
}
