import type { Database, WriteTransaction } from '@quorate/bbolt';
import { keyText } from '@quorate/mvcc-store/structures';
import { KeyValue, LeaseRecord } from '@quorate/protocol';
import {
  finishedCompactionKey,
  mainOf,
  readCompactMarks,
  revisionKey,
  scheduledCompactionKey,
} from '@quorate/protocol/conventions';
import type { Computation, Pace } from '@quorate/scheduler';
import { BackupError, DamagedObjectError } from '../backup-error.ts';
import { isFormat1 } from '../catalog/names.ts';
import { isBefore, laterOf, type Position } from '../catalog/position.ts';
import { Format1StateReplay } from '../format-1/state-replay.ts';
import { entryKind, readEntries } from '../object/entry.ts';
import { contradict, type SegmentReader, type StateGap, type Summary } from '../object/segment.ts';
import { baseRecords } from './base-records.ts';
import { BatchedWrites } from './batched-writes.ts';
import type { FoundPoint } from './found-point.ts';
import { RecordReplay } from './record-replay.ts';
import { StateReplay } from './state-replay.ts';

/** The time to live of a lease that began and ended unseen, in seconds. */
const unseenLeaseSeconds = 60;

export interface ReplayOptions {
  readonly found: FoundPoint;
  /** History up to this revision is removed. A base backup may have removed more. */
  readonly compactRevision: number;
  readonly reader: SegmentReader;
  readonly pace: Pace | undefined;
  /** Gets the stored bytes of the segments read so far, and the memory in use. An error in it ends the work. */
  readonly onProgress: (doneBytes: number, memoryBytes: number) => void;
}

export interface Replayed {
  /** The positions from `first` to `last` at which users, roles, leases or alarms differ from those before. */
  readonly states: readonly [Position, ...Position[]];
  /** False if those are from an earlier position than the keys. */
  readonly hasExactState: boolean;
  readonly keyCount: number;
  readonly keyBytes: number;
  readonly removedBytes: number;
}

