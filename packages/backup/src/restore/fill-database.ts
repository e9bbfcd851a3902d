import { createHash } from 'node:crypto';
import type { DiskFile } from '@quorate/ports';
import { trailerBytes } from '@quorate/snapshot/files';
import { DamagedObjectError } from '../backup-error.ts';
import type { BaseBackup } from '../catalog/listed-bases.ts';
import { decodeObject } from '../object/encoding.ts';
import type { Reading } from '../object/segment.ts';

/** Called from time to time with the bytes read so far, and the total. */
export type RestoreProgress = (doneBytes: number, totalBytes: number) => void;

/** Writes the database of a base backup to an empty file, and checks the SHA-256 at its end. */
export async function fillDatabase(
  { parts }: BaseBackup,
  { target, format }: Reading,
  file: DiskFile,
  onProgress: (doneBytes: number) => void,
): Promise<void> {
  const hash = createHash('sha256');
  let at = 0;
  const write = async (block: Uint8Array): Promise<void> => {
    const writing = file.write(block, at);
    hash.update(block);
    await writing;
    at += block.length;
  };
  // The last block is held back until it is known, because it ends with the hash.
  let last = new Uint8Array(0);
  let doneBytes = 0;
  let next = target.get(parts[0] ?? '');
  for (const [index, name] of parts.entries()) {
    const object = await next;
    const following = parts[index + 1];
    if (following !== undefined) {
      // The next part arrives while this one is written.
      next = target.get(following);
      next.catch(() => {});
    }
    for await (const block of decodeObject(object, format, name)) {
      const [whole, rest] = splitEnd(last, block);
      for (const bytes of whole) await write(bytes);
      last = rest;
    }
    doneBytes += object.length;
    onProgress(doneBytes);
  }
  if (last.length === trailerBytes && hash.digest().equals(last)) return;
  throw new DamagedObjectError(parts[0] ?? '', 'begins a base backup that does not match its hash');
}

/** Keeps back as many bytes as the hash has from the end of two blocks. */
function splitEnd(before: Uint8Array, block: Uint8Array): [readonly Uint8Array[], Uint8Array<ArrayBuffer>] {
  if (block.length >= trailerBytes) {
    const end = block.length - trailerBytes;
    return [[before, block.subarray(0, end)], Uint8Array.from(block.subarray(end))];
  }
  const end = before.length + block.length - trailerBytes;
  const both = Buffer.concat([before, block]);
  return [[both.subarray(0, Math.max(0, end))], Uint8Array.from(both.subarray(Math.max(0, end)))];
}
