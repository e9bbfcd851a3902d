import { recoveryAdvice } from '@quorate/ports';
import { Entry, HardState, WalSnapshot } from '@quorate/protocol';
import type { RecordReader } from '../record/record-reader.ts';
import { RecordType, WriteMark } from '../record/record-type.ts';
import { WalError } from '../wal-error.ts';
import type { LogEnd } from './segment-replay.ts';

/** The log position of a snapshot, which replaces the log up to there. */
export interface SnapshotPosition {
  readonly index: number;
  readonly term: number;
}

/** A leader's snapshot beyond the one at which reading started, which the commit index has not reached yet. */
interface Received extends SnapshotPosition {
  readonly commitBefore: number;
  /** Whether entries were written after it. */
  isFollowed?: boolean;
}

/**
 * Collects the contents of the records after a snapshot: the entries that were not overwritten, and the last hard
 * state.
 *
 * Records are never removed, so a later one may replace entries that were read already:
 *
 *     an entry              replaces the entry at its index and all after it, even if it is below the snapshot
 *     a leader's snapshot   replaces all entries, once the commit index reaches it. The log has no entry of its index
 *                           and term, which tells it from a member's own snapshot
 */
export class LogContents {
  metadata: Uint8Array | undefined;
  hardState: HardState = HardState.create();
  /** Whether a record has a `WriteMark`. */
  hasMarks = false;
  /** All snapshot records that were read, in the order in which they were written. */
  readonly snapshots: WalSnapshot[] = [];
  readonly #from: SnapshotPosition;
  readonly #directory: string;
  #foundSnapshot = false;
  readonly #entries: Entry[] = [];
  /**
   * Whether a record at or below the snapshot has replaced `#entries`. They are kept aside, because etcd and earlier
   * releases read them back at a start. If such a member then appended after them, they are part of its log.
   */
  #areReplaced = false;
  /** The term of the last entry that was written at or below the snapshot. */
  #termBelow: number | undefined;
  #received: Received | undefined;
  /**
   * Entries right after the record of a leader's snapshot, and where they begin. etcd and earlier releases write them
   * before the hard state that makes the snapshot count. Without that, they continue a log that the member never had.
   */
  #unconfirmed: { readonly entries: Entry[]; readonly offset: number; readonly crc: number } | undefined;
  /** The checksum of the last record. */
  #crc = 0;

  constructor(directory: string, from: SnapshotPosition) {
    this.#directory = directory;
    this.#from = from;
  }

  /** The entries after the snapshot, without gaps. */
  get entries(): Entry[] {
    return this.#areReplaced ? [] : this.#entries;
  }

  /** Index of the last entry, or of the snapshot if no entry follows it. */
  get lastIndex(): number {
    return this.#from.index + this.entries.length;
  }