/** Brings the database of a base backup to a recovery point. */
export async function replay(database: Database, options: ReplayOptions): Promise<Replayed> {
  const { found, reader, pace, onProgress } = options;
  const { copy: base, changes } = found.plan;
  const { last } = found;
  using writes = new BatchedWrites(database, pace);
  const { baseCompaction, baseRevision } = revisionsOfBase(database);
  // A base backup of a polled cluster, or of format 1, is a little newer than its name says.
  const damaged = (what: string) => new DamagedObjectError(base.parts[0] ?? '', what);
  if (baseCompaction > last.revision) throw damaged('was compacted while it was taken');
  if (baseRevision < base.revision) throw damaged(`was taken from a member that had only revision ${baseRevision}`);
  const compactRevision = Math.max(baseCompaction, options.compactRevision);
  const records = new RecordReplay(base.revision, compactRevision);
  for await (const batch of baseRecords(database)) {
    await writes.run(batch.bytes, records.visitBase(writes, batch));
    onProgress(0, records.latest.byteLength);
  }

  const state = new StateReplay(writes, base.position, last);
  const format1 = isFormat1(found.catalog.timeline) ? new Format1StateReplay() : undefined;
  let isOver = false;
  function* applyBlock(block: Uint8Array): Computation<void> {
    for (const entry of readEntries(block)) {
      if (entry.kind === entryKind.record) {
        if (mainOf(entry.key) <= last.revision) records.add(writes.keys, entry.key, entry.value);
        else isOver ||= records.revision === last.revision;
      } else if (format1 === undefined) yield* state.apply(entry);
      else if (!isOver && entry.kind === entryKind.end) format1.complete(writes.transaction);
      else if (!isOver) format1.apply(writes.transaction, entry);
      yield;
    }
  }
  /** The last gaps that begin before the first position and before the last one. */
  let [firstGap, lastGap]: (StateGap | undefined)[] = [];
  let [doneBytes, reached] = [0, base.position];
  let previous: { readonly name: string; readonly summary: Summary | undefined } | undefined;
  for (const segment of changes) {
    const { summary, blocks } = await reader.open(segment);
    if (previous !== undefined && contradict(previous.summary?.stamp, summary?.follows)) {
      throw new DamagedObjectError(previous.name, 'is of another cluster than the segment after it');
    }
    previous = { name: segment.name, summary };
    for await (const block of blocks) await writes.run(block.length, applyBlock(block));
    await writes.run(0, state.endSegment(segment.end));
    const gaps = summary?.gaps.filter(({ start, end }) => isBefore(reached, end) && isBefore(start, last)) ?? [];
    for (const each of gaps) {
      // One that is not closed goes on in the next.
      if (isBefore(each.start, found.first) || firstGap?.isClosed === false) firstGap = each;
      lastGap = each;
    }
    reached = laterOf(reached, segment.end);
    doneBytes += segment.sizeBytes;
    onProgress(doneBytes, records.latest.byteLength);
  }
  if (records.revision !== last.revision) {
    throw new BackupError('damaged', `the segments have no records after revision ${records.revision}`);
  }

  const isPolled = changes.some(({ kind }) => kind === 'polled');
  const isInGap = lastGap !== undefined && isWithin(last, lastGap);
  if (format1 === undefined && (isInGap || isPolled)) await writes.run(0, addMissingLeases(writes, records, state));
  await writes.write(0, (transaction) => {
    if (compactRevision > 0) markCompacted(transaction, compactRevision);
    // etcd 3.5 compacts the newest record too if it is a deletion, and a raised revision is counted from that record.
    const cursor = writes.keys.cursor();
    if (last.revision > 1 && !(cursor.last() && mainOf(cursor.key) === last.revision)) {
      writes.keys.put(revisionKey(last.revision, 0), new Uint8Array(0));
    }
  });
  await writes.flush();
  // Within a gap, the first state of a revision is the one that ends the gap.
  const first = firstGap !== undefined && !isWithin(last, firstGap) ? laterOf(found.first, firstGap.end) : found.first;
  return {
    states: [first, ...state.changedAt.filter((position) => isBefore(first, position))],
    hasExactState: !isInGap && (changes.at(-1) ?? base).authRevision === base.authRevision,
    keyCount: records.latest.size,
    keyBytes: records.keyBytes,
    removedBytes: records.removedBytes,
  };
}

/** The revision up to which a base backup is compacted, or was being compacted, and its newest revision. */
function revisionsOfBase(database: Database): { readonly baseCompaction: number; readonly baseRevision: number } {
  using transaction = database.beginRead();
  const { scheduled: baseCompaction = 0 } = readCompactMarks(transaction);
  const cursor = transaction.bucket('key')?.cursor();
  return { baseCompaction, baseRevision: Math.max(1, baseCompaction, cursor?.last() ? mainOf(cursor.key) : 0) };
}

function markCompacted(transaction: WriteTransaction, revision: number): void {
  const meta = transaction.createBucketIfMissing('meta');
  for (const key of [scheduledCompactionKey, finishedCompactionKey]) meta.put(key, revisionKey(revision, 0));
}

/** Whether the state at a position after a gap's start is unknown. */
function isWithin(position: Position, { end, isClosed }: StateGap): boolean {
  return isBefore(position, end) || !isClosed;
}

/** A key whose lease does not exist would never expire. */
function* addMissingLeases(writes: BatchedWrites, { latest }: RecordReplay, state: StateReplay): Computation<void> {
  for (const { main, sub } of latest) {
    yield;
    const leases = writes.transaction.createBucketIfMissing('lease');
    const { lease: id } = KeyValue.decode(writes.keys.get(revisionKey(main, sub)) ?? new Uint8Array(0));
    if (id === 0n) continue;
    const key = Buffer.alloc(8);
    key.writeBigInt64BE(id);
    if (leases.get(key) !== undefined) continue;
    const later = state.laterLeases.get(keyText(key));
    leases.put(key, later ?? LeaseRecord.encode(LeaseRecord.create({ id, ttl: unseenLeaseSeconds })));
  }
}
