import { assert, knob } from '@quorate/ports';
import { type ConfState, type Entry, emptyBytes, type HardState, type RaftSnapshot } from '@quorate/protocol';
import { encodedSize, fittingCount } from '../message/entry-size.ts';
import { none } from '../message/message.ts';
import { RaftError } from '../raft-error.ts';
import { PackedEntries } from './packed-entries.ts';
import type { Storage } from './storage.ts';

/** Committed entries are packed once they have this many bytes of data. Few of them are read again. */
const unpackedLogBytes = knob('unpackedLogBytes', 64 * 1024, 256);

function emptyConfState(): ConfState {
  return { voters: [], learners: [], votersOutgoing: [], learnersNext: [], autoLeave: false };
}

/**
 * A storage in memory, for tests and for groups that need no durability. It can also serve as the cache of a log on
 * disk: write each Ready to disk first and then here.
 */
export class MemoryStorage implements Storage {
  /**
   * Committed entries are packed only up to this index. Keep it at the last applied one, or an entry that waits to be
   * applied is copied out again.
   */
  packsUpTo: number = Number.POSITIVE_INFINITY;
  #hardState: HardState = { term: 0, vote: none, commit: 0 };
  #snapshot: RaftSnapshot = {
    data: emptyBytes,
    metadata: { confState: emptyConfState(), index: 0, term: 0 },
  };
  /** The log is the compacted part, of which only the last index and term are kept, then these, then `#entries`. */
  #packed = new PackedEntries();
  #entries: Entry[] = [];
  /** For each entry, packed or not, the total bytes of data up to and including it. */
  #ends: number[] = [];
  #compactedIndex = 0;
  #compactedTerm = 0;
  #compactedEnd = 0;

  initialState(): { hardState: HardState; confState: ConfState } {
    return { hardState: this.#hardState, confState: this.#snapshot.metadata.confState };
  }

  entries(low: number, high: number, bytesMax: number): Entry[] {
    if (low <= this.#compactedIndex) throw new RaftError('COMPACTED');
    if (high > this.lastIndex() + 1) throw new RaftError('UNAVAILABLE');
    const start = low - this.packedIndex - 1;
    const end = high - this.packedIndex - 1;
    if (start >= 0) return this.#entries.slice(start, start + fittingCount(this.#entries, start, end, bytesMax));
    const entries: Entry[] = [];
    for (let index = low, bytes = 0; index < high; index++) {
      const entry = this.#entryAt(index);
      bytes += encodedSize(entry);
      if (bytes > bytesMax && index > low) break;
      entries.push(entry);
    }
    return entries;
  }

  #entryAt(index: number): Entry {
    if (index > this.packedIndex) return this.#entries[index - this.packedIndex - 1] as Entry;
    return this.#packed.copy(index - this.#compactedIndex - 1, index, this.#endOf(index - 1), this.#endOf(index));
  }

  /** Up to this index, the storage no longer refers to the entries that were appended: they are copied or compacted. */
  get packedIndex(): number {
    return this.#compactedIndex + this.#packed.length;
  }

  term(index: number): number | undefined {
    if (index === this.#compactedIndex) return this.#compactedTerm;
    if (index <= this.packedIndex) return this.#packed.term(index - this.#compactedIndex - 1);
    return this.#entries[index - this.packedIndex - 1]?.term;
  }

  firstIndex(): number {
    return this.#compactedIndex + 1;
  }

  lastIndex(): number {
    return this.#compactedIndex + this.#ends.length;
  }

  snapshot(): RaftSnapshot {
    return this.#snapshot;
  }

  /** Total size of the data in the entries after `index`, in bytes. */
  bytesAfter(index: number): number {
    return (this.#ends.at(-1) ?? this.#compactedEnd) - this.#endOf(index);
  }

  /**
   * The lowest index to {@link compact} so that the remaining entries have at most `bytesMax` bytes of data. If all
   * entries fit, the index already compacted.
   */
  indexToKeep(bytesMax: number): number {
    let low = this.#compactedIndex;
    let high = this.lastIndex();
    while (low < high) {
      const middle = Math.floor((low + high) / 2);
      if (this.bytesAfter(middle) > bytesMax) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  #endOf(index: number): number {
    const last = Math.min(index, this.lastIndex());
    // Reading the array at -1 instead would cost a lookup by name, after every batch of applied entries.
    return last <= this.#compactedIndex ? this.#compactedEnd : (this.#ends[last - this.#compactedIndex - 1] as number);
  }

  /** Stores term, vote and commit index. */
  setHardState(hardState: HardState): void {
    this.#hardState = hardState;
    const { packedIndex } = this;
    let offset = this.#endOf(packedIndex);
    const last = Math.min(hardState.commit, this.packsUpTo);
    if (last <= packedIndex || this.#endOf(last) - offset < unpackedLogBytes.max) return;
    for (const entry of this.#entries.splice(0, last - packedIndex)) {
      this.#packed.push(entry, offset);
      offset += entry.data.length;
    }
  }

  /**
   * Replaces the whole log with a snapshot from a leader.
   *
   * @throws {RaftError} `SNAPSHOT_OUT_OF_DATE` if it is not newer than the current one
   */
  applySnapshot(snapshot: RaftSnapshot): void {
    if (this.#snapshot.metadata.index >= snapshot.metadata.index) throw new RaftError('SNAPSHOT_OUT_OF_DATE');
    this.#snapshot = snapshot;
    this.#compactedIndex = snapshot.metadata.index;
    this.#compactedTerm = snapshot.metadata.term;
    this.#compactedEnd = 0;
    this.#packed = new PackedEntries();
    this.#entries = [];
    this.#ends = [];
  }

  /**
   * Stores a snapshot of the application's state, which can be sent to other nodes. The log remains unchanged until
   * {@link compact}.
   *
   * @param confState the result of the last `applyConfChange`. If undefined, the last snapshot's configuration is used
   * @throws {RaftError} `SNAPSHOT_OUT_OF_DATE` if it is not newer than the current one, `UNAVAILABLE` if `index` is
   * beyond the log
   */
  createSnapshot(index: number, confState: ConfState | undefined, data: Uint8Array): RaftSnapshot {
    if (index <= this.#snapshot.metadata.index) throw new RaftError('SNAPSHOT_OUT_OF_DATE');
    const term = this.term(index);
    if (term === undefined) throw new RaftError('UNAVAILABLE');
    this.#snapshot = { data, metadata: { confState: confState ?? this.#snapshot.metadata.confState, index, term } };
    return this.#snapshot;
  }

  /**
   * Removes the entries up to and including `index`, which should be applied and covered by a snapshot.
   *
   * @throws {RaftError} `COMPACTED` if they have already been removed, `UNAVAILABLE` if `index` is beyond the log
   */
  compact(index: number): void {
    if (index <= this.#compactedIndex) throw new RaftError('COMPACTED');
    const term = this.term(index);
    if (term === undefined) throw new RaftError('UNAVAILABLE');
    this.#compactedEnd = this.#endOf(index);
    this.#entries = this.#entries.slice(Math.max(0, index - this.packedIndex));
    this.#packed.dropFirst(index - this.#compactedIndex, this.#compactedEnd);
    this.#ends = this.#ends.slice(index - this.#compactedIndex);
    this.#compactedIndex = index;
    this.#compactedTerm = term;
  }

  /** Appends entries and drops existing ones from the same index on. Entries that are already compacted are skipped. */
  append(entries: readonly Entry[]): void {
    const first = entries[0];
    if (first === undefined) return;
    assert(first.index <= this.lastIndex() + 1, 'appended entries follow the log without a gap');
    const skipped = Math.max(0, this.#compactedIndex + 1 - first.index);
    if (skipped >= entries.length) return;
    const kept = first.index + skipped - this.#compactedIndex - 1;
    if (kept < this.#ends.length) {
      this.#packed.truncate(Math.min(kept, this.#packed.length));
      this.#entries.length = kept - this.#packed.length;
      this.#ends.length = kept;
    }
    let end = this.#ends.at(-1) ?? this.#compactedEnd;
    for (let at = skipped; at < entries.length; at++) {
      const entry = entries[at] as Entry;
      end += entry.data.length;
      this.#entries.push(entry);
      this.#ends.push(end);
    }
  }
}
