import type { DeleteRangeRequest, RequestOp } from '@quorate/protocol';
import type { Sharing } from '@quorate/sharing';
import type { StoreState } from '../state/store-state.ts';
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
export function requireMemoryToDelete(state: StoreState, request: RequestOp['request'], { clients }: Sharing): void {
  if (bytesOfAll(state, [{ request }]) > clients.bytesMax) throw new StoreError('deletion-beyond-memory');
}

function bytesOfAll(state: StoreState, operations: readonly RequestOp[]): number {
  let bytes = 0;
  for (const { request } of operations) {
    if (request?.case === 'requestDeleteRange') bytes += bytesOf(state, request.value);
    else if (request?.case === 'requestTxn') {
      bytes += Math.max(bytesOfAll(state, request.value.success), bytesOfAll(state, request.value.failure));
    }
  }
  return bytes;
}

function bytesOf({ index, revision }: StoreState, { key, rangeEnd }: DeleteRangeRequest): number {
  if (rangeEnd.length === 0) return 0;
  const end = rangeEndOf(key, rangeEnd);
  const { keys } = index.count(key, end, revision);
  if (keys <= sampledKeys) return 0;
  let [sampled, keyBytes] = [0, 0];
  index.visit(key, end, (entry) => {
    keyBytes += index.entries.key(entry).length;
    return ++sampled < sampledKeys;
  });
  return keys * (bytesPerKey + (bytesPerKeyByte * keyBytes) / sampled);
}
