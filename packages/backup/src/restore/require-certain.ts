// The one rule for states that may lack changes or have wrong values. Every reader gets its point through it.

import { BackupError } from '../backup-error.ts';
import { type Catalog, newestKnown, type Segment, unsharedWith } from '../catalog/catalog.ts';
import { shortIdOf } from '../catalog/names.ts';
import { comparePositions, isBefore, laterOf, type Position, pointId } from '../catalog/position.ts';
import { timeText, type Unobserved, windowsOf } from '../catalog/spans.ts';
import { entryKind, readEntries, readNumber } from '../object/entry.ts';
import { type Reading, SegmentReader } from '../object/segment.ts';
import { between, type FoundPoint, type PointQuery } from './found-point.ts';

/** A recovery point that a refusal offers. */
interface Neighbour {
  readonly catalog: Catalog;
  readonly position: Position;
  readonly atMs?: number | undefined;
}

/**
 * Rejects unless `found` is known to be the state that was asked for, and names the recovery points on both sides:
 * with `damaged` if values may be wrong, and with `uncertain` if changes may be missing. A recovery point's id asks for
 * just what is stored there, so it lacks nothing. `catalogs` are the newest first.
 */
export async function requireCertain(
  found: FoundPoint,
  query: PointQuery,
  catalogs: readonly Catalog[],
  reading: Reading,
): Promise<void> {
  if (found.isSuspect && !query.allowsSuspect) {
    throw new BackupError(
      'damaged',
      "this state was stored by a member whose data has turned out to differ from the others', so some values may be wrong. " +
        `${offer(...soundAround(found, catalogs))}To read it anyway, add --allow-suspect`,
    );
  }
  if (query.point !== undefined) return;
  const { catalog, last, unobserved } = found;
  const refusal = (problem: string, before: Omit<Neighbour, 'catalog'>, after?: Omit<Neighbour, 'catalog'>) =>
    new BackupError('uncertain', `${problem}. ${offer({ catalog, ...before }, after && { catalog, ...after })}`.trim());
  if (unobserved !== undefined) {
    const { fromMs, toMs, next } = unobserved;
    const lacksKeys = next.revision > last.revision;
    if (lacksKeys || (query.needsState && (await mayChangeState(found, unobserved, reading)))) {
      const what = lacksKeys ? 'keys' : 'users, roles or leases';
      const problem = `changes of ${what} may be missing, because the backups do not tell when those between ${timeText(fromMs)} and ${timeText(toMs)} were made`;
      const { message } = refusal(problem, { position: last, atMs: fromMs }, { position: next, atMs: toMs });
      const more = next.revision > last.revision + 1 ? ' --revision chooses one in between.' : '';
      throw new BackupError('uncertain', message + more);
    }
  }
  if ((query.atMs ?? query.revision) === undefined) {
    const members = unsharedWith(catalog).join(' or ');
    const problem = `later changes may be missing, because not all members share ${reading.target.url}. If member ${members} has led since, they are in its own target: compare what quoratectl backup list --from shows on each machine`;
    if (members !== '') throw refusal(problem, { position: last, atMs: newestKnown(catalog).atMs });
  } else if (query.needsState) {
    const gap = await stateGapIn(found, reading, found.first, last);
    const problem = 'changes of users, roles or leases may be missing, because no writer saw them at that point';
    if (gap !== undefined) throw refusal(problem, { position: gap.start }, { position: gap.end });
  }
}

/** The sentence that offers the ends of the windows around a time or a revision that none of them has, or empty. */
export function offerAroundGap({ atMs, revision }: PointQuery, catalogs: readonly Catalog[]): string {
  const wanted = revision ?? atMs;
  if (wanted === undefined || new Set(catalogs.map(({ timeline }) => timeline.clusterId)).size > 1) return '';
  const ends = catalogs.flatMap((catalog) =>
    windowsOf(catalog).flatMap(({ from, to, copies: [base], atMs: lastMs }) => [
      { catalog, position: from, atMs: base.atMs },
      { catalog, position: to, atMs: lastMs },
    ]),
  );
  const placeOf = (end: (typeof ends)[number]) => (revision === undefined ? end.atMs : end.position.revision);
  ends.sort((a, b) => placeOf(a) - placeOf(b));
  return offer(
    ends.findLast((end) => placeOf(end) < wanted),
    ends.find((end) => placeOf(end) > wanted),
  ).trim();
}

