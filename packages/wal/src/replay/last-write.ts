import type { ReadOutcome, RecordReader } from '../record/record-reader.ts';
import { RecordType, sectorBytes, WriteMark } from '../record/record-type.ts';
import type { SyncedEnd } from '../segment/synced-end.ts';

/** Release 0.4.0 cut a large write into calls of at least this many bytes, each a multiple of `cutUnitBytes`. */
const cutBytesMin = 2 * 1024 * 1024;
const cutUnitBytes = 4;

/**
 * Follows the writes of a segment, and recognizes a last one that has ended within a sector. There are two ways:
 *
 *     a short write   The process died between two calls of one write. From some byte on, the file has only zeros.
 *     a cut           0.4.0 cut a large write within a sector, and the power failed during its next call. That sector
 *                     ends in zeros, although later ones may have been stored.
 *
 * An acknowledged record was written whole. To pass for one of these, it must have lost its bytes to zeros in just
 * that way, after the position in `synced.tmp`, and with no later write. There, a lost sector passes for torn too.
 */
export class LastWrite {
  /** The records before this position were synced. */
  readonly #syncedOffset: number;
  /** etcd writes whole pages, and records no position that would protect its entries. */
  #isOurs: boolean;
  #startOffset = 0;

  constructor(sequence: number, synced: SyncedEnd | undefined) {
    this.#isOurs = synced !== undefined;
    if (synced === undefined || synced.sequence < sequence) this.#syncedOffset = 0;
    else this.#syncedOffset = synced.sequence === sequence ? synced.offset : Number.POSITIVE_INFINITY;
  }

  /** Call it for each well-formed record. A hard state without a mark ends a write of etcd, or a segment's header. */
  add({ type, mark, offset }: RecordReader): void {
    this.#isOurs ||= mark !== WriteMark.None;
    if (mark === WriteMark.First || (type === RecordType.State && mark === WriteMark.None)) this.#startOffset = offset;
  }

  /** Whether that explains the frame at which `reader` has stopped. `ahead` is another reader of the file. */
  async endsWithin(reader: RecordReader, outcome: ReadOutcome, ahead: RecordReader): Promise<boolean> {
    if (!this.#mayBeUnfinished(reader)) return false;
    const { start, end } = reader.faultyPart(outcome);
    for (let at = start - (start % sectorBytes) + sectorBytes; at < end; at += sectorBytes) {
      if (this.isCutAt(reader, at - 1)) return true;
    }
    return this.isCutAt(reader, end - 1) || ahead.isZeroFrom(end - 1);
  }

  /** Whether a cut can have left out the byte at this position of the file, which belongs to the reader's frame. */
  isCutAt(reader: RecordReader, offset: number): boolean {
    const cut = offset - (offset % cutUnitBytes);
    return this.#mayBeUnfinished(reader) && cut >= this.#startOffset + cutBytesMin && reader.isZeroToSectorEnd(cut);
  }

  #mayBeUnfinished({ offset }: RecordReader): boolean {
    return this.#isOurs && offset >= this.#syncedOffset;
  }
}
