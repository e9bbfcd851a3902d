import { logFiles } from '@quorate/node-ports/blocking';
import type { LogRotation } from '../config/server-config.ts';
import { appending, LineWriter, type LogOutput, type Loss, SteppedOutput } from './line-writer.ts';
import { type FileFacts, isFile, LogCalls, type LogSteps } from './log-calls.ts';
import { rotatedPath, tidyRotatedFiles } from './rotated-files.ts';

/**
 * A log file that is renamed before it exceeds its maximum size. The new name contains the time
 * (`quorate-2026-01-02T03-04-05.678.log`). Old files are compressed and removed in the background. If the file is
 * deleted, it is created again.
 */
export class RotatingFile extends SteppedOutput implements LogOutput {
  /** Resolves when the old files of all rotations so far are compressed or removed. */
  tidied: Promise<void> = Promise.resolve();
  readonly #path: string;
  readonly #rotation: LogRotation;
  readonly #nowMs: () => number;
  #descriptor: number;
  #writer: LineWriter;
  #size: number;
  #isTidyingDue = false;

  constructor(path: string, rotation: LogRotation, nowMs: () => number = Date.now) {
    super(new LogCalls('file'));
    this.#path = path;
    this.#rotation = rotation;
    this.#nowMs = nowMs;
    this.#descriptor = logFiles.openSync(path, appending, 0o600);
    this.#writer = new LineWriter(() => this.#descriptor, true, this.calls.start());
    this.#size = logFiles.fstatSync(this.#descriptor).size;
  }

  *append(lines: string): LogSteps<Loss | undefined> {
    try {
      // Lines would still be accepted, and nobody could read them.
      const file = yield* this.calls.make('fstat', this.#descriptor);
      if (file.nlink === 0 && isFile(file)) yield* this.#open();
    } catch (error) {
      return { lines: lines.split('\n').length - 1, error: `the file was deleted: ${(error as Error).message}` };
    }
    const length = Buffer.byteLength(lines);
    if (this.#size > 0 && this.#size + length > this.#rotation.sizeBytesMax) yield* this.#putAside();
    const outcome = yield* this.#writer.append(lines);
    // Lost lines must not count, or empty files would take the place of the old ones.
    if (outcome === undefined) this.#size += length;
    return outcome;
  }

  close(): void {
    this.calls.close(this.#descriptor);
  }

  /**
   * Rotates the file. If that fails because the disk is full or read-only, logging continues in the open file under its
   * latest name, because the log must not end the member.
   */
  *#putAside(): LogSteps<void> {
    // Whether or not this succeeds, the next attempt follows after another full file.
    this.#size = 0;
    try {
      // The file is missing if the previous attempt failed after renaming it. A link or a pipe that has taken its place
      // stays where it is.
      if (isFile(yield* this.#find(this.#path))) yield* this.calls.make('rename', this.#path, yield* this.#freePath());
      yield* this.#open();
    } catch {
      // There is no other place to report the error.
      return;
    }
    if (this.#isTidyingDue) return;
    this.#isTidyingDue = true;
    this.tidied = this.tidied.then(() => {
      this.#isTidyingDue = false;
      return tidyRotatedFiles(this.#path, this.#rotation, this.#nowMs());
    });
  }

  /** The old file is only closed once the new one is open. Otherwise its descriptor could soon be the database's. */
  *#open(): LogSteps<void> {
    const { calls } = this;
    const old = this.#descriptor;
    this.#descriptor = yield* calls.make('open', this.#path, appending, 0o600);
    this.#writer = new LineWriter(() => this.#descriptor, true, calls);
    yield* calls.make('close', old);
    this.#size = isFile(yield* this.#find(this.#path)) ? (yield* calls.make('fstat', this.#descriptor)).size : 0;
  }

  /** Two rotations in the same millisecond must not overwrite each other's file. */
  *#freePath(): LogSteps<string> {
    for (let atMs = this.#nowMs(); ; atMs++) {
      const path = rotatedPath(this.#path, atMs, this.#rotation.localTime);
      if ((yield* this.#find(path)) === undefined && (yield* this.#find(`${path}.gz`)) === undefined) return path;
    }
  }

  #find(path: string): LogSteps<FileFacts | undefined> {
    return this.calls.make('lstat', path, { throwIfNoEntry: false });
  }
}
