import { crc32c } from '@quorate/crc32c';
import type { Clock } from '@quorate/ports';
import { mainOf, revisionKey, subOf } from '@quorate/protocol/conventions';
import { Gate, type Turns } from '@quorate/scheduler';
import { keyOf } from '../history/record-reader.ts';
import type { StoreState } from '../state/store-state.ts';
import { StoreError } from '../store-error.ts';
import { WrittenSums } from './written-sums.ts';

/** Visiting a record takes about as long as hashing this many more bytes. */
export const recordCostBytes = 256;

/**
 * More new writes than this are hashed as they were written, because reading them back would take a tenth of a busy
 * member's time. Smaller ranges, such as the slices of a pass over all data, show what the file has.
 */
const rereadBytesMax = 8 * 2 ** 20;

/** Ranges are read every few seconds, so a quiet member's requests must not wait long for them. In milliseconds. */
const quietTurnMs = 0.5;

/** All members ask for nearly the same revisions within seconds. Their hashes are reused for this many milliseconds. */
const reuseMs = 20_000;
const partsMax = 64;

/** The records after the revision `from`, up to and including `to`, as a compaction at `floor` would leave them. */
export interface RevisionRange {
  readonly from: number;
  readonly to: number;
  /** Of the records up to this revision, only those count that are a key's value at that revision. */
  readonly floor: number;
  /**
   * 1 to get the hash of all records up to `to` from the store's running sum, which reads only the later ones. It
   * includes what an unfinished compaction has not removed yet, and misses changes to the file since it was opened.
   */
  readonly summed?: number;
}

export interface RangeHash extends RevisionRange {
  readonly hash: number;
}

interface Part extends RangeHash {
  readonly costBytes: number;
  readonly atMs: number;
}

/**
 * Hashes ranges of revisions, which are contiguous in the file, so the cost does not depend on the size of the
 * database. The hash is the sum of the records' CRCs, so those of adjacent ranges add up. It is the same whether a
 * compaction up to `floor` has not begun, is under way or has finished.
 */
export class RangeHashes {
  readonly #clock: Clock;
  readonly #turns: Turns;
  readonly #state: () => StoreState;
  readonly #gate = new Gate({ sizeMax: 1 });
  readonly #parts = new WeakMap<StoreState, Part[]>();

  /** `state` throws if the store is closed. */
  constructor(clock: Clock, turns: Turns, state: () => StoreState) {
    this.#clock = clock;
    this.#turns = turns;
    this.#state = state;
  }

  /** Ends at an earlier revision than `to` once it has done about as much work as for `costBytesMax` of values. */
  of(range: RevisionRange, costBytesMax: number): Promise<RangeHash> {
    return this.#gate.run(async () => {
      const state = this.#state();
      state.backend.requireRunning();
      if (range.floor < state.compactRevision) throw new StoreError('compacted');
      state.writtenSums ??= new WrittenSums(state.revision);
      const written =
        range.floor <= range.from && state.writtenSums.hash(range.from, range.to, rereadBytesMax, costBytesMax);
      if (written) return { ...range, ...written };
      const release = state.pins.pin(range.floor);
      try {
        let [to, hash, costBytes] = [range.from, 0, 0];
        while (to < range.to && costBytes < costBytesMax) {
          const part = await this.#firstPart(state, { ...range, from: to }, costBytesMax - costBytes);
          [to, hash, costBytes] = [part.to, (hash + part.hash) >>> 0, costBytes + part.costBytes];
        }
        return { ...range, to, hash };
      } finally {
        release();
      }
    });
  }

  /** See {@link RevisionRange.summed}. */
  async sumUpTo(to: number): Promise<RangeHash> {
    const { recordSum, revision, compactRevision } = this.#state();
    if (to < compactRevision) throw new StoreError('compacted');
    if (to > revision) throw new StoreError('future-revision');
    const floor = Math.max(0, compactRevision);
    const later = await this.of({ from: to, to: revision, floor }, Number.POSITIVE_INFINITY);
    return { from: 0, to, floor, summed: 1, hash: (recordSum - later.hash) >>> 0 };
  }

  async #firstPart(state: StoreState, range: RevisionRange, costBytesMax: number): Promise<Part> {
    const { from } = range;
    const floor = range.floor > from ? range.floor : 0;
    const atMs = this.#clock.monotonicMs();
    const parts = (this.#parts.get(state) ?? []).filter((part) => atMs - part.atMs < reuseMs).slice(-partsMax);
    const known = parts.find((part) => part.from === from && part.to <= range.to && part.floor === floor);
    if (known) return known;
    // It ends where another part does, so that the ranges of different members come to consist of the same parts.
    const to = Math.min(range.to, ...parts.flatMap((part) => (part.to > from ? part.to : [])));
    const isComplete = Math.max(to, floor) <= state.revision;
    const part = { ...(await this.#read(state, { from, to, floor }, costBytesMax)), from, floor, atMs };
    if (isComplete) this.#parts.set(state, [...parts, part]);
    return part;
  }

  async #read(state: StoreState, { from, to, floor }: RevisionRange, costBytesMax: number) {
    const { backend, index } = state;
    const pace = this.#turns.pace({ requireWanted: this.#state, msMin: quietTurnMs });
    using transaction = await backend.beginRead();
    let [last, hash, costBytes] = [from, 0, 0];
    const endsSoon = true;
    for await (const leaves of transaction.scan('key', revisionKey(from + 1, 0), endsSoon)) {
      for (const leaf of leaves) {
        for (let at = 0; at < leaf.count; at++) {
          const { bytes } = leaf;
          const start = leaf.keyStart(at);
          const main = mainOf(bytes, start);
          if (main <= from) continue;
          if (main > to) return { to, hash, costBytes };
          if (main > last && costBytes >= costBytesMax) return { to: main - 1, hash, costBytes };
          const end = leaf.valueEnd(at);
          last = main;
          costBytes += recordCostBytes + end - start;
          if (main <= floor) {
            const sub = subOf(bytes, start);
            const key = keyOf(state.checked(main, sub, leaf.value(at)));
            // `--bump-revision` leaves a record without a key.
            const entry = key.length > 0 ? index.find(key) : 0;
            if (entry === 0 || !index.entries.isKept(entry, main, sub, floor, false)) continue;
          }
          // In a leaf, a value follows its key.
          hash = (hash + crc32c(bytes, 0, start, end)) >>> 0;
        }
        if (pace.isOver) await pace.pause();
      }
    }
    return { to, hash, costBytes };
  }
}
