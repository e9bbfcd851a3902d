import { RecordBuffer } from '../record/record-buffer.ts';
import type { SegmentName } from '../segment/segment-list.ts';

/** Records that are written and synced together: everything appended while the previous batch was being written. */
export interface Batch {
  readonly records: RecordBuffer;
  /** The segment that starts with this batch, if any, and the length of its header in bytes. */
  begins: { readonly name: SegmentName; readonly headerBytes: number } | undefined;
  /** Where its records end in their segment, in bytes. */
  endOffset: number;
  /** Whether the segment ends after this batch. */
  seals: boolean;
  /** Whether its data has to be on disk before it is acknowledged. */
  needsSync: boolean;
  readonly done: PromiseWithResolvers<void>;
}

/** Provides batches and reuses their buffers. Two are in use: one filling and one being written. */
export class BatchPool {
  #free: RecordBuffer | undefined;

  take(): Batch {
    const records = this.#free ?? new RecordBuffer();
    this.#free = undefined;
    const done = Promise.withResolvers<void>();
    // Callers that appended records get the error. A batch that only begins a segment has none, so its rejection would
    // go unhandled.
    done.promise.catch(() => {});
    return { records, begins: undefined, endOffset: 0, seals: false, needsSync: false, done };
  }

  giveBack(batch: Batch): void {
    batch.records.clear();
    this.#free ??= batch.records;
  }
}
