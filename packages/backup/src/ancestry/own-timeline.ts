import { mainOf } from '@quorate/protocol/conventions';
import { DamagedObjectError } from '../backup-error.ts';
import { type Catalog, newestKnown, type Segment } from '../catalog/catalog.ts';
import { isFormat1, type Timeline } from '../catalog/names.ts';
import { comparePositions, isBefore } from '../catalog/position.ts';
import { UnencryptedError } from '../object/encoding.ts';
import { type BackupEntry, lastRecordIn } from '../object/entry.ts';
import { timelinesMax } from '../object/head.ts';
import { type LogStamp, type Reading, SegmentReader, type Stamps, type Summary } from '../object/segment.ts';
import type { BackupSource } from '../source/backup-source.ts';

/** How many of a timeline's last segments are tried. */
const segmentsMax = 8;

/** What a segment says about the cluster that has stored it. */
export interface SegmentEnd {
  readonly timeline: Timeline;
  readonly segment: Segment;
  /** Undefined in format 1. */
  readonly summary: Summary | undefined;
  readonly lastRecord: BackupEntry | undefined;
}

/** The end of a timeline. */
export interface TimelineEnd extends SegmentEnd {
  readonly catalog: Catalog;
  /** Later segments that cannot be read. */
  readonly damaged: readonly string[];
}

/** The stamps that a member keeps on its disk. */
interface StampMemory {
  readonly value: { readonly stamps?: Stamps | undefined };
  readonly settled: Promise<void>;
  addStamps(added: Stamps, step: number): void;
}

/** The member whose timeline is sought. */
export interface Member {
  readonly source: BackupSource;
  readonly memory?: StampMemory;
}

/** How a source relates to a segment. */
export type Relation =
  /** it provably continues the segment */
  | 'own'
  /** it is the same cluster, but the segment was read in another way, or from a member with other data */
  | 'related'
  /** it is provably another cluster, or one that has lost the segment's changes */
  | 'foreign'
  /** the last record is compacted, and no member has the stamp */
  | 'unknown'
  /** the same, but a member that does not respond may have it */
  | 'pending';

/**
 * Finds the timeline that a source provably continues; undefined if there is none. A cluster's id proves nothing: a
 * restored cluster has the same one, and so has any other with the same peer URLs.
 */
export async function findOwnTimeline(
  catalogs: readonly Catalog[],
  options: Member & Reading,
): Promise<TimelineEnd | undefined> {
  let chosen: TimelineEnd | undefined;
  for (const [index, catalog] of catalogs.slice(0, timelinesMax).entries()) {
    // A clone also continues a chosen cluster that has been idle since. But its own timeline reaches further.
    if (chosen !== undefined && !isBefore(chosen.segment.end, newestKnown(catalog).end)) continue;
    const end = await readEnd(catalog, options).catch((error) => {
      // With a key that is wrong for the newest timeline, nothing is written. Earlier ones may have had another.
      const isOfOthers = error instanceof UnencryptedError || (index > 0 && error.code === 'key');
      if (!isOfOthers) throw error;
    });
    if (end === undefined || (await relationTo(options, end)) !== 'own') continue;
    if (end.summary?.chosen === undefined) return end;
    if (end.summary.chosen !== chosen?.summary?.chosen) chosen = end;
  }
  return chosen;
}

/** Undefined if none of the timeline's last segments can be read. */
export async function readEnd(catalog: Catalog, options: Reading): Promise<TimelineEnd | undefined> {
  const newest = catalog.changes.toSorted((a, b) => comparePositions(b.end, a.end) || b.runMs - a.runMs);
  const damaged: string[] = [];
  for (const segment of newest.slice(0, segmentsMax)) {
    try {
      return { ...(await readSegmentEnd(catalog.timeline, segment, options)), catalog, damaged };
    } catch (error) {
      if (!(error instanceof DamagedObjectError)) throw error;
      damaged.push(segment.name);
    }
  }
  return undefined;
}

