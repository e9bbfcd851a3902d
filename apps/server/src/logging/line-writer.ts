import { fstatSync, ftruncateSync, writeSync } from 'node:fs';

/** Lines that were not written, or only in part. */
export interface Loss {
  readonly lines: number;
  /** The system's error. */
  readonly error: string;
}

/** A destination for whole lines. Writes are synchronous, so that everything logged before a crash is preserved. */
export interface LogOutput {
  /** Returns a `Loss` if not all lines were written. */
  // biome-ignore lint/suspicious/noConfusingVoidType: an output that cannot fail returns nothing.
  write(lines: string): Loss | void;
  close(): void;
}

/**
 * How often a write to a full pipe is retried, one millisecond apart. A reader may be slow for a moment, but one that
 * reads nothing for a second is stuck, and the member must not wait for it any longer.
 */
const fullPipeRetriesMax = 1_000;

const newline = 0x0a;

const pause = new Int32Array(new SharedArrayBuffer(4));

/**
 * Writes whole lines to a file descriptor, synchronously. While the reader of a pipe is stuck, lines are dropped
 * without waiting. The first line that fits again starts on a new line.
 */
export class LineWriter {
  readonly #descriptor: number;
  readonly #isOwnFile: boolean;
  #isStuck = false;
  /** Whether the last line was cut off in the middle. */
  #isTorn = false;

  /** @param isOwnFile whether nobody else appends to it, so that a line that was cut off can be removed */
  constructor(descriptor: number, isOwnFile = false) {
    this.#descriptor = descriptor;
    this.#isOwnFile = isOwnFile;
  }

  write(lines: string): Loss | undefined {
    const start = this.#isTorn ? 1 : 0;
    const bytes = Buffer.from(this.#isTorn ? `\n${lines}` : lines);
    const { written, error } = this.#writeSome(bytes);
    this.#isStuck = error !== undefined;
    if (error === undefined) {
      this.#isTorn = false;
      return undefined;
    }
    const whole = bytes.subarray(0, written).lastIndexOf(newline) + 1;
    if (written > 0) this.#isTorn = written > whole && !this.#removeLast(written - whole);
    return { lines: bytes.subarray(Math.max(whole, start)).filter((byte) => byte === newline).length, error };
  }

  /** A full disk, or a pipe that nobody reads any more, is no reason to stop the member. */
  #writeSome(bytes: Uint8Array): { written: number; error?: string } {
    let written = 0;
    let retries = 0;
    while (written < bytes.length) {
      try {
        written += writeSync(this.#descriptor, bytes, written);
      } catch (error) {
        const { code, message } = error as NodeJS.ErrnoException;
        if (code !== 'EAGAIN' || this.#isStuck || ++retries > fullPipeRetriesMax) return { written, error: message };
        Atomics.wait(pause, 0, 0, 1);
      }
    }
    return { written };
  }

  /** Half a line would stop programs that read the file as JSON. Returns false if the bytes stay. */
  #removeLast(bytes: number): boolean {
    try {
      const file = fstatSync(this.#descriptor);
      if (!this.#isOwnFile || !file.isFile() || file.size < bytes) return false;
      ftruncateSync(this.#descriptor, file.size - bytes);
      return true;
    } catch {
      return false;
    }
  }
}
