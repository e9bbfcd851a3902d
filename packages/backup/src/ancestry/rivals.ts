// Pure functions that keep the invariant "no silent choice" of timelines.md. A writer that begins a timeline stores the
// result of `lineageAfter`. From then on, `rivalsOf` tells the gauge and a restore whether the operator has to choose.

import { type Catalog, newestKnown } from '../catalog/catalog.ts';
import { currentTimelines } from '../catalog/spans.ts';
import type { Summary } from '../object/segment.ts';

/** What all segments of a timeline repeat about those before it. */
export type Lineage = Pick<Summary, 'rivals' | 'chosen' | 'restoredFrom'>;

/** A timeline before a new one. `lineage` is undefined if it cannot be read. */
export interface Earlier {
  readonly catalog: Catalog;
  readonly lineage: Lineage | undefined;
  /** Whether the new one's source has all of its changes, so that a restore may pass over it. */
  readonly isAncestor: boolean;
}

/** The rivals of a new timeline are the current ones that its source does not descend from, and the rivals of all. */
export function lineageAfter(
  current: readonly Earlier[],
  catalogs: readonly Catalog[],
  forkedId: string | undefined,
): Lineage {
  const rivals = current.flatMap(({ catalog, lineage, isAncestor }) => {
    // After a lost disk, the empty cluster begins a second timeline. The lost one must stay a rival of that one too.
    const earlier = lineage?.rivals ?? restorableBefore(catalog, catalogs).map(({ timeline }) => timeline.id);
    // A first leader dies before any key is written. Its timeline proves nothing, but has nothing to lose either.
    const isRival = !isAncestor && (newestKnown(catalog).end.revision > 1 || lineage?.chosen);
    return isRival ? [...earlier, catalog.timeline.id] : earlier;
  });
  const ancestors = current.filter(({ isAncestor }) => isAncestor).map(({ lineage }) => lineage);
  return {
    rivals: catalogs.map(({ timeline }) => timeline.id).filter((id) => id === forkedId || rivals.includes(id)),
    chosen: ancestors.find((each) => each?.chosen)?.chosen,
    restoredFrom: ancestors.find((each) => each?.restoredFrom)?.restoredFrom,
  };
}

/** Whether another cluster was restored from the one with these timelines, and began after its last write. */
export function isSucceeded(timelines: readonly Catalog[], { restoredFrom = {} }: Lineage): boolean {
  return timelines.every((each) => newestKnown(each).atMs <= (restoredFrom[each.timeline.clusterId] ?? -1));
}

/**
 * The timelines that keep a restore that names nothing from taking `own`: a newer one, those that are written side by
 * side, and those that it does not descend from. `catalogs` are those of one cluster id, newest first.
 */
export function rivalsOf(own: Catalog, lineage: Lineage | undefined, catalogs: readonly Catalog[]): readonly Catalog[] {
  const rivals = [...currentTimelines(catalogs), ...earlierRivalsOf(own, lineage, catalogs)];
  return catalogs.filter((each) => each !== own && rivals.includes(each));
}

function earlierRivalsOf(own: Catalog, lineage: Lineage | undefined, catalogs: readonly Catalog[]): readonly Catalog[] {
  const { rivals, chosen } = lineage ?? {};
  const restorable = restorableBefore(own, catalogs);
  // The last segments are damaged, or of a format without rivals. Nothing rules out a lost disk then.
  if (rivals === undefined) return restorable;
  // The operator has just chosen this cluster, and its first base backup fails. A restore then needs an earlier
  // timeline, and the newest of those may be the rejected cluster's.
  if (own.copies.length === 0 && (chosen !== undefined || rivals.length > 0)) return restorable;
  return restorable.filter(({ timeline }) => rivals.includes(timeline.id));
}

function restorableBefore(own: Catalog, catalogs: readonly Catalog[]): readonly Catalog[] {
  return catalogs.slice(catalogs.indexOf(own) + 1).filter(({ copies }) => copies.length > 0);
}
