import type { Database } from '@quorate/bbolt';
import { type Clock, type DiskFile, parentOf } from '@quorate/ports';
import { AlarmMember, type AlarmType } from '@quorate/protocol';
import { type Sharing, Turns } from '@quorate/scheduler';
import { type NewMemberOptions, type RestoredMember, restoreMember } from '@quorate/snapshot';
import { commonRaise } from '@quorate/snapshot/cluster';
import { writeDurably } from '@quorate/snapshot/files';
import { readEnd } from '../ancestry/own-timeline.ts';
import { BackupError, DamagedObjectError } from '../backup-error.ts';
import { type Catalog, newestKnown, readCatalogsWith } from '../catalog/catalog.ts';
import { isUnconfirmedAt } from '../catalog/listed-bases.ts';
import { isFormat1, shortIdOf, type Timeline } from '../catalog/names.ts';
import { isBefore, laterOf, type Position, parsePointId, pointId } from '../catalog/position.ts';
import { windowsOf } from '../catalog/spans.ts';
import { format1Compaction } from '../format-1/find-point.ts';
import { type Compression, zstd } from '../object/compression.ts';
import type { EncryptionKey } from '../object/encryption-key.ts';
import { type Reading, SegmentReader, type Summary } from '../object/segment.ts';
import type { BackupTarget } from '../target/backup-target.ts';
import { fillDatabase, type RestoreProgress } from './fill-database.ts';
import { findPointIn, listUpToHeads } from './find-point.ts';
import type { Doubts, FoundPoint, PointQuery } from './found-point.ts';
import { type Replayed, replay } from './replay.ts';
import { stateChangesIn } from './require-certain.ts';
import { rivalTimelines } from './rivals.ts';

/** How often a restore begins again because segments were merged while it read them, and because of damage. */
const attemptsMax = 3;
const damagedMax = 16;
/** A restored file is rewritten if this share of it is unused. A member's quota counts the file, not its content. */
const unusedShareMax = 0.1;
const unusedBytesMin = 256 * 1024;

/** In the folder `member`, it has `restoredFrom` for the cluster's first timeline. A time of null means its start. */
export const restoredFromFile = 'restored-from';

const unknownOrigin = 'cannot be read, so the next restore may need --cluster if this cluster was restored before';

export interface RestoreBackupOptions extends NewMemberOptions, PointQuery {
  readonly target: BackupTarget;
  readonly key?: EncryptionKey | undefined;
  /** Whether to read unencrypted objects although there is a key. */
  readonly allowsUnencrypted?: boolean;
  readonly compression?: Compression;
  /**
   * Also restores what was changed within this time after the point, in milliseconds, and keeps what was compacted. So
   * the database has all revisions from the last base backup on, and needs room for all of them.
   */
  readonly spanMs?: number;
  /** With it, other work goes on while a long listing is read. */
  readonly clock?: Pick<Clock, 'nextTurn' | 'setTimer'>;
  /** An error that it throws ends the restore. */
  readonly onProgress?: RestoreProgress;
  /** Called for an object that cannot be read. The restore goes on without it if it can. */
  readonly onDamage?: (error: BackupError, objectName: string) => void;
}

/** What only readers of a recovery point ask for. */
export interface ReadingOptions {
  /** Whether to leave out all earlier revisions. */
  readonly dropsHistory?: boolean;
  /** Whether an outline of the target is enough, as it is for `point` and for the newest state. */
  readonly isOutline?: boolean;
  /** On a member, the work waits for its turns. */
  readonly sharing?: Sharing | undefined;
  /** Gets the memory that the restore holds, in bytes. An error that it throws ends the restore. */
  readonly onMemory?: (bytes: number) => void;
}

