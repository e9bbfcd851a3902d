import { assert } from '@quorate/ports';
import { readEnd } from '../ancestry/own-timeline.ts';
import { isSucceeded } from '../ancestry/rivals.ts';
import { BackupError, ignoreUnreadable } from '../backup-error.ts';
import { byCluster, type Catalog, newestFirst, newestKnown, readCatalogs } from '../catalog/catalog.ts';
import { isFormat1, numberOf, shortIdOf } from '../catalog/names.ts';
import { branchOf } from '../catalog/plan.ts';
import { comparePositions, endOfRevision, isBefore, laterOf, parsePointId, pointId } from '../catalog/position.ts';
import {
  areOfDifferentClusters,
  currentTimelines,
  lastPointOf,
  timeText,
  unreachable,
  windowsOf,
} from '../catalog/spans.ts';
import { format1PointAt } from '../format-1/find-point.ts';
import type { ReadFormat } from '../object/encoding.ts';
import { type Head, readHeads } from '../object/head.ts';
import { type Reading, SegmentReader } from '../object/segment.ts';
import type { BackupTarget } from '../target/backup-target.ts';
import { between, type FoundPoint, type PointQuery } from './found-point.ts';
import { pointsAt } from './point-at-time.ts';
import { offerAroundGap, requireCertain } from './require-certain.ts';
import { hostText, newestChoiceIn, otherChoicesIn, requireOneBranch, rivalTimelines } from './rivals.ts';

/** How long a writer takes to store the newest changes, or that there were none, in milliseconds. */
export const storedWithinMs = 45_000;

/** How often a target is listed while the listing lacks what a head names. */
const listingsMax = 3;
const emptyCatalog = { copies: [], changes: [], checks: [], unfinished: [], damaged: [], notes: [] };

/**
 * Finds what has to be read for a recovery point. Rejects with `unreachable`, and says what is there; with `ambiguous`,
 * and names the choices; with `damaged` if the newest known write cannot be restored; or as `requireCertain` does.
 */
export async function findPoint(target: BackupTarget, format: ReadFormat, query: PointQuery): Promise<FoundPoint> {
  const reading = { target, format };
  return findPointIn(await listUpToHeads(() => readCatalogs(target), reading), reading, query);
}

/**
 * A listing is not a snapshot: during a merge, it may lack both the small segments and the large one. So it is repeated
 * until it reaches the head of each cluster's newest timeline. A segment that it still lacks counts as damaged.
 */
export async function listUpToHeads(
  list: () => Promise<readonly Catalog[]>,
  reading: Reading,
): Promise<readonly Catalog[]> {
  let catalogs = await list();
  const heads: Head[] = [];
  for (const newest of byCluster(catalogs).flatMap((own) => own.slice(0, 1))) {
    for await (const head of readHeads(reading, newest.timeline.clusterId)) {
      if (numberOf(head.timeline) < numberOf(newest.timeline)) break;
      // The head of a timeline that was deleted by hand counts only until another one is written.
      if (head.timeline.id === newest.timeline.id || head.segment.runMs > newestKnown(newest).runMs) heads.push(head);
    }
  }
  const catalogOf = ({ timeline }: Head): Catalog =>
    catalogs.find((each) => each.timeline.id === timeline.id) ?? { ...emptyCatalog, timeline };
  const isShort = (head: Head, catalog = catalogOf(head), { end, runMs } = head.segment) =>
    isBefore(windowsOf(catalog).at(-1)?.to ?? end, end) || !catalog.changes.some((each) => each.runMs >= runMs);
  for (let count = 1; count < listingsMax && heads.some((head) => isShort(head)); count++) catalogs = await list();
  for (const head of heads.filter((each) => isBefore(newestKnown(catalogOf(each)).end, each.segment.end))) {
    const catalog = catalogOf(head);
    const damaged = [...catalog.damaged, { ...head.segment, atMs: head.segment.toMs }];
    catalogs = [{ ...catalog, damaged }, ...catalogs.filter((each) => each !== catalog)].sort(newestFirst);
  }
  return catalogs;
}

/** Leaves out the clusters that a restored one has succeeded, or all but the preferred one if that can be restored. */
export async function currentClusters(
  catalogs: readonly Catalog[],
  reading: Reading,
  preferredId?: string,
): Promise<readonly Catalog[]> {
  let clusters = byCluster(catalogs);
  const restorable = clusters.filter(hasBase);
  const preferred = restorable.find(([newest]) => newest?.timeline.clusterId === preferredId);
  if (preferred !== undefined || restorable.length < 2) return preferred ?? catalogs;
  for (const own of restorable) {
    const { summary = {} } = (own[0] && (await readEnd(own[0], reading).catch(ignoreUnreadable))) ?? {};
    clusters = clusters.filter((other) => other === own || !isSucceeded(other, summary));
  }
  return clusters.flat();
}

function hasBase(catalogs: readonly Catalog[]): boolean {
  return catalogs.some(({ copies }) => copies.length > 0);
}

