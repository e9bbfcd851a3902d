// Pure functions that keep the invariant "no silent choice" of timelines.md. A writer that begins a timeline stores the
// result of `lineageAfter`. From then on, `rivalsOf` tells the gauge and a restore whether the operator has to choose.

import { type Catalog, newestKnown } from '../catalog/catalog.ts';
import { isFormat1 } from '../catalog/names.ts';
import { currentTimelines, windowsOf } from '../catalog/spans.ts';
import type { Summary } from '../object/segment.ts';

/** How a source relates to a segment. */
export type Relation =
  /** it provably continues the segment */
  | 'own'
  /** it is the same cluster, but the segment was read in another way, or from a member with other data */
  | 'related'
  /** it is provably another cluster, or one that has lost the segment's changes */
  | 'foreign'
  /** the log is too short to tell, and the last record is compacted */
  | 'unknown';

/** What a writer can find out about its source and the end of a timeline. */
export interface Evidence {
  readonly relation: Relation;
  /** Whether their milestones agree; undefined if they have none in common. */
  readonly milestonesAgree: boolean | undefined;
  /** Whether a member remembers the log entry with which the timeline ends. */
  readonly knowsLastEntry: boolean;
  /** Whether one must: the timelines overlap, the data has moved, or that entry's writer is still a member. */
  readonly needsLastEntry: boolean;
  /** Whether the member's disk says that this is its timeline; undefined if it has no disk or log to go by. */
  readonly isRemembered: boolean | undefined;
  /** Whether the timeline has rivals, or an operator's choice may stand between the two. */
  readonly isContested: boolean;
  /** Whether an operator has chosen the timeline's cluster over the source's. */
  readonly isOverruled: boolean;
  /** Whether the timeline has no stamps, and the source began with data and is not behind it. */
  readonly mayBeRestored: boolean;
}

/** Whether a source is the cluster of a timeline, so that a restore may pass over that one. The first rule decides. */
export function descends(evidence: Evidence): boolean {
  const { relation, milestonesAgree, knowsLastEntry, isRemembered, isContested } = evidence;
  // The operator chooses an idle original over its clone. The clone still has the original's last entry, and its next
  // timeline would undo the choice.
  if (evidence.isOverruled) return false;
  // The cluster leaves its timeline, for example because a writer was suspect. Its log or last record is the proof.
  if (relation === 'own' || relation === 'related') return true;
  // A source without a log is restored to an earlier point and writes on. Its records contradict the timeline, and it
  // has no origin to show for that, so every later restore would ask.
  if (evidence.mayBeRestored && !isContested) return true;
  // All members start on empty disks, with the same id. The earlier timeline has the only copy of the lost data.
  if (relation === 'foreign' || milestonesAgree === false) return false;
  // From here on, log and records are compacted past the timeline's end. A clone from last week gets here with its
  // original's memory and early milestones, but none of its members has seen the original's last entry.
  if (evidence.needsLastEntry && !knowsLastEntry) return false;
  // The target was down across a restart and a compaction. The member's disk still names the timeline.
  if (isRemembered) return true;
  // The same, but the leader is new or has no disk. A clone would look like this too, so none may be known.
  return !isContested && (milestonesAgree || knowsLastEntry || isRemembered === undefined);
}

/** What all segments of a timeline repeat about those before it. */
export type Lineage = Pick<Summary, 'rivals' | 'chosen' | 'restoredFrom'>;

/** What a timeline's segments say about where its cluster comes from. */
export type Descent = Lineage & Pick<Summary, 'stamp'> & { readonly isPolled: boolean };

/** The rivals of a new timeline are the current ones that its source does not descend from, and the rivals of all. */
export function lineageAfter(
  current: readonly { catalog: Catalog; descent: Descent | undefined; evidence: Evidence }[],
  catalogs: readonly Catalog[],
  forkedId: string | undefined,
): Lineage {
  const rivals = current.flatMap(({ catalog, descent, evidence }) => {
    // After a lost disk, the empty cluster begins a second timeline. The lost one must stay a rival of that one too.
    const earlier = descent?.rivals ?? earlierRivalsOf(catalog, descent, catalogs).map(({ timeline }) => timeline.id);
    // A first leader dies before any key is written. Its timeline proves nothing, but has nothing to lose either.
    const isRival = !descends(evidence) && (newestKnown(catalog).end.revision > 1 || descent?.chosen);
    return isRival ? [...earlier, catalog.timeline.id] : earlier;
  });
  const ancestors = current.filter(({ evidence }) => descends(evidence)).map(({ descent }) => descent);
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
export function rivalsOf(own: Catalog, descent: Descent | undefined, catalogs: readonly Catalog[]): readonly Catalog[] {
  const rivals = [...currentTimelines(catalogs), ...earlierRivalsOf(own, descent, catalogs)];
  return catalogs.filter((each) => each !== own && rivals.includes(each));
}

/** The earlier timelines that can be restored, and that `own` does not descend from. */
function earlierRivalsOf(own: Catalog, descent: Descent | undefined, catalogs: readonly Catalog[]): readonly Catalog[] {
  const restorable = catalogs.slice(catalogs.indexOf(own) + 1).filter(({ copies }) => copies.length > 0);
  // The last segments are damaged. They may have named the timeline from before a lost disk, so assume that they did.
  if (descent === undefined && !isFormat1(own.timeline)) return restorable;
  const { rivals, chosen, stamp, isPolled } = descent ?? {};
  // The operator has just chosen this cluster, and its first base backup fails. A restore then needs an earlier
  // timeline, and the newest of those may be the rejected cluster's.
  if (own.copies.length === 0 && (chosen !== undefined || rivals?.length)) return restorable;
  if (rivals !== undefined) return restorable.filter(({ timeline }) => rivals.includes(timeline.id));
  // An earlier release has recorded no rivals. A cluster that loses its disks begins again with low revisions. So does
  // one that is restored to an earlier point, but its first base backup has keys.
  const first = own.copies[0]?.revision ?? Number.POSITIVE_INFINITY;
  const mayBeRestored = isFormat1(own.timeline) || isPolled || stamp?.origin !== undefined;
  if (mayBeRestored && first > 1) return [];
  return restorable.filter((each) => (windowsOf(each).at(-1)?.to.revision ?? 0) > first);
}
