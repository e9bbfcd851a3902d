import { mainOf } from '@quorate/protocol';
import { DamagedObjectError } from '../backup-error.ts';
import type { Catalog, Changes } from '../catalog/catalog.ts';
import { isFormat1 } from '../catalog/names.ts';
import { comparePositions, isBefore } from '../catalog/position.ts';
import { type BackupEntry, lastRecordIn } from '../piece/entry.ts';
import { UnencryptedError } from '../piece/piece.ts';
import { SegmentReader, type Summary } from '../piece/segment.ts';
import type { ReadFormat } from '../restore/moment.ts';
import type { BackupSource } from '../source/backup-source.ts';
import type { BackupTarget } from '../target/backup-target.ts';

/** How many timelines of a cluster are tried, newest first, and how many of their last segments. */
const timelinesMax = 8;
const segmentsMax = 8;

/** The end of a timeline. */
export interface TimelineEnd {
  readonly catalog: Catalog;
  readonly segment: Changes;
  /** Undefined in format 1. */
  readonly summary: Summary | undefined;
  readonly lastRecord: BackupEntry | undefined;
  /** Later segments that cannot be read. */
  readonly damaged: readonly string[];
}

export interface OwnTimelineOptions {
  readonly source: BackupSource;
  readonly target: BackupTarget;
  readonly format: ReadFormat;
}

/**
 * Finds the timeline that a source provably continues; undefined if there is none. A cluster's id proves nothing: a
 * restored cluster has the same one, and so has any other with the same peer URLs.
 */
export async function findOwnTimeline(
  catalogs: readonly Catalog[],
  options: OwnTimelineOptions,
): Promise<TimelineEnd | undefined> {
  const { source } = options;
  let hasCaughtUp = false;
  for (const [index, catalog] of catalogs.slice(0, timelinesMax).entries()) {
    const end = await readEnd(catalog, options).catch((error) => {
      // With a key that is wrong for the newest timeline, nothing is written. Earlier ones may have had another.
      const isOfOthers = error instanceof UnencryptedError || (index > 0 && error.code === 'key');
      if (!isOfOthers) throw error;
    });
    if (end === undefined) continue;
    if (await continues(source, end)) return end;
    if (hasCaughtUp) continue;
    // A new leader may not have applied all that the one before has stored.
    await source.catchUp?.();
    hasCaughtUp = true;
    if (await continues(source, end)) return end;
  }
  return undefined;
}

async function readEnd(catalog: Catalog, { target, format }: OwnTimelineOptions): Promise<TimelineEnd | undefined> {
  const reader = new SegmentReader(target, format, catalog.history);
  const newest = catalog.changes.toSorted((a, b) => comparePositions(b.end, a.end) || b.runMs - a.runMs);
  const damaged: string[] = [];
  for (const segment of newest.slice(0, segmentsMax)) {
    try {
      const { summary, blocks } = await reader.open(segment);
      let lastRecord: BackupEntry | undefined;
      for await (const block of blocks) lastRecord = lastRecordIn([block]) ?? lastRecord;
      return { catalog, segment, summary, lastRecord, damaged };
    } catch (error) {
      if (!(error instanceof DamagedObjectError)) throw error;
      damaged.push(segment.name);
    }
  }
  return undefined;
}

async function continues(
  source: BackupSource,
  { catalog, segment, summary, lastRecord }: TimelineEnd,
): Promise<boolean> {
  const view = await source.open();
  try {
    const isPolled = view.step === undefined;
    if (!isFormat1(catalog.history) && isPolled !== (segment.kind === 'polled')) return false;
    if (isBefore({ revision: view.revision, step: view.step ?? segment.end.step }, segment.end)) return false;
    const isInLog = summary?.stamp && source.hasApplied?.(summary.stamp);
    if (isInLog !== undefined) return isInLog;
    // Only a log tells a cluster from another one that had no keys yet. Without a log, every cluster continues that.
    if (lastRecord === undefined) return segment.end.revision === 1 && !summary?.stamp && !source.stamp?.();
    if (mainOf(lastRecord.key) > view.revision) return false;
    return await view.contains(lastRecord.key, lastRecord.value);
  } finally {
    view.close();
  }
}
