import type { DeleteRangeRequest, RequestOp } from '@quorate/protocol';
import type { Computation, Sharing } from '@quorate/scheduler';
import type { StoreState } from '../state/store-state.ts';
import type { WorkSlice } from '../state/work-slice.ts';
import { StoreError } from '../store-error.ts';
import { rangeEndOf } from '../tree-index/key-text.ts';

/** What a deleted key takes in memory until its revision is committed: a fixed part, and one for its length. */
const bytesPerKey = 230;
const bytesPerKeyByte = 1.4;

/** The first keys of a range stand for all. */
const sampledKeys = 100;

/**
 * Refuses a request that deletes so many keys that the system would end the member, and again after each restart.
 *
 * @throws StoreError `deletion-beyond-memory`
 */
export function* requireMemoryToDelete(
  state: StoreState,
  request: RequestOp['request'],
  slice: WorkSlice,
  { clients }: Sharing,
): Computation<void> {
  if ((yield* bytesOfAll(state, [{ request }], slice)) > clients.bytesMax)
    throw new StoreError('deletion-beyond-memory');
}

/** Most requests do not, and need no check. */
export function mayDeleteRanges(request: RequestOp['request']): boolean {
  if (request?.case === 'requestTxn')
    return request.value.success.some(mayDelete) || request.value.failure.some(mayDelete);
  return request?.case === 'requestDeleteRange' && request.value.rangeEnd.length > 0;
}

const mayDelete = ({ request }: RequestOp) => mayDeleteRanges(request);

function* bytesOfAll(state: StoreState, operations: readonly RequestOp[], slice: WorkSlice): Computation<number> {
  let bytes = 0;
  for (const { request } of operations) {
    if (request?.case === 'requestDeleteRange' && request.value.rangeEnd.length > 0) {
      if (slice.isOver) yield* slice.pause();
      slice.spend(sampledKeys);
      bytes += bytesOf(state, request.value);
    } else if (request?.case === 'requestTxn') {
      const { success, failure } = request.value;
      bytes += Math.max(yield* bytesOfAll(state, success, slice), yield* bytesOfAll(state, failure, slice));
    }
  }
  return bytes;
}

function bytesOf({ index, revision }: StoreState, { key, rangeEnd }: DeleteRangeRequest): number {
  const end = rangeEndOf(key, rangeEnd);
  // Includes an unfinished write, whose keys would otherwise be looked at one by one.
  const { keys } = index.count(key, end, revision + 1);
  if (keys <= sampledKeys) return 0;
  let [sampled, keyBytes] = [0, 0];
  index.visit(key, end, (entry) => {
    keyBytes += index.entries.keyBytes(entry);
    return ++sampled < sampledKeys;
  });
  return keys * (bytesPerKey + (bytesPerKeyByte * keyBytes) / sampled);
}
