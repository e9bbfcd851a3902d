import { knob } from '@quorate/ports';
import { keyAfter } from '@quorate/protocol/conventions';
import type { Computation, Slices } from '@quorate/scheduler';
import { visibleBytes } from '../tree-index/visible-bytes.ts';
import type { StoreState } from './store-state.ts';

/** Records that a request may read or compare in one slice. They take a few milliseconds. */
const sliceRecords = knob('sliceRecords', 2_000, 2);

/** Reading and checking a page that is not cached takes as long as handling this many records. */
const recordsPerPageRead = 8;
/** Copying this many bytes takes as long as handling a record. */
const bytesPerRecord = 2 * 1024;
/** Passing this many keys in the index takes as long as handling a record. */
const looksPerRecord = 4;
/** Keys that are taken from the index at a time. Their pages fit into the cache together. */
const batchKeys = knob('batchKeys', 250, 2);

/** Versions that are fetched at a time, at least. With fewer, most of the disk's threads would be idle. */
const versionsAheadMin = 4;

/** The keys from `start` up to `end` (undefined: to the last) that exist at a revision. */
interface KeysAt {
  readonly start: Uint8Array;
  readonly end: Uint8Array | undefined;
  readonly revision: number;
}

/**
 * Counts the work since the last pause. It counts records and not time, so that a simulation pauses where a real member
 * does. A read that had to wait for the disk ends a slice at once.
 */
export class WorkSlice {
  readonly #state: StoreState;
  readonly #recordsMax: number;
  #records = 0;
  #pageReads = 0;
  #slowReads = 0;
  #versionsAhead = batchKeys.max;
  #slowReadsAtFetch = Number.POSITIVE_INFINITY;

  constructor(state: StoreState, recordsMax: number = sliceRecords.max) {
    this.#state = state;
    this.#recordsMax = recordsMax;
    this.begin();
  }

  /** Call it after each pause. */
  begin(): void {
    const { database } = this.#state.backend;
    this.#records = 0;
    this.#pageReads = database.pageReads;
    this.#slowReads = database.slowReads;
  }

  spend(records: number, bytes = 0): void {
    this.#records += records + bytes / bytesPerRecord;
  }

  /** Ends this slice, whatever it has spent. */
  end(): void {
    this.#records = this.#recordsMax;
  }

  get isOver(): boolean {
    const { database } = this.#state.backend;
    if (database.slowReads > this.#slowReads) return true;
    return this.#records + recordsPerPageRead * (database.pageReads - this.#pageReads) >= this.#recordsMax;
  }

  /**
   * How many versions to fetch now. If the disk had to be read in spite of the last fetch, its pages were too large for
   * the cache to keep them all, and so there are fewer.
   */
  planFetch(): number {
    const { slowReads } = this.#state.backend;
    const planned = Math.ceil(this.#versionsAhead * (slowReads > this.#slowReadsAtFetch ? 0.5 : 1.1));
    this.#versionsAhead = Math.max(versionsAheadMin, Math.min(batchKeys.max, planned));
    this.#slowReadsAtFetch = slowReads;
    return this.#versionsAhead;
  }

  /** Lets everything else run. */
  *pause(): Computation<void> {
    yield;
    this.begin();
  }

  /** Waits for the pages that `fetch` brings into memory, if the disk is slow. */
  *fetch(fetch: () => Promise<void> | undefined): Slices<void> {
    const fetched = this.#state.backend.isSlow ? fetch() : undefined;
    if (fetched === undefined) return;
    yield fetched;
    this.begin();
  }

  /**
   * Calls `visit` with the entries of the keys in a range that exist at `revision`, in order, until it returns false.
   * `visit` may delete its key. With `readsValues`, their versions are fetched ahead. The caller keeps a compaction
   * from passing `revision`.
   */
  *visit(range: KeysAt, readsValues: boolean, visit: (entry: number) => boolean): Slices<void> {
    const { index } = this.#state;
    const { entries } = index;
    const { revision } = range;
    for (let start: Uint8Array | undefined = range.start; start !== undefined;) {
      if (this.isOver) yield* this.pause();
      const batch: number[] = [];
      let looked = 0;
      let last = 0;
      index.visit(start, range.end, (entry) => {
        if (entries.isAliveAt(entry, revision)) batch.push(entry);
        last = entry;
        return ++looked < batchKeys.max;
      });
      start = looked < batchKeys.max ? undefined : keyAfter(entries.key(last));
      this.spend(looked / looksPerRecord);
      for (let at = 0, fetchedTo = 0; at < batch.length; at++) {
        if (at > 0 && this.isOver) {
          // What was fetched may be evicted meanwhile, or the disk has just turned out to be slow.
          fetchedTo = at;
          yield* this.pause();
        }
        if (readsValues && at >= fetchedTo && this.#state.backend.isSlow) {
          fetchedTo = at + this.planFetch();
          yield* this.fetch(() => this.#fetch(batch.slice(at, fetchedTo), revision));
        }
        if (!visit(batch[at] as number)) return;
      }
    }
  }

  /**
   * Calls `add` with the size of each key's version, until it returns false. Only the index is read, and no entry is
   * kept across a pause, so anything may be written or compacted meanwhile.
   */
  *measure({ start, end, revision }: KeysAt, add: (bytes: number) => boolean): Computation<void> {
    const { index } = this.#state;
    for (let next: Uint8Array | undefined = start; next !== undefined;) {
      if (this.isOver) yield* this.pause();
      const from: Uint8Array = next;
      let looked = 0;
      next = undefined;
      index.visit(from, end, (entry) => {
        const bytes = visibleBytes(index.entries, entry, revision);
        if (bytes > 0 && !add(bytes)) return false;
        if (++looked === batchKeys.max) next = keyAfter(index.entries.key(entry));
        return next === undefined;
      });
      this.spend(1 + looked / looksPerRecord);
    }
  }

  #fetch(batch: readonly number[], revision: number): Promise<void> | undefined {
    const keys = batch.flatMap((entry) => this.#state.storedKeyAt(entry, revision) ?? []);
    return keys.length > 0 ? this.#state.backend.fetch('key', { keys, isTransient: true }) : undefined;
  }
}
