import { emptyBytes, type KeyUsage } from '@quorate/protocol';
import type { Computation } from '@quorate/scheduler';
import type { StoreState } from '../state/store-state.ts';
import type { KeyEntries } from '../tree-index/key-entries.ts';
import { olderNumbers } from '../tree-index/older-revisions.ts';
import type { TreeIndex } from '../tree-index/tree-index.ts';
import { PrefixLevels } from './prefix-levels.ts';
import { recordOverheadBytes, storedBytesAt } from './stored-bytes.ts';
import { Largest, Tally } from './tally.ts';
import { type KeySpan, spanOfPrefix, visitInSlices } from './visit-in-slices.ts';

/** The length of each list, by default and at most. */
const limitDefault = 10;
const limitMax = 100;

/** Prefixes of the second level below each of the first. They point the way, and the next query goes on from there. */
const secondLevelMax = 3;

/** Which keys to add up, and how. */
export interface UsageQuery {
  /** Default: all keys. */
  readonly prefix?: Uint8Array;
  /** Counts only keys in these ranges, which are in order and do not overlap. */
  readonly within?: readonly KeySpan[] | undefined;
  /** The length of each list. Default: 10, at most 100. */
  readonly limit?: number;
  /** The byte that separates the levels in a key. Default: `/`. */
  readonly separator?: number | undefined;
  /** Versions after this revision count as growth. */
  readonly growthSince?: number | undefined;
}

/** What keys take in the database at a revision. The service `quoratepb.Usage` describes the fields. */
export interface CountedUsage {
  readonly revision: number;
  readonly total: KeyUsage;
  readonly largestKeys: KeyUsage[];
  readonly rewrittenKeys: KeyUsage[];
}

/**
 * Adds up the versions up to `revision` by prefix, in slices. The index has all sizes, so nothing is read from the
 * database. It also has the keys in order, so a prefix is complete when the next one begins, and only the largest are
 * kept. The caller must keep compactions beyond `revision` away.
 */
export function* countUsage(index: TreeIndex, revision: number, query: UsageQuery): Computation<CountedUsage> {
  const { prefix = emptyBytes, within = [{ start: emptyBytes, end: undefined }], growthSince = revision } = query;
  const { entries } = index;
  const limit = query.limit !== undefined && query.limit > 0 ? Math.min(query.limit, limitMax) : limitDefault;
  const levels = new PrefixLevels(entries, prefix, query.separator, [limit, secondLevelMax]);
  const largest = new Largest<KeyUsage>(limit);
  const rewritten = new Largest<KeyUsage>(limit);
  const key = new Tally();
  const count = (slice: readonly number[]) => {
    for (let at = 0; at < slice.length; at++) {
      const entry = slice[at] as number;
      measure(entries, entry, revision, growthSince, key);
      if (key.versions === 0) continue;
      if (largest.takes(key.liveBytes)) largest.add(key.liveBytes, key.toUsage(entries.key(entry)));
      if (rewritten.takes(key.historyBytes)) rewritten.add(key.historyBytes, key.toUsage(entries.key(entry)));
      levels.add(entry, key);
    }
    levels.forgetPrevious();
  };
  const wanted = spanOfPrefix(prefix);
  for (const [at, span] of within.entries()) {
    if (at > 0) yield;
    yield* visitInSlices(index, overlapOf(wanted, span), count);
  }
  return { revision, total: levels.finish(), largestKeys: largest.items, rewrittenKeys: rewritten.items };
}

/** The same at the current revision of a store. Compactions wait for it. */
export function* countLatestUsage(state: StoreState, query: UsageQuery): Computation<CountedUsage> {
  const { index, pins, revision, compactRevision } = state;
  const release = pins.pin(Math.max(Math.min(query.growthSince ?? revision, revision), compactRevision));
  try {
    return yield* countUsage(index, revision, query);
  } finally {
    release();
  }
}

/** Sets `key` to what one key takes at a revision. It runs a million times, so it reads each number once. */
function measure(entries: KeyEntries, entry: number, revision: number, growthSince: number, key: Tally): void {
  key.clear();
  const older = entries.olderVersions(entry);
  let lastRevision = 0;
  for (let at = 0; at <= older.length; at += olderNumbers) {
    const isLatest = at === older.length;
    const main = isLatest ? entries.main(entry) : (older[at] as number);
    if (main > revision) break;
    const isTombstone = isLatest ? entries.isDeleted(entry) : ((older[at + 1] as number) & 1) === 1;
    const valueBytes = isLatest ? entries.valueBytes(entry) : (older[at + 2] as number);
    const bytes = isTombstone ? storedBytesAt(entries, entry, at / olderNumbers) : recordOverheadBytes + valueBytes;
    if (bytes > 0) key.versions++;
    if (main > growthSince) key.growthBytes += bytes;
    key.historyBytes += key.liveBytes + (isTombstone ? bytes : 0);
    key.liveBytes = isTombstone ? 0 : bytes;
    lastRevision = main;
  }
  if (key.liveBytes === 0) return;
  key.keys = 1;
  key.heaviest = key.newest = entry;
  key.heaviestBytes = key.bytes;
  key.newestRevision = lastRevision;
}

/** The result ends before it starts if they have no key in common. */
function overlapOf(one: KeySpan, other: KeySpan): KeySpan {
  const endsFirst = other.end === undefined || (one.end !== undefined && Buffer.compare(one.end, other.end) < 0);
  return {
    start: Buffer.compare(one.start, other.start) > 0 ? one.start : other.start,
    end: endsFirst ? one.end : other.end,
  };
}
