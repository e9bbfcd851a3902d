import { BackupError } from '../backup-error.ts';
import { type Catalog, newestKnown, type Segment } from './catalog.ts';
import type { BaseBackup } from './listed-bases.ts';
import { isFormat1, shortIdOf } from './names.ts';
import { isBefore, laterOf, type Position, pointId } from './position.ts';

/** Clocks of members may differ by this many milliseconds. A larger difference is a step of the clock. */
export const clockSkewMsMax = 3000;
/** Changes of this many milliseconds before a time may always be left out. */
export const exactMs = 1000;

/** A span of revisions and time to which a cluster can be restored. */
export interface Span {
  readonly fromMs: number;
  readonly toMs: number;
  readonly fromRevision: number;
  readonly toRevision: number;
}

/** A base backup and all that follows it without a gap. Every position from `from` to `to` can be restored. */
export interface Window {
  readonly from: Position;
  readonly to: Position;
  /** Oldest first. */
  readonly copies: readonly [BaseBackup, ...BaseBackup[]];
  /** Those that end at `from` or later, in the catalog's order. */
  readonly changes: readonly Segment[];
  /** When `to` was last known to be the newest position, by the wall clock and by the writers' running time. */
  readonly atMs: number;
  readonly runMs: number;
}

/**
 * What can be restored of a timeline, oldest first. Restores, `list`, the gauge and verification all rely on this one
 * function.
 */
export function windowsOf({ copies: bases, changes }: Pick<Catalog, 'copies' | 'changes'>): readonly Window[] {
  const windows: Window[] = [];
  let next = 0;
  for (let index = 0, first = bases[0]; first !== undefined; first = bases[index]) {
    const from = first.position;
    const included: Segment[] = [];
    let [to, { atMs, runMs }] = [from, first];
    for (let segment = changes[next]; segment && !isBefore(to, segment.start); segment = changes[++next]) {
      if (isBefore(segment.end, from)) continue;
      included.push(segment);
      if (isBefore(to, segment.end) || (!isBefore(segment.end, to) && segment.runMs >= runMs)) {
        [atMs, runMs] = [segment.toMs, segment.runMs];
      }
      to = laterOf(to, segment.end);
    }
    const later: BaseBackup[] = [];
    for (let base = bases[++index]; base && !isBefore(to, base.position); base = bases[++index]) later.push(base);
    windows.push({ from, to, copies: [first, ...later], changes: included, atMs, runMs });
  }
  return windows;
}

/** The spans of a timeline that can be restored, oldest first. Between two there is a gap, or the clock was set. */
export function reachableSpans(catalog: Catalog): readonly Span[] {
  return windowsOf(catalog).flatMap(spansOf);
}

export function spansOf({ from, to, copies: [base], changes, atMs }: Window): readonly Span[] {
  const spans: Span[] = [];
  let [fromMs, fromRevision, lastMs, reached] = [base.atMs, from.revision, base.atMs, from];
  let era: number | undefined;
  let runMs = base.runMs;
  for (const segment of changes) {
    if (isBefore(segment.end, reached)) continue;
    // A writer that starts with a clock that is ahead looks like one after a pause, until the clock is corrected.
    const isCorrection = ({ era, toMs }: Segment) =>
      era > segment.era && lastMs - clockSkewMsMax <= toMs && toMs < segment.toMs;
    const hasSkipped = segment.toMs - lastMs > segment.runMs - runMs + clockSkewMsMax && changes.some(isCorrection);
    const isSet = (era ?? segment.era) !== segment.era || segment.toMs < lastMs - clockSkewMsMax || hasSkipped;
    era = segment.era;
    if (segment.runMs < base.runMs) continue;
    runMs = segment.runMs;
    if (isSet) {
      spans.push({ fromMs, toMs: lastMs, fromRevision, toRevision: reached.revision });
      [fromMs, fromRevision] = [segment.toMs, segment.to];
    }
    [lastMs, reached] = [isSet ? segment.toMs : Math.max(lastMs, segment.toMs), segment.end];
  }
  return [...spans, { fromMs, toMs: Math.max(fromMs, atMs), fromRevision, toRevision: to.revision }];
}

/**
 * The newest timeline of a cluster, followed by others that were still written after it had begun. Those are of another
 * cluster with the same id.
 */
export function currentTimelines([newest, ...others]: readonly Catalog[]): readonly Catalog[] {
  if (newest === undefined) return [];
  const objects = [newest.changes, newest.copies, newest.damaged, newest.unfinished].flat();
  const begunRunMs = objects.reduce((least, { runMs }) => Math.min(least, runMs), Number.POSITIVE_INFINITY);
  const rivals = others.filter((catalog) => {
    const { atMs, runMs } = newestKnown(catalog);
    // During an upgrade, members of both releases write in turn. Format 1 has only the wall clock, which may be wrong.
    const laterMs = isFormat1(catalog.timeline) ? atMs - newestKnown(newest).atMs : runMs - begunRunMs;
    return catalog.copies.length > 0 && laterMs > clockSkewMsMax;
  });
  return [newest, ...rivals];
}

/** Whether two timelines are of different clusters: they have different ids, or were written at the same time. */
export function areOfDifferentClusters(a: Catalog, b: Catalog): boolean {
  const outlasts = (one: Catalog, other: Catalog) => newestKnown(one).atMs > other.timeline.begunMs + clockSkewMsMax;
  return a.timeline.clusterId !== b.timeline.clusterId || (outlasts(a, b) && outlasts(b, a));
}

/** The id of the last recovery point in a window. */
export function lastPointOf({ timeline }: Catalog, { to }: Window): string {
  return pointId({ ...to, timeline: shortIdOf(timeline) });
}

/** Why something cannot be restored, with what can. */
export function unreachable(what: string, catalogs: readonly Catalog[]): BackupError {
  const spans = catalogs.toReversed().flatMap(reachableSpans);
  const texts = spans.map(
    ({ fromMs, toMs, fromRevision, toRevision }) =>
      `${timeText(fromMs)} to ${timeText(toMs)} (revisions ${fromRevision} to ${toRevision})`,
  );
  const lack =
    catalogs.length === 0
      ? 'there are none; if there were some, check that their disk is mounted'
      : 'there is no complete base backup yet';
  const reach = texts.length === 0 ? lack : `they reach ${texts.join(', ')}`;
  return new BackupError('unreachable', `no backup has ${what}: ${reach}`);
}

/** A time as messages and tables show it. */
export function timeText(ms: number): string {
  return new Date(ms).toISOString().replace(/\.\d+Z$/, 'Z');
}

export interface PointAtTime {
  readonly position: Position;
  readonly unobserved: Unobserved | undefined;
}

/** A time between two readings of the clock. The changes up to `next` may be from before it, or after it. */
export interface Unobserved {
  readonly fromMs: number;
  readonly toMs: number;
  readonly next: Position;
}
