import { knob } from '@quorate/ports';
import { damagedFile } from './database-error.ts';
import { encodeMeta } from './format/meta.ts';
import type { PageBitmap } from './pages/page-bitmap.ts';
import type { Reader } from './transaction/reader.ts';
import { PageReader } from './walk/page-reader.ts';
import { walkTree } from './walk/walk-tree.ts';

const copyChunkBytes = knob('copyChunkBytes', 1024 * 1024, 8192);

/** Chunks read ahead. Each read takes a turn of the event loop, which lasts milliseconds on a busy member. */
const chunksAhead = 4;

/**
 * A consistent copy of the database at one commit, as a complete database file. Pages that the commit does not use are
 * zeros, because in the file they still hold what was deleted.
 */
export interface DatabaseCopy {
  /** Length of the whole copy. */
  readonly sizeBytes: number;
  /** Number of the commit that is copied. */
  readonly transactionId: number;
  /** The bytes in order, in chunks of at most 1 MiB, which the caller may keep. Iterate only once. */
  chunks(): AsyncGenerator<Uint8Array>;
  /** Hands back a chunk that nothing uses any more, so that a later one is read into its memory. */
  recycle?(chunk: Uint8Array): void;
  /** Releases the pages of that commit. Happens automatically when the iteration of `chunks` ends. */
  close(): void;
}

export interface CopyOptions {
  /**
   * Checks the pages while the chunks are read instead of before, so that the first chunk is ready at once. Damage then
   * rejects the iteration before its last chunk. Only for receivers that discard an incomplete copy.
   */
  readonly checksWhileRead?: boolean;
  /** Does not check the pages at all. Only for receivers that check every page before they use the copy. */
  readonly skipsCheck?: boolean;
}

/**
 * Copies what a reader sees, and closes the reader when done. Resolves when that commit is durable, and thus in the
 * file, and every page in the file has been checked. The copy contains the bytes as they are, so the check keeps damage
 * from spreading. `unused` are the pages that the commit does not reach, as far as the store knows them.
 */
export async function openCopy(reader: Reader, unused: PageBitmap, options: CopyOptions = {}): Promise<DatabaseCopy> {
  const { checksWhileRead = false, skipsCheck = false } = options;
  try {
    await reader.store.flushed();
    if (!reader.store.knowsFreePages || (!checksWhileRead && !skipsCheck)) await requireWhole(reader, unused);
  } catch (error) {
    reader.close();
    throw error;
  }
  const spare: Uint8Array[] = [];
  return {
    sizeBytes: reader.sizeBytes,
    transactionId: reader.transactionId,
    chunks: () => readChunks(reader, unused, checksWhileRead && !skipsCheck, spare),
    recycle: (chunk) => void (chunk.length === copyChunkBytes.max && spare.push(chunk)),
    close: () => reader.close(),
  };
}

/** Also completes `unused` if the store does not know its free pages. */
async function requireWhole(reader: Reader, unused: PageBitmap, onChecked?: (bytes: number) => void): Promise<void> {
  const { store, meta } = reader;
  if (store.file === undefined) {
    return;
  }
  const onProblem = (problem: string) => {
    const error = damagedFile(store.file?.path, problem);
    store.cache.onDamage?.(error);
    throw error;
  };
  const reached = await walkTree(meta, {
    reader: new PageReader(store.cache, store.file, meta.highWater, true),
    // The pages of a closed reader may have been reused, and would look damaged.
    beforeBatch: () => reader.root.tree.requireOpen(),
    onPage: ({ id, span }) => {
      // The copy would lack it.
      for (let each = id; each < id + span; each++) {
        if (unused.has(each)) onProblem(`page ${each} is in use, but listed as free`);
      }
      onChecked?.(span * store.pageSize);
    },
    onProblem,
  });
  if (store.knowsFreePages) return;
  for (let id = 2; id < meta.highWater; id++) if (!reached.has(id)) unused.add(id);
}

