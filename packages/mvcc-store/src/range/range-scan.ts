import { knob } from '@quorate/ports';
import { KeyValue, type RangeRequest, SortOrder, SortTarget } from '@quorate/protocol';
import { allAtOnce, type Computation } from '@quorate/scheduler';
import { PackedVersions } from '../result/packed-versions.ts';
import type { RangeResult } from '../result/results.ts';
import { encodeKeyOnly } from '../state/key-value.ts';
import type { StoreState } from '../state/store-state.ts';
import { StoreError } from '../store-error.ts';
import { rangeEndOf } from '../tree-index/key-text.ts';
import { visibleBytes } from '../tree-index/visible-bytes.ts';
import { findFirstCreated } from './first-created.ts';
import { hasFilters, isReordered, needsAll } from './range-order.ts';
import { SortableVersions } from './sortable-versions.ts';

/** Keys and bytes read per slice. Either limit takes about 0.1 ms, and a write waits for two slices. */
export const rangeSliceKeys = knob('rangeSliceKeys', 125, 2);
export const rangeSliceBytes = knob('rangeSliceBytes', 512 * 1024, 200);

/** Looking up this many keys in the index takes as long as reading one. */
export const looksPerRead = 10;

/** Sorted versions that are put into the response per slice. */
const sortedPerSlice = knob('sortedPerSlice', 1_000, 1);

/** Called with each version of a sorted response in order, and with their number. */
export type TakeSorted = (kv: Uint8Array, versions: number) => void;

/**
 * Reads a range at one revision, in as many steps as the caller likes. In key order, reading stops one key past the
 * limit, which shows whether there are more. Other orders and filters read the whole range first, as etcd does.
 */
export class RangeScan {
  /** The revision to read at. */
  readonly revision: number;
  /** Whether everything that is read becomes part of the response. */
  readonly isResponse: boolean;
  /** The revision in the response header. */
  readonly currentRevision: number;
  readonly request: RangeRequest;
  readonly #state: StoreState;
  readonly #end: Uint8Array | undefined;
  readonly #readsValues: boolean;
  readonly #fetchMax: number;
  #kvs: Uint8Array[] = [];
  #next: Uint8Array | undefined;
  #reachedLimit = false;
  /** The keys counted so far, if the range is not read completely, and where to continue. */
  #count = 0;
  #uncounted: Uint8Array | undefined;
  #looked = 0;
  #bytesRead = 0;
  #isEstimated = false;
  /** Bytes that will be read at least, as far as the index has been asked. */
  #bytesMin = 0;
  #packed: PackedVersions | undefined;
  /** What has been read, if the response's order is not that of the keys. */
  #sortable: SortableVersions | undefined;
  /** The result, if the index was enough to find it. */
  #found: RangeResult | undefined;

  /**
   * `currentRevision` is the revision in the response header, and the one to read if the request's revision is 0.
   * `isPinned`: the caller has kept that revision from being removed, although it may have been compacted since.
   *
   * @throws StoreError `compacted`, `future-revision`, `invalid-sort-option`
   */
  constructor(state: StoreState, request: RangeRequest, currentRevision: number, isPinned = false) {
    requireKnownOrder(request);
    this.revision = request.revision <= 0 ? currentRevision : request.revision;
    if (this.revision > currentRevision) throw new StoreError('future-revision');
    if (this.revision < state.compactRevision && !isPinned) throw new StoreError('compacted');
    this.#state = state;
    this.request = request;
    this.currentRevision = currentRevision;
    this.#next = request.countOnly ? undefined : request.key;
    this.#uncounted = request.countOnly ? request.key : undefined;
    this.#end = rangeEndOf(request.key, request.rangeEnd);
    this.#readsValues = !request.keysOnly || request.sortTarget === SortTarget.Value;
    this.#fetchMax = request.limit > 0 && !needsAll(request) ? request.limit + 1 : Number.POSITIVE_INFINITY;
    this.#sortable = isReordered(request) ? new SortableVersions(request) : undefined;
    this.isResponse = !hasFilters(request) && !request.keysOnly && (request.limit <= 0 || !needsAll(request));
  }

