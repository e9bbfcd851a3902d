import { assert, mark } from '@quorate/ports';
import type { Entry, RaftSnapshot } from '@quorate/protocol';

/**
 * The part of the log, and a snapshot, that are not known to be stored yet.
 *
 * ```
 *        storage            offset          offsetInProgress
 *   ───────────────────┬─────────────────┬───────────────────
 *     stored entries   │ being written   │ not handed out yet
 * ```
 *
 * A new leader's entries may replace entries here while those are being written. The response to that write then has a
 * term that no longer matches, and is ignored.
 */
export class UnstableLog {
  #snapshot: RaftSnapshot | undefined;
  #isSnapshotInProgress = false;
  #entries: Entry[] = [];
  #offset: number;
  #offsetInProgress: number;

  /** @param offset the first index that is not stored yet */
  constructor(offset: number) {
    this.#offset = offset;
    this.#offsetInProgress = offset;
  }

  /** The index of the first unstable entry, or of the next entry if there is none. */
  get offset(): number {
    return this.#offset;
  }

  /** Whether there are entries not yet reported as stored. */
  get hasEntries(): boolean {
    return this.#entries.length > 0;
  }

  /** The snapshot not yet reported as stored. */
  get snapshot(): RaftSnapshot | undefined {
    return this.#snapshot;
  }

  /** The last index of the log; `undefined` if it is in the storage. */
  lastIndex(): number | undefined {
    if (this.#entries.length > 0) return this.#offset + this.#entries.length - 1;
    return this.#snapshot?.metadata.index;
  }

  /** The term of the entry at `index`; `undefined` if it is not in this part of the log. */
  term(index: number): number | undefined {
    if (index >= this.#offset) return this.#entries[index - this.#offset]?.term;
    return this.#snapshot?.metadata.index === index ? this.#snapshot.metadata.term : undefined;
  }

  /** The entries from `low` up to but not including `high`, all of which must be unstable. */
  slice(low: number, high: number): Entry[] {
    return this.#entries.slice(low - this.#offset, high - this.#offset);
  }

  /** Whether there are entries that have not been returned to be written. */
  hasNextEntries(): boolean {
    return this.#offset + this.#entries.length > this.#offsetInProgress;
  }

  nextEntries(): Entry[] {
    return this.#entries.slice(this.#offsetInProgress - this.#offset);
  }

  /** The snapshot, unless it has already been returned to be written. */
  nextSnapshot(): RaftSnapshot | undefined {
    return this.#isSnapshotInProgress ? undefined : this.#snapshot;
  }

  /** Records that everything was returned to be written. */
  accept(): void {
    this.#offsetInProgress = this.#offset + this.#entries.length;
    if (this.#snapshot) this.#isSnapshotInProgress = true;
  }

  /** Records that the log is stored up to and including `index`, if the entry there still has that term. */
  stableTo(index: number, term: number): void {
    if (index < this.#offset || this.term(index) !== term) return;
    const count = index + 1 - this.#offset;
    this.#entries = count === this.#entries.length ? [] : this.#entries.slice(count);
    this.#offset = index + 1;
    this.#offsetInProgress = Math.max(this.#offsetInProgress, this.#offset);
  }

  /** Records that the snapshot at `index` is stored, if it has not been replaced. */
  snapshotStableTo(index: number): void {
    if (this.#snapshot?.metadata.index !== index) return;
    this.#snapshot = undefined;
    this.#isSnapshotInProgress = false;
  }

  /** Replaces the whole log with a snapshot. */
  restore(snapshot: RaftSnapshot): void {
    this.#snapshot = snapshot;
    this.#isSnapshotInProgress = false;
    this.#entries = [];
    this.#offset = snapshot.metadata.index + 1;
    this.#offsetInProgress = this.#offset;
  }

  /** Appends entries. Existing ones from the same index on are dropped. */
  truncateAndAppend(entries: readonly Entry[]): void {
    const first = entries[0];
    assert(first !== undefined, 'there is something to append');
    if (Math.max(first.index, this.#offset) < this.#offsetInProgress) {
      mark('entries are overwritten while they are being written');
    }
    if (first.index <= this.#offset) {
      // Writing these also overwrites entries in the storage from this index on.
      this.#entries = entries.slice();
      this.#offset = first.index;
      this.#offsetInProgress = first.index;
      return;
    }
    const kept = first.index - this.#offset;
    assert(kept <= this.#entries.length, 'unstable entries have no gaps');
    if (kept < this.#entries.length) {
      this.#entries = this.#entries.slice(0, kept);
      this.#offsetInProgress = Math.min(this.#offsetInProgress, first.index);
    }
    for (let at = 0; at < entries.length; at++) this.#entries.push(entries[at] as Entry);
  }
}