async function* readChunks(
  reader: Reader,
  unused: PageBitmap,
  checks: boolean,
  spare: Uint8Array[],
): AsyncGenerator<Uint8Array> {
  const { file, pageSize } = reader.store;
  let checkedBytes = 2 * pageSize;
  let wake: (() => void) | undefined;
  const advance = (bytes: number) => {
    checkedBytes += bytes;
    wake?.();
    wake = undefined;
  };
  const check = checks ? requireWhole(reader, unused, advance) : Promise.resolve();
  let hasFailed = false;
  const checked = check
    .catch(() => {
      hasFailed = true;
    })
    .then(() => advance(Number.POSITIVE_INFINITY));
  const reads: Promise<Uint8Array>[] = [];
  try {
    yield metaPages(reader);
    for (let at = 2 * pageSize, count = 1; at < reader.sizeBytes; at += copyChunkBytes.max, count++) {
      const chunk = await (reads.shift() ?? readChunk(reader, at, spare));
      // The check reads in the tree's order, and may take minutes longer. If the chunks ran ahead, all of that wait
      // would come before the last one, and the receiver would give up on a silent sender.
      while (checkedBytes < at) await new Promise<void>((resolve) => (wake = resolve));
      if (at + copyChunkBytes.max >= reader.sizeBytes || hasFailed) await check;
      reader.root.tree.requireOpen();
      // Later chunks are read from the file while the caller sends this one, more of them as it goes on.
      while (file !== undefined && reads.length < Math.min(count, chunksAhead)) {
        const nextAt = at + (reads.length + 1) * copyChunkBytes.max;
        if (nextAt >= reader.sizeBytes) break;
        const read = readChunk(reader, nextAt, spare);
        // A failure is reported when the caller asks for the chunk.
        read.catch(() => {});
        reads.push(read);
      }
      yield clearUnused(chunk, at, pageSize, unused);
    }
  } finally {
    // The file must not be closed, nor its pages reused, before.
    await Promise.allSettled(reads);
    // This also ends the check.
    reader.close();
    await checked;
  }
}

async function readChunk(reader: Reader, at: number, spare: Uint8Array[]): Promise<Uint8Array> {
  const { file, pageSize } = reader.store;
  const length = Math.min(copyChunkBytes.max, reader.sizeBytes - at);
  const chunk = spare.pop()?.subarray(0, length) ?? new Uint8Array(Buffer.allocUnsafeSlow(length).buffer);
  if (file !== undefined) return chunk.fill(0, await file.read(chunk, at));
  copyFromMemory(reader, chunk.fill(0), at / pageSize);
  return chunk;
}

/** Pages in use need no such care: both bbolt and `encodeNode` leave zeros after the last element. */
function clearUnused(chunk: Uint8Array, at: number, pageSize: number, unused: PageBitmap): Uint8Array {
  for (let id = Math.floor(at / pageSize); id * pageSize < at + chunk.length; id++) {
    if (unused.has(id)) chunk.fill(0, Math.max(0, id * pageSize - at), (id + 1) * pageSize - at);
  }
  return chunk;
}

/**
 * Both metas of the copy point to the same tree. The second has a transaction id one lower, so that it is clear which
 * is newer.
 */
function metaPages({ meta }: Reader): Uint8Array {
  const bytes = new Uint8Array(2 * meta.pageSize);
  encodeMeta(meta, 0, bytes);
  encodeMeta({ ...meta, transactionId: Math.max(0, meta.transactionId - 1) }, 1, bytes.subarray(meta.pageSize));
  return bytes;
}

/** Copies pages from the cache into a chunk. A page with overflow that crosses the chunk's border is copied in part. */
function copyFromMemory(reader: Reader, chunk: Uint8Array, firstId: number): void {
  const { cache, pageSize } = reader.store;
  const end = firstId + chunk.length / pageSize;
  for (let id = firstId - 1; id >= 2; id--) {
    const before = cache.peek(id);
    if (before !== undefined) {
      const skip = (firstId - id) * pageSize;
      chunk.set(before.bytes.subarray(Math.min(skip, before.bytes.length), skip + chunk.length));
      break;
    }
  }
  for (let id = firstId; id < end; id++) {
    const page = cache.peek(id);
    if (page !== undefined) {
      const at = (id - firstId) * pageSize;
      chunk.set(page.bytes.subarray(0, chunk.length - at), at);
    }
  }
}
