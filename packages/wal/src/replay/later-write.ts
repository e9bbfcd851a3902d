import { Entry, HardState, WalSnapshot } from '@quorate/protocol';
import type { RecordReader } from '../record/record-reader.ts';
import { RecordType, WriteMark } from '../record/record-type.ts';

/** Where the records of the last segment stop making sense. */
export interface Gap {
  readonly offset: number;
  /** Position of the last entry before it; 0 if the segment has none. */
  readonly lastEntryOffset: number;
  /** The index in the segment's name. */
  readonly firstIndex: number;
}

/**
 * Looks for proof that a gap was once synced, and so is damage and not a torn write. Returns the position of the record
 * that proves it.
 *
 * A write with an entry or a snapshot is synced, with everything before it, before the next write begins. So the proof
 * is such a record in or after the gap, and then the beginning of another write:
 *
 *     in our logs        a record that is marked as the first of its write
 *     in unmarked logs   any record after a hard state, with which etcd ends a write
 *
 * Earlier releases may put several hard states into one write. So in unmarked logs, a hard state must also commit what
 * is missing. Within one write, that takes a quorum of other members, which then have the entries.
 */
export async function findLaterWrite(reader: RecordReader, gap: Gap): Promise<number | undefined> {
  let lastIndex = gap.firstIndex - 1;
  let [needsSync, hasEnded, isCommitted] = [false, false, false];
  for (let at = gap.lastEntryOffset; await reader.findRecord(at); at = reader.nextOffset) {
    const { type, offset, mark } = reader;
    const index = indexOf(reader);
    if (offset < gap.offset) {
      if (type === RecordType.Entry) lastIndex = index;
      else if (type === RecordType.Snapshot) lastIndex = Math.max(lastIndex, index);
      continue;
    }
    // Comparing indexes also passes over a value that contains a copy of older records.
    const isNew = index > lastIndex;
    const skipsEntries = type === RecordType.Entry && index > lastIndex + 1 && offset > gap.offset;
    if (mark === WriteMark.First && (needsSync || skipsEntries)) return offset;
    const isUnmarkedState = type === RecordType.State && mark === WriteMark.None;
    isCommitted ||= isUnmarkedState && isNew;
    if (hasEnded && isCommitted) return offset;
    needsSync ||= isNew && (type !== RecordType.State || isUnmarkedState);
    hasEnded ||= isUnmarkedState && needsSync;
  }
  return undefined;
}

/** The index of an entry or a snapshot, or the commit index of a hard state; 0 if it cannot be read. */
function indexOf({ type, bytes, dataStart, dataEnd }: RecordReader): number {
  try {
    if (type === RecordType.Entry) return Entry.decode(bytes, dataStart, dataEnd).index;
    if (type === RecordType.Snapshot) return WalSnapshot.decode(bytes, dataStart, dataEnd).index;
    return type === RecordType.State ? HardState.decode(bytes, dataStart, dataEnd).commit : 0;
  } catch {
    return 0;
  }
}
