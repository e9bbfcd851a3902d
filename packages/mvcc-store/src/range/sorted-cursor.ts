import { mainOf, type RangeRequest, revisionKey, subOf } from '@quorate/protocol';
import type { Account, HeldBytes, Slices } from '@quorate/sharing';
import { keyOf } from '../history/record-reader.ts';
import { delimitedSize } from '../result/delimited.ts';
import type { RangeResult } from '../result/results.ts';
import type { StoreState } from '../state/store-state.ts';
import { isSliceFull, type SliceUse } from './range-cursor.ts';
import { RangeScan, rangeSliceBytes, rangeSliceKeys } from './range-scan.ts';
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
  /** The main and the sub revision of each version, in the order of the response. */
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
      if (this.versions === 0) this.#revisions = new Float64Array(2 * versions);
      const entry = state.index.find(keyOf(kv));
      const position = entries.positionAt(entry, this.revision);
      const bytes = entries.valueBytesAt(entry, position);
      this.#revisions[2 * this.versions] = entries.mainAt(entry, position);
      this.#revisions[2 * this.versions + 1] = entries.subAt(entry, position);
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

  /** If the disk is slow, brings what `read` needs next into memory. Returns undefined if `read` may follow. */
  fetch({ backend }: StoreState, account: Account): Promise<void> | undefined {
    if (!backend.isSlow || this.isRead) return undefined;
    const inSlice = Math.min(rangeSliceKeys.max, Math.ceil((rangeSliceBytes.max * this.versions) / this.bytes));
    const length = Math.min(inSlice, this.versions - this.#versionsRead);
    const keys = Array.from({ length }, (_, offset) => this.#keyAt(this.#versionsRead + offset));
    return backend.fetch('key', { keys, account, isTransient: true });
  }

  /** Passes on the next versions, until the slice is full. Each is valid only until `copy` returns. */
  read(state: StoreState, use: SliceUse, copy: (kv: Uint8Array) => void): void {
    const { backend } = state;
    const hasReadEnough = backend.beginSlice();
    while (!this.isRead && !isSliceFull(use) && !hasReadEnough()) {
      const key = this.#keyAt(this.#versionsRead);
      const kv = state.checked(mainOf(key), subOf(key), backend.bucket('key').get(key, true));
      copy(kv);
      this.#versionsRead++;
      use.keys++;
      use.bytes += kv.length;
    }
  }

  #keyAt(version: number): Uint8Array {
    return revisionKey(this.#revisions[2 * version] as number, this.#revisions[2 * version + 1] as number);
  }
}
