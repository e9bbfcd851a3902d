import { knob, mark } from '@quorate/ports';
import type { StoreState } from '../state/store-state.ts';
import { keyBytes } from '../tree-index/key-text.ts';
import type { Watcher } from './watcher.ts';

/** The work of a search, in records found. It takes a few milliseconds. */
const searchRecords = knob('searchRecords', 16_000, 4);

/**
 * A search takes no further watchers once it has this many bytes. Their events are then sent before they survive a
 * garbage collection, which would double their cost. It takes at least a share of them, because each search also costs
 * a little for every watcher that waits.
 */
const searchBytes = knob('searchBytes', 1024 * 1024, 50);
const searchShareMin = 1 / 128;

/** The work of finding a range in the index, and of passing a key. */
const recordsPerRange = 2;
const recordsPerKey = 0.25;

/** Where a record is in the history. */
export interface RecordPlace {
  readonly main: number;
  readonly sub: number;
  readonly isTombstone: boolean;
  /** The size of the record, or of the key if it is a tombstone. */
  readonly bytes: number;
  /** The position of the first watcher that needs it. */
  readonly watcherAt: number;
}

/** The records that the first of some watchers need, in order. */
export interface FoundRecords {
  readonly watchers: readonly Watcher[];
  readonly places: readonly RecordPlace[];
  /** The records of each of these watchers. Undefined if some have a key in common. */
  readonly shares: readonly Share[] | undefined;
}

/** What was found for one watcher. */
export interface Share {
  readonly watcher: Watcher;
  readonly records: number;
  readonly bytes: number;
}

/**
 * Finds in the index which records watchers need of the revisions `first` to `last`. A watcher of a few keys then costs
 * as much as its events, however much else was written. Returns undefined if reading all records is about as quick.
 */
export function findRecords(
  { index, compactRevision }: StoreState,
  watchers: readonly Watcher[],
  first: number,
  last: number,
): FoundRecords | undefined {
  // The index may have forgotten the deletions of the compacted revision.
  if (first <= compactRevision) return undefined;
  const { entries } = index;
  const places: RecordPlace[] = [];
  /** For each key that has been passed, the revision from which on its records are among the places. */
  const foundFrom = new Map<number, number>();
  let workLeft = Math.min(searchRecords.max, (last - first + 1) / 2);
  const shares: Share[] = [];
  let bytes = 0;
  let overlaps = false;
  for (const watcher of watchers) {
    const { start, end, nextRevision } = watcher;
    const [before, bytesBefore] = [places.length, bytes];
    const isEnough = bytes > searchBytes.max && shares.length >= watchers.length * searchShareMin;
    workLeft -= recordsPerRange;
    index.visit(keyBytes(start), end === undefined ? undefined : keyBytes(end), (entry) => {
      const known = foundFrom.get(entry) ?? last + 1;
      if (known <= last) overlaps = true;
      if (nextRevision < known) foundFrom.set(entry, nextRevision);
      workLeft -= recordsPerKey;
      for (let at = entries.positionAt(entry, known - 1); at >= 0 && workLeft >= 0; at--, workLeft--) {
        const main = entries.mainAt(entry, at);
        if (main < nextRevision) break;
        const isTombstone = entries.isTombstoneAt(entry, at);
        const size = isTombstone ? entries.key(entry).length : entries.valueBytesAt(entry, at);
        places.push({ main, sub: entries.subAt(entry, at), isTombstone, bytes: size, watcherAt: shares.length });
        bytes += size;
      }
      return workLeft >= 0;
    });
    // Those that need no other records come along, and share the events.
    if (isEnough && (workLeft < 0 || places.length > before)) {
      places.length = before;
      break;
    }
    if (workLeft < 0) return undefined;
    shares.push({ watcher, records: places.length - before, bytes: bytes - bytesBefore });
  }
  mark('the index names the records for a watcher');
  places.sort((a, b) => a.main - b.main || a.sub - b.sub);
  return { watchers: watchers.slice(0, shares.length), places, shares: overlaps ? undefined : shares };
}
