import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import threads, { MessageChannel, type WorkerOptions } from 'node:worker_threads';

/** Runs in the thread before its own source. Each call is sent to the main thread, and waits for its outcome. */
const relaySource = `{
  const { workerData: { relay, bell }, receiveMessageOnPort } = process.getBuiltinModule('node:worker_threads');
  const fs = process.getBuiltinModule('node:fs');
  for (const name of ['open', 'write', 'ftruncate', 'fdatasync', 'fsync', 'close', 'rename']) {
    fs[name + 'Sync'] = (...values) => {
      Atomics.store(bell, 0, 0);
      relay.postMessage([name, ...values]);
      while (Atomics.load(bell, 0) === 0) Atomics.wait(bell, 0, 0);
      const [error, value] = receiveMessageOnPort(relay).message;
      if (error) throw Object.assign(new Error(), error);
      return value;
    };
  }
}`;

type Call = (...values: unknown[]) => void;

/**
 * The WAL's thread has a `node:fs` of its own. This makes it use the callback functions of the main thread instead, so
 * that whatever replaces those also reaches the WAL.
 */
export function relayWalCalls(): void {
  threads.Worker = class extends threads.Worker {
    constructor(source: string | URL, options: WorkerOptions = {}) {
      if (options.name === 'wal') super(relaySource + source, withRelay(options));
      else super(source, options);
    }
  };
  syncBuiltinESMExports();
}

function withRelay(options: WorkerOptions): WorkerOptions {
  const { port1, port2: relay } = new MessageChannel();
  const bell = new Int32Array(new SharedArrayBuffer(4));
  const respond = (error: Error | null, value: unknown) => {
    port1.postMessage([error && { ...error, message: error.message }, value]);
    Atomics.store(bell, 0, 1);
    Atomics.notify(bell, 0);
  };
  const calls = fs as unknown as Record<string, Call>;
  port1.on('message', ([name, ...values]) => (calls[name] as Call)(...values, respond)).unref();
  const transferList = [...(options.transferList ?? []), relay];
  return { ...options, workerData: { ...options.workerData, relay, bell }, transferList };
}
