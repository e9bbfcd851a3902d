import { crc32c } from '@quorate/crc32c';
import type { Disk } from '@quorate/ports';
import { hex16 } from '@quorate/protocol/conventions';
import { type ReadOutcome, RecordReader, walWindowBytes } from '../record/record-reader.ts';
import { frameBytes, RecordType, WriteMark } from '../record/record-type.ts';
import type { LogFiles, SegmentPath } from '../segment/segment-list.ts';
import type { Provenance, SyncedEnd } from '../segment/synced-end.ts';
import { corrupt, WalError } from '../wal-error.ts';
import { LastWrite } from './last-write.ts';
import { findLaterWrite, type Gap } from './later-write.ts';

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
  /** Whether remains of a torn write follow. If false, nothing follows. */
  readonly torn: boolean;
  /** Whether the log lacks what it is known to have had, because another program has put it or `synced.tmp` here. */
  readonly isPartialCopy?: boolean;
}

/**
 * Reads segments record by record, checks every checksum and the chain from segment to segment, and passes the records
 * to `visit`. The last segment may end in a torn write, which is skipped; any other damage rejects with `corrupt`. If
 * `visit` keeps no views of the records, pass `memory` to reuse it for all reads.
 */
export async function replaySegments(
  disk: Disk,
  { segments, synced, provenance, onShort }: LogFiles & { readonly onShort?: ((problem: string) => void) | undefined },
  visit: RecordVisitor,
  memory?: Uint8Array<ArrayBuffer>,
): Promise<LogEnd> {
  let crc: number | undefined;
  let end: LogEnd | undefined;
  const restore = new RestoreShape();
  const visitAll: RecordVisitor = (reader) => {
    restore.add(reader);
    visit(reader);
  };
  for (const [at, segment] of segments.entries()) {
    const position = { crc, isLast: at === segments.length - 1, provenance, synced, memory };
    end = await replaySegment(disk, segment, position, visitAll);
    crc = end.crc;
  }
  if (end === undefined) throw new Error('a log has at least one segment');
  const lack = synced && lackOf(end, synced);
  if (lack === undefined) return end;
  // A backup of a running member reads the segments first. A restore by etcdutl leaves an old `synced.tmp` in place.
  const isPartialCopy = provenance !== 'own' || (end.segment.sequence === 0 && restore.fits);
  if (isPartialCopy && onShort === undefined) return { ...end, isPartialCopy };
  if (onShort === undefined) throw corrupt(end.segment.path, end.offset, `it ends here, but ${lack}. ${copyAdvice}`);
  onShort(`the log ends in ${end.segment.path} at byte ${end.offset}, but ${lack}`);
  return end;
}

/** Recognises the log that etcdutl writes: entries, a hard state and a snapshot, all without our marks. */
class RestoreShape {
  fits = false;
  #hasEntries = false;
  #hasMarks = false;

  add({ type, mark }: RecordReader): void {
    this.#hasEntries ||= type === RecordType.Entry;
    this.#hasMarks ||= mark !== WriteMark.None;
    this.fits = type === RecordType.Snapshot && this.#hasEntries && !this.#hasMarks;
  }
}

/** Some programs overwrite files in place, and leave no sign of that. */
const copyAdvice =
  'The directory may be a copy of a running member. If you have restored it, delete synced.tmp beside the segment, on ' +
  'each member that says this; the only member of a cluster can also start once with --force-new-cluster. Otherwise ' +
  'the disk has lost writes';

function lackOf({ segment, offset }: LogEnd, synced: SyncedEnd): string | undefined {
  if (segment.sequence < synced.sequence) return `segment ${hex16(synced.sequence)} was written and is missing`;
  const isShort = segment.sequence === synced.sequence && offset < synced.offset;
  return isShort ? `was synced up to byte ${synced.offset}` : undefined;
}

interface Position {
  /** The checksum with which the segment must start; undefined if the segments before it were not read. */
  readonly crc: number | undefined;
  readonly isLast: boolean;
  readonly provenance: Provenance;
  readonly synced: SyncedEnd | undefined;
  readonly memory: Uint8Array<ArrayBuffer> | undefined;
}

