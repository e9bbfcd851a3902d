import type { Disk } from '@quorate/ports';
import { Entry, HardState, WalSnapshot } from '@quorate/protocol';
import { RecordReader } from '../record/record-reader.ts';
import { RecordType } from '../record/record-type.ts';
import { listSegments, type SegmentPath } from '../segment/segment-list.ts';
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
 */
export async function* committedEntries(disk: Disk, directory: string, index: number): AsyncGenerator<Entry[]> {
  /** Entries from `next` on. */
  const waiting: Entry[] = [];
  let next = index;
  /** The index of a leader's snapshot that replaces the waiting entries once the commit index reaches it. */
  let receivedIndex = Number.POSITIVE_INFINITY;
  for await (const { type, bytes, dataStart, dataEnd } of records(disk, directory, index)) {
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

/** Yields the reader at each record, also of segments that are added meanwhile. */
async function* records(disk: Disk, directory: string, index: number): AsyncGenerator<RecordReader> {
  let crc: number | undefined;
  for (let [segment] = await segmentsWith(disk, directory, index); segment !== undefined; ) {
    const { path, sequence } = segment;
    const file = await disk.open(path, 'read');
    try {
      const [reader, chain] = [new RecordReader(file, await file.size()), new Chain(crc)];
      for (let outcome = reader.take(); outcome !== 'end'; outcome = reader.take()) {
        if (outcome === 'more') {
          await reader.fill();
          continue;
        }
        if (outcome !== 'record' || !chain.fits(reader)) return;
        chain.records++;
        yield reader;
      }
      // If more was appended to this segment after its end was read, the next one does not continue the checksum.
      crc = chain.end(segment, reader.offset, false).crc;
    } finally {
      await file.close();
    }
    segment = (await listSegments(disk, directory)).find((each) => each.sequence === sequence + 1);
  }
}