export interface RestoredBackup extends RestoredMember, Doubts {
  /** The revision that was restored, before any increase. */
  readonly revision: number;
  /** The id of the recovery point. */
  readonly point: string;
  /** When that point was reached, in milliseconds since the Unix epoch. */
  readonly atMs: number;
  /**
   * A revision stands for its latest point. These are the others at which it had different users, roles or leases,
   * oldest first, with their times if those are at hand.
   */
  readonly earlierPoints?: readonly { readonly point: string; readonly atMs: number | undefined }[];
  /**
   * By how much the revision was raised. With `bumpRevision`, it is as many times that as it takes to exceed every
   * revision in the target, and the other members need `${point}+${raise}`. Otherwise `point` is enough.
   */
  readonly raise: number;
  /** The highest revision in the target. */
  readonly highestRevision: number;
  /** The newest write that the target knows of this cluster, restorable or not. */
  readonly newest: { readonly revision: number; readonly atMs: number; readonly timeline: Timeline };
  /** Whether the timeline may have later changes of users, roles, leases or alarms at its newest revision. */
  readonly hasLaterState?: boolean;
  /** Whether the target may have writes of several clusters with this id, such as a clone. `newest` may be of any. */
  readonly hasRivals?: boolean;
  /** Whether `revision` would not lead the other members to these keys. False if there are no other members. */
  readonly isRevisionAmbiguous?: boolean;
  /** The alarms that were raised at that point, and are restored with it. */
  readonly alarms?: readonly AlarmType[];
  /** False if users, roles and leases are those of an earlier point, because no writer saw them at this one. */
  readonly hasExactState: boolean;
  /** The number of keys, and their bytes without the values. */
  readonly keyCount: number;
  readonly keyBytes: number;
  /** The cluster whose backup it was, in hexadecimal. */
  readonly originalClusterId: string;
  readonly timeline: Timeline;
}

/**
 * Creates the data directory of a new cluster's member with the data of a recovery point. If a base backup is damaged,
 * it takes an older one. Rejects with BackupError, or with the errors of `restoreSnapshot`; nothing remains then.
 */
export function restoreBackup(options: RestoreBackupOptions): Promise<RestoredBackup> {
  return restorePoint(options);
}

export async function restorePoint(options: RestoreBackupOptions & ReadingOptions): Promise<RestoredBackup> {
  const { target, compression = zstd, key, allowsUnencrypted } = options;
  const reading = { target, format: { compression, key, allowsUnencrypted } };
  const damaged = new Map<string, BackupError>();
  const needed = options.point === undefined ? undefined : parsePointId(options.point);
  let query: PointQuery = { needsState: !options.isTemporary, ...options };
  for (let attempt = 1; ;) {
    try {
      // Only a raised revision depends on other clusters.
      const clusterId = options.isTemporary ? options.clusterId : undefined;
      const listing = { damaged: new Set(damaged.keys()), isOutline: options.isOutline, needed };
      const list = () => readCatalogsWith(listing, target, clusterId, options.clock);
      // A recovery point does not depend on a head, so one that cannot be read must not be in its way.
      const checked = options.isTemporary && needed ? list() : listUpToHeads(list, reading);
      const catalogs = await checked.catch((error) => (needed ? list() : Promise.reject(error)));
      const found = await findPointIn(catalogs, reading, query);
      // Another attempt must not end in another timeline.
      query = { ...query, timeline: shortIdOf(found.catalog.timeline) };
      return await restoreFound(found, catalogs, reading, options);
    } catch (error) {
      if (error instanceof DamagedObjectError && damaged.size < damagedMax) {
        damaged.set(error.objectName, error);
        options.onDamage?.(error, error.objectName);
        continue;
      }
      const code = error instanceof Error && 'code' in error ? error.code : undefined;
      // A listing that overlaps with a merge may show a gap.
      if ((code === 'missing' || code === 'damaged') && attempt++ < attemptsMax) continue;
      const [cause] = damaged.values();
      if (cause === undefined || !(error instanceof BackupError) || !['damaged', 'unreachable'].includes(error.code))
        throw error;
      throw new BackupError('damaged', `${cause.message}; ${error.message}`, { cause });
    }
  }
}

function listAgainIfMissing(error: { readonly code?: string }): undefined {
  if (error.code === 'missing') throw error;
}

