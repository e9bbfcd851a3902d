import { assert, type Clock, type Failpoints } from '@quorate/ports';
import type { SegmentFiles } from '../segment/segment-files.ts';
import type { Batch } from './batch.ts';
import type { Encoder } from './encoder.ts';

/**
 * Size and timing of one batch, for metrics. Durations are in milliseconds, or 0 without a clock. A batch that is
 * written and synced in one operation reports its duration as both.
 */
export interface FlushReport {
  readonly bytes: number;
  readonly writeMs: number;
  /** Undefined if no sync was needed. */
  readonly syncMs: number | undefined;
}

/** Writes batches one at a time. While one is written and synced, the encoder fills the next. */
export class Flusher {
  readonly #encoder: Encoder;
  readonly #files: SegmentFiles;
  readonly #clock: Clock | undefined;
  readonly #failpoints: Failpoints | undefined;
  readonly #report: ((report: FlushReport) => void) | undefined;
  readonly #failed: (cause: unknown) => Error;
  #running: Promise<void> | undefined;
  #failure: Error | undefined;
  /** Whether the last segment has bytes that were written but not synced. */
  #unsynced = false;

  constructor(
    encoder: Encoder,
    files: SegmentFiles,
    options: {
      clock?: Clock | undefined;
      report?: ((report: FlushReport) => void) | undefined;
      failpoints?: Failpoints | undefined;
    },
    failed: (cause: unknown) => Error,
  ) {
    this.#encoder = encoder;
    this.#files = files;
    this.#clock = options.clock;
    this.#report = options.report;
    this.#failpoints = options.failpoints;
    this.#failed = failed;
  }

  /** The error that stopped all writing, if any. */
  get failure(): Error | undefined {
    return this.#failure;
  }

  /** Stops all writing. Returns the error with which every later append must reject. */
  fail(cause: unknown): Error {
    this.#failure ??= this.#failed(cause);
    return this.#failure;
  }

  /** Starts writing the encoder's batches, once the currently running code has finished appending. */
  start(): void {
    this.#running ??= this.#run();
  }

  /** Resolves when everything appended so far is written and synced, including data that did not require a sync. */
  async finish(): Promise<void> {
    await this.#running;
    if (!this.#unsynced || this.#failure !== undefined) return;
    try {
      await this.#files.sync();
      this.#unsynced = false;
    } catch (cause) {
      this.fail(cause);
    }
  }

  async #run(): Promise<void> {
    await undefined;
    for (let batch = this.#encoder.take(); batch !== undefined; batch = this.#encoder.take()) {
      if (this.#failure === undefined) await this.#flush(batch);
      if (this.#failure === undefined) batch.done.resolve();
      else batch.done.reject(this.#failure);
      this.#encoder.giveBack(batch);
    }
    this.#running = undefined;
  }

  async #flush(batch: Batch): Promise<void> {
    const bytes = batch.records.length;
    const beginMs = this.#nowMs();
    try {
      const start = batch.begins === undefined ? this.#files.offset : 0;
      assert(start + bytes === batch.endOffset, 'a write begins where the one before it has ended');
      if (this.#isDurableWrite(batch)) {
        if (this.#failpoints) await this.#failpoints.hit('walBeforeSync');
        await this.#files.write(batch.records.content, true);
        if (this.#failpoints) await this.#failpoints.hit('walAfterSync');
        const tookMs = this.#nowMs() - beginMs;
        this.#report?.({ bytes, writeMs: tookMs, syncMs: tookMs });
        return;
      }
      await this.#write(batch);
      const writtenMs = this.#nowMs();
      const synced = await this.#sync(batch);
      const syncMs = synced ? this.#nowMs() - writtenMs : undefined;
      this.#report?.({ bytes, writeMs: writtenMs - beginMs, syncMs });
    } catch (cause) {
      this.fail(cause);
    }
  }

  /** Whether the batch can be written and synced in one operation, which does not sync earlier writes. */
  #isDurableWrite({ begins, seals, needsSync }: Batch): boolean {
    return needsSync && begins === undefined && !seals && !this.#unsynced;
  }

  async #write({ begins, records }: Batch): Promise<void> {
    const { content } = records;
    if (begins === undefined) return this.#files.write(content);
    await this.#files.begin(begins.name, content.subarray(0, begins.headerBytes));
    if (content.length > begins.headerBytes) await this.#files.write(content.subarray(begins.headerBytes));
  }

  async #sync({ seals, needsSync }: Batch): Promise<boolean> {
    if (this.#failpoints && (seals || needsSync)) await this.#failpoints.hit('walBeforeSync');
    if (seals) await this.#files.seal();
    else if (needsSync) await this.#files.sync();
    if (this.#failpoints && (seals || needsSync)) await this.#failpoints.hit('walAfterSync');
    this.#unsynced = !seals && !needsSync;
    return seals || needsSync;
  }

  #nowMs(): number {
    return this.#clock?.monotonicMs() ?? 0;
  }
}
