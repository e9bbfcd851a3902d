/**
 * The longest that a new write should have to wait behind the pending ones, in milliseconds. Beyond this the member is
 * overloaded: many clients would give up before their writes are answered.
 */
const waitMsMax = 2000;

/**
 * The same after a pause, such as an election. Writes that pile up meanwhile are no sign of overload, and most are
 * answered before they time out, which takes seven seconds by default.
 */
const pauseMsMax = 5000;

/** The expected wait is only taken into account once a write has waited this long, in milliseconds. */
const waitMsNoticed = 500;

/** Lower limit, however slow the disk is. */
const backlogBytesMin = 1024 * 1024;

/** Measurements of the backlog, taken at regular intervals. */
export interface BacklogSample {
  /** How long the oldest pending write has waited so far. */
  readonly waitedMs: number;
  /** Bytes held by pending writes. */
  readonly heldBytes: number;
  /** Bytes of the writes answered since the previous measurement. */
  readonly answeredBytes: number;
  readonly elapsedMs: number;
}

/**
 * Limits the bytes that pending writes may hold. The limit is normally high. When the disk cannot keep up, it drops to
 * what was recently answered in two seconds, so that accepted writes are answered in time and the rest are refused at
 * once.
 */
export class BacklogLimit {
  /** Upper limit, however fast the disk is. */
  bytesMax: number;
  bytes: number;
  #bytesPerMs = 0;
  #silentMs = 0;
  /** Whether the backlog began with, or went through, an interval in which no write was answered. */
  #hasPaused = false;
  /** One measurement cannot tell a slow disk from the beginning of a pause. */
  #seemedSlow = false;

  constructor(bytesMax: number) {
    this.bytesMax = bytesMax;
    this.bytes = bytesMax;
  }

  adjust({ waitedMs, heldBytes, answeredBytes, elapsedMs }: BacklogSample): void {
    // Writes are answered in batches, and a batch may take longer than the interval between two measurements.
    this.#silentMs += elapsedMs;
    if (answeredBytes > 0) {
      const latest = answeredBytes / this.#silentMs;
      this.#bytesPerMs = this.#bytesPerMs === 0 ? latest : (this.#bytesPerMs + latest) / 2;
      this.#silentMs = 0;
    }
    if (answeredBytes === 0) this.#hasPaused = true;
    else if (waitedMs < waitMsNoticed) this.#hasPaused = false;
    const expectedMs = this.#bytesPerMs === 0 ? 0 : heldBytes / this.#bytesPerMs;
    const seemsSlow = waitedMs > waitMsNoticed && expectedMs > waitMsMax;
    const isSlow = waitedMs > waitMsMax || (seemsSlow && this.#seemedSlow);
    this.#seemedSlow = seemsSlow;
    if (this.#hasPaused ? waitedMs > pauseMsMax : isSlow) {
      this.#hasPaused &&= answeredBytes === 0;
      this.bytes = Math.min(this.bytesMax, Math.max(backlogBytesMin, this.#bytesPerMs * waitMsMax));
    } else if (waitedMs < waitMsMax / 2) {
      this.bytes = Math.min(this.bytesMax, 2 * this.bytes);
    }
  }

  /** Changes the upper limit. */
  resize(bytesMax: number): void {
    this.bytes = this.bytes === this.bytesMax ? bytesMax : Math.min(this.bytes, bytesMax);
    this.bytesMax = bytesMax;
  }

  /** Called when no write is pending. */
  reset(): void {
    this.bytes = this.bytesMax;
    this.#bytesPerMs = 0;
    this.#silentMs = 0;
    this.#hasPaused = false;
    this.#seemedSlow = false;
  }
}