async function restoreFound(
  wanted: FoundPoint,
  catalogs: readonly Catalog[],
  reading: Reading,
  options: RestoreBackupOptions & ReadingOptions,
): Promise<RestoredBackup> {
  const { target, spanMs, sharing, onProgress = () => {} } = options;
  const found = spanMs === undefined ? wanted : await withFollowing(wanted, catalogs, reading, options);
  const { catalog, plan, last } = found;
  const timeline = catalog.timeline;
  const reader = new SegmentReader(reading, timeline);
  // A large base backup takes longer to read than small segments last.
  if (!isFormat1(timeline)) await reader.holdUnmerged(plan.changes);
  const highestRevision = catalogs.reduce((most, each) => Math.max(most, newestKnown(each).end.revision), 0);
  const raise = raiseOf(options, last.revision, highestRevision);
  const lastSegment = plan.changes.at(-1);
  const { summary } = lastSegment === undefined || isFormat1(timeline) ? {} : await reader.open(lastSegment);
  // A point that needs no segment must not depend on an intact one.
  const isEndKnown = summary || options.isTemporary || isFormat1(timeline);
  const end = isEndKnown ? { summary } : await readEnd(catalog, reading).catch(listAgainIfMissing);
  const endName = end === undefined ? catalog.changes.at(-1)?.name : undefined;
  if (endName !== undefined) options.onDamage?.(new DamagedObjectError(endName, unknownOrigin), endName);
  const compaction = summary?.compactions.findLast((each) => !isBefore(last, each));
  const compactedThen = isFormat1(timeline)
    ? await format1Compaction(plan, reading, last.revision)
    : (compaction?.compactRevision ?? 0);
  // A raised revision is marked as compacted, so no history outlives the first start.
  const compactRevision =
    raise !== 0 || options.dropsHistory ? last.revision : spanMs === undefined ? compactedThen : 0;
  const totalBytes = plan.changes.reduce((sum, { sizeBytes }) => sum + sizeBytes, plan.copy.sizeBytes);
  const outcome = Promise.withResolvers<Replayed>();
  const alarms: AlarmType[] = [];
  const complete = async (database: Database): Promise<void> => {
    const onReplayed = (doneBytes: number, memoryBytes: number): void => {
      options.onMemory?.(memoryBytes);
      onProgress(plan.copy.sizeBytes + doneBytes, totalBytes);
    };
    const pace = sharing?.turns.pace();
    const replayed = await replay(database, { found, compactRevision, reader, pace, onProgress: onReplayed });
    outcome.resolve(replayed);
    alarms.push(...alarmsIn(database));
    if (options.isTemporary) return;
    await shrink(database, replayed.removedBytes);
    const folder = parentOf(parentOf(database.path ?? ''));
    const restoredFrom = JSON.stringify({ ...end?.summary?.restoredFrom, [timeline.clusterId]: null });
    await writeDurably(options.disk, folder, `${folder}/${restoredFromFile}`, Buffer.from(restoredFrom));
  };
  const fill = (file: DiskFile) => fillDatabase(plan.copy, reading, file, (bytes) => onProgress(bytes, totalBytes));
  const bump = raise === undefined ? {} : { bumpRevision: raise };
  const restored = await restoreMember(
    { nowMs: Date.now(), ...options, ...bump },
    { name: target.url, highestRevision, fill, complete },
  );
  const { states, removedBytes: _, ...content } = await outcome.promise;
  const position = laterOf(states.at(-1) ?? found.first, compaction ?? found.first);
  const shortId = found.writer ?? shortIdOf(timeline);
  return {
    ...restored,
    ...content,
    alarms,
    isSuspect: found.isSuspect ?? false,
    isUnconfirmed: isUnconfirmedAt(plan.copy, wanted.last),
    hasLaterState: !options.isTemporary && (await hasLaterState(found, reader)),
    hasRivals: !options.isTemporary && (await hasRivals(found, catalogs, reading)),
    isRevisionAmbiguous: restored.members.length > 1 && (await isRevisionAmbiguous(wanted, catalogs, reading, options)),
    raise: raise ?? restored.revisions.to - restored.revisions.from,
    highestRevision,
    timeline,
    revision: wanted.revision,
    point: pointId({ revision: position.revision, step: position.step, timeline: shortId }),
    atMs: timeOf(position, found, summary),
    earlierPoints: states.slice(0, -1).map((state) => ({
      point: pointId({ ...state, timeline: shortId }),
      atMs: summary !== undefined && isBefore(summary.start, state) ? timeOf(state, found, summary) : undefined,
    })),
    newest: newestWrite(catalogs.find((each) => each.timeline.clusterId === timeline.clusterId) ?? catalog),
    originalClusterId: timeline.clusterId,
    passedOver: wanted.passedOver ?? [],
  };
}

/**
 * Undefined for the default. `bumpRevision` is taken in whole multiples, with half of one to spare: the old cluster may
 * go on writing while the members are restored.
 */
function raiseOf(options: RestoreBackupOptions, revision: number, highestRevision: number): number | undefined {
  const { point, bumpRevision, isTemporary } = options;
  const { raise } = point === undefined ? {} : parsePointId(point);
  if (bumpRevision === undefined)
    return raise === commonRaise(revision) ? undefined : (raise ?? (isTemporary ? 0 : undefined));
  if (raise !== undefined || bumpRevision <= 0) return raise ?? bumpRevision;
  return bumpRevision * (Math.floor((highestRevision - revision) / bumpRevision + 0.5) + 1);
}

