import { mainOf } from '@quorate/protocol/conventions';
import { DamagedObjectError } from '../backup-error.ts';
import { type Catalog, newestKnown, type Segment } from '../catalog/catalog.ts';
import { isFormat1, type Timeline } from '../catalog/names.ts';
import { comparePositions, isBefore } from '../catalog/position.ts';
import { UnencryptedError } from '../object/encoding.ts';
import { type BackupEntry, lastRecordIn } from '../object/entry.ts';
import { timelinesMax } from '../object/head.ts';
import { type Milestones, type Reading, SegmentReader, type Summary } from '../object/segment.ts';
import type { BackupSource } from '../source/backup-source.ts';
import type { Descent, Relation } from './rivals.ts';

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

/** The member whose timeline is sought. */
export interface Member {
  readonly source: BackupSource;
  /** Has the milestones from before the source's start. */
  readonly memory?: { readonly value: { readonly [Kind in 'milestones' | 'stamps']?: Milestones | undefined } };
}

/**
 * Finds the timeline that a source provably continues; undefined if there is none. A cluster's id proves nothing: a
 * restored cluster has the same one, and so has any other with the same peer URLs.
 */
export async function findOwnTimeline(
  catalogs: readonly Catalog[],
  options: Member & Reading,
  isOwn: typeof continues = async (own, end) => (await relationTo(own, end)) === 'own',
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
    if (end === undefined || !(await isOwn(options, end))) continue;
    if (end.summary?.chosen === undefined) return end;
    if (end.summary.chosen !== chosen?.summary?.chosen) chosen = end;
  }
  return chosen;
}

export function descentOf(end: SegmentEnd | undefined): Descent | undefined {
  return end && { ...end.summary, isPolled: end.segment.kind === 'polled' };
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
  return { timeline, segment, summary, lastRecord };
}

/** Whether a source may add to a segment's timeline: not while a silent member may know that it is of other data. */
export async function continues(own: Member, end: SegmentEnd): Promise<boolean> {
  if ((await relationTo(own, end)) !== 'own') return false;
  const { stamp, milestones } = end.summary ?? {};
  if (stamp && own.source.hasApplied?.(stamp)) return true;
  const { agree, isPending } = await compareMilestones(own, milestones);
  return agree ?? !isPending;
}

export async function relationTo(own: Member, end: SegmentEnd): Promise<Relation> {
  const relation = await relationNow(own, end);
  if (relation === 'own') return relation;
  // A new leader may not have applied all that the one before has stored.
  await own.source.catchUp?.();
  return relationNow(own, end);
}

export function knownMilestones({ source, memory }: Member): Milestones {
  return { ...memory?.value.stamps, ...memory?.value.milestones, ...source.milestones?.() };
}

/**
 * Whether stored milestones agree with this cluster's; undefined if they have none in common. A member that has caught
 * up by snapshot lacks them, and asks the others. The result is pending if only a silent member could tell. `blankIds`
 * are the members that are silent, run etcd or take no backups.
 */
export async function compareMilestones(
  own: Member,
  stored: Milestones = {},
): Promise<{ readonly agree: boolean | undefined; readonly isPending: boolean; readonly blankIds: readonly string[] }> {
  const known = knownMilestones(own);
  const matchesOf = (other: Milestones = {}) =>
    Object.entries(stored).flatMap(([index, crc]) => (index in other ? [other[index] === crc] : []));
  const asks = matchesOf(known).length === 0 && Object.keys(stored).length > 0;
  const otherIds = own.source.memberIds?.()?.filter((id) => id !== own.source.memberId) ?? [];
  const responses = asks ? ((await own.source.othersMilestones?.()) ?? []) : [];
  const matches = [known, ...responses].flatMap((each) => matchesOf(each));
  const agree = matches.length > 0 ? !matches.includes(false) : undefined;
  const blankIds = otherIds.filter((_, at) => asks && Object.keys(responses[at] ?? {}).length === 0);
  return { agree, isPending: agree === undefined && responses.includes(undefined), blankIds };
}

async function relationNow(own: Member, { timeline, segment, summary, lastRecord }: SegmentEnd): Promise<Relation> {
  const { source } = own;
  const view = await source.open();
  try {
    // The steps of a polled cluster and those of a log cannot be compared.
    const hasSameSteps = isFormat1(timeline) || (view.step === undefined) === (segment.kind === 'polled');
    const isInLog = summary?.stamp && source.hasApplied?.(summary.stamp);
    const step = (hasSameSteps ? view.step : undefined) ?? segment.end.step;
    if (isInLog === false) return 'foreign';
    // Two clusters that began empty may have the same last record, because their clients do the same.
    if (!isInLog && (await compareMilestones(own, summary?.milestones)).agree === false) return 'foreign';
    if (isBefore({ revision: view.revision, step }, segment.end)) return isInLog ? 'related' : 'foreign';
    if (lastRecord === undefined) {
      // Only a log tells a cluster from another one that had no keys yet. Without a log, every cluster continues that.
      const isEmpty = segment.end.revision === 1 && !summary?.stamp && !source.stamp?.();
      return hasSameSteps && (isInLog || isEmpty) ? 'own' : 'unknown';
    }
    const revision = mainOf(lastRecord.key);
    if (revision > view.revision) return 'foreign';
    if (await view.contains(lastRecord.key, lastRecord.value)) return hasSameSteps ? 'own' : 'related';
    if (revision <= source.compactRevision) return isInLog ? 'own' : 'unknown';
    return isInLog ? 'related' : 'foreign';
  } finally {
    view.close();
  }
}
