import type { Catalog } from '../catalog/catalog.ts';
import type { RestorePlan } from '../catalog/plan.ts';
import type { Position } from '../catalog/position.ts';
import type { Span } from '../catalog/spans.ts';

/** Revisions that were made at unknown times within a span, because nobody watched. */
export type UntimedChanges = Span;

/** What whoever restores a state should be warned of. */
export interface Doubts {
  /** Changes that are left out, although some may be from before the time that was asked for. */
  readonly untimed?: UntimedChanges | undefined;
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
}