  /**
   * Reads at most `keysMax` more keys and about `bytesMax` bytes, or counts some that it need not read. Returns true
   * when the range is complete.
   */
  step(keysMax: number, bytesMax: number): boolean {
    if (!this.#readSome(keysMax, bytesMax)) return false;
    if (this.#uncounted === undefined) return true;
    this.#countSome(this.#uncounted, looksPerRead * keysMax);
    return this.#uncounted === undefined;
  }

  /** Lets go of what has been read. The scan has no result after that. */
  discard(): void {
    this.#kvs = [];
    this.#packed = undefined;
    this.#sortable = undefined;
  }

  /** Encodes what has been read for the response, unless some of it is beyond the limit. */
  pack(): void {
    if (this.#kvs.length > 0 && !this.#reachedLimit) this.#packAll();
  }

  #packAll(): void {
    this.#packed ??= new PackedVersions();
    this.#packed.push(this.#kvs);
    this.#kvs = [];
  }

  /** Brings what the next step reads into memory, if the disk is slow. Returns undefined if the step may follow. */
  fetch(keysMax: number, account: unknown): Promise<void> | undefined {
    const start = this.#next;
    if (start === undefined || !this.#state.backend.isSlow) return undefined;
    return this.#state.fetchVersions(start, this.#end, this.revision, {
      keysMax: Math.min(keysMax, this.#fetchMax - this.#versions),
      bytesMax: rangeSliceBytes.max,
      withLatest: this.#readsValues,
      account,
    });
  }

  #readSome(keysMax: number, bytesMax: number): boolean {
    const start = this.#next;
    if (start === undefined) return true;
    this.#next = undefined;
    if (this.request.rangeEnd.length === 0) {
      this.#readOne(start);
      return true;
    }
    if (start === this.request.key) {
      this.#found = findFirstCreated(this.#state, this.request, this.currentRevision);
      if (this.#found) return true;
    }
    const { backend } = this.#state;
    // If the disk turns out to be slow, the rest is fetched first.
    const hasReadEnough = Number.isFinite(keysMax) ? backend.beginSlice() : undefined;
    const kvsMax = this.#fetchMax - this.#versions + this.#kvs.length;
    let keys = 0;
    let bytes = 0;
    this.#state.index.visit(start, this.#end, (entry) => {
      if (keys === keysMax || bytes > bytesMax || hasReadEnough?.()) {
        this.#next = this.#state.index.entries.key(entry);
        return false;
      }
      keys++;
      const kv = this.#read(entry);
      if (kv === undefined) return true;
      bytes += kv.length;
      this.#kvs.push(kv);
      this.#reachedLimit = this.#kvs.length >= kvsMax;
      return !this.#reachedLimit;
    });
    this.#bytesRead += bytes;
    this.#moveToSortable();
    if (this.#reachedLimit) this.#uncounted = this.request.key;
    return this.#next === undefined;
  }

  #countSome(start: Uint8Array, looksMax: number): void {
    const { keys, looked, next } = this.#state.index.count(start, this.#end, this.revision, looksMax);
    this.#count += keys;
    this.#looked += looked;
    this.#uncounted = next;
  }

  /** Number of keys read so far, including the time for those that were only looked up in the index. */
  get keysRead(): number {
    const looked = this.#found?.count ?? this.#looked;
    return this.#versions + Math.ceil(looked / looksPerRead);
  }

