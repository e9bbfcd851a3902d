import { once } from 'node:events';
import { MessageChannel, type MessagePort, receiveMessageOnPort, Worker } from 'node:worker_threads';
import type { FileCalls, Finish } from './file-calls.ts';

/**
 * For a thread that runs a few lines. By default V8 reserves 512 MiB for the code of each, which count against
 * `ulimit -v` and `-d`, and aborts the process if it cannot have them.
 */
export const smallThread = { codeRangeSizeMb: 8 } as const;

/** The most that one call writes. Copying it takes a millisecond, and only the part that is used takes memory. */
const sharedBytes = 4 * 1024 * 1024;

/**
 * A write that does not fit is cut at a multiple of this in its file, because the process may die before the rest. etcd
 * recognizes a torn record only by a whole sector of zeros.
 */
const blockBytes = 4096;

/**
 * Makes each call that it is sent, and responds with the result, or with the error in an array. It sleeps on the number
 * of calls, which is cheaper than an event loop. A call is in `lone` if that has its number, and otherwise on the port.
 */
const threadSource = `
const { parentPort, receiveMessageOnPort, workerData } = process.getBuiltinModule('node:worker_threads');
const { shared, sentCount, lone, port } = workerData;
const fs = process.getBuiltinModule('node:fs');
const write = (descriptor, from, bytes, at) => fs.writeSync(descriptor, shared, from, bytes, at);
const make = ([name, ...values]) => (name === 'write' ? write : fs[name + 'Sync'])(...values);
parentPort.postMessage('ready');
for (let done = 0; ; done = (done + 1) | 0) {
  while (Atomics.load(sentCount, 0) === done) Atomics.wait(sentCount, 0, done);
  try {
    const isLone = lone[0] === done;
    if (isLone) lone[0] = NaN;
    port.postMessage(isLone ? write(lone[1], lone[2], lone[3], lone[4]) : make(receiveMessageOnPort(port).message));
  } catch (error) {
    port.postMessage([{ ...error, message: error.message }]);
  }
}`;

/** What both threads see. */
interface SharedMemory {
  /** The bytes to write. */
  readonly shared: Uint8Array;
  readonly sentCount: Int32Array;
  /** A write that was sent to the idle thread: its number among the calls, and its four arguments. */
  readonly lone: Float64Array;
}

/**
 * A thread that makes file calls in order, and nothing else. Node's pool cannot promise that a call begins at once: its
 * queue has no priorities, and a program that embeds a member chooses its size and may fill it. A call costs a little
 * more CPU time than there, and the thread takes 7 MB.
 */
export class FileThread implements FileCalls {
  readonly #worker: Worker;
  readonly #port: MessagePort;
  readonly #memory: SharedMemory;
  /** Who waits for the calls that were sent, oldest first. */
  readonly #sent: Finish<never>[] = [];
  /** Writes that wait for room in the shared bytes, which are used from their start again once no call is left. */
  #waiting: (() => void)[] = [];
  #usedBytes = 0;
  #failure: Error | undefined;
  #isStopping = false;

