import type { RangeRequest } from '@quorate/protocol';
import type { HeldBytes, Slices } from '@quorate/scheduler';
import { keyOf } from '../history/record-reader.ts';
import { delimitedSize } from '../result/delimited.ts';
import type { RangeResult } from '../result/results.ts';
import type { StoreState } from '../state/store-state.ts';
import { isSliceFull, type RangeChunk, type SliceUse } from './range-chunk.ts';
import { looksPerRead, RangeScan } from './range-scan.ts';
import { scanInSlices } from './scan-in-slices.ts';

/**
 * Like `RangeCursor`, for another order than that of the keys. It sorts the versions without their values, unless they
 * are sorted by them, and then remembers only where each is in the database.
 */
export class SortedCursor {
  /** These describe the response once `measure` has ended: its versions, and their bytes as protobuf fields. */
  versions = 0;
  bytes = 0;
  largestBytes = 0;
  more = false;
  count = 0;
  readonly revision: number;
  readonly #request: RangeRequest;
  /** The main revision, the sub revision and the size of each version, in the order of the response. */
  #revisions = new Float64Array(0);
  #versionsRead = 0;

  constructor(request: RangeRequest, revision: number) {
    this.revision = revision;
    this.#request = request;
  }

  /** @throws StoreError `answer-beyond-memory` */
  *measure(state: StoreState, held: HeldBytes): Slices<void> {
    const { entries } = state.index;
    const take = (kv: Uint8Array, versions: number) => {
      if (this.versions === 0) this.#revisions = new Float64Array(3 * versions);
      const entry = state.index.find(keyOf(kv));
      const position = entries.positionAt(entry, this.revision);
      const bytes = entries.valueBytesAt(entry, position);
      this.#revisions[3 * this.versions] = entries.mainAt(entry, position);
      this.#revisions[3 * this.versions + 1] = entries.subAt(entry, position);
      this.#revisions[3 * this.versions + 2] = bytes;
      this.versions++;
      this.bytes += delimitedSize(bytes);
      this.largestBytes = Math.max(this.largestBytes, bytes);
    };
    const scan = new RangeScan(state, { ...this.#request, keysOnly: true, revision: 0 }, this.revision, true);
    const { more, count }: RangeResult = yield* scanInSlices(scan, held, { packs: false, isCopied: false, take });
    this.more = more;
    this.count = count;
  }

  /** The memory that it takes until the response has been read. */
  get heldBytes(): number {
    return this.#revisions.byteLength;
  }

  /** A sorted range has no later pages. */
  get bytesOfAllPages(): number {
    return this.bytes;
  }

  get isRead(): boolean {
    return this.#versionsRead === this.versions;
  }

  /** Adds the next versions to the chunk, until that or the slice is full. */
  read(_state: StoreState, use: SliceUse, chunk: RangeChunk): void {
    const revisions = this.#revisions;
    for (; !this.isRead && !isSliceFull(use) && !chunk.isFull; use.keys += 1 / looksPerRead) {
      const at = 3 * this.#versionsRead++;
      chunk.addStored(revisions[at] as number, revisions[at + 1] as number, revisions[at + 2] as number);
    }
  }
}