  visit(reader: RecordReader): void {
    const { type, bytes, dataStart, dataEnd, offset } = reader;
    this.hasMarks ||= reader.mark !== WriteMark.None;
    const entry = type === RecordType.Entry ? Entry.decode(bytes, dataStart, dataEnd) : undefined;
    if (entry !== undefined && this.#continuesReceived(entry)) {
      this.#unconfirmed ??= { entries: [], offset, crc: this.#crc };
      this.#unconfirmed.entries.push(entry);
      return;
    }
    if (this.#unconfirmed !== undefined) for (const each of this.#unconfirmed.entries) this.#takeEntry(each);
    this.#unconfirmed = undefined;
    this.#crc = reader.crc;
    if (entry !== undefined) this.#takeEntry(entry);
    else this.#takeRecord(reader);
  }

  /** Where the log ends, given where its records do. Entries that lack their hard state are part of a torn write. */
  endOf(records: LogEnd): LogEnd {
    if (this.#unconfirmed === undefined) return records;
    return { ...records, offset: this.#unconfirmed.offset, crc: this.#unconfirmed.crc, torn: true };
  }

  #continuesReceived({ index, term }: Entry): boolean {
    const received = this.#received;
    if (received === undefined || received.isFollowed || term < received.term) return false;
    return index === received.index + 1 + (this.#unconfirmed?.entries.length ?? 0);
  }

  #takeRecord(reader: RecordReader): void {
    const { bytes, dataStart, dataEnd } = reader;
    switch (reader.type) {
      case RecordType.Crc:
        return;
      case RecordType.Metadata:
        this.#takeMetadata(bytes.slice(dataStart, dataEnd));
        return;
      case RecordType.State:
        this.#takeState(HardState.decode(bytes, dataStart, dataEnd), dataEnd - dataStart);
        return;
      case RecordType.Snapshot:
        this.#takeSnapshot(WalSnapshot.decode(bytes, dataStart, dataEnd));
        return;
      default:
        throw new Error(`a record of unknown type ${reader.type}`);
    }
  }

  /** Throws if the log has no record of the snapshot at which reading started. */
  checkSnapshotFound(): void {
    if (this.#foundSnapshot) return;
    const { index, term } = this.#from;
    const message = `the log in ${this.#directory} has no record of a snapshot at index ${index} of term ${term}; ${recoveryAdvice}`;
    throw new WalError('snapshot-not-found', this.#directory, message);
  }

  #takeMetadata(metadata: Uint8Array): void {
    if (this.metadata !== undefined && Buffer.compare(this.metadata, metadata) !== 0) {
      throw new Error('the metadata differs from that of the segment before');
    }
    this.metadata = metadata;
  }

  #takeEntry(entry: Entry): void {
    if (entry.term === 0 || entry.index === 0) throw new Error('an entry without term or index');
    const place = entry.index - this.#from.index - 1;
    if (this.#received !== undefined && entry.index <= this.#received.index) this.#received = undefined;
    if (this.#received !== undefined) this.#received.isFollowed = true;
    if (place < 0) {
      this.#areReplaced = true;
      this.#termBelow = entry.term;
      return;
    }
    if (place > this.#entries.length) throw this.#gapBefore(entry.index);
    if (place < this.#entries.length) this.#entries.length = place;
    this.#entries.push(entry);
    this.#areReplaced = false;
  }

  #takeState(state: HardState, dataLength: number): void {
    // If a damaged type makes an entry look like a hard state, its fields give it away.
    if (HardState.size(state) !== dataLength) throw new Error('a hard state with other fields');
    if (state.term < this.hardState.term) throw new Error(`the term goes back to ${state.term}`);
    this.hardState = state;
    this.#installReceived();
  }

  /** Of the entries before a leader's snapshot, only those that were committed are known to be right. */
  #installReceived(): void {
    if (this.#received === undefined || this.hardState.commit < this.#received.index) return;
    const { index, commitBefore, isFollowed } = this.#received;
    const lastKept = Math.min(commitBefore, index - 1, this.lastIndex);
    this.#entries.length = Math.max(0, lastKept - this.#from.index);
    this.#received = undefined;
    if (isFollowed) throw this.#gapBefore(index + 1);
  }

  #gapBefore(index: number): Error {
    return new Error(`entry ${index} follows ${this.lastIndex}: the entries in between are missing`);
  }

  #takeSnapshot(snapshot: WalSnapshot): void {
    this.snapshots.push(snapshot);
    const place = snapshot.index - this.#from.index - 1;
    if (place >= 0 && this.entries[place]?.term !== snapshot.term) {
      this.#received = { index: snapshot.index, term: snapshot.term, commitBefore: this.hardState.commit };
      this.#installReceived();
    }
    if (snapshot.index !== this.#from.index) return;
    if (snapshot.term !== this.#from.term) {
      const message = `the snapshot at index ${snapshot.index} has term ${this.#from.term}, the log in ${this.#directory} says ${snapshot.term}; ${recoveryAdvice}`;
      throw new WalError('snapshot-mismatch', this.#directory, message);
    }
    const isRepeated = this.#foundSnapshot && this.hardState.commit >= snapshot.index;
    if (!isRepeated && (this.#termBelow ?? snapshot.term) !== snapshot.term) this.#areReplaced = true;
    this.#foundSnapshot = true;
  }
}
