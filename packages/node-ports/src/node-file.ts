import fs from 'node:fs';
import { DiskError, type DiskFile } from '@quorate/ports';
import { databaseFiles } from './blocking-calls.ts';
import { toDiskError } from './disk-error.ts';
import type { FileCalls, Finish } from './file-calls.ts';
import { type LockRelease, lockFile } from './file-lock.ts';
import { isOnlyDescriptor } from './only-descriptor.ts';
import { noteBlocked } from './stall-watch.ts';

const { O_WRONLY, O_DSYNC = 0 } = fs.constants;

/** Maximum number of arrays per call: the lowest limit (IOV_MAX) of the systems that Node supports. */
const arraysPerWriteMax = 1_024;

/**
 * Reads that the system's cache serves take a few microseconds, and others at least ten times as long. A single long
 * one may only mean that another process was running, so the average counts.
 */
const slowReadMs = 0.05;
const readsAveraged = 16;
/** Long reads take a while even from the cache, which gives at least this many bytes in a millisecond. */
const cachedBytesPerMs = 1024 * 1024;
/**
 * After a slow read, the next try whether the cache has the data follows this many times its duration later, so tries
 * block for a hundredth of the time.
 */
const slowPeriodFactor = 100;
const slowPeriodMsMax = 1_000;

/** An open file on the machine. Everything except `readNow` runs in other threads. */
export class NodeFile implements DiskFile {
  readonly path: string;
  readonly #descriptor: number;
  /** Where it is changed. It is read in Node's thread pool. */
  readonly #writes: FileCalls;
  #open = true;
  /** Calls in other threads, and what to do after the last one. */
  #calls = 0;
  #onIdle: (() => void) | undefined;
  /** The average duration of `readNow`, and until when it is assumed to be slow. */
  #readMs = 0;
  #slowUntilMs = 0;
  #release: LockRelease;
  /** The descriptor for `writeDurably`, once `#durable` has opened it. */
  #durableDescriptor: number | undefined;
  #durable: Promise<void> | undefined;

  constructor(path: string, descriptor: number, writes: FileCalls) {
    this.path = path;
    this.#writes = writes;
    this.#descriptor = descriptor;
  }

