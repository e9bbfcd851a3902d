import type { Disk } from '@quorate/ports';
import { Entry, HardState, WalSnapshot } from '@quorate/protocol';
import { RecordReader } from '../record/record-reader.ts';
import { RecordType } from '../record/record-type.ts';
import { listSegments, type SegmentPath } from '../segment/segment-list.ts';
import type { SnapshotPosition } from './log-contents.ts';
import { Chain } from './segment-replay.ts';

/** The segments that have the entries from an index on; none if the log begins later. */
export async function segmentsWith(disk: Disk, directory: string, index: number): Promise<readonly SegmentPath[]> {
  const segments = await listSegments(disk, directory);
  const first = segments.findLastIndex(({ firstIndex }) => firstIndex <= index);
  return first < 0 ? [] : segments.slice(first);
}

/**
 * Reads the entries from an index on while the log is being written, a few at a time. An entry is yielded once a later
 * record says that it is committed, because until then it may be overwritten. Ends at the first record that is not
 * whole, at a gap, and where a leader's snapshot has replaced the log.
 *
 * With `lastApplied`, it follows the log instead of ending where the writer is. etcd writes a commit index only along
 * with later entries, so there it yields those up to an entry that the writer is known to have applied, or else none.
 */
export async function* committedEntries(
  disk: Disk,
  directory: string,
  index: number,
  lastApplied?: () => SnapshotPosition,
): AsyncGenerator<Entry[], void> {
  /** Entries from `next` on. */
  const waiting: Entry[] = [];
  let next = index;
  /** The index of a leader's snapshot that replaces the waiting entries once the commit index reaches it. */
  let receivedIndex = Number.POSITIVE_INFINITY;
  for await (const record of records(disk, directory, index)) {
    if (record === undefined) {
      if (lastApplied === undefined) return;
      const applied = lastApplied();
      const count = waiting[applied.index - next]?.term === applied.term ? applied.index + 1 - next : 0;
      next += count;
      yield waiting.splice(0, count);
      continue;
    }
    const { type, bytes, dataStart, dataEnd } = record;
    if (type === RecordType.Entry) {
      const entry = Entry.decode(bytes, dataStart, dataEnd);
      if (entry.index > next + waiting.length) return;
      if (entry.index <= receivedIndex) receivedIndex = Number.POSITIVE_INFINITY;
      waiting.length = Math.max(0, entry.index - next);
      if (entry.index >= next) waiting.push(entry);
    } else if (type === RecordType.Snapshot) {
      const snapshot = WalSnapshot.decode(bytes, dataStart, dataEnd);
      const place = snapshot.index - next;
      if (place >= 0 && waiting[place]?.term !== snapshot.term) receivedIndex = snapshot.index;
    } else if (type === RecordType.State) {
      const { commit } = HardState.decode(bytes, dataStart, dataEnd);
      const count = commit + 1 - next;
      if (count > waiting.length || commit >= receivedIndex) return;
      if (count <= 0) continue;
      next += count;
      yield waiting.splice(0, count);
    }
  }
}

/** The metadata of a log that is being written; undefined if there is no log. */
export async function metadataOf(disk: Disk, directory: string): Promise<Uint8Array | undefined> {
  for await (const record of records(disk, directory, Number.POSITIVE_INFINITY)) {
    if (record?.type !== RecordType.Crc) return record?.bytes.slice(record.dataStart, record.dataEnd);
  }
  return undefined;
}

/** Yields the reader at each record, also of segments added meanwhile, and undefined whenever none follows yet. */
async function* records(disk: Disk, directory: string, index: number): AsyncGenerator<RecordReader | undefined> {
  let crc: number | undefined;
  for (let [segment] = await segmentsWith(disk, directory, index); segment !== undefined;) {
    const { path, sequence } = segment;
    const file = await disk.open(path, 'read');
    try {
      const chain = new Chain(crc);
      let following: SegmentPath | undefined;
      for (let offset = 0; ;) {
        const reader = new RecordReader(file, await file.size());
        reader.seek(offset);
        let outcome = reader.take();
        for (; outcome === 'more' || (outcome === 'record' && chain.fits(reader)); outcome = reader.take()) {
          if (outcome === 'more') await reader.fill();
          else {
            chain.records++;
            yield reader;
          }
        }
        ({ offset } = reader);
        if (following !== undefined && outcome !== 'end') return;
        // Only a segment that was read after the next one had appeared is known to be complete.
        if (following !== undefined) break;
        following = (await listSegments(disk, directory)).find((each) => each.sequence === sequence + 1);
        if (following === undefined) yield undefined;
      }
      crc = chain.end(segment, 0, false).crc;
      segment = following;
    } finally {
      await file.close();
    }
  }
}
