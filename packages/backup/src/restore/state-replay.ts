import { keyBytes, keyText } from '@quorate/mvcc-store/structures';
import type { Computation } from '@quorate/scheduler';
import { isBefore, laterOf, type Position } from '../catalog/position.ts';
import { type BackupEntry, entryKind, readNumber } from '../object/entry.ts';
import type { BatchedWrites } from './batched-writes.ts';

/** Applies the changes of users, roles, leases and alarms between two positions, as steps of `writes`. */
export class StateReplay {
  /** The positions at the last revision at which something really changed, in order. */
  readonly changedAt: Position[] = [];
  /** Leases that are stored after the last position, by their keys in Latin-1. */
  readonly laterLeases: Map<string, Uint8Array> = new Map();
  readonly #writes: BatchedWrites;
  readonly #last: Position;
  /** Everything up to this position has been applied. */
  #reached: Position;
  #position: Position = { revision: 0, step: 0 };
  #bucket = '';
  /** While all keys of a bucket are listed, those that have not come yet. */
  #unlisted = new Set<string>();

  constructor(writes: BatchedWrites, base: Position, last: Position) {
    this.#writes = writes;
    this.#reached = base;
    this.#last = last;
  }

  *apply({ kind, key, value }: BackupEntry): Computation<void> {
    if (kind === entryKind.position || kind === entryKind.bucket) yield* this.#removeUnlisted();
    if (kind === entryKind.position) this.#position = { revision: readNumber(key, 0), step: readNumber(key, 8) };
    if (kind === entryKind.bucket) this.#bucket = keyText(key);
    if (!isBefore(this.#reached, this.#position) || kind === entryKind.position) return;
    if (isBefore(this.#last, this.#position)) {
      if (kind === entryKind.put && this.#bucket === 'lease') this.laterLeases.set(keyText(key), new Uint8Array(value));
      return;
    }
    const bucket = this.#writes.transaction.createBucketIfMissing(this.#bucket);
    if (kind === entryKind.bucket && value[0] === 1) yield* this.#collectUnlisted();
    if (kind === entryKind.delete && bucket.delete(key)) this.#noteChange();
    if (kind !== entryKind.put) return;
    this.#unlisted.delete(keyText(key));
    const stored = bucket.get(key);
    if (stored !== undefined && Buffer.compare(stored, value) === 0) return;
    bucket.put(key, value);
    this.#noteChange();
  }

  /** All entries of a segment have come. */
  *endSegment(end: Position): Computation<void> {
    yield* this.#removeUnlisted();
    this.#reached = laterOf(this.#reached, end);
  }

  /** A cursor does not outlive its transaction, so each step seeks again. */
  *#collectUnlisted(): Computation<void> {
    for (let from = ''; ; yield) {
      const cursor = this.#writes.transaction.bucket(this.#bucket)?.cursor();
      if (!cursor?.seek(keyBytes(from))) return;
      this.#unlisted.add(keyText(cursor.key));
      from = `${keyText(cursor.key)}\0`;
    }
  }

  *#removeUnlisted(): Computation<void> {
    if (this.#unlisted.size === 0) return;
    for (const key of this.#unlisted) yield void this.#writes.transaction.bucket(this.#bucket)?.delete(keyBytes(key));
    this.#unlisted = new Set();
    this.#noteChange();
  }

  #noteChange(): void {
    const position = this.#position;
    if (position.revision === this.#last.revision && this.changedAt.at(-1) !== position) this.changedAt.push(position);
  }
}
