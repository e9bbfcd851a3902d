import { constants } from 'node:fs';
import { noteBlocked } from '@quorate/node-ports/internal';
import { logFiles } from '@quorate/node-ports/internal/blocking';

/** Lines that were not written, or only in part. */
export interface Loss {
  readonly lines: number;
  /** The system's error. */
  readonly error: string;
}

/** Nothing if all lines were written. `paused` if the reader has no room, and the output keeps the rest for later. */
export type Outcome = Loss | 'paused' | undefined;

/** A destination for whole lines. It writes at once what it can, so that a crash loses nothing, and never waits. */
export interface LogOutput {
  /** After `paused`, call `resume` until it returns something else. */
  // biome-ignore lint/suspicious/noConfusingVoidType: an output that cannot fail returns nothing.
  write(lines: string): Outcome | void;
  resume?(): Outcome;
  close(): void;
}

const { O_APPEND, O_CREAT, O_NOCTTY, O_NONBLOCK, O_WRONLY } = constants;

/** How a log is opened. For a pipe or a terminal, neither that nor a write waits for the reader. */
export const appending: number = O_WRONLY | O_CREAT | O_APPEND | O_NONBLOCK | O_NOCTTY;

const newline = 0x0a;

/** Writes whole lines to a file, or to a descriptor that does not block. After a loss, it starts on a new line. */
export class LineWriter {
  readonly #descriptor: () => number;
  readonly #isOwnFile: boolean;
  /** Whether the last line was cut off in the middle. */
  #isTorn = false;
  #bytes: Uint8Array = new Uint8Array();
  #written = 0;

  /**
   * @param descriptor throws like a write while it cannot be opened
   * @param isOwnFile whether nobody else appends to it, so that a line that was cut off can be removed
   */
  constructor(descriptor: () => number, isOwnFile = false) {
    this.#descriptor = descriptor;
    this.#isOwnFile = isOwnFile;
  }

  write(lines: string): Outcome {
    this.#bytes = Buffer.from(this.#isTorn ? `\n${lines}` : lines);
    this.#written = 0;
    return this.resume();
  }

  /** A full disk, or a pipe that nobody reads any more, is no reason to stop the member. */
  resume(): Outcome {
    const bytes = this.#bytes;
    const startedMs = performance.now();
    try {
      while (this.#written < bytes.length)
        this.#written += logFiles.writeSync(this.#descriptor(), bytes, this.#written);
      this.#isTorn = false;
      return undefined;
    } catch (error) {
      const { code, message } = error as NodeJS.ErrnoException;
      // The second means that a named pipe has not had a reader yet.
      if (code === 'EAGAIN' || code === 'ENXIO') return 'paused';
      const start = this.#isTorn ? 1 : 0;
      const written = this.#written;
      const whole = bytes.subarray(0, written).lastIndexOf(newline) + 1;
      if (written > 0) this.#isTorn = written > whole && !this.#removeLast(written - whole);
      return {
        lines: bytes.subarray(Math.max(whole, start)).filter((byte) => byte === newline).length,
        error: message,
      };
    } finally {
      noteBlocked('the log or the audit log', startedMs, performance.now());
    }
  }

  /** Half a line would stop programs that read the file as JSON. Returns false if the bytes stay. */
  #removeLast(bytes: number): boolean {
    try {
      const file = logFiles.fstatSync(this.#descriptor());
      if (!this.#isOwnFile || !file.isFile() || file.size < bytes) return false;
      logFiles.ftruncateSync(this.#descriptor(), file.size - bytes);
      return true;
    } catch {
      return false;
    }
  }
}