/** When a position was first seen. */
function timeOf(position: Position, { plan, catalog }: FoundPoint, summary: Summary | undefined): number {
  if (isFormat1(catalog.timeline) && position.step > 0) return position.step;
  const mark = summary?.marks.find((each) => !isBefore(each, position));
  return mark?.fromMs ?? plan.changes.at(-1)?.toMs ?? plan.copy.atMs;
}

function newestWrite(catalog: Catalog): RestoredBackup['newest'] {
  const { end, atMs } = newestKnown(catalog);
  const segment = catalog.changes.find(({ after, to }) => after < to && to === end.revision);
  return { revision: end.revision, atMs: segment?.toMs ?? atMs, timeline: catalog.timeline };
}

async function hasRivals(found: FoundPoint, catalogs: readonly Catalog[], reading: Reading): Promise<boolean> {
  const own = catalogs.filter(({ timeline }) => timeline.clusterId === found.clusterId);
  // The restore is complete, so a failed read must not end it. But that read rules out no rival either.
  return found.writer !== undefined || (await rivalTimelines(own, reading).catch(() => own)).length > 0;
}

async function isRevisionAmbiguous(
  { catalog, revision, writer }: FoundPoint,
  catalogs: readonly Catalog[],
  reading: Reading,
  { clusterId, allowsSuspect = false }: RestoreBackupOptions,
): Promise<boolean> {
  const query = { revision, allowsSuspect, needsState: true, ...(clusterId !== undefined && { clusterId }) };
  const found = await findPointIn(catalogs, reading, query).catch(() => undefined);
  return writer !== undefined || found?.catalog !== catalog;
}

/** Steps also pass without any change, so only the segments tell. */
async function hasLaterState({ catalog, last }: FoundPoint, reader: SegmentReader): Promise<boolean> {
  if (isFormat1(catalog.timeline) || newestKnown(catalog).end.revision > last.revision) return false;
  try {
    for (const segment of catalog.changes.filter(({ start, end }) => isBefore(laterOf(start, last), end))) {
      for await (const position of stateChangesIn(reader, segment)) if (isBefore(last, position)) return true;
    }
    return catalog.damaged.some(({ end }) => isBefore(last, end));
  } catch {
    // The restore is complete, and does not need that segment.
    return true;
  }
}

function alarmsIn(database: Database): ReadonlySet<AlarmType> {
  using transaction = database.beginRead();
  const alarms = new Set<AlarmType>();
  const cursor = transaction.bucket('alarm')?.cursor();
  for (let isThere = cursor?.first(); cursor && isThere; isThere = cursor.next()) {
    alarms.add(AlarmMember.decode(cursor.key).alarm);
  }
  return alarms;
}

/** Rewrites the file if much of it is free pages, or pages that the compaction has thinned out. */
async function shrink(database: Database, removedBytes: number): Promise<void> {
  const unusedBytes = Math.max(removedBytes, database.sizeBytes() - database.sizeInUseBytes());
  if (unusedBytes < Math.max(unusedBytesMin, unusedShareMax * database.sizeBytes())) return;
  // Nothing else waits for this database.
  const clock = { monotonicMs: () => 0, nextTurn: queueMicrotask, setTimer: (_, run) => queueMicrotask(run) } as Clock;
  await database.defragment({ clock, turns: new Turns(clock), tempPath: `${database.path}.tmp` });
}

/** The newest point within some time after another one. */
function withFollowing(
  found: FoundPoint,
  catalogs: readonly Catalog[],
  reading: Reading,
  { atMs, spanMs = 0, allowsSuspect = false }: RestoreBackupOptions,
): Promise<FoundPoint> {
  const { catalog, plan, revision } = found;
  const untilMs = (atMs ?? plan.changes.at(-1)?.toMs ?? plan.copy.atMs) + spanMs;
  const window = windowsOf(catalog).find(({ copies }) => copies.includes(plan.copy));
  const end = window?.changes.findLast(({ fromMs }) => fromMs <= untilMs)?.end;
  const timeline = found.writer ?? shortIdOf(catalog.timeline);
  if (end === undefined || end.revision <= revision) return Promise.resolve(found);
  const fromSameBase = catalogs.map((each) => (each === catalog ? { ...catalog, copies: [plan.copy] } : each));
  return findPointIn(fromSameBase, reading, { point: pointId({ ...end, timeline }), allowsSuspect });
}