/** Finds a recovery point in a listing of the target. */
export async function findPointIn(
  listed: readonly Catalog[],
  reading: Reading,
  query: PointQuery,
): Promise<FoundPoint> {
  const { target } = reading;
  const point = query.point === undefined ? undefined : parsePointId(query.point);
  const { clusterId, revision, atMs } = query;
  const timeline = point?.timeline ?? query.timeline;
  const ofCluster = listed.filter(({ timeline }) => clusterId === undefined || timeline.clusterId === clusterId);
  if (ofCluster.length === 0 && listed.length > 0) {
    throw new BackupError('unreachable', `${target.url} has backups, but none of cluster ${clusterId}`);
  }
  const catalogs = ofCluster.filter((each) => timeline === undefined || shortIdOf(each.timeline) === timeline);
  const writer = catalogs.length === 0 ? timeline : undefined;
  const found = await (async () => {
    const candidates = writer ? ofCluster.filter(({ timeline }) => !isFormat1(timeline)) : catalogs;
    if (point !== undefined) return candidates.flatMap((each) => between(each, windowsOf(each), point, point, writer));
    if (revision !== undefined) return catalogs.flatMap((catalog) => atRevision(catalog, revision));
    if (atMs !== undefined) return atTime(catalogs, reading, atMs);
    return newest(await currentClusters(catalogs, reading, query.preferredClusterId), reading);
  })();
  const [first, second] = found;
  if (first === undefined) {
    const { message } = unreachable(nameOf(query), ofCluster);
    throw new BackupError('unreachable', [message, offerAroundGap(query, catalogs)].filter(Boolean).join('. '));
  }
  // A writer that has left a timeline has the position at which it did so in both.
  if (second === undefined || writer !== undefined) {
    const namedBy = point ? 'point' : (revision ?? atMs) === undefined ? 'nothing' : 'time or revision';
    const latest = catalogs.find(({ timeline }) => timeline.clusterId === first.clusterId);
    const isNewest = first.catalog === latest && !isBefore(first.last, newestKnown(latest).end);
    assert(namedBy !== 'nothing' || isNewest, 'no silent choice: the default is the newest write');
    await requireOneBranch(first, namedBy, reading);
    await requireCertain(first, query, ofCluster, reading);
    const others = namedBy === 'nothing' ? byCluster(ofCluster).filter(hasBase) : [];
    const ids = others.flatMap(([newest]) => newest?.timeline.clusterId ?? []);
    return { ...first, passedOver: ids.filter((id) => id !== first.clusterId) };
  }
  const clusterIds = [...new Set(found.map((each) => each.clusterId))];
  const described = await Promise.all(found.map((each) => describe(each, reading)));
  const choices = `choose one with --point: ${described.join('; ')}`;
  const where = clusterIds.length > 1 ? `of several clusters (${clusterIds.join(', ')})` : 'more than once';
  throw new BackupError('ambiguous', `${target.url} has ${nameOf(query)} ${where}; ${choices}`);
}

function nameOf({ point, atMs, revision }: PointQuery): string {
  if (point !== undefined) return `recovery point ${point}`;
  if (revision !== undefined) return `revision ${revision}`;
  return atMs === undefined ? 'the newest state' : timeText(atMs);
}

async function describe({ catalog, first, plan }: FoundPoint, reading: Reading): Promise<string> {
  const { timeline } = catalog;
  const near = timeText(plan.changes.at(-1)?.toMs ?? plan.copy.atMs);
  const id = pointId({ ...first, timeline: shortIdOf(timeline) });
  const host = await hostText(catalog, plan.changes.at(-1) ?? catalog.changes.at(-1), reading);
  return `${id} (cluster ${timeline.clusterId}, timeline begun ${timeText(timeline.begunMs)}, stored ${near}${host})`;
}

function atRevision(catalog: Catalog, revision: number): readonly FoundPoint[] {
  const begin = { revision, step: 0 };
  const windows = windowsOf(catalog);
  if (isFormat1(catalog.timeline)) return between(catalog, windows, begin, begin);
  return windows
    .filter(({ from, to }) => from.revision <= revision && revision <= to.revision)
    .flatMap(({ from, to }) =>
      between(catalog, windows, laterOf(from, begin), to.revision > revision ? endOfRevision(revision) : to),
    );
}

