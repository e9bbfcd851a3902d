import { type DiskFile, knob } from '@quorate/ports';
import { varintBytes } from './record-buffer.ts';
import { alignmentBytes, frameBytes, sectorBytes } from './record-type.ts';

/** The result of `RecordReader.take`. */
export type ReadOutcome =
  /** a record, now in the reader's fields */
  | 'record'
  /** the window ends too early: call `fill` and then `take` again */
  | 'more'
  /** a length of zero, or the end of the file */
  | 'end'
  /** a record that would extend beyond the end of the file */
  | 'cut-short'
  /** bytes that are not a record */
  | 'malformed';

/** Bytes per read. Small, because entries keep views of the window from which they were read. */
export const walWindowBytes = knob('walWindowBytes', 1024 * 1024, 1024);

/** A record's type, checksum and data length, with their tags. */
const headerBytesMax = 14;

/**
 * Reads the records of one segment. The parts of a record are fields of the reader, valid until the next `take`. The
 * bytes never change, so views of them may be kept.
 */
export class RecordReader {
  readonly path: string;
  /** Position of the record in the file, in bytes. After `end`, the position for the next record. */
  offset = 0;
  type = 0;
  crc = 0;
  /** A `WriteMark`. */
  mark = 0;
  /** The window that contains the record's data, and the data's position in it. */
  bytes = new Uint8Array(0);
  dataStart = 0;
  dataEnd = 0;
  readonly #file: DiskFile;
  readonly #memory: Uint8Array<ArrayBuffer>;
  #fileBytes: number;
  /** Position of the window in the file. */
  #windowOffset = 0;
  /** Position of the next frame in the window. */
  #next = 0;
  /** Size in bytes of the frame for which `take` returned `more`. */
  #wanted = frameBytes;

  /** If `memory` is given, it is reused for all windows that fit. Views are then valid only until the next `fill`. */
  constructor(file: DiskFile, fileBytes: number, memory = new Uint8Array(0)) {
    this.#memory = memory;
    this.path = file.path;
    this.#file = file;
    this.#fileBytes = fileBytes;
  }