  async size(): Promise<number> {
    return (await this.#stat()).size;
  }

  async isUnlinked(): Promise<boolean> {
    return (await this.#stat()).nlink === 0;
  }

  async isOnlyOpenHere(): Promise<boolean> {
    // Counted as a call, so that the descriptor is not closed and given to another file meanwhile.
    return this.#call<boolean>(
      'stat',
      (finish) => void isOnlyDescriptor(this.#descriptor).then((is) => finish(null, is)),
    );
  }

  #stat(): Promise<fs.Stats> {
    return this.#call<fs.Stats>('stat', (finish) => fs.fstat(this.#descriptor, finish));
  }

  async read(target: Uint8Array, position: number): Promise<number> {
    let done = 0;
    while (done < target.length) {
      const from = done;
      const count = await this.#call<number>('read', (finish) =>
        fs.read(this.#descriptor, target, from, target.length - from, position + from, finish),
      );
      if (count === 0) break;
      done += count;
    }
    return done;
  }

  get isSlow(): boolean {
    return this.#slowUntilMs > 0 && performance.now() < this.#slowUntilMs;
  }

  readNow(target: Uint8Array, position: number): number {
    if (!this.#open) throw this.#closedError('read');
    const startedMs = performance.now();
    try {
      let done = 0;
      while (done < target.length) {
        const count = databaseFiles.readSync(this.#descriptor, target, done, target.length - done, position + done);
        if (count === 0) break;
        done += count;
      }
      this.#noteSpeed(startedMs, done);
      return done;
    } catch (cause) {
      throw toDiskError(cause, 'read', this.path);
    }
  }

  #noteSpeed(startedMs: number, bytes: number): void {
    const nowMs = performance.now();
    noteBlocked(this.path, startedMs, nowMs);
    const tookMs = Math.min(Math.max(0, nowMs - startedMs - bytes / cachedBytesPerMs), slowReadMs * 5);
    this.#readMs += (tookMs - this.#readMs) / readsAveraged;
    if (tookMs <= slowReadMs || this.#readMs <= slowReadMs) return;
    this.#slowUntilMs = nowMs + Math.min(slowPeriodMsMax, slowPeriodFactor * (nowMs - startedMs));
  }

  write(source: Uint8Array, position: number): Promise<void> {
    return this.#writeOne(this.#descriptor, source, position);
  }

  /** One promise, however many calls it takes, because every write to the log passes through here. */
  #writeOne(descriptor: number, source: Uint8Array, position: number): Promise<void> {
    return new Promise((resolve, reject) => {
      let done = 0;
      const writeRest = (): void => {
        if (done === source.length) resolve();
        else if (!this.#open) reject(this.#closedError('write'));
        else {
          this.#writes.write(descriptor, source, done, source.length - done, position + done, written);
          this.#calls++;
        }
      };
      const written: Finish<number> = (error, count) => {
        this.#endCall();
        if (error) {
          reject(toDiskError(error, 'write', this.path));
          return;
        }
        done += count;
        writeRest();
      };
      writeRest();
    });
  }

  writeAll(sources: readonly Uint8Array[], position: number): Promise<void> {
    return this.#writeTo(this.#descriptor, sources, position);
  }

  writeDurably(sources: readonly Uint8Array[], position: number): Promise<void> {
    const descriptor = this.#durableDescriptor;
    if (descriptor === undefined) {
      this.#durable ??= this.#openDurable();
      return this.#durable.then(() => this.writeDurably(sources, position));
    }
    const [source] = sources;
    const written =
      source !== undefined && sources.length === 1
        ? this.#writeOne(descriptor, source, position)
        : this.#writeTo(descriptor, sources, position);
    return descriptor === this.#descriptor ? written.then(() => this.sync()) : written;
  }

  /**
   * Opens a second descriptor for the same file whose writes return only when they are durable. That takes one trip
   * to another thread instead of two, which makes a small write a tenth faster. If that is not possible, the
   * first descriptor serves for both.
   */
  async #openDurable(): Promise<void> {
    let descriptor = this.#descriptor;
    try {
      const path = `/proc/self/fd/${this.#descriptor}`;
      if (process.platform === 'linux') {
        descriptor = await this.#call<number>('open', (finish) =>
          this.#writes.open(path, O_WRONLY | O_DSYNC, 0, finish),
        );
      }
    } catch {
      // The first descriptor works everywhere.
    }
    this.#durableDescriptor = descriptor;
  }

  async #writeTo(descriptor: number, sources: readonly Uint8Array[], position: number): Promise<void> {
    let index = 0;
    let at = position;
    while (index < sources.length) {
      const group = sources.slice(index, index + arraysPerWriteMax);
      let count = await this.#call<number>('write', (finish) => this.#writes.writev(descriptor, group, at, finish));
      at += count;
      for (const source of group) {
        if (count < source.length) {
          // Only a part of this array was written, because it is large or the disk is almost full.
          await this.#writeOne(descriptor, source.subarray(count), at);
          at += source.length - count;
          index++;
          break;
        }
        count -= source.length;
        index++;
      }
    }
  }

  async truncate(size: number): Promise<void> {
    await this.#call<void>('truncate', (finish) =>
      this.#writes.ftruncate(this.#descriptor, size, (error) => finish(error)),
    );
  }

  async sync(): Promise<void> {
    await this.#call<void>('sync', (finish) => this.#writes.fdatasync(this.#descriptor, (error) => finish(error)));
  }

  async lock(): Promise<void> {
    if (!this.#open) throw this.#closedError('lock');
    this.#release = await lockFile(this.#descriptor, this.path);
  }

  async close(): Promise<void> {
    if (!this.#open) return;
    this.#open = false;
    // A call that has not begun yet would reach the next file that gets this descriptor.
    if (this.#calls > 0) await new Promise<void>((resolve) => (this.#onIdle = resolve));
    this.#release?.();
    await this.#durable;
    const durable = this.#durableDescriptor;
    if (durable !== undefined && durable !== this.#descriptor) this.#writes.close(durable, () => {});
    await new Promise<void>((resolve, reject) => {
      this.#writes.close(this.#descriptor, (error) =>
        error ? reject(toDiskError(error, 'close', this.path)) : resolve(),
      );
    });
  }

  #call<T>(operation: string, start: (finish: Finish<T>) => void): Promise<T> {
    if (!this.#open) return Promise.reject(this.#closedError(operation));
    return new Promise<T>((resolve, reject) => {
      start((error, value) => {
        this.#endCall();
        if (error) reject(toDiskError(error, operation, this.path));
        else resolve(value);
      });
      this.#calls++;
    });
  }

  #endCall(): void {
    if (--this.#calls === 0) this.#onIdle?.();
  }

  #closedError(operation: string): DiskError {
    return new DiskError('io', this.path, `cannot ${operation} ${this.path}: it was closed`);
  }
}
