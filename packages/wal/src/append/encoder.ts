import { assert } from '@quorate/ports';
import { type Entry, EntryType, HardState, WalSnapshot } from '@quorate/protocol';
import { RecordType, WriteMark } from '../record/record-type.ts';
import { type Batch, BatchPool } from './batch.ts';

/** The position and state from which encoding continues. */
export interface LogPosition {
  readonly sequence: number;
  /** Length of the records in the last segment, in bytes. */
  readonly offset: number;
  readonly crc: number;
  readonly lastIndex: number;
  readonly hardState: HardState;
}

/**
 * Encodes appends as records immediately, in the order of the calls. It also cuts segments, because it knows the length
 * of each before any byte is written. An append during one batch may already belong to the next segment.
 */
export class Encoder {
  readonly #metadata: Uint8Array;
  readonly #segmentBytes: number;
  readonly #pool = new BatchPool();
  /** Batches of segments that were cut, waiting to be written. */
  readonly #waiting: Batch[] = [];
  #filling: Batch = this.#pool.take();
  #sequence: number;
  /** Bytes of the current segment, encoded or on disk. */
  #offset: number;
  #crc: number;
  #lastIndex: number;
  /** Index of the newest snapshot recorded by this encoder. */
  #snapshotIndex = 0;
  #hardState: HardState;
  /** A hard state with a newer commit index, held back until something else is written. */
  #held: HardState | undefined;

  /** No entry after this one changes the configuration. */
  #confChangeIndex: number;

  constructor(metadata: Uint8Array, segmentBytes: number, position: LogPosition) {
    this.#metadata = metadata;
    this.#segmentBytes = segmentBytes;
    this.#sequence = position.sequence;
    this.#offset = position.offset;
    this.#crc = position.crc;
    this.#lastIndex = position.lastIndex;
    this.#confChangeIndex = position.lastIndex;
    this.#hardState = position.hardState;
  }

  /** Bytes that are encoded but not yet taken to be written. */
  get pendingBytes(): number {
    return this.#waiting.reduce((sum, { records }) => sum + records.length, this.#filling.records.length);
  }

  /**
   * Holds back a hard state until the next append if only its commit index has changed, which may be lost. Returns
   * false if the state must be written now.
   */
  hold(state: HardState): boolean {
    if (!this.#onlyMovesCommit(state)) return false;
    this.#held = state;
    return true;
  }

  /** Whether a hard state is held back. */
  get holds(): boolean {
    return this.#held !== undefined;
  }

  /** Encodes the hard state that was held back. Resolves when its batch is done. */
  release(): Promise<void> {
    return this.append(undefined, []);
  }

  /** Encodes entries and a hard state. Resolves when their batch is done. */
  append(hardState: HardState | undefined, entries: readonly Entry[]): Promise<void> {
    const batch = this.#filling;
    const before = batch.records.length;
    for (const entry of entries) {
      assert(entry.term > 0 && entry.index > 0, 'an entry has a term and an index');
      assert(entry === entries[0] || entry.index === this.#lastIndex + 1, 'the entries of an append have no gap');
      this.#crc = batch.records.addEntry(entry, this.#crc, this.#markOf(RecordType.Entry));
      this.#lastIndex = entry.index;
      if (entry.type !== EntryType.EntryNormal) this.#confChangeIndex = Math.max(this.#confChangeIndex, entry.index);
    }
    if (entries.length > 0) batch.needsSync = true;
    const newest = hardState ?? this.#held;
    if (newest !== undefined) this.#addState(batch, newest);
    this.#advance(batch, before);
    return batch.done.promise;
  }

  appendSnapshot(snapshot: WalSnapshot): Promise<void> {
    const batch = this.#filling;
    const before = batch.records.length;
    if (this.#held !== undefined) this.#addState(batch, this.#held);
    this.#add(RecordType.Snapshot, WalSnapshot.encode(snapshot));
    this.#lastIndex = Math.max(this.#lastIndex, snapshot.index);
    this.#snapshotIndex = Math.max(this.#snapshotIndex, snapshot.index);
    batch.needsSync = true;
    this.#advance(batch, before);
    return batch.done.promise;
  }

  /** The next batch to write; undefined if there is nothing to write. Return its buffer with `giveBack`. */
  take(): Batch | undefined {
    const waiting = this.#waiting.shift();
    if (waiting !== undefined || this.#filling.records.length === 0) return waiting;
    const batch = this.#filling;
    this.#filling = this.#pool.take();
    return batch;
  }

  giveBack(batch: Batch): void {
    this.#pool.giveBack(batch);
  }

  #add(type: number, data: Uint8Array): void {
    this.#crc = this.#filling.records.addData(type, data, this.#crc, this.#markOf(type));
  }

  /** Marks only tell about entries and snapshots before them, so a log without any has none. */
  #markOf(type: number): number {
    if (this.#lastIndex === 0) return WriteMark.None;
    if (this.#filling.records.length === 0) return WriteMark.First;
    return type === RecordType.State ? WriteMark.Inner : WriteMark.None;
  }

  #addState(batch: Batch, state: HardState): void {
    assert(state.term >= this.#hardState.term, 'the term never goes back');
    this.#add(RecordType.State, HardState.encode(state));
    if (!this.#onlyMovesCommit(state)) batch.needsSync = true;
    this.#hardState = { term: state.term, vote: state.vote, commit: state.commit };
    this.#held = undefined;
  }

  /**
   * Whether only the commit index has changed. It may be lost, because the member learns it again. A term or vote must
   * not be lost, and neither must a commit index that reaches a recorded snapshot. Without it the snapshot record is
   * not valid, and the database would be ahead of the log. Nor must one that may cover a configuration change: the
   * members that could tell it again may be those that the change has removed.
   */
  #onlyMovesCommit(state: HardState): boolean {
    const { term, vote, commit } = this.#hardState;
    const reachesSnapshot = commit < this.#snapshotIndex && state.commit >= this.#snapshotIndex;
    const mayChangeConf = commit < this.#confChangeIndex && state.commit > commit;
    return state.term === term && state.vote === vote && !reachesSnapshot && !mayChangeConf;
  }

  #advance(batch: Batch, before: number): void {
    this.#offset += batch.records.length - before;
    batch.endOffset = this.#offset;
    if (this.#offset >= this.#segmentBytes) this.#cut();
  }

  #cut(): void {
    this.#filling.seals = true;
    this.#waiting.push(this.#filling);
    const batch = this.#pool.take();
    this.#crc = batch.records.addCrc(this.#crc);
    this.#crc = batch.records.addData(RecordType.Metadata, this.#metadata, this.#crc);
    if (!isEmpty(this.#hardState)) {
      this.#crc = batch.records.addData(RecordType.State, HardState.encode(this.#hardState), this.#crc);
    }
    const name = { sequence: ++this.#sequence, firstIndex: this.#lastIndex + 1 };
    batch.begins = { name, headerBytes: batch.records.length };
    batch.needsSync = true;
    this.#offset = batch.records.length;
    batch.endOffset = this.#offset;
    this.#filling = batch;
  }
}

function isEmpty({ term, vote, commit }: HardState): boolean {
  return term === 0 && vote === 0n && commit === 0;
}