  /** Reads the next window, so that it contains the frame for the next `take`. It ends with a sector. */
  async fill(): Promise<void> {
    const start = this.#windowOffset + this.#next;
    const left = this.#fileBytes - start;
    const end = Math.max(
      sectorStartOf(start + walWindowBytes.max),
      sectorStartOf(start + this.#wanted + sectorBytes - 1),
    );
    const bytes = Math.min(left, end - start);
    const window = bytes <= this.#memory.length ? this.#memory.subarray(0, bytes) : new Uint8Array(bytes);
    const count = await this.#file.read(window, start);
    // A member may truncate its log while a tool reads it.
    if (count < window.length) this.#fileBytes = start + count;
    this.bytes = window.subarray(0, count);
    this.#windowOffset = start;
    this.#next = 0;
  }

  take(): ReadOutcome {
    const start = this.#next;
    this.offset = this.#windowOffset + start;
    const left = this.#fileBytes - this.offset;
    if (left === 0) return 'end';
    if (left < frameBytes) return 'cut-short';
    if (!this.#holds(frameBytes)) return 'more';
    const { bytes } = this;
    const low = readUint32(bytes, start);
    const high = readUint32(bytes, start + 4);
    if (low === 0 && high === 0) return 'end';
    // If any of the upper three bytes is set, the length is 4 GiB or more, which is always beyond the end of the file.
    const padding = (high >>> 24) & 0x7;
    if ((high & 0x00ffffff) !== 0 || low + padding > left - frameBytes) return 'cut-short';
    if (!this.#holds(frameBytes + low + padding)) return 'more';
    const recordStart = start + frameBytes;
    this.#next = recordStart + low + padding;
    this.dataStart = recordStart;
    this.dataEnd = recordStart + low;
    if (!isFlagRight(high >>> 24) || ((low + padding) & 7) !== 0) return 'malformed';
    return this.#parse(recordStart, recordStart + low) ? 'record' : 'malformed';
  }

  /**
   * Whether a power cut can have left the frame at which `take` stopped with this outcome. It loses the end of the
   * file or whole sectors, which are then zeros from the frame on. It never leaves other bytes than were written.
   */
  isTorn(outcome: ReadOutcome): boolean {
    const { bytes } = this;
    const start = this.offset - this.#windowOffset;
    if (outcome === 'end') return this.#hasLostSector(start, start + 1);
    if (start + frameBytes > bytes.length) return true;
    // A length never crosses a sector boundary, so it is either zero or right.
    if (!isLengthValid(bytes, start)) return false;
    const record = start + frameBytes;
    if (!beginsRecord(bytes, record) && !this.#hasLostSector(record, record + 1)) return false;
    if (outcome === 'cut-short') return true;
    // Zeros in the data do not explain a malformed header.
    return this.#hasLostSector(
      start,
      outcome === 'record' ? this.#next : Math.min(this.#next, record + headerBytesMax),
    );
  }

  /**
   * The part of the file in which the frame at which `take` stopped must lack something, if missing bytes are to
   * explain this outcome: its length, else the beginning of its record, else the record's header, else its data.
   */
  faultyPart(outcome: ReadOutcome): { readonly start: number; readonly end: number } {
    const { bytes, offset } = this;
    const start = offset - this.#windowOffset;
    const record = offset + frameBytes;
    if (outcome === 'end' || !isLengthValid(bytes, start)) return { start: offset, end: record };
    if (!beginsRecord(bytes, start + frameBytes)) return { start: record, end: record + 3 };
    const end = record + readUint32(bytes, start);
    return { start: record, end: outcome === 'record' ? end : Math.min(end, record + headerBytesMax) };
  }

  /**
   * Whether the window has the sector with this position of the file, and only zeros from there to the sector's end.
   */
  isZeroToSectorEnd(offset: number): boolean {
    const at = offset - this.#windowOffset;
    return at < this.bytes.length && this.#hasLostSector(at, at + 1);
  }

  /** Position in the file of a byte of the window. */
  offsetOf(at: number): number {
    return this.#windowOffset + at;
  }

  /** Whether a crash can have lost the byte at this position of the window, which belongs to the current record. */
  isInLostSector(at: number): boolean {
    const start = Math.max(this.offset, sectorStartOf(this.#windowOffset + at)) - this.#windowOffset;
    return this.#hasLostSector(start, start + 1);
  }

  /** Whether one of the sectors of this part of the window is all zeros, apart from what precedes `start`. */
  #hasLostSector(start: number, end: number): boolean {
    for (let at = start; at < end;) {
      const next = sectorStartOf(this.#windowOffset + at) + sectorBytes - this.#windowOffset;
      if (isZero(this.bytes, at, Math.min(next, this.bytes.length))) return true;
      at = next;
    }
    return false;
  }

  /** Position in the file after the record that was taken. */
  get nextOffset(): number {
    return this.#windowOffset + this.#next;
  }

  /** Makes `take` continue at this position of the file, with bytes that are read afresh. */
  seek(offset: number): void {
    this.bytes = this.bytes.subarray(0, 0);
    this.#windowOffset = Math.min(offset, this.#fileBytes);
    this.#next = 0;
    this.#wanted = frameBytes;
  }

  /** Whether the file has only zeros from this position on. */
  async isZeroFrom(offset: number): Promise<boolean> {
    for (let at = offset; at < this.#fileBytes; at += this.bytes.length) {
      this.seek(at);
      await this.fill();
      if (!isZero(this.bytes, 0, this.bytes.length)) return false;
    }
    return true;
  }

  /** Takes the first well-formed record at or after this position, whatever its checksum. */
  async findRecord(offset: number): Promise<boolean> {
    for (let at = offset; at + frameBytes + alignmentBytes <= this.#fileBytes;) {
      const start = at - this.#windowOffset;
      if (start < 0 || start + frameBytes + alignmentBytes > this.bytes.length) {
        this.seek(at);
        await this.fill();
        if (isZero(this.bytes, 0, this.bytes.length)) at += this.bytes.length;
        continue;
      }
      this.#next = start;
      const isCandidate = this.bytes[start + frameBytes] === 0x08 && this.bytes[start + frameBytes + 2] === 0x10;
      const outcome = isCandidate ? this.take() : 'malformed';
      if (outcome === 'record') return true;
      if (outcome === 'more') await this.fill();
      else at += alignmentBytes;
    }
    return false;
  }

  /** Tries to read the record at `offset` by its own fields, if they contradict the length before it. */
  async takeDespiteLength(offset: number): Promise<boolean> {
    const left = this.#fileBytes - offset;
    if (left < frameBytes + alignmentBytes) return false;
    this.seek(offset);
    await this.fill();
    const dataBytes = this.#dataBytesSaid(frameBytes);
    // A file may end within the padding, and then the record is torn although its data are complete.
    if (dataBytes === undefined || this.#position + dataBytes > left - (left % alignmentBytes)) return false;
    if (this.#position + dataBytes === frameBytes + readUint32(this.bytes, 0)) return false;
    if (this.#position + dataBytes > this.bytes.length) {
      this.#wanted = this.#position + dataBytes;
      await this.fill();
    }
    this.dataStart = this.#position;
    this.dataEnd = this.#position + dataBytes;
    return this.dataEnd <= this.bytes.length;
  }

  /**
   * Reads a record's type and checksum, and returns the length of its data according to the record itself; undefined if
   * this is not a record.
   */
  #dataBytesSaid(start: number): number | undefined {
    const { bytes } = this;
    if (bytes[start] !== 0x08 || bytes[start + 2] !== 0x10) return undefined;
    this.type = bytes[start + 1] ?? 0;
    if (!this.#readVarint(start + 3, bytes.length)) return undefined;
    this.crc = this.#value;
    if (bytes[this.#position] !== 0x1a || !this.#readVarint(this.#position + 1, bytes.length)) return undefined;
    return this.#value;
  }

  #holds(count: number): boolean {
    this.#wanted = count;
    return this.#next + count <= this.bytes.length;
  }

  /** Parses a record. Deliberately strict: etcd has always written exactly these fields in this order. */
  #parse(start: number, end: number): boolean {
    const { bytes } = this;
    if (end - start < 4 || bytes[start] !== 0x08 || bytes[start + 2] !== 0x10) return false;
    this.type = bytes[start + 1] ?? 0;
    if (!this.#readVarint(start + 3, end)) return false;
    this.crc = this.#value;
    if (this.#position === end) {
      this.mark = 0;
      this.dataStart = end;
      this.dataEnd = end;
      return true;
    }
    const lengthStart = this.#position + 1;
    if (bytes[this.#position] !== 0x1a || !this.#readVarint(lengthStart, end)) return false;
    this.mark = this.#position - lengthStart - varintBytes(this.#value);
    this.dataStart = this.#position;
    this.dataEnd = end;
    return end - this.#position === this.#value;
  }

  #value = 0;
  #position = 0;

  /** Reads a varint of up to 32 bits and sets `#value` and `#position`. */
  #readVarint(start: number, end: number): boolean {
    let value = 0;
    let at = start;
    for (let shift = 0; shift < 35 && at < end; shift += 7) {
      const byte = this.bytes[at++] ?? 0;
      value |= (byte & 0x7f) << shift;
      if (byte < 0x80) {
        this.#value = value >>> 0;
        this.#position = at;
        return shift < 28 || byte < 0x10;
      }
    }
    return false;
  }
}

function isLengthValid(bytes: Uint8Array, start: number): boolean {
  const high = readUint32(bytes, start + 4);
  const isAligned = ((readUint32(bytes, start) + (high >>> 24)) & 7) === 0;
  return (high & 0x00ffffff) === 0 && isFlagRight(high >>> 24) && isAligned;
}

function beginsRecord(bytes: Uint8Array, start: number): boolean {
  return bytes[start] === 0x08 && (bytes[start + 2] ?? 0x10) === 0x10;
}

/** Whether the top byte of a length is valid: zero, or 0x80 plus one to seven bytes of padding. */
function isFlagRight(flag: number): boolean {
  return flag === 0 || (flag > 0x80 && flag <= 0x87);
}

function sectorStartOf(offset: number): number {
  return offset - (offset % sectorBytes);
}

function readUint32(bytes: Uint8Array, at: number): number {
  const low = (bytes[at] ?? 0) | ((bytes[at + 1] ?? 0) << 8);
  return (low | ((bytes[at + 2] ?? 0) << 16) | ((bytes[at + 3] ?? 0) << 24)) >>> 0;
}

function isZero(bytes: Uint8Array, start: number, end: number): boolean {
  // Comparing the bytes with themselves, shifted, is many times faster than a loop.
  if (start >= end) return true;
  return bytes[start] === 0 && Buffer.compare(bytes.subarray(start, end - 1), bytes.subarray(start + 1, end)) === 0;
}