async function atTime(catalogs: readonly Catalog[], reading: Reading, atMs: number): Promise<readonly FoundPoint[]> {
  const [observed, others]: [FoundPoint[], FoundPoint[]] = [[], []];
  for (const catalog of catalogs) {
    const windows = windowsOf(catalog);
    const points = isFormat1(catalog.timeline)
      ? await format1PointAt(catalog, reading, atMs)
      : await pointsAt(windows, new SegmentReader(reading, catalog.timeline), atMs);
    for (const { position, unobserved } of points) {
      const list = unobserved === undefined ? observed : others;
      const isKnown = list.some((each) => each.catalog === catalog && comparePositions(each.last, position) === 0);
      if (!isKnown)
        list.push(...between(catalog, windows, position, position).map((found) => ({ ...found, unobserved })));
    }
  }
  const found = [...observed, ...others.filter(({ catalog }) => !observed.some((each) => each.catalog === catalog))];
  const [first] = found;
  if (first === undefined) return [];
  // The cluster that is meant may be another one, which has a gap at that time or has not stored it yet.
  const rivals = catalogs.filter(
    (catalog) =>
      !found.some((each) => each.catalog === catalog) &&
      areOfDifferentClusters(catalog, first.catalog) &&
      catalog.timeline.begunMs <= atMs &&
      atMs <= newestKnown(catalog).atMs + storedWithinMs,
  );
  const ofRivals = rivals.flatMap((catalog) => {
    const window = windowsOf(catalog).findLast((each) => each.atMs <= atMs);
    return window === undefined ? [] : between(catalog, [window], window.to, window.to);
  });
  return [...found, ...ofRivals];
}

/** Whoever asks for the newest state must not get an older one because something is missing. */
async function newest(catalogs: readonly Catalog[], reading: Reading): Promise<readonly FoundPoint[]> {
  const lastWindows = new Map(catalogs.map((catalog) => [catalog, windowsOf(catalog).at(-1)]));
  const restorable = byCluster(catalogs).filter(hasBase);
  // Several clusters that can be restored are refused anyway, with their ids.
  const [only = []] = restorable.length === 1 ? restorable : [];
  const rivals = await rivalTimelines(only, reading);
  if (rivals.length > 0) throw await ambiguousNewest([...only.slice(0, 1), ...rivals], reading);
  requireNoSuccessor(only, catalogs);
  const isWhole = (catalog: Catalog) =>
    !isBefore(lastWindows.get(catalog)?.to ?? endOfRevision(-1), newestKnown(catalog).end);
  const shared = restorable.map(currentTimelines).find((current) => current.length > 1 && !current.every(isWhole));
  if (shared !== undefined) throw await ambiguousNewest(shared, reading);
  return byCluster(catalogs).flatMap((own) =>
    currentTimelines(own).flatMap((catalog) => {
      const window = lastWindows.get(catalog);
      const { end } = newestKnown(catalog);
      if (window !== undefined && !isBefore(window.to, end)) return between(catalog, [window], window.to, window.to);
      const older = [catalog, ...own].find((each) => lastWindows.get(each) !== undefined);
      const last = older && lastWindows.get(older);
      if (older === undefined || last === undefined) return [];
      throw new BackupError(
        'damaged',
        `the newest known write (revision ${end.revision}) cannot be restored, because a base backup or a segment is missing or damaged. ` +
          `The newest recovery point is revision ${last.to.revision} of ${timeText(last.atMs)}: choose it with --point ${lastPointOf(older, last)}`,
      );
    }),
  );
}

/** A restore may have changed the cluster's id, and the new cluster may have no base backup yet. */
function requireNoSuccessor([own]: readonly Catalog[], catalogs: readonly Catalog[]): void {
  if (own === undefined) return;
  const { clusterId, begunMs } = own.timeline;
  const later = catalogs.find(({ timeline }) => timeline.clusterId !== clusterId && timeline.begunMs > begunMs);
  if (later === undefined || newestKnown(later).atMs <= newestKnown(own).atMs + storedWithinMs) return;
  throw new BackupError(
    'ambiguous',
    `cluster ${later.timeline.clusterId} has written last, but has no complete base backup. ` +
      `To restore cluster ${clusterId}, last written ${timeText(newestKnown(own).atMs)}, add --cluster ${clusterId}`,
  );
}

/** Several timelines may have the state that is meant. The last point of one must not be the only advice. */
async function ambiguousNewest(current: readonly Catalog[], reading: Reading): Promise<BackupError> {
  const choices = current.map(async (catalog) => {
    const { timeline } = catalog;
    const window = windowsOf(catalog).at(-1);
    const begun = `timeline begun ${timeText(timeline.begunMs)}`;
    if (window === undefined) return `nothing of ${shortIdOf(timeline)} can be restored (${begun})`;
    const lack = isBefore(window.to, newestKnown(catalog).end) ? ', later writes are missing or damaged' : '';
    const host = await hostText(catalog, branchOf(window).at(-1), reading);
    const last = `${newestChoiceIn(catalog, window)} (${begun}, revision ${window.to.revision}, stored ${timeText(window.atMs)}${host}${lack})`;
    return [last, ...(await otherChoicesIn(catalog, window, reading))].join('; ');
  });
  const advice = `choose one with --point: ${(await Promise.all(choices)).join('; ')}`;
  return new BackupError(
    'ambiguous',
    `several clusters with this id may have written the newest state, such as a clone and its original. Compare their last points with "backup diff --point A --to B", and ${advice}`,
  );
}
