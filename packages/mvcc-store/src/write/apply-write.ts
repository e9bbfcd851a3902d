import type { DeleteRangeRequest, PutRequest } from '@quorate/protocol';
import type { Slices } from '@quorate/scheduler';
import { withoutPage } from '../result/allocate-response.ts';
import type { DeleteRangeResult, PutResult } from '../result/results.ts';
import { measureAhead } from '../result/versions-size.ts';
import type { StoreState } from '../state/store-state.ts';
import type { LeaseKeeper } from '../store/store-options.ts';
import { StoreError } from '../store-error.ts';
import { rangeEndOf } from '../tree-index/key-text.ts';
import { valueAndLease, type Writing } from './writing.ts';

/** @throws StoreError `lease-not-found` */
export function requireLease({ lease }: PutRequest, leases: LeaseKeeper): void {
  if (lease !== 0n && !leases.has(lease)) throw new StoreError('lease-not-found');
}

/** @throws StoreError `key-not-found` if the request keeps the value or lease of a key that does not exist */
export function requireKeyToKeep(request: PutRequest, state: StoreState): void {
  if (!request.ignoreValue && !request.ignoreLease) return;
  if (state.index.findAlive(request.key) === 0) throw new StoreError('key-not-found');
}

/** Puts a key; the request has been checked. */
export function applyPut(state: StoreState, writing: Writing, request: PutRequest): PutResult {
  const entry = state.index.find(request.key);
  let { value, lease } = request;
  let prevKv: Uint8Array | undefined;
  if (
    (request.prevKv || request.ignoreValue || request.ignoreLease) &&
    entry !== 0 &&
    !state.index.entries.isDeleted(entry)
  ) {
    const kv = state.readLatest(entry);
    writing.slice.spend(1, kv.length);
    if (request.prevKv) prevKv = kv;
    if (request.ignoreValue || request.ignoreLease) {
      const before = valueAndLease(kv);
      if (request.ignoreValue) value = before.value;
      // Some etcd databases contain keys whose lease no longer exists.
      if (request.ignoreLease) lease = writing.hasLease(before.lease) ? before.lease : 0n;
    }
  }
  writing.put(entry, request.key, value, lease);
  return { revision: writing.revision, prevKv };
}

/** Deletes a range in slices; the generator returns the result. */
export function* applyDeleteRange(
  state: StoreState,
  writing: Writing,
  { key, rangeEnd, prevKv }: DeleteRangeRequest,
): Slices<DeleteRangeResult> {
  const { slice, changes, revision } = writing;
  const changesBefore = changes.length;
  const prevKvs: Uint8Array[] = [];
  const remove = (entry: number) => {
    if (prevKv) {
      const kv = withoutPage(state.readLatest(entry));
      prevKvs.push(kv);
      slice.spend(0, kv.length);
    }
    writing.delete(entry);
    return true;
  };
  if (rangeEnd.length > 0) yield* slice.visit({ start: key, end: rangeEndOf(key, rangeEnd), revision }, prevKv, remove);
  else {
    const entry = state.index.findAlive(key);
    if (entry !== 0) remove(entry);
  }
  if (prevKv) yield* measureAhead(prevKvs, slice);
  return { revision: writing.readRevision, deleted: changes.length - changesBefore, prevKvs };
}
