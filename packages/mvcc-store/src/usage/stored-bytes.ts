import { revisionKeyBytes } from '@quorate/protocol/conventions';
import type { KeyEntries } from '../tree-index/key-entries.ts';

/** What a record takes in a page besides its encoded version: its revision, and an element header of 16 bytes. */
export const recordOverheadBytes = revisionKeyBytes + 16;

/**
 * What the version at a position takes in the database. A deletion of which nothing earlier is left counts as 0: a
 * compaction at its very revision drops it from the index but not from the database, so a restart brings it back.
 */
export function storedBytesAt(entries: KeyEntries, entry: number, position: number): number {
  if (!entries.isTombstoneAt(entry, position)) return recordOverheadBytes + entries.valueBytesAt(entry, position);
  if (position === 0) return 0;
  const keyBytes = entries.keyBytes(entry);
  const lengthBytes = Math.ceil((32 - Math.clz32(keyBytes)) / 7);
  // The mark after the revision, and the key with its tag and length.
  return recordOverheadBytes + 1 + 1 + lengthBytes + keyBytes;
}

/** What the versions from position `from` up to `to` take in the database. */
export function storedBytes(entries: KeyEntries, entry: number, from = 0, to: number = entries.count(entry)): number {
  let bytes = 0;
  for (let position = from; position < to; position++) bytes += storedBytesAt(entries, entry, position);
  return bytes;
}
