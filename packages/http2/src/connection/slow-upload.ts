import type { Http2Clock } from '../limits/clock.ts';

/** Fewer bytes are no upload. In particular, the reply to a ping does not cause the next one. */
const uploadBytesMin = 4096;

/** Well below the time for which a client waits for the reply to a ping, in milliseconds. */
const quietMsMax = 500;

/**
 * Notices that a client has been sending for a while and has heard nothing. Its keepalive ping waits behind its own
 * data, and the windows are too large to need an update. So it would take a slow link for a dead server.
 */
export class SlowUpload {
  readonly #clock: Http2Clock;
  #bytesSent = 0;
  #unansweredBytes = 0;
  #sinceMs: number | undefined;

  constructor(clock: Http2Clock) {
    this.#clock = clock;
  }

  /** To be called with the length of each chunk that arrives, and the total that was sent until then. */
  needsSignOfLife(chunkBytes: number, bytesSent: number): boolean {
    if (bytesSent !== this.#bytesSent) {
      this.#bytesSent = bytesSent;
      this.#unansweredBytes = 0;
      this.#sinceMs = undefined;
    }
    this.#unansweredBytes += chunkBytes;
    if (this.#unansweredBytes < uploadBytesMin) return false;
    const nowMs = this.#clock.monotonicMs();
    this.#sinceMs ??= nowMs;
    if (nowMs - this.#sinceMs < quietMsMax) return false;
    this.#sinceMs = nowMs;
    return true;
  }
}
