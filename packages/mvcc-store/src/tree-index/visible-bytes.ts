import type { KeyEntries } from './key-entries.ts';

/** Size of the version that a read at a revision (0: the latest) finds, encoded; 0 if there is none. */
export function visibleBytes(entries: KeyEntries, entry: number, revision: number): number {
  if (revision <= 0 || entries.main(entry) <= revision) return entries.isDeleted(entry) ? 0 : entries.valueBytes(entry);
  const position = entries.positionAt(entry, revision);
  return position < 0 || entries.isTombstoneAt(entry, position) ? 0 : entries.valueBytesAt(entry, position);
}
