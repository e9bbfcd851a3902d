import { constants } from 'node:fs';
import { isFile, LogCalls, type LogSteps } from './log-calls.ts';

/** Lines that were not written, or only in part. */
export interface Loss {
  readonly lines: number;
  /** The system's error. */
  readonly error: string;
}

/** Nothing if all lines were written. `paused` if the output has to wait, and keeps the rest for later. */
export type Outcome = Loss | 'paused' | undefined;

/** A destination for whole lines. It begins to write at once, so that a crash loses little, and never waits. */
export interface LogOutput {
  /** After `paused`, call `resume` until it returns something else. */
  // biome-ignore lint/suspicious/noConfusingVoidType: an output that cannot fail returns nothing.
  write(lines: string): Outcome | void;
  resume?(): Outcome;
  /** Says how much to write at a time, and when to resume. */
  readonly calls?: LogCalls;
  close(): void;
}

const { O_APPEND, O_CREAT, O_NOCTTY, O_NONBLOCK, O_WRONLY } = constants;

/** How a log is opened. For a pipe or a terminal, neither that nor a write waits for the reader. */
export const appending: number = O_WRONLY | O_CREAT | O_APPEND | O_NONBLOCK | O_NOCTTY;

const newline = 0x0a;

/** An output whose writes are made in steps. */
export abstract class SteppedOutput {
  readonly calls: LogCalls;
  #steps: LogSteps<Loss | undefined> | undefined;

  constructor(calls: LogCalls) {
    this.calls = calls;
  }

  abstract append(lines: string): LogSteps<Loss | undefined>;

  write(lines: string): Outcome {
    this.#steps = this.append(lines);
    return this.resume();
  }

  resume(): Outcome {
    const step = this.#steps?.next();
    return step?.done === false ? 'paused' : step?.value;
  }
}

/** Writes whole lines to a file, or to a descriptor that does not block. After a loss, it starts on a new line. */
export class LineWriter extends SteppedOutput {
  readonly #descriptor: () => number;
  readonly #isOwnFile: boolean;
  /** Whether the last line was cut off in the middle. */
  #isTorn = false;

  /**
   * @param descriptor throws like a write while it cannot be opened
   * @param isOwnFile whether nobody else appends to it, so that a line that was cut off can be removed
   */
  constructor(descriptor: () => number, isOwnFile = false, calls: LogCalls = new LogCalls('pipe')) {
    super(calls);
    this.#descriptor = descriptor;
    this.#isOwnFile = isOwnFile;
  }

  /** A full disk, or a pipe that nobody reads any more, is no reason to stop the member. */
  *append(lines: string): LogSteps<Loss | undefined> {
    const start = this.#isTorn ? 1 : 0;
    const bytes = Buffer.from(this.#isTorn ? `\n${lines}` : lines);
    for (let written = 0; written < bytes.length;) {
      try {
        written += yield* this.calls.make('write', this.#descriptor(), bytes.subarray(written));
      } catch (error) {
        const { code, message } = error as NodeJS.ErrnoException;
        // The second means that a named pipe has not had a reader yet.
        if (code === 'EAGAIN' || code === 'ENXIO') {
          yield;
          continue;
        }
        const whole = bytes.subarray(0, written).lastIndexOf(newline) + 1;
        if (written > 0) this.#isTorn = written > whole && !(yield* this.#removeLast(written - whole));
        return {
          lines: bytes.subarray(Math.max(whole, start)).filter((byte) => byte === newline).length,
          error: message,
        };
      }
    }
    this.#isTorn = false;
    return undefined;
  }

  /** Half a line would stop programs that read the file as JSON. Returns false if the bytes stay. */
  *#removeLast(bytes: number): LogSteps<boolean> {
    try {
      const file = yield* this.calls.make('fstat', this.#descriptor());
      if (!this.#isOwnFile || !isFile(file) || file.size < bytes) return false;
      yield* this.calls.make('ftruncate', this.#descriptor(), file.size - bytes);
      return true;
    } catch {
      return false;
    }
  }
}
