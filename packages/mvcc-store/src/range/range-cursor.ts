import { assert } from '@quorate/ports';
import { KeyValue, type RangeRequest } from '@quorate/protocol';
import { keyAfter } from '@quorate/protocol/conventions';
import type { Account, Slices } from '@quorate/scheduler';
import { delimitedSize } from '../result/delimited.ts';
import type { StoreState } from '../state/store-state.ts';
import { rangeEndOf } from '../tree-index/key-text.ts';
import { isSliceFull, type RangeChunk, type SliceUse } from './range-chunk.ts';
import { hasFilters, passes } from './range-order.ts';
import { looksPerRead, rangeSliceBytes, rangeSliceKeys, readVersion } from './range-scan.ts';
import { requireSendable } from './response-size.ts';

/**
 * Goes through a range in key order twice: first to measure the response, then to read it. Between two slices it
 * remembers only a key, so writes and defragmentations do not affect it. The caller keeps the revision pinned.
 */
export class RangeCursor {
  /** These describe the response once `measure` has ended: its versions, and their bytes as protobuf fields. */
  versions = 0;
  bytes = 0;
  largestBytes = 0;
  more = false;
  count = 0;
  readonly revision: number;
  readonly #request: RangeRequest;
  readonly #end: Uint8Array | undefined;
  readonly #hasFilters: boolean;
  #next: Uint8Array;
  #versionsRead = 0;

  constructor(request: RangeRequest, revision: number) {
    this.revision = revision;
    this.#request = request;
    this.#end = rangeEndOf(request.key, request.rangeEnd);
    this.#hasFilters = hasFilters(request);
    this.#next = request.key;
  }

  /**
   * The index knows the size of each key's latest version, so only keys that were written since the revision are read.
   *
   * @throws StoreError `answer-too-large`
   */
  *measure(state: StoreState, account: Account, use: SliceUse): Slices<void> {
    const { backend, index } = state;
    const { key, countOnly, limit } = this.#request;
    for (let next = countOnly ? undefined : key; next !== undefined;) {
      const left = limit > 0 ? limit + 1 - this.versions : Number.POSITIVE_INFINITY;
      const fetched = backend.isSlow ? this.#fetch(state, next, account, left) : undefined;
      if (fetched) yield fetched;
      next = this.#walk(state, next, use, undefined, (entry) => this.#measureOne(state, entry, use));
      requireSendable(this.bytes);
      if (next !== undefined) yield* pause(use);
    }
    for (let next: Uint8Array | undefined = key; next !== undefined;) {
      const counted = index.count(next, this.#end, this.revision, looksPerRead * rangeSliceKeys.max);
      this.count += counted.keys;
      use.keys += counted.looked / looksPerRead;
      next = counted.next;
      if (isSliceFull(use)) yield* pause(use);
    }
  }

  /** Roughly what this response and the later pages of its range take together. */
  get bytesOfAllPages(): number {
    return this.versions === 0 ? 0 : (this.bytes / this.versions) * (this.more ? this.count : this.versions);
  }

  /** Whether all versions of the response have been read. */
  get isRead(): boolean {
    return this.#versionsRead === this.versions;
  }

  /** If the disk is slow, brings what `read` needs next into memory. Returns undefined if `read` may follow. */
  fetch(state: StoreState, account: Account): Promise<void> | undefined {
    const left = this.versions - this.#versionsRead;
    return state.backend.isSlow && left > 0 ? this.#fetch(state, this.#next, account, left) : undefined;
  }

  /** Adds the next versions to the chunk, until that or the slice is full. */
  read(state: StoreState, use: SliceUse, chunk: RangeChunk): void {
    if (this.isRead) return;
    const next = this.#walk(state, this.#next, use, chunk, (entry) => {
      return !this.#add(state, entry, use, chunk) || ++this.#versionsRead < this.versions;
    });
    if (next === undefined) assert(this.isRead, 'a range has as many keys as were measured at its revision');
    else this.#next = next;
  }

  /** Visits entries until the slice is full or the disk turns out to be slow. Returns where to continue. */
  #walk(
    state: StoreState,
    start: Uint8Array,
    use: SliceUse,
    chunk: RangeChunk | undefined,
    visit: (entry: number) => boolean,
  ) {
    const { backend, index } = state;
    const hasReadEnough = backend.beginSlice();
    let next: Uint8Array | undefined;
    index.visit(start, this.#end, (entry) => {
      use.keys += 1 / looksPerRead;
      if (!visit(entry)) return false;
      if (isSliceFull(use) || hasReadEnough() || chunk?.isFull) next = keyAfter(index.entries.key(entry));
      return next === undefined;
    });
    return next;
  }

  #measureOne(state: StoreState, entry: number, use: SliceUse): boolean {
    const { entries } = state.index;
    const { keysOnly, limit } = this.#request;
    let bytes: number | undefined;
    if (keysOnly || entries.main(entry) > this.revision) bytes = this.#read(state, entry, use)?.length;
    else if (this.#isLatestShown(state, entry)) bytes = entries.valueBytes(entry);
    if (bytes === undefined) return true;
    this.more = limit > 0 && this.versions === limit;
    if (this.more) return false;
    this.versions++;
    this.bytes += delimitedSize(bytes);
    this.largestBytes = Math.max(this.largestBytes, bytes);
    return true;
  }

  /** Returns false if the key does not belong in the response. */
  #add(state: StoreState, entry: number, use: SliceUse, chunk: RangeChunk): boolean {
    const { entries } = state.index;
    if (this.#request.keysOnly || entries.main(entry) > this.revision) {
      const kv = this.#read(state, entry, use);
      if (kv !== undefined) chunk.add(kv);
      return kv !== undefined;
    }
    if (!this.#isLatestShown(state, entry)) return false;
    const cached = state.cachedLatest(entry, true);
    if (cached === undefined) chunk.addStored(entries.main(entry), entries.sub(entry), entries.valueBytes(entry));
    else {
      chunk.add(cached);
      use.keys++;
      use.bytes += cached.length;
    }
    return true;
  }

  /** The version of a key that belongs in the response, if there is one. It is valid until the next read. */
  #read(state: StoreState, entry: number, use: SliceUse): Uint8Array | undefined {
    const isLatest = state.index.entries.main(entry) <= this.revision;
    if (isLatest && !this.#isLatestShown(state, entry)) return undefined;
    const kv = readVersion(state, entry, this.revision, !this.#request.keysOnly, true);
    if (kv === undefined) return undefined;
    use.keys++;
    use.bytes += kv.length;
    return isLatest || !this.#hasFilters || passes(KeyValue.decode(kv), this.#request) ? kv : undefined;
  }

  #isLatestShown({ index: { entries } }: StoreState, entry: number): boolean {
    if (entries.isDeleted(entry)) return false;
    if (!this.#hasFilters) return true;
    return passes({ modRevision: entries.main(entry), createRevision: entries.created(entry) }, this.#request);
  }

  /** Fetches only versions that have been replaced since the revision. */
  #fetch(state: StoreState, start: Uint8Array, account: Account, left: number): Promise<void> | undefined {
    return state.fetchVersions(start, this.#end, this.revision, {
      keysMax: Math.min(left, looksPerRead * rangeSliceKeys.max),
      // A slice reads no more, and the pages of further ones would push theirs out of the cache.
      versionsMax: rangeSliceKeys.max,
      bytesMax: rangeSliceBytes.max,
      withLatest: false,
      account,
      isTransient: true,
    });
  }
}

export function* pause(use: SliceUse): Slices<void> {
  yield;
  use.keys = 0;
  use.bytes = 0;
}
