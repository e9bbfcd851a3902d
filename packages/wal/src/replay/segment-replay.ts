import { crc32c } from '@quorate/crc32c';
import type { Disk } from '@quorate/ports';
import { RecordReader } from '../record/record-reader.ts';
import { RecordType } from '../record/record-type.ts';
import type { SegmentPath } from '../segment/segment-list.ts';
import { corrupt, WalError } from '../wal-error.ts';

/**
 * Handles one record, which is in the reader's fields. If the record is invalid, throws an `Error` that need not say
 * where it is.
 */
export type RecordVisitor = (reader: RecordReader) => void;

/** The end of the records. */
export interface LogEnd {
  readonly segment: SegmentPath;
  /** Length of the records in the last segment, in bytes. */
  readonly offset: number;
  /** Checksum of everything up to there. */
  readonly crc: number;
  /** Whether a torn record follows. If false, nothing follows. */
  readonly torn: boolean;
}

/**
 * Reads segments record by record, checks every checksum and the chain from segment to segment, and passes the records
 * to `visit`. The last segment may end in a torn record, which is skipped; any other damage rejects with `corrupt`. If
 * `visit` keeps no views of the records, pass `memory` to reuse it for all reads.
 */
export async function replaySegments(
  disk: Disk,
  segments: readonly SegmentPath[],
  visit: RecordVisitor,
  memory?: Uint8Array<ArrayBuffer>,
): Promise<LogEnd> {
  let crc: number | undefined;
  let end: LogEnd | undefined;
  for (const [at, segment] of segments.entries()) {
    end = await replaySegment(disk, segment, { crc, isLast: at === segments.length - 1, memory }, visit);
    crc = end.crc;
  }
  if (end === undefined) throw new Error('a log has at least one segment');
  return end;
}

interface Position {
  /** The checksum with which the segment must start; undefined if the segments before it were not read. */
  readonly crc: number | undefined;
  readonly isLast: boolean;
  readonly memory: Uint8Array<ArrayBuffer> | undefined;
}

async function replaySegment(
  disk: Disk,
  segment: SegmentPath,
  { crc: crcBefore, isLast, memory }: Position,
  visit: RecordVisitor,
): Promise<LogEnd> {
  const file = await disk.open(segment.path, 'read');
  try {
    const reader = new RecordReader(file, await file.size(), memory);
    const chain = new Chain(crcBefore);
    for (;;) {
      const outcome = reader.take();
      switch (outcome) {
        case 'more':
          await reader.fill();
          continue;
        case 'record':
          if (!chain.fits(reader)) {
            if (isLast && reader.isTorn(outcome)) return chain.end(segment, reader.offset, true);
            throw corrupt(segment.path, reader.offset, 'the checksum does not match the data');
          }
          handOn(reader, chain, visit);
          continue;
        case 'end':
          if (chain.records < headerRecords) {
            throw corrupt(segment.path, reader.offset, 'the segment ends before its metadata');
          }
          if (isLast && !reader.isTorn(outcome)) {
            await checkLength(reader, chain);
            await checkNothingFollows(reader);
          }
          return chain.end(segment, reader.offset, false);
        case 'cut-short':
        case 'malformed':
          if (isLast && chain.records >= headerRecords && reader.isTorn(outcome)) {
            await checkLength(reader, chain);
            return chain.end(segment, reader.offset, true);
          }
          throw corrupt(segment.path, reader.offset, outcome === 'malformed' ? 'no record' : 'the record is cut short');
      }
    }
  } finally {
    await file.close();
  }
}

/**
 * Distinguishes a damaged length from a torn record, which etcd cannot tell apart. If the record matches the checksum
 * but not the length before it, it was written completely. A length never crosses a sector boundary, so a crash cannot
 * change the length and leave the record intact.
 */
async function checkLength(reader: RecordReader, chain: Chain): Promise<void> {
  if (!(await reader.takeDespiteLength()) || !chain.fits(reader)) return;
  throw corrupt(reader.path, reader.offset, 'the record is complete, but its length is wrong');
}

/** A length of zero that no crash explains is the end only if no record comes after it. */
async function checkNothingFollows(reader: RecordReader): Promise<void> {
  const { path, offset } = reader;
  if (await reader.findLaterRecord()) throw corrupt(path, offset, 'the length is zero, but more records follow');
  reader.offset = offset;
}

/** Number of records in a segment's header: checksum and metadata. They are synced before the segment gets its name. */
const headerRecords = 2;

function handOn(reader: RecordReader, chain: Chain, visit: RecordVisitor): void {
  try {
    checkPlace(reader, chain.records);
    visit(reader);
  } catch (cause) {
    if (cause instanceof WalError) throw cause;
    const reason = cause instanceof Error ? cause.message : String(cause);
    throw corrupt(reader.path, reader.offset, reason, cause);
  }
  chain.records++;
}

/** The checksum does not cover a record's type, so the fixed order of types is checked instead. */
function checkPlace(reader: RecordReader, record: number): void {
  const isCrc = reader.type === RecordType.Crc;
  if (isCrc !== (record === 0)) throw new Error('a checksum record must be first in a segment and nowhere else');
  if (isCrc && reader.dataEnd > reader.dataStart) throw new Error('a checksum record has no data');
  const isMetadata = reader.type === RecordType.Metadata;
  if (isMetadata !== (record === 1)) throw new Error('the metadata must be second in a segment and nowhere else');
}

/** The running checksum of one segment. */
export class Chain {
  records = 0;
  #crc: number | undefined;

  constructor(crc: number | undefined) {
    this.#crc = crc;
  }

  /** Whether the record has the correct checksum. If so, adds it to the chain. */
  fits(reader: RecordReader): boolean {
    if (this.records === 0) {
      this.#crc ??= reader.crc;
      return this.#crc === reader.crc;
    }
    const crc = crc32c(reader.bytes, this.#crc, reader.dataStart, reader.dataEnd);
    if (crc !== reader.crc) return false;
    this.#crc = crc;
    return true;
  }

  end(segment: SegmentPath, offset: number, torn: boolean): LogEnd {
    return { segment, offset, crc: this.#crc ?? 0, torn };
  }
}
