import { type Catalog, isSuspect } from '../catalog/catalog.ts';
import { isFormat1, writerOfBase } from '../catalog/names.ts';
import { planPositions, type RestorePlan } from '../catalog/plan.ts';
import { isBefore, type Position } from '../catalog/position.ts';
import type { Unobserved, Window } from '../catalog/spans.ts';
import { planFormat1 } from '../format-1/find-point.ts';

/** Which state to restore. Without a recovery point, a time or a revision, the newest. */
export interface PointQuery {
  /** The id of a recovery point, as a restore returns it. It always gives the same data. */
  readonly point?: string;
  /** Milliseconds since the Unix epoch. */
  readonly atMs?: number;
  /** Stands for the latest point in that revision. */
  readonly revision?: number;
  /** The cluster's id in hexadecimal. Needed if the target has this time or revision of several clusters. */
  readonly clusterId?: string;
  /** The cluster whose newest state is meant if the target has that of several. */
  readonly preferredClusterId?: string | undefined;
  /** The first 8 digits of a recovery point. Needed if several timelines have this time or revision. */
  readonly timeline?: string;
  /** Also accepts a state that a member has stored whose data has turned out to differ from the others'. */
  readonly allowsSuspect?: boolean;
  /** Whether users, roles and leases must be known too. For the restore of a member, that is the default. */
  readonly needsState?: boolean;
}

/** What whoever restores a state should be warned of. */
export interface Doubts {
  /** Whether some of it was stored by a member whose data has turned out to differ from the others'. */
  readonly isSuspect?: boolean;
  /** Whether no majority of the members has confirmed the keys of its base backup. */
  readonly isUnconfirmed?: boolean;
  /**
   * For the newest state: the ids of the other clusters that could be restored, but that a restored one has followed.
   */
  readonly passedOver?: readonly string[];
}

/** A state that can be restored. */
export interface FoundPoint extends Omit<Doubts, 'isUnconfirmed'> {
  readonly revision: number;
  readonly clusterId: string;
  readonly plan: RestorePlan;
  /** The backups of the timeline that has it. */
  readonly catalog: Catalog;
  /** Its position. The two differ for a revision, during which users, roles and leases may have changed. */
  readonly first: Position;
  readonly last: Position;
  /** The writer that the recovery point has named in place of the timeline, to choose between clones. */
  readonly writer?: string | undefined;
  /** Set if no writer read the clock around the time that was asked for. */
  readonly unobserved?: Unobserved | undefined;
}

/** The positions from `first` to `last`, if one of the timeline's windows has them. */
export function between(
  catalog: Catalog,
  windows: readonly Window[],
  first: Position,
  last: Position,
  writer?: string,
): readonly FoundPoint[] {
  const window = windows.find(({ from, to }) => !isBefore(first, from) && !isBefore(to, last));
  const plan = isFormat1(catalog.timeline)
    ? planFormat1(catalog, last.revision, last.step)
    : window && planPositions(window, first, last, writer);
  if (plan === undefined) return [];
  const [from, to] = [first, last].map(({ revision, step }) => ({ revision, step })) as [Position, Position];
  const writers = new Set([writerOfBase(plan.copy), ...plan.changes.map((segment) => segment.writer)]);
  const isDoubted = [...writers].some((each) => isSuspect(catalog, each));
  const found = {
    revision: last.revision,
    clusterId: catalog.timeline.clusterId,
    catalog,
    plan,
    first: from,
    last: to,
  };
  return [{ ...found, writer, isSuspect: isDoubted }];
}
