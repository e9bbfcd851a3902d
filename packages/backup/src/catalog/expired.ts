import { assert } from '@quorate/ports';
import { type BackupTarget, pagesOf, type StoredObject } from '../target/backup-target.ts';
import { type Catalog, type FoldedSegments, firstIndex, newestKnown, precedes, type Segment } from './catalog.ts';
import type { BaseBackup } from './listed-bases.ts';
import {
  damageNoteName,
  folderOf,
  headName,
  isFormat1,
  parseName,
  type Timeline,
  unconfirmedNoteName,
  writerOfBase,
} from './names.ts';
import { isBefore } from './position.ts';

/** An unfinished base backup of another writer is given this long to finish, in milliseconds. */
const unfinishedMsMax = 10 * 60_000;
/** Another timeline may be that of a running cluster with the same id, until it has been silent for this long. */
const silentMsMin = 3600_000;
/** A time that is further in the future than this was stamped by a wrong clock, in milliseconds. */
const futureMsMax = 24 * 3600_000;

export interface Retention {
  /** The id of the timeline that is being written. */
  readonly timelineId: string;
  /** The present, by the writers' running time and by the wall clock. */
  readonly runMs: number;
  readonly wallMs: number;
  readonly keepMs: number;
  readonly sizeBytesMax: number;
  /** Whether an object belongs to a base backup that is being written. */
  readonly isInProgress: (name: string) => boolean;
  /** The segments that this writer has stored, by name. A clone of its machine uses the same writer's id. */
  readonly ownSegments?: ReadonlyMap<string, unknown>;
  /** The timelines that may have the right data. Each keeps its last recovery point until the operator has chosen. */
  readonly rivals?: readonly Catalog[];
}

export interface Expired {
  readonly bases: readonly BaseBackup[];
  /** The names of the other objects. */
  readonly names: readonly string[];
  /** In outlines: the segments before a base backup go too, except the timeline's last one. */
  readonly folded: readonly { timeline: Timeline; base: BaseBackup; keptName: string | undefined }[];
  /** Whether some are younger than `keepMs`, and go because of the size limit. */
  readonly isShortened: boolean;
}

/** What is removed as a whole. */
type Item = StoredObject | BaseBackup | FoldedSegments;

/**
 * The objects that no recovery point of the last `keepMs` milliseconds needs, and the oldest others while the size is
 * above its limit. An object is old only if both clocks say so. `catalogs` are those of one cluster, newest first.
 */
export function expired(catalogs: readonly Catalog[], retention: Retention): Expired {
  const removed = new Set<string | Item>();
  const keyOf = (item: Item) => ('name' in item ? item.name : item);
  const remove = (items: readonly Item[]): void => {
    for (const item of items) removed.add(keyOf(item));
  };
  const own = catalogs.find(({ timeline }) => timeline.id === retention.timelineId);
  const isRival = (catalog: Catalog) => catalog.copies.length > 0 && retention.rivals?.includes(catalog);
  const isConfirmed = (base: BaseBackup) => !base.isUnconfirmed;
  const isReplaced = (catalog: Catalog) => catalog !== own && own?.copies.some(isConfirmed) && !isRival(catalog);
  const ownObjects = [own?.copies ?? [], own?.changes ?? []].flat();
  const ownSinceMs = ownObjects.reduce((least, { runMs }) => Math.min(least, runMs), retention.runMs);
  const ended: Catalog[] = [];
  for (const catalog of catalogs) {
    const newest = newestKnown(catalog);
    // Writers of format 1 did not count their time. It ended where that of format 2 began.
    const sinceNewestMs = retention.runMs - (isFormat1(catalog.timeline) ? 0 : newest.runMs);
    // The count of another timeline may lag far behind. It is silent at most for as long as this one has been written.
    const silentMs = catalog === own ? sinceNewestMs : Math.min(sinceNewestMs, retention.runMs - ownSinceMs);
    const isOlder = (keepMs: number, { runMs, atMs }: { runMs: number; atMs: number }): boolean => {
      const ageMs = newest.runMs - runMs + silentMs;
      return ageMs >= keepMs && (atMs <= retention.wallMs - keepMs || atMs > retention.wallMs + futureMsMax);
    };
    const keepMs = Math.max(retention.keepMs, catalog === own ? 0 : (catalog.copies.at(-1)?.keepMs ?? 0));
    // Only the size limit removes a confirmed base backup in favour of an unconfirmed one.
    const old = undisputedBases(catalog).filter((base) => isOlder(keepMs, base));
    const base = old.findLast(isConfirmed) ?? old.at(-1);
    const hasEnded = catalog !== own && isOlder(silentMsMin, newest);
    if (hasEnded) ended.unshift(catalog);
    if (hasEnded && isReplaced(catalog) && isOlder(keepMs, newest)) remove(everythingIn(catalog));
    else if (base !== undefined) remove(before(base, catalog));
    // Another cluster with the same id may need hours for its base backup.
    const graceMs = catalog === own ? unfinishedMsMax : futureMsMax;
    remove(catalog.unfinished.filter((part) => isOlder(graceMs, part) && !retention.isInProgress(part.name)));
    remove([...merged(catalog, retention), ...staleNotes(catalog)]);
  }
  const expiredCount = removed.size;
  const limited = own === undefined ? ended : [...ended, own];
  const remainingBytes = (items: readonly Item[]) =>
    items.reduce((sum, item) => sum + (removed.has(keyOf(item)) ? 0 : item.sizeBytes), 0);
  let excessBytes = remainingBytes(limited.flatMap(everythingIn)) - retention.sizeBytesMax;
  const evict = (items: readonly Item[]): void => {
    excessBytes -= remainingBytes(items);
    remove(items);
  };
  for (const catalog of limited) {
    const undisputed = undisputedBases(catalog);
    const older = (index: number) => before(undisputed[index] as BaseBackup, catalog);
    if (excessBytes > 0 && undisputed.length > 0) {
      evict(older(firstIndex(undisputed.length - 1, (index) => remainingBytes(older(index)) >= excessBytes)));
    }
    if (excessBytes > 0 && isReplaced(catalog)) evict(everythingIn(catalog));
    // What must stay of a rival does not cost the cluster its own recovery points.
    if (catalog !== own && isRival(catalog)) excessBytes -= remainingBytes(everythingIn(catalog));
  }
  const folded = catalogs.flatMap(({ timeline, changes, folded = [] }) => {
    const base = folded.findLast((each) => removed.has(each))?.base;
    return base === undefined ? [] : [{ timeline, base, keptName: changes.at(-1)?.name }];
  });
  const bases = catalogs.flatMap(({ copies }) => copies.filter((base) => removed.has(base)));
  const kept = catalogs.filter((each) => each === own || isRival(each)).flatMap(({ copies }) => copies.slice(-1));
  assert(!kept.some((base) => removed.has(base)), 'safe expiry: the cluster and its rivals keep a base backup');
  const names = [...removed].filter((key) => typeof key === 'string');
  return { bases, names, folded, isShortened: removed.size > expiredCount };
}

