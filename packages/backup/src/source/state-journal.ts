import type { ReadTransaction } from '@quorate/bbolt';
import { knob } from '@quorate/ports';
import type { Slices } from '@quorate/scheduler';
import { comparePositions, endOfRevision, isBefore, laterOf, type Position } from '../catalog/position.ts';
import { addPosition, type EntryBlocks, entryKind } from '../object/entry.ts';
import type { Compaction } from '../object/segment.ts';

/** The buckets that a backup contains besides the keys, here called the state. A restore recreates the others. */
export const stateBuckets = ['alarm', 'auth', 'authRoles', 'authUsers', 'lease'] as const;

const names = new Map<string, Uint8Array>(stateBuckets.map((name) => [name, new TextEncoder().encode(name)]));
const none = new Uint8Array(0);
const changesOnly = Uint8Array.of(0);
const wholeBucket = Uint8Array.of(1);

/** Entries added in a slice, which takes less than a millisecond. */
export const sliceEntries = knob('backupSliceEntries', 250, 2);

/** What a change takes in memory besides its key and value, in bytes. */
const changeBytes = 320;

interface StateChange extends Position {
  readonly bucket: Uint8Array;
  readonly key: Uint8Array;
  /** Undefined for a deletion. */
  readonly value: Uint8Array | undefined;
}

/** Keeps the newest changes of the state and the compactions with their positions, because the database does not. */
export class StateJournal {
  readonly #bytesMax: number;
  #changes: (StateChange | Compaction)[] = [];
  #bytes = 0;
  /** It has all changes after this position. */
  #start: Position;

  constructor(start: Position, bytesMax: number) {
    this.#start = start;
    this.#bytesMax = bytesMax;
  }

  static isState(bucket: string): boolean {
    return names.has(bucket);
  }

  add({ revision, step }: Position, bucket: string, key: Uint8Array, value: Uint8Array | undefined): void {
    // Copies, because a view keeps all of the buffer that it is part of.
    const copied = { key: new Uint8Array(key), value: value && new Uint8Array(value) };
    this.#push({ revision, step, bucket: names.get(bucket) ?? none, ...copied });
  }

  addCompaction(compaction: Compaction): void {
    this.#push(compaction);
  }

  hasAllAfter(position: Position): boolean {
    return !isBefore(position, this.#start);
  }

  /** Adds the changes after one position up to another, and returns the compactions among them. */
  addTo(entries: EntryBlocks, after: Position, to: Position): readonly Compaction[] {
    const compactions: Compaction[] = [];
    let last: StateChange | undefined;
    for (const change of this.#changes) {
      if (!isBefore(after, change) || isBefore(to, change)) continue;
      if ('compactRevision' in change) {
        compactions.push(change);
        continue;
      }
      const isNext = last === undefined || comparePositions(last, change) !== 0;
      if (isNext) addPosition(entries, change);
      if (isNext || last?.bucket !== change.bucket) entries.add(entryKind.bucket, change.bucket, changesOnly);
      entries.add(change.value === undefined ? entryKind.delete : entryKind.put, change.key, change.value ?? none);
      last = change;
    }
    return compactions;
  }

  /** Drops the changes up to a revision. */
  forget(revision: number): void {
    const count = this.#changes.findLastIndex((change) => isBefore(change, endOfRevision(revision))) + 1;
    if (count > 0) this.#drop(count);
  }

  #push(change: StateChange | Compaction): void {
    this.#changes.push(change);
    this.#bytes += bytesOf(change);
    if (this.#bytes > this.#bytesMax) this.#drop(Math.ceil(this.#changes.length / 2));
  }

  #drop(count: number): void {
    for (const change of this.#changes.splice(0, count)) {
      this.#bytes -= bytesOf(change);
      this.#start = laterOf(this.#start, { revision: change.revision, step: change.step });
    }
  }
}

function bytesOf(change: StateChange | Compaction): number {
  return changeBytes + ('key' in change ? change.key.length + (change.value?.length ?? 0) : 0);
}

/** Adds the whole state of a database. */
export function* addWholeState(entries: EntryBlocks, transaction: ReadTransaction): Slices<void> {
  let added = 0;
  for (const [bucket, name] of names) {
    entries.add(entryKind.bucket, name, wholeBucket);
    const cursor = transaction.bucket(bucket)?.cursor();
    for (let isThere = cursor?.first(); cursor && isThere; isThere = cursor.next()) {
      entries.add(entryKind.put, cursor.key, cursor.value ?? none);
      if (++added % sliceEntries.max === 0) yield;
    }
  }
}