/** Ends with a space, unless it is empty. The console makes buttons of the times. */
function offer(before: Neighbour | undefined, after: Neighbour | undefined): string {
  const texts = Object.entries({ before, after }).flatMap(([side, neighbour]) => {
    if (neighbour === undefined) return [];
    const { catalog, position, atMs } = neighbour;
    // Rounded up, so that the time does not stand for an earlier point.
    const time = atMs === undefined ? '' : `, ${timeText(Math.ceil(atMs / 1000) * 1000)}`;
    const id = pointId({ ...position, timeline: shortIdOf(catalog.timeline) });
    return [`the one ${side} it with --point ${id} (revision ${position.revision}${time})`];
  });
  return texts.length === 0 ? '' : `Choose a recovery point: ${texts.join(', or ')}. `;
}

/** The nearest points that need nothing from a suspect member. That changes only at a base backup or a new writer. */
function soundAround(found: FoundPoint, catalogs: readonly Catalog[]): [Neighbour | undefined, Neighbour | undefined] {
  const own = catalogs.filter(({ timeline }) => timeline.clusterId === found.clusterId).toReversed();
  const candidates = own.flatMap((catalog) =>
    windowsOf(catalog).flatMap((window) => {
      const handovers = window.changes.filter(({ writer }, at, all) => writer !== all[at + 1]?.writer);
      const points = [...window.copies, ...handovers.map(({ end, toMs }) => ({ position: end, atMs: toMs }))];
      return points.map(({ position, atMs }) => ({ catalog, window, position, atMs }));
    }),
  );
  const order = (a: Neighbour, b: Neighbour) =>
    own.indexOf(a.catalog) - own.indexOf(b.catalog) || comparePositions(a.position, b.position);
  const isSound = ({ catalog, window, position }: (typeof candidates)[number]) =>
    between(catalog, [window], position, position)[0]?.isSuspect === false;
  const here = { catalog: found.catalog, position: found.last };
  candidates.sort(order);
  return [
    candidates.findLast((each) => order(each, here) < 0 && isSound(each)),
    candidates.find((each) => order(each, here) > 0 && isSound(each)),
  ];
}

/**
 * A gap in the users, roles and leases that begins before one position and ends after another. A polled cluster has
 * nothing but gaps, each as short as it promises.
 */
async function stateGapIn({ catalog, plan }: FoundPoint, reading: Reading, before: Position, after: Position) {
  const reader = new SegmentReader(reading, catalog.timeline);
  for (const segment of plan.changes.filter(({ kind, end }) => kind === 'gap' && isBefore(after, end))) {
    const { gaps = [] } = (await reader.open(segment)).summary ?? {};
    for (const gap of gaps) {
      // A base backup has them all.
      const start = laterOf(gap.start, plan.copy.position);
      if (isBefore(start, before) && isBefore(after, gap.end)) return { start, end: gap.end };
    }
  }
  return undefined;
}

/** Steps also pass without any change, for instance at each election, so only the segments tell. */
async function mayChangeState({ catalog, last }: FoundPoint, { next }: Unobserved, reading: Reading): Promise<boolean> {
  const [both] = isBefore(last, next) ? between(catalog, windowsOf(catalog), last, next) : [];
  if (both === undefined) return false;
  if ((await stateGapIn(both, reading, next, last)) !== undefined) return true;
  const reader = new SegmentReader(reading, catalog.timeline);
  for (const segment of both.plan.changes.filter(({ end }) => isBefore(last, end))) {
    for await (const position of stateChangesIn(reader, segment)) {
      if (isBefore(last, position) && !isBefore(next, position)) return true;
    }
  }
  return false;
}

/** The positions at which a segment changes users, roles, leases or alarms. */
export async function* stateChangesIn(reader: SegmentReader, segment: Segment): AsyncGenerator<Position> {
  for await (const block of (await reader.open(segment)).blocks) {
    for (const { kind, key } of readEntries(block)) {
      if (kind === entryKind.position) yield { revision: readNumber(key, 0), step: readNumber(key, 8) };
    }
  }
}
