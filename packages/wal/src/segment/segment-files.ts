import { assert, type Clock, type Disk, type DiskFile, mark, type UrgentDisk } from '@quorate/ports';
import { formatSegmentName, type SegmentName } from './segment-list.ts';
import { SegmentPipeline } from './segment-pipeline.ts';
import { type SyncedEnd, SyncedEndWriter } from './synced-end.ts';

/** Number of zeros written after the records at a time. See `SegmentFiles.write`. */
const fillBytes = 256 * 1024;
/** For larger writes, writing zeros costs more than it saves. */
const filledWriteBytesMax = 128 * 1024;
const zeros = new Uint8Array(fillBytes);

/** The current file of a log, and the next one. */
export class SegmentFiles {
  readonly #disk: UrgentDisk;
  readonly #directory: string;
  readonly #segmentBytes: number;
  readonly #pipeline: SegmentPipeline;
  readonly #syncedEnd: SyncedEndWriter;
  #sequence: number;
  /** The last segment's file, and the position where its records end. */
  #tail: DiskFile;
  #offset: number;
  /** Position up to which the last segment's blocks have been written since the log was opened. */
  #filledTo: number;
  /** Whether the recorded end lies beyond the log. It must not come to vouch for what is written there next. */
  #isEndAhead: boolean;

  /** `tail` is written from `offset` on. After that, the file must contain only zeros. */
  constructor(
    place: { disk: Disk; directory: string; segmentBytes: number; clock?: Clock; noSync?: boolean },
    tail: DiskFile,
    { sequence, offset }: SyncedEnd,
    isEndAhead: boolean,
  ) {
    this.#isEndAhead = isEndAhead;
    this.#syncedEnd = new SyncedEndWriter(place.disk, place.directory, place.clock, place.noSync);
    this.#sequence = sequence;
    this.#disk = place.disk.urgent ?? place.disk;
    this.#directory = place.directory;
    this.#segmentBytes = place.segmentBytes;
    this.#tail = tail;
    this.#offset = offset;
    this.#filledTo = offset;
    this.#pipeline = new SegmentPipeline(place.disk, place.directory, place.segmentBytes);
  }

  /**
   * Appends bytes to the last segment. `durably` makes them durable, and no earlier ones. From time to time, such a
   * write adds zeros after them, which allocates the next blocks: a sync without allocations takes a third less time.
   */
  async write(bytes: Uint8Array, durably = false): Promise<void> {
    if (this.#isEndAhead) await this.#syncedEnd.correct(this.#end);
    this.#isEndAhead = false;
    const end = this.#offset + bytes.length;
    const fills = durably && bytes.length <= filledWriteBytesMax && end > this.#filledTo;
    const fill = fills ? this.#segmentBytes - end : 0;
    const ahead = zeros.subarray(0, Math.max(0, Math.min(fill, fillBytes)));
    this.#syncedEnd.logIsBusy();
    try {
      const sources = ahead.length > 0 ? [bytes, ahead] : [bytes];
      if (durably) await this.#tail.writeDurably(sources, this.#offset);
      else if (ahead.length > 0) await this.#tail.writeAll(sources, this.#offset);
      else await this.#tail.write(bytes, this.#offset);
    } catch (error) {
      await this.#takeBack();
      throw error;
    }
    if (ahead.length > 0) this.#filledTo = end + ahead.length;
    this.#offset = end;
    this.#syncedEnd.logIsIdle(durably ? this.#end : undefined);
  }

  async sync(): Promise<void> {
    await this.#tail.sync();
    this.#syncedEnd.logIsIdle(this.#end);
  }

  /** Records durably that the log reaches this far. Everything written must have been synced. */
  saveEnd(): Promise<void> {
    return this.#syncedEnd.save(this.#end);
  }

  /** Where the records of the last segment end, in bytes. */
  get offset(): number {
    return this.#offset;
  }

  get #end(): SyncedEnd {
    return { sequence: this.#sequence, offset: this.#offset };
  }

  /** Finishes the last segment: cuts off its zeros and syncs it. */
  async seal(): Promise<void> {
    await this.#tail.truncate(this.#offset);
    await this.#tail.sync();
  }

  /** Starts a new segment. It gets its name only once its header is on disk, so that every segment has one. */
  async begin(name: SegmentName, header: Uint8Array): Promise<void> {
    assert(name.sequence === this.#sequence + 1, 'segments are numbered without a gap');
    mark('a segment begins');
    const file = await this.#pipeline.take();
    try {
      await file.write(header, 0);
      await file.sync();
      await this.#disk.rename(file.path, `${this.#directory}/${formatSegmentName(name)}`);
      await this.#disk.syncDirectory(this.#directory);
    } catch (error) {
      await file.close();
      throw error;
    }
    const sealed = this.#tail;
    this.#tail = file;
    this.#sequence = name.sequence;
    this.#offset = header.length;
    this.#filledTo = header.length;
    // It was synced when it was sealed, so an error from closing it does not matter.
    await sealed.close().catch(() => {});
    await this.saveEnd();
  }

  /**
   * Removes the remains of a failed write. A full disk may store part of a write. If that ends within a sector, it
   * would look like damage at the next start.
   */
  async #takeBack(): Promise<void> {
    mark('a failed write is taken back');
    try {
      await this.#tail.truncate(this.#offset);
      await this.#tail.sync();
    } catch {
      // The log has failed anyway, and the first error is the one to report.
    }
  }

  /** Closes all files and ignores errors, because everything that must be on disk has been synced. */
  async close(): Promise<void> {
    await this.#syncedEnd.close();
    await this.#pipeline.close();
    await this.#tail.close().catch(() => {});
  }
}
