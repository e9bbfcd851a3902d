import { type Disk, DiskError, type DiskFile, parentOf } from '@quorate/ports';
import { formatReceivedName, parseReceivedName } from '../snap-file/snap-files.ts';
import { SnapshotError } from '../snapshot-error.ts';
import { chunkBytes, type SaveMeasures, writeAside } from './files.ts';
import { hasTrailer } from './snapshot-blobs.ts';

/**
 * Bytes per write of a received database. Linux caches each write in contiguous memory if it can. In a virtual machine,
 * free blocks of a megabyte have often been returned to the host, and such writes then take five times as long.
 */
const writeBytes = 128 * 1024;

/** Called from time to time with the bytes done so far, and the total if it is known. */
export type Progress = (doneBytes: number, totalBytes: number | undefined) => void;

/**
 * Writes the stream of a snapshot call, including the SHA-256, to a file. It is written to `<path>.part` first, which
 * is then synced and renamed. Resolves to its length. Rejects with `incomplete` if the stream does not end with a hash.
 */
export function saveDatabaseSnapshot(
  disk: Disk,
  path: string,
  blobs: AsyncIterable<Uint8Array>,
  onProgress?: Progress,
): Promise<number> {
  return writeAside(disk, path, `${path}.part`, parentOf(path), async (file) => {
    let at = 0;
    for await (const blob of blobs) {
      await file.write(blob, at);
      at += blob.length;
      onProgress?.(at, undefined);
    }
    if (!hasTrailer(at)) throw new SnapshotError('incomplete', `sha256 checksum not found [bytes: ${at}]`);
    return at;
  });
}

/**
 * Stores a database that the leader sends along with a raft snapshot, as `<index>.snap.db`. `sizeBytes` is the
 * announced size, if known. Rejects with `incomplete` if the actual size differs. If the file already exists it is
 * kept, and the stream is not read.
 */
export async function saveReceivedDatabase(
  disk: Disk,
  directory: string,
  index: number,
  chunks: AsyncIterable<Uint8Array>,
  sizeBytes?: number,
  measures?: SaveMeasures,
): Promise<string> {
  const path = `${directory}/${formatReceivedName(index)}`;
  if ((await disk.kind(path)) !== undefined) return path;
  const fill = async (file: DiskFile) => {
    const at = await writeBlocks(file, inBlocks(chunks));
    if (sizeBytes === undefined || at === sizeBytes) return;
    throw new SnapshotError('incomplete', `the leader sent ${at} bytes of a database of ${sizeBytes}`);
  };
  await writeAside(disk, path, `${directory}/tmp-${formatReceivedName(index)}`, directory, fill, measures);
  return path;
}

/** Writes each block while the next one arrives. Resolves to the length of the file. */
async function writeBlocks(file: DiskFile, blocks: AsyncIterable<Uint8Array>): Promise<number> {
  let at = 0;
  let writing: Promise<unknown> = Promise.resolve();
  try {
    for await (const block of blocks) {
      await writing;
      writing = writeInPieces(file, block, at);
      // A failure is reported by the `await` above or below, which may be reached only after some time.
      writing.catch(() => {});
      at += block.length;
    }
  } finally {
    // The file must not be closed before.
    await Promise.allSettled([writing]);
  }
  await writing;
  return at;
}

/** If a write fails, waits for the others before it rejects. */
async function writeInPieces(file: DiskFile, block: Uint8Array, at: number): Promise<void> {
  const writes: Promise<void>[] = [];
  for (let from = 0; from < block.length; from += writeBytes) {
    writes.push(file.write(block.subarray(from, from + writeBytes), at + from));
  }
  await Promise.allSettled(writes);
  await Promise.all(writes);
}

/**
 * Joins small chunks from the network into blocks, because even a small write takes a turn of the event loop. A block
 * stays valid while the next one is awaited.
 */
async function* inBlocks(chunks: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  let block = new Uint8Array(chunkBytes);
  let other = new Uint8Array(chunkBytes);
  let length = 0;
  for await (const chunk of chunks) {
    for (let at = 0; at < chunk.length;) {
      const piece = chunk.subarray(at, at + block.length - length);
      block.set(piece, length);
      length += piece.length;
      at += piece.length;
      if (length < block.length) continue;
      yield block;
      [block, other] = [other, block];
      length = 0;
    }
  }
  if (length > 0) yield block.subarray(0, length);
}

/** The path of the received database for an index; undefined if there is none. */
export async function findReceivedDatabase(disk: Disk, directory: string, index: number): Promise<string | undefined> {
  const path = `${directory}/${formatReceivedName(index)}`;
  return (await disk.kind(path)) === 'file' ? path : undefined;
}

/** Removes received databases for indexes below `index`. Resolves to their paths. */
export async function purgeReceivedDatabases(disk: Disk, directory: string, index: number): Promise<string[]> {
  const removed: string[] = [];
  for (const name of await disk.list(directory)) {
    const received = parseReceivedName(name);
    if (received === undefined || received >= index) continue;
    const path = `${directory}/${name}`;
    try {
      await disk.remove(path);
    } catch (error) {
      // A transfer that was refused, or another purge, has removed it in the meantime.
      if (!(error instanceof DiskError) || error.code !== 'not-found') throw error;
    }
    removed.push(path);
  }
  return removed;
}