async function replaySegment(
  disk: Disk,
  segment: SegmentPath,
  { crc: crcBefore, isLast, provenance, synced, memory }: Position,
  visit: RecordVisitor,
): Promise<LogEnd> {
  const file = await disk.open(segment.path, 'read');
  try {
    const fileBytes = await file.size();
    const reader = new RecordReader(file, fileBytes, memory);
    const chain = new Chain(crcBefore);
    const lastWrite = new LastWrite(segment.sequence, synced);
    let lastEntryOffset = 0;
    let rereadOffset: number | undefined;
    for (;;) {
      const outcome = reader.take();
      const { offset } = reader;
      if (outcome === 'record') lastWrite.add(reader);
      if (outcome === 'more') {
        await reader.fill();
      } else if (outcome === 'record' && chain.fits(reader)) {
        if (reader.type === RecordType.Entry) lastEntryOffset = offset;
        handOn(reader, chain, visit);
      } else if (!isLast || chain.records < headerRecords) {
        if (outcome === 'end' && chain.records >= headerRecords) return chain.end(segment, offset, false);
        throw corrupt(segment.path, offset, problems[outcome]);
      } else {
        const ahead = new RecordReader(
          file,
          fileBytes,
          memory ?? new Uint8Array(Math.min(walWindowBytes.max, fileBytes)),
        );
        // This comes first, because `ahead` may read into the same memory.
        const isFlipped = outcome === 'record' && chain.isOneBitOff(reader, lastWrite);
        const isTorn = !isFlipped && (reader.isTorn(outcome) || (await lastWrite.endsWithin(reader, outcome, ahead)));
        if (outcome === 'end' && isTorn && (await ahead.isZeroFrom(offset))) return chain.end(segment, offset, false);
        // A slow copy of a running member has zeros where it has passed the end, and then what was written meanwhile.
        const isHole = outcome === 'end' && isTorn;
        if (isHole && provenance === 'copied') return chain.end(segment, offset, true);
        const gap = { offset, lastEntryOffset, firstIndex: segment.firstIndex };
        const problem = await problemAt(gap, outcome, isTorn, ahead, chain);
        if (rereadOffset === offset) {
          if (problem === undefined) return chain.end(segment, offset, isTorn);
          if (isHole && provenance === 'retouched') return { ...chain.end(segment, offset, true), isPartialCopy: true };
          throw corrupt(segment.path, offset, problem);
        }
        // If a member is writing the log, it may have filled the gap before what follows was read.
        rereadOffset = offset;
        reader.seek(offset);
      }
    }
  } finally {
    await file.close();
  }
}

const problems = {
  record: 'the checksum does not match the data',
  end: 'the segment ends before its metadata',
  'cut-short': 'the record is cut short',
  malformed: 'no record',
} as const;

/** Why a gap in the last segment is damage; undefined if a crash can have left it. `isTorn` is about its own bytes. */
async function problemAt(
  gap: Gap,
  outcome: Exclude<ReadOutcome, 'more'>,
  isTorn: boolean,
  reader: RecordReader,
  chain: Chain,
): Promise<string | undefined> {
  if (!isTorn && outcome !== 'end') return problems[outcome];
  // etcd cannot tell a damaged length from a torn record. But a length never crosses a sector boundary, so a crash
  // cannot change it and leave the record intact, except by losing a length that ends its sector.
  const isLengthLost = isTorn && outcome === 'end';
  if (outcome !== 'record' && !isLengthLost && (await reader.takeDespiteLength(gap.offset)) && chain.wouldFit(reader)) {
    return 'the record is complete, but its length is wrong';
  }
  if (!isTorn) {
    const isWiped = reader.bytes[frameBytes] === 0 || (await reader.findRecord(gap.offset));
    return isWiped ? 'the length is zero, but more follows' : undefined;
  }
  const later = await findLaterWrite(reader, gap);
  return later === undefined ? undefined : `the record is unreadable, but was synced before byte ${later} was written`;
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

/** The polynomial of CRC-32C, with its bits reversed. */
const castagnoli = 0x82f63b78;

/** A torn record passes for a flipped bit with a chance of its bits in 2^32: at this size, 1 in 8,000. */
const flipSearchBytesMax = 64 * 1024;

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
    if (!this.wouldFit(reader)) return false;
    this.#crc = reader.crc;
    return true;
  }

  wouldFit(reader: RecordReader): boolean {
    return crc32c(reader.bytes, this.#crc, reader.dataStart, reader.dataEnd) === reader.crc;
  }

  /**
   * Whether the record would fit if one bit were different, other than in a byte that a crash can have lost. The
   * checksum is linear, so the difference between the two checksums tells which bit.
   */
  isOneBitOff(reader: RecordReader, lastWrite: LastWrite): boolean {
    const { bytes, dataStart, dataEnd } = reader;
    if (dataEnd - dataStart > flipSearchBytesMax) return false;
    const difference = crc32c(bytes, this.#crc, dataStart, dataEnd) ^ reader.crc;
    if ((difference & (difference - 1)) === 0) return true;
    for (let bit = 8 * dataEnd - 1, effect = 1; bit >= 8 * dataStart; bit--) {
      effect = (effect >>> 1) ^ (effect & 1 ? castagnoli : 0);
      if (effect !== difference) continue;
      return !reader.isInLostSector(bit >> 3) && !lastWrite.isCutAt(reader, reader.offsetOf(bit >> 3));
    }
    return false;
  }

  end(segment: SegmentPath, offset: number, torn: boolean): LogEnd {
    return { segment, offset, crc: this.#crc ?? 0, torn };
  }
}
