/** A client is prompt if it takes a watcher's events at this rate: 800 updates of pods a second. */
const promptBytesPerMs = 16 * 1024;

/** The time that it may take in addition, in milliseconds: a round trip, and a pause of its garbage collector. */
const graceMs = 25;

/**
 * Judges whether the client of a stream reads promptly. Only one delivery earns it time, so it cannot appear busy by
 * watching the same keys many times.
 */
export class ReadingSpeed {
  /** When the stream has to resume; undefined unless it is paused. */
  #dueMs: number | undefined;
  #wasInTime = false;

  /** The stream has paused after a delivery of this many bytes. */
  paused(bytes: number, nowMs: number): void {
    this.#dueMs = nowMs + graceMs + bytes / promptBytesPerMs;
  }

  resumed(nowMs: number): void {
    this.#wasInTime = nowMs <= (this.#dueMs ?? nowMs);
    this.#dueMs = undefined;
  }

  isPrompt(nowMs: number): boolean {
    return this.#wasInTime && nowMs <= (this.#dueMs ?? nowMs);
  }
}
