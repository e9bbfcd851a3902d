import { knob } from '@quorate/ports';
import { revisionKey } from '@quorate/protocol/conventions';
import type { Account } from '@quorate/scheduler';
import type { ChunkWriter } from '../result/chunk-writer.ts';
import { rangeKvsTag } from '../result/packed-versions.ts';
import type { StoreState } from '../state/store-state.ts';
import { rangeSliceBytes, rangeSliceKeys } from './range-scan.ts';

/** Sorting this many takes a millisecond. */
const storedMax = knob('chunkVersions', 16_384, 5);

/** The steps in which the position of a record in the database is told apart. With an index, they fit into a double. */
const rankSteps = 2 ** 32;

/** The work done in one slice. */
export interface SliceUse {
  keys: number;
  bytes: number;
}

export function isSliceFull({ keys, bytes }: SliceUse): boolean {
  return keys >= rangeSliceKeys.max || bytes >= rangeSliceBytes.max;
}

/** A version that is not in memory, and its offset in the chunk. */
interface Stored {
  readonly main: number;
  readonly sub: number;
  readonly bytes: number;
  readonly offset: number;
}

/**
 * One chunk of a response to ranges. The database is ordered by revision, so small keys that were written in random
 * order would each take a read of a whole page. The chunk therefore first leaves room for its versions, and then reads
 * them in the order of the database.
 */
export class RangeChunk {
  readonly #writer: ChunkWriter;
  readonly #bytesMax: number;
  readonly #stored: Stored[] = [];
  /** Indexes of `#stored` in the order of the database, each plus a multiple of its length. */
  #order: Float64Array | undefined;
  #filled = 0;

  constructor(writer: ChunkWriter, bytesMax: number) {
    this.#writer = writer;
    this.#bytesMax = bytesMax;
  }

  get isFull(): boolean {
    return this.#writer.chunkBytes >= this.#bytesMax || this.#stored.length >= storedMax.max;
  }

  add(kv: Uint8Array): void {
    this.#writer.writeFieldStart(rangeKvsTag, kv.length);
    this.#writer.write(kv);
  }

  /** Leaves room for a record of the database. The caller keeps it from being compacted until the chunk is filled. */
  addStored(main: number, sub: number, bytes: number): void {
    this.#writer.writeFieldStart(rangeKvsTag, bytes);
    this.#stored.push({ main, sub, bytes, offset: this.#writer.reserve(bytes) });
  }

  /** Whether every version has been read. Nothing may be added once `fetch` or `fill` has been called. */
  get isFilled(): boolean {
    return this.#filled === this.#stored.length;
  }

  /** If the disk is slow, brings what `fill` needs next into memory. Returns undefined if `fill` may follow. */
  fetch({ backend }: StoreState, account: Account): Promise<void> | undefined {
    if (!backend.isSlow) return undefined;
    const keys: Uint8Array[] = [];
    const use = { keys: 0, bytes: 0 };
    for (; this.#filled + use.keys < this.#stored.length && !isSliceFull(use); use.keys++) {
      const { main, sub, bytes } = this.#inOrder(this.#filled + use.keys);
      keys.push(revisionKey(main, sub));
      use.bytes += bytes;
    }
    return backend.fetch('key', { keys, account, isTransient: true });
  }

  /** Reads one slice of the versions that it has left room for. */
  fill(state: StoreState): void {
    const hasReadEnough = state.backend.beginSlice();
    const use = { keys: 0, bytes: 0 };
    for (; !this.isFilled && !isSliceFull(use) && !hasReadEnough(); use.keys++) {
      const { main, sub, bytes, offset } = this.#inOrder(this.#filled++);
      this.#writer.writeAt(offset, state.readRecord(main, sub, bytes));
      use.bytes += bytes;
    }
  }

  #inOrder(position: number): Stored {
    this.#order ??= orderOf(this.#stored);
    return this.#stored[(this.#order[position] as number) % this.#stored.length] as Stored;
  }
}

/** Only speed depends on the order, so it may be approximate. That allows the engine's fast sort of plain numbers. */
function orderOf(stored: readonly Stored[]): Float64Array {
  let [first, last, subs] = [Number.POSITIVE_INFINITY, 0, 1];
  for (const { main, sub } of stored) {
    first = Math.min(first, main);
    last = Math.max(last, main);
    subs = Math.max(subs, sub + 1);
  }
  const stepsPerRevision = rankSteps / (last - first + 1);
  const order = new Float64Array(stored.length);
  stored.forEach(({ main, sub }, index) => {
    order[index] = Math.floor((main - first + sub / subs) * stepsPerRevision) * stored.length + index;
  });
  return order.sort();
}