export async function readSegmentEnd(timeline: Timeline, segment: Segment, reading: Reading): Promise<SegmentEnd> {
  const { summary, blocks } = await new SegmentReader(reading, timeline).open(segment);
  let lastRecord: BackupEntry | undefined;
  for await (const block of blocks) lastRecord = lastRecordIn([block]) ?? lastRecord;
  return { timeline, segment, summary: summary && withStaleMark(summary), lastRecord };
}

function withStaleMark(summary: Summary): Summary {
  const { stamp } = summary;
  return stamp && isStale(stamp, summary) ? { ...summary, stamp: { ...stamp, isStale: true } } : summary;
}

/** 0.4.0 marks no stamp as stale. One from before the segment's own changes is. */
export function isStale(stamp: LogStamp, { start, end }: Pick<Summary, 'start' | 'end'>): boolean {
  return stamp.isStale === true || (stamp.index <= start.step && end.revision > start.revision);
}

export async function relationTo(own: Member, end: SegmentEnd): Promise<Relation> {
  if ((await relationNow(own, end)) === 'own') return 'own';
  // A new leader may not have applied all that the one before has stored.
  await own.source.catchUp?.();
  const relation = await relationNow(own, end);
  if (relation !== 'unknown' || !end.summary?.stamp || !own.memory) return relation;
  const haveAllResponded = await learnStamps(own.source, own.memory);
  const learned = await relationNow(own, end);
  return learned === 'unknown' && !haveAllResponded ? 'pending' : learned;
}

export function isSameCluster(relation: Relation): boolean {
  return relation === 'own' || relation === 'related';
}

/** Whether the cluster has applied all of a stamp's segment; undefined if neither log nor memory tells. */
export function hasApplied({ source, memory }: Member, stamp: LogStamp): boolean | undefined {
  const crc = memory?.value.stamps?.[stamp.index];
  const isApplied = source.hasApplied?.(stamp) ?? (crc === undefined ? undefined : crc === stamp.crc);
  return isApplied && stamp.isStale ? undefined : isApplied;
}

/** Remembers the stamps of the other members, since all have one log. Resolves with whether all have responded. */
export async function learnStamps(source: BackupSource, memory: StampMemory): Promise<boolean> {
  const responses = (await source.othersStamps?.()) ?? [];
  await memory.settled;
  // A forced start may give other entries the indexes that this member has not reached.
  if (responses.length > 0) memory.addStamps(Object.assign({}, ...responses), source.step ?? 0);
  return !responses.includes(undefined);
}

async function relationNow(own: Member, { timeline, segment, summary, lastRecord }: SegmentEnd): Promise<Relation> {
  const { source } = own;
  const view = await source.open();
  try {
    // The steps of a polled cluster and those of a log cannot be compared.
    const hasSameSteps = isFormat1(timeline) || (view.step === undefined) === (segment.kind === 'polled');
    const isApplied = summary?.stamp && hasApplied(own, summary.stamp);
    const step = (hasSameSteps ? view.step : undefined) ?? segment.end.step;
    if (isApplied === false) return 'foreign';
    if (isBefore({ revision: view.revision, step }, segment.end)) return isApplied ? 'related' : 'foreign';
    if (lastRecord === undefined) {
      // Only a log tells a cluster from another one that had no keys yet. Without a log, every cluster continues that.
      const isEmpty = segment.end.revision === 1 && !summary?.stamp && !source.stamp?.();
      return hasSameSteps && (isApplied || isEmpty) ? 'own' : 'unknown';
    }
    const revision = mainOf(lastRecord.key);
    if (revision > view.revision) return 'foreign';
    if (await view.contains(lastRecord.key, lastRecord.value)) return hasSameSteps ? 'own' : 'related';
    if (revision <= source.compactRevision) return isApplied ? 'own' : 'unknown';
    return isApplied ? 'related' : 'foreign';
  } finally {
    view.close();
  }
}
