import { constants, type Stats } from 'node:fs';
import { logFiles } from '@quorate/node-ports/blocking';
import { FileThread, noteBlocked } from '@quorate/node-ports/process';

/** Work on a log. It yields whenever it has to wait. Unlike a promise, it can be continued without an event loop. */
export type LogSteps<Result> = Generator<undefined, Result, void>;

export type FileFacts = Pick<Stats, 'mode' | 'nlink' | 'size'>;

/** The calls that an open log needs. */
const directly = {
  open: (path: string, flags: number, mode: number): number => logFiles.openSync(path, flags, mode),
  write: (descriptor: number, bytes: Uint8Array): number => logFiles.writeSync(descriptor, bytes),
  fstat: (descriptor: number): FileFacts => logFiles.fstatSync(descriptor),
  lstat: (path: string, options: { throwIfNoEntry: false }): FileFacts | undefined => logFiles.lstatSync(path, options),
  ftruncate: (descriptor: number, size: number): void => logFiles.ftruncateSync(descriptor, size),
  rename: (from: string, to: string): void => logFiles.renameSync(from, to),
  close: (descriptor: number): void => logFiles.closeSync(descriptor),
};

type Calls = typeof directly;

/** A write to a file's thread takes a turn of the event loop, so it takes all the lines of a busy turn. In bytes. */
const fileWriteBytesMax = 256 * 1024;

/** Up to this size, a pipe takes a write whole or not at all, so lines of other writers do not land within it. */
export const pipeWriteBytesMax = 4096;

export function isFile(facts: FileFacts | undefined): boolean {
  return facts !== undefined && (facts.mode & constants.S_IFMT) === constants.S_IFREG;
}

/**
 * Makes the system calls of one log. Those for a file wait as long as its file system likes, so they are made by a
 * thread of its own: a hung audit log must not silence the log that reports it.
 */
export class LogCalls {
  readonly isForFile: boolean;
  readonly writeBytesMax: number;
  /** Called when a step that has waited for the thread can go on. */
  onReady: () => void = () => {};
  #starting: Promise<void> | undefined;
  #thread: FileThread | undefined;

  constructor(kind: 'file' | 'pipe') {
    this.isForFile = kind === 'file';
    this.writeBytesMax = kind === 'file' ? fileWriteBytesMax : pipeWriteBytesMax;
  }

  /** Starts the thread for a file. The first call does that too. Until it runs, calls are made directly. */
  start(): this {
    if (!this.isForFile) return this;
    // The member says so if it may have no threads.
    this.#starting ??= FileThread.start('log').then(
      (thread) => {
        this.#thread = thread;
      },
      () => {},
    );
    return this;
  }

  /** Returns the call's result, or throws its error. */
  *make<Name extends keyof Calls>(name: Name, ...values: Parameters<Calls[Name]>): LogSteps<ReturnType<Calls[Name]>> {
    const thread = this.start().#thread;
    if (thread === undefined) return makeDirectly(name, values) as ReturnType<Calls[Name]>;
    let outcome: { readonly error: Error | null; readonly value: unknown } | undefined;
    let isPolling = false;
    const finish = (error: Error | null, value: unknown) => {
      outcome = { error, value };
      if (!isPolling) this.onReady();
    };
    const [descriptor, bytes] = values as Parameters<Calls['write']>;
    if (name === 'write') thread.writev(descriptor, [bytes], currentPosition, finish);
    else thread.call(name, values, finish);
    while (outcome === undefined) {
      yield;
      isPolling = true;
      if (outcome === undefined) thread.poll();
      isPolling = false;
    }
    if (outcome.error !== null) throw outcome.error;
    return outcome.value as ReturnType<Calls[Name]>;
  }

  /** Closes a descriptor, if one is given, without waiting for that. Then ends the thread. */
  close(descriptor?: number): void {
    this.onReady = () => {};
    if (descriptor !== undefined) this.make('close', descriptor).next();
    void this.#starting?.then(() => this.#thread?.stop());
  }
}

const currentPosition = -1;

function makeDirectly(name: keyof Calls, values: readonly unknown[]): unknown {
  const startedMs = performance.now();
  try {
    return (directly[name] as (...values: readonly unknown[]) => unknown)(...values);
  } finally {
    noteBlocked('the log or the audit log', startedMs, performance.now());
  }
}
