import { parentOf } from '@quorate/ports';
import { mainOf } from '@quorate/protocol';
import { DamagedObjectError } from '../backup-error.ts';
import { type Catalog, type Changes, newestKnown } from '../catalog/catalog.ts';
import type { Copy } from '../catalog/listed-bases.ts';
import { type History, isFormat1, writerOfBase } from '../catalog/names.ts';
import { comparePositions, isBefore } from '../catalog/position.ts';
import type { Descent, Relation } from '../catalog/rivals.ts';
import { type BackupEntry, lastRecordIn } from '../piece/entry.ts';
import type { ReadFormat } from '../piece/piece.ts';
import { UnencryptedError } from '../piece/piece.ts';
import { type Milestones, SegmentReader, type Summary } from '../piece/segment.ts';
import type { BackupSource } from '../source/backup-source.ts';
import type { BackupTarget } from '../target/backup-target.ts';
import { timelinesMax } from './heads.ts';
import type { WriterContext } from './writer-context.ts';

/** How many of a timeline's last segments are tried. */
const segmentsMax = 8;

/** What a segment says about the cluster that has stored it. */
export interface SegmentEnd {
  readonly history: History;
  readonly segment: Changes;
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

export interface Reading {
  readonly target: BackupTarget;
  readonly format: ReadFormat;
}

export interface OwnTimelineOptions extends Reading {
  readonly source: BackupSource;
  /** Has the milestones from before the source's start. */
  readonly memory?: WriterContext['memory'];
}

type Member = Pick<OwnTimelineOptions, 'source' | 'memory'>;

/**
 * Finds the timeline that a source provably continues; undefined if there is none. A cluster's id proves nothing: a
 * restored cluster has the same one, and so has any other with the same peer URLs.
 */
export async function findOwnTimeline(
  catalogs: readonly Catalog[],
  options: OwnTimelineOptions,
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
      return { ...(await readSegmentEnd(catalog.history, segment, options)), catalog, damaged };
    } catch (error) {
      if (!(error instanceof DamagedObjectError)) throw error;
      damaged.push(segment.name);
    }
  }
  return undefined;
}

export async function readSegmentEnd(
  history: History,
  segment: Changes,
  { target, format }: Reading,
): Promise<SegmentEnd> {
  const { summary, blocks } = await new SegmentReader(target, format, history).open(segment);
  let lastRecord: BackupEntry | undefined;
  for await (const block of blocks) lastRecord = lastRecordIn([block]) ?? lastRecord;
  return { history, segment, summary, lastRecord };
}

/** For `catch`: an object may be merged, expired, damaged or under another key, and then tells nothing. */
export function ignoreUnreadable(error: { readonly code?: string }): undefined {
  if (!['missing', 'damaged', 'key'].includes(error.code ?? '')) throw error;
}

/** Whether one of these base backups is provably a clone's, even if no segment of that clone is. */
export async function hasForeignBase(context: WriterContext, bases: readonly Copy[]): Promise<boolean> {
  const { source, writer, begunBases, isResponsible } = context;
  // A clone of a running machine has the same writer's id.
  if (bases.some((base) => writerOfBase(base) === writer && !begunBases.has(parentOf(base.parts[0] ?? ''))))
    return true;
  const isAhead = ({ position }: Copy) => isBefore({ revision: source.revision, step: source.step ?? 0 }, position);
  // Only the steps of a log can be compared.
  if (source.stamp?.() === undefined || !bases.some(isAhead)) return false;
  await source.catchUp?.();
  return bases.some(isAhead) && isResponsible();
}

/** Whether a source may add to a segment's timeline: not while a silent member may know that it is of other data. */
export async function continues(own: Member, end: SegmentEnd): Promise<boolean> {
  if ((await relationTo(own, end)) !== 'own') return false;
  const { stamp, milestones } = end.summary ?? {};
  if (stamp && own.source.hasApplied?.(stamp)) return true;
  const { isAlike, isAnyoneSilent } = await compareMilestones(own.source, milestonesOf(own), milestones);
  return isAlike ?? !isAnyoneSilent;
}

function milestonesOf({ source, memory }: Member): Milestones {
  return { ...memory?.value.milestones, ...source.milestones?.() };
}

export async function relationTo(own: Member, end: SegmentEnd): Promise<Relation> {
  const relation = await relationNow(own, end);
  if (relation === 'own') return relation;
  // A new leader may not have applied all that the one before has stored.
  await own.source.catchUp?.();
  return relationNow(own, end);
}

/**
 * Whether stored milestones show that their cluster began as this one did; undefined if they have none in common. A
 * member that has caught up by snapshot lacks them, and asks the others.
 */
export async function compareMilestones(
  source: OwnTimelineOptions['source'],
  known: Milestones | undefined,
  stored: Milestones = {},
): Promise<{ readonly isAlike: boolean | undefined; readonly isAnyoneSilent: boolean }> {
  const matchesOf = (other: Milestones = {}) =>
    Object.entries(stored).flatMap(([index, crc]) => (index in other ? [other[index] === crc] : []));
  const asks = matchesOf(known).length === 0 && Object.keys(stored).length > 0;
  const answers = asks ? ((await source.othersMilestones?.()) ?? []) : [];
  const matches = [known, ...answers].flatMap((each) => matchesOf(each));
  const isAlike = matches.length > 0 ? !matches.includes(false) : undefined;
  return { isAlike, isAnyoneSilent: answers.includes(undefined) };
}

async function relationNow(own: Member, { history, segment, summary, lastRecord }: SegmentEnd): Promise<Relation> {
  const { source } = own;
  const view = await source.open();
  try {
    const isAlike = isFormat1(history) || (view.step === undefined) === (segment.kind === 'polled');
    const isInLog = summary?.stamp && source.hasApplied?.(summary.stamp);
    const step = (isAlike ? view.step : undefined) ?? segment.end.step;
    if (isInLog === false) return 'foreign';
    // Two clusters that began empty may have the same last record, because their clients do the same.
    const known = milestonesOf(own);
    if (!isInLog && (await compareMilestones(source, known, summary?.milestones)).isAlike === false) return 'foreign';
    if (isBefore({ revision: view.revision, step }, segment.end)) return isInLog ? 'related' : 'foreign';
    if (lastRecord === undefined) {
      // Only a log tells a cluster from another one that had no keys yet. Without a log, every cluster continues that.
      const isEmpty = segment.end.revision === 1 && !summary?.stamp && !source.stamp?.();
      return isAlike && (isInLog || isEmpty) ? 'own' : 'unknown';
    }
    const revision = mainOf(lastRecord.key);
    if (revision > view.revision) return 'foreign';
    if (await view.contains(lastRecord.key, lastRecord.value)) return isAlike ? 'own' : 'related';
    if (revision <= source.compactRevision) return isInLog ? 'own' : 'unknown';
    return isInLog ? 'related' : 'foreign';
  } finally {
    view.close();
  }
}