  /** Rejects if this process may not start threads. Debuggers show `name`. */
  static async start(name: 'wal' | 'log'): Promise<FileThread> {
    const memory = {
      shared: new Uint8Array(new SharedArrayBuffer(sharedBytes)),
      sentCount: new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT)),
      lone: new Float64Array(new SharedArrayBuffer(5 * Float64Array.BYTES_PER_ELEMENT)).fill(Number.NaN),
    };
    const { port1, port2 } = new MessageChannel();
    const worker = new Worker(threadSource, {
      name,
      eval: true,
      workerData: { ...memory, port: port2 },
      transferList: [port2],
      // It loads none of the program's hooks, leaves its outputs alone, and does not own the files that it opens.
      execArgv: [],
      env: {},
      stdout: true,
      stderr: true,
      trackUnmanagedFds: false,
      resourceLimits: { ...smallThread, maxYoungGenerationSizeMb: 1 },
    });
    await once(worker, 'message');
    return new FileThread(worker, port1, memory);
  }

  private constructor(worker: Worker, port: MessagePort, memory: SharedMemory) {
    this.#worker = worker;
    this.#port = port;
    this.#memory = memory;
    port.on('message', (response) => this.#receive(response)).unref();
    worker.on('error', (error: Error) => (this.#failure = error));
    worker.on('exit', () => {
      this.#failure ??= new Error('its thread has ended');
      while (this.#sent.length > 0) this.#finish(this.#failure, undefined);
    });
    worker.unref();
  }

  readonly open: FileCalls['open'] = (path, flags, mode, finish) => this.#send(['open', path, flags, mode], finish);
  readonly ftruncate: FileCalls['ftruncate'] = (file, size, finish) => this.#send(['ftruncate', file, size], finish);
  readonly fdatasync: FileCalls['fdatasync'] = (file, finish) => this.#send(['fdatasync', file], finish);
  readonly fsync: FileCalls['fsync'] = (file, finish) => this.#send(['fsync', file], finish);
  readonly close: FileCalls['close'] = (file, finish) => this.#send(['close', file], finish);
  readonly rename: FileCalls['rename'] = (from, to, finish) => this.#send(['rename', from, to], finish);
  readonly stat: FileCalls['stat'] = (path, options, finish) => this.#send(['stat', path, options], finish);

  write(descriptor: number, source: Uint8Array, from: number, bytes: number, at: number, finish: Finish<number>): void {
    this.writev(descriptor, [source.subarray(from, from + bytes)], at, finish);
  }

  writev(descriptor: number, sources: Uint8Array[], at: number, finish: Finish<number>): void {
    const from = this.#usedBytes;
    if (from > sharedBytes / 2) return void this.#waiting.push(() => this.writev(descriptor, sources, at, finish));
    const end = sharedBytes - ((at + sharedBytes - from) % blockBytes);
    for (const source of sources) {
      // `set` would copy byte by byte into shared memory, unless both sides are aligned alike.
      this.#usedBytes += Buffer.prototype.copy.call(source, this.#memory.shared, this.#usedBytes);
    }
    this.#usedBytes = Math.min(this.#usedBytes, end);
    this.#send(['write', descriptor, from, this.#usedBytes - from, at], finish);
  }

  /** Makes a call of `node:fs` by its name, such as `lstat`. Its result arrives without methods. */
  call(name: string, values: readonly unknown[], finish: Finish<unknown>): void {
    this.#send([name, ...values], finish);
  }

  /** Finishes the oldest call if it is done. For the end of the process, when no events are delivered any more. */
  poll(): void {
    const received = receiveMessageOnPort(this.#port);
    if (received !== undefined) this.#receive(received.message);
  }

  /** Ends the thread after its last call. Resolves when it has ended, or at once if a call is left, which may hang. */
  async stop(): Promise<void> {
    this.#isStopping = true;
    if (this.#sent.length === 0) await this.#worker.terminate();
  }

  #send(call: unknown[], finish: Finish<never>): void {
    // A call keeps the process alive, as in the pool.
    if (this.#sent.push(finish) === 1) this.#worker.ref();
    if (this.#failure === undefined) this.#post(call);
    else process.nextTick(() => this.#finish(this.#failure as Error, undefined));
  }

  #post(call: unknown[]): void {
    const { sentCount, lone } = this.#memory;
    // Nearly all calls are such writes, and a message would add a tenth to their cost.
    if (this.#sent.length === 1 && call[0] === 'write') lone.set([sentCount[0], ...call.slice(1)] as number[]);
    else this.#port.postMessage(call);
    Atomics.add(sentCount, 0, 1);
    Atomics.notify(sentCount, 0);
  }

  #receive(response: unknown): void {
    this.#finish(Array.isArray(response) ? Object.assign(new Error(), response[0]) : null, response);
  }

  #finish(error: Error | null, value: unknown): void {
    const finish = this.#sent.shift();
    if (this.#sent.length === 0) {
      this.#worker.unref();
      this.#usedBytes = 0;
      const waiting = this.#waiting;
      this.#waiting = [];
      for (const write of waiting) write();
    }
    finish?.(error, value as never);
    if (this.#isStopping) void this.stop();
  }
}
