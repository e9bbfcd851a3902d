import { createHash } from 'node:crypto';
import type { Disk, DiskFile } from '@quorate/ports';
import { SnapshotError } from '../snapshot-error.ts';
import { chunkBytes } from './files.ts';
import type { Progress } from './save-snapshot.ts';
import { hasTrailer, trailerBytes } from './snapshot-blobs.ts';

/** The result of checking a snapshot file. */
export interface VerifiedSnapshot {
  /** Bytes of the database, without the SHA-256. */
  readonly databaseBytes: number;
  /** Whether the file ends with a SHA-256. It is correct, unless the check was skipped. */
  readonly hasHash: boolean;
}

export interface VerifyOptions {
  /**
   * Accepts a file without a SHA-256, such as a `db` copied from a data directory. If there is one, it is not checked.
   */
  readonly skipHashCheck?: boolean;
  readonly onProgress?: Progress;
}

/** Checks the SHA-256 at the end of a snapshot file; rejects with `no-hash` or `hash-mismatch`. */
export function verifyDatabaseSnapshot(
  disk: Disk,
  path: string,
  options: VerifyOptions = {},
): Promise<VerifiedSnapshot> {
  return readSnapshot(disk, path, options, async () => {});
}

/**
 * The same, but also copies the database, without the SHA-256, to a file. Do not use the copy until the call resolves,
 * because the hash is checked at the end.
 */
export function copyDatabaseSnapshot(
  disk: Disk,
  path: string,
  target: DiskFile,
  options: VerifyOptions,
): Promise<VerifiedSnapshot> {
  return readSnapshot(disk, path, options, (chunk, at) => target.write(chunk, at));
}

async function readSnapshot(
  disk: Disk,
  path: string,
  { skipHashCheck = false, onProgress }: VerifyOptions,
  take: (chunk: Uint8Array, at: number) => Promise<void>,
): Promise<VerifiedSnapshot> {
  const source = await disk.open(path, 'read');
  try {
    const sizeBytes = await source.size();
    const hasHash = hasTrailer(sizeBytes);
    const databaseBytes = hasHash ? sizeBytes - trailerBytes : sizeBytes;
    if (!hasHash && !skipHashCheck) {
      throw new SnapshotError('no-hash', 'snapshot missing hash but --skip-hash-check=false');
    }
    const hash = createHash('sha256');
    const read = async (buffer: Uint8Array, at: number): Promise<Uint8Array> => {
      const chunk = buffer.subarray(0, databaseBytes - at);
      if ((await source.read(chunk, at)) === chunk.length) return chunk;
      throw new SnapshotError('incomplete', `${path} was truncated while it was being read`);
    };
    let spare: Uint8Array = new Uint8Array(chunkBytes);
    let chunk = await read(new Uint8Array(chunkBytes), 0);
    for (let at = 0; at < databaseBytes;) {
      // While one chunk is hashed, other threads write it and read the next.
      const taken = take(chunk, at);
      at += chunk.length;
      const next = read(spare, at);
      if (hasHash && !skipHashCheck) hash.update(chunk);
      // If one fails, the files must not be closed before the other has ended.
      await Promise.allSettled([taken, next]);
      await taken;
      [chunk, spare] = [await next, chunk];
      onProgress?.(at, databaseBytes);
    }
    if (hasHash && !skipHashCheck) await checkHash(source, databaseBytes, hash.digest());
    return { databaseBytes, hasHash };
  } finally {
    await source.close();
  }
}

async function checkHash(source: DiskFile, databaseBytes: number, computed: Uint8Array): Promise<void> {
  const expected = new Uint8Array(trailerBytes);
  await source.read(expected, databaseBytes);
  if (Buffer.compare(expected, computed) === 0) return;
  const text = `expected sha256 [${expected.join(' ')}], got [${computed.join(' ')}]`;
  throw new SnapshotError('hash-mismatch', text);
}
