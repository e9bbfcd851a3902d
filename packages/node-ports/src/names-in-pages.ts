import { once } from 'node:events';
import fs from 'node:fs';
import { Worker } from 'node:worker_threads';
import { smallThread } from './file-thread.ts';

/** Names in a page, which take about a millisecond to handle. */
const pageNamesMax = 1000;

/** A directory up to this size in bytes has some thousand names, which are read at once. */
const smallBytesMax = 1024 * 1024;

/** Some file systems give all directories a small size. These have turned out to have more than this many names. */
const largePaths = new Set<string>();
const smallNamesMax = 20_000;

/** Responds to each message with a page. Node fails on an entry that vanishes before it has asked for its type. */
const readerSource = `
const { parentPort, workerData } = process.getBuiltinModule('node:worker_threads');
let directory;
parentPort.on('message', () => {
  directory ??= process.getBuiltinModule('node:fs').opendirSync(workerData, { bufferSize: 1 });
  const names = [];
  while (names.length < ${pageNamesMax}) {
    try {
      const entry = directory.readSync();
      if (entry === null) break;
      names.push(entry.name);
    } catch (error) {
      if (error.syscall !== 'lstat' || !['ENOENT', 'ESTALE'].includes(error.code)) throw error;
      names.push(error.path.slice(error.path.lastIndexOf('/') + 1));
    }
  }
  parentPort.postMessage(names);
});`;

/**
 * The names in a directory, each page sorted. Where a file system does not report the types of entries, as NFS may not,
 * Node's `opendir` asks for each with a synchronous call, which blocks for as long as the server is silent. So it runs
 * in a thread of its own, and only for a directory that is too large for `readdir`.
 */
export async function* namesInPages(path: string): AsyncGenerator<string[]> {
  if ((await fs.promises.stat(path)).size <= smallBytesMax && !largePaths.has(path)) {
    const names = (await fs.promises.readdir(path)).sort();
    if (names.length > smallNamesMax) largePaths.add(path);
    while (names.length > 0) yield names.splice(0, pageNamesMax);
    return;
  }
  const reader = new Worker(readerSource, { eval: true, execArgv: [], workerData: path, resourceLimits: smallThread });
  try {
    for (let isFull = true; isFull;) {
      reader.postMessage('next');
      const [names] = (await once(reader, 'message')) as [string[]];
      isFull = names.length === pageNamesMax;
      yield names.sort();
    }
  } finally {
    await reader.terminate();
  }
}