  get #versions(): number {
    return this.#kvs.length + (this.#packed?.length ?? 0) + (this.#sortable?.seen ?? 0);
  }

  /** Bytes read so far. */
  get bytesRead(): number {
    return this.#bytesRead;
  }

  /** Asks the index whether the first keys alone fill a slice. If so, {@link mayExceed} knows without a read. */
  lookAhead(): boolean {
    const { key, rangeEnd, countOnly } = this.request;
    if (countOnly || !this.#readsValues || rangeEnd.length === 0) return false;
    const { index } = this.#state;
    let keysLeft = Math.min(rangeSliceKeys.max, this.#fetchMax);
    let bytes = 0;
    index.visit(key, this.#end, (entry) => {
      bytes += visibleBytes(index.entries, entry, this.revision);
      return --keysLeft > 0;
    });
    this.#bytesMin = bytes;
    return bytes > rangeSliceBytes.max;
  }

  /** Whether more than `bytesMax` have been read, or will be if the other keys are like those of the first step. */
  mayExceed(bytesMax: number): boolean {
    if (Math.max(this.#bytesRead, this.#bytesMin) > bytesMax) return true;
    if (this.#next === undefined || this.#bytesRead === 0 || this.#isEstimated) return false;
    this.#isEstimated = true;
    const keysMax = (bytesMax * this.#versions) / this.#bytesRead;
    return this.#fetchMax > keysMax && this.#state.index.span(this.request.key, this.#end) > keysMax;
  }

  /** Whether everything is kept until the end, to be sorted. */
  get isSorted(): boolean {
    return this.#sortable !== undefined;
  }

  /** The result. Call it only after `step` has returned true. */
  result(): RangeResult {
    return allAtOnce(this.resultInSlices());
  }

  /** Sorts in slices; the generator returns the result. With `packs`, encodes long ones for the response. */
  *resultInSlices(packs = false, take?: TakeSorted): Computation<RangeResult> {
    if (this.#found) return this.#found;
    const { limit } = this.request;
    const sortable = this.#sortable;
    const count = this.request.countOnly || this.#reachedLimit ? this.#count : this.#versions;
    const found = sortable?.length ?? this.#versions;
    const more = limit > 0 && found > limit;
    if (sortable === undefined) {
      if (more) this.#kvs.length -= found - limit;
    } else {
      const shown = more ? limit : found;
      const positions = yield* sortable.sorted(shown);
      for (let index = 0; index < shown; index++) {
        const kv = sortable.at(positions[index] as number);
        if (take) take(kv, shown);
        else this.#kvs.push(this.request.keysOnly && this.#readsValues ? withoutValue(kv) : kv);
        if ((index + 1) % (take ? rangeSliceKeys.max : sortedPerSlice.max) !== 0) continue;
        if (packs) this.#packAll();
        yield;
      }
    }
    const result = { kvs: this.#kvs, more, count, revision: this.currentRevision };
    return this.#packed ? { ...result, packed: this.#packed } : result;
  }

  #moveToSortable(): void {
    if (this.#sortable === undefined || this.#kvs.length === 0) return;
    this.#sortable.add(this.#kvs);
    this.#kvs = [];
  }

  /** Reads a single key, which needs no tree traversal. */
  #readOne(key: Uint8Array): void {
    const entry = this.#state.index.find(key);
    if (entry === 0) return;
    const kv = this.#read(entry);
    if (kv === undefined) return;
    this.#kvs.push(kv);
    this.#bytesRead += kv.length;
    this.#moveToSortable();
  }

  #read(entry: number): Uint8Array | undefined {
    return readVersion(this.#state, entry, this.revision, this.#readsValues);
  }
}

/**
 * The encoded KeyValue of a key at a revision; undefined if the key did not exist then. If `isTransient`, it is valid
 * only until the next read.
 */
export function readVersion(
  state: StoreState,
  entry: number,
  revision: number,
  withValue: boolean,
  isTransient = false,
): Uint8Array | undefined {
  const { entries } = state.index;
  if (entries.main(entry) <= revision) {
    if (entries.isDeleted(entry)) return undefined;
    if (withValue) return state.readLatest(entry, isTransient);
    const [created, version] = [entries.created(entry), entries.version(entry)];
    return encodeKeyOnly(entries.keyView(entry), created, entries.main(entry), version, isTransient);
  }
  const position = entries.positionAt(entry, revision);
  if (position < 0 || entries.isTombstoneAt(entry, position)) return undefined;
  const kv = state.readAt(entry, position, isTransient);
  if (withValue) return kv;
  const { createRevision, modRevision, version } = KeyValue.decode(kv);
  return encodeKeyOnly(entries.keyView(entry), createRevision, modRevision, version, isTransient);
}

/** @throws StoreError `invalid-sort-option` for an order or a target that etcd does not know */
export function requireKnownOrder({ sortOrder, sortTarget }: RangeRequest): void {
  const isKnown =
    sortOrder >= SortOrder.None &&
    sortOrder <= SortOrder.Descend &&
    sortTarget >= SortTarget.Key &&
    sortTarget <= SortTarget.Value;
  if (!isKnown) throw new StoreError('invalid-sort-option');
}

/** For `keys_only` sorted by value: the value is needed for sorting, then removed. */
function withoutValue(kv: Uint8Array): Uint8Array {
  return KeyValue.encode({ ...KeyValue.decode(kv), value: new Uint8Array(0) });
}