export function isEmpty({ bases, names, folded }: Expired): boolean {
  return bases.length + names.length + folded.length === 0;
}

/** Removes all objects of a timeline. `catalog` must not be an outline. */
export function removeTimeline(target: BackupTarget, catalog: Catalog): Promise<void> {
  const names = everythingIn(catalog).flatMap((item) => ('name' in item ? [item.name] : []));
  return removeExpired(target, { bases: catalog.copies, names, folded: [], isShortened: false });
}

/** Base backups go before their segments, so that an interrupted removal promises nothing that is gone. */
export async function removeExpired(target: BackupTarget, { bases, names, folded }: Expired): Promise<void> {
  // The last part first, so that what remains of an interrupted removal is unfinished and not damaged.
  for (const { parts } of bases) await target.remove(parts.toReversed());
  if (names.length > 0) await target.remove(names);
  for (const { timeline, base, keptName } of folded) {
    for await (const page of pagesOf(target, `${folderOf(timeline)}/segments/`)) {
      const old = page.filter(({ name }) => {
        const parsed = parseName(name);
        return parsed?.is === 'segment' && precedes(parsed.facts, base) && name !== keptName;
      });
      if (old.length > 0) await target.remove(old.map(({ name }) => name));
    }
  }
}

/**
 * Leaves out a base backup if another writer has stored the changes that lead to it: one of the two may be a clone.
 * An outline shows that only for the last few, but a timeline gets a proven one soon after a clone has written to it.
 */
function undisputedBases({ timeline, copies, changes }: Catalog): readonly BaseBackup[] {
  const isDisputed = (base: BaseBackup, writer = writerOfBase(base)) =>
    changes.some(
      (each) => each.writer !== writer && isBefore(each.start, base.position) && !isBefore(each.end, base.position),
    );
  const from = isFormat1(timeline) ? undefined : changes[0]?.start;
  return copies.filter((base) => from === undefined || !isBefore(from, base.position) || !isDisputed(base));
}

/** What only recovery points before a base backup need. */
function before(base: BaseBackup, { copies, changes, damaged, folded = [] }: Catalog): readonly Item[] {
  const isEarlier = (object: Pick<Segment, 'end' | 'runMs'>) => precedes(object, base);
  // The last segment shows the next writer that the timeline is its own.
  const segments = changes.slice(0, -1).filter(isEarlier);
  const counted = folded.filter((each) => isEarlier({ end: each.base.position, runMs: each.base.runMs - 1 }));
  const bases = copies.slice(0, copies.indexOf(base));
  return [...bases, ...segments, ...counted, ...damaged.filter(isEarlier)];
}

function everythingIn(catalog: Catalog): readonly Item[] {
  const { timeline, copies, changes, checks, unfinished, damaged, notes, folded = [] } = catalog;
  const others = [...checks.map(({ name }) => name), ...notes, ...(isFormat1(timeline) ? [] : [headName(timeline)])];
  const empty = others.map((name) => ({ name, sizeBytes: 0 }));
  return [...copies, ...changes, ...folded, ...unfinished, ...damaged, ...empty];
}

/** Small segments that were merged, but whose removal failed. */
function merged({ changes }: Catalog, { ownSegments }: Retention): readonly Segment[] {
  let wide: Segment | undefined;
  return changes.filter((segment) => {
    if (!ownSegments?.has(segment.name)) return false;
    const isWithin = wide && isBefore(wide.start, segment.start) && isBefore(segment.end, wide.end);
    if (wide === undefined || isBefore(wide.end, segment.end)) wide = segment;
    return isWithin;
  });
}

/** Notes about damaged objects and unconfirmed base backups that are gone. */
function staleNotes({ timeline, notes, damaged, copies }: Catalog): readonly StoredObject[] {
  const needed = new Set(damaged.map(({ name }) => damageNoteName(timeline, name)));
  // Such a note is stored before its base backup, which may arrive after a later one.
  const oldest = unconfirmedNoteName(timeline, Math.max(0, (copies[0]?.runMs ?? 0) - futureMsMax));
  const isStale = (name: string) =>
    name.includes('/unconfirmed-') ? name < oldest : name.includes('/damaged-') && !needed.has(name);
  return notes.filter(isStale).map((name) => ({ name, sizeBytes: 0 }));
}
