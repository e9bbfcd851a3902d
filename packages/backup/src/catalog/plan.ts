import type { Changes } from './catalog.ts';
import type { Copy } from './listed-bases.ts';
import { writerOfBase } from './names.ts';
import { comparePositions, isBefore, type Position } from './position.ts';
import type { Window } from './spans.ts';

/** What has to be read to restore a recovery point. */
export interface RestorePlan {
  readonly copy: Copy;
  /** In order; each continues where the one before ended, or overlaps with it. */
  readonly changes: readonly Changes[];
}

/**
 * The segments that lead to the end of a window, or to the last segment of one writer, in order. Others may be those of
 * a clone of the cluster, which has the same positions with different content. So it goes backwards, and changes the
 * writer only where that one began. The last segment may be one without changes.
 */
export function branchOf({ from, changes }: Window, writer?: string): readonly Changes[] {
  const byEnd = changes.toSorted((a, b) => comparePositions(b.end, a.end) || b.runMs - a.runMs);
  const tip = byEnd.find((segment) => writer === undefined || segment.writer === writer);
  if (tip === undefined) return [];
  const branch = [tip];
  let candidates: Changes[] = [];
  for (let [at, later] = [0, tip]; isBefore(from, later.start); ) {
    const { start: reached, writer: laterWriter } = later;
    for (let next = byEnd[at]; next !== undefined && !isBefore(next.end, reached); next = byEnd[++at]) {
      candidates.push(next);
    }
    candidates = candidates.filter(({ start }) => isBefore(start, reached));
    if (candidates.length === 0) break;
    const rank = (segment: Changes) =>
      4 * Number(segment.writer === laterWriter) +
      2 * Number(!isBefore(reached, segment.end)) +
      Number(segment.kind === 'exact');
    later = candidates.reduce((a, b) => ((rank(b) - rank(a) || comparePositions(a.start, b.start)) > 0 ? b : a));
    branch.push(later);
  }
  return branch.reverse();
}

/**
 * Plans to restore the positions from `first` to `last` of a window, from the newest base backup before them. Undefined
 * if the branch of `writer` does not reach them.
 */
export function planPositions(
  window: Window,
  first: Position,
  last: Position,
  writer?: string,
): RestorePlan | undefined {
  const branch = branchOf(window, writer);
  if (writer !== undefined && isBefore(branch.at(-1)?.end ?? { revision: 0, step: 0 }, last)) return undefined;
  const bases = window.copies.filter(({ position }) => !isBefore(first, position));
  const copy = bases.findLast((base) => isOnBranch(branch, base)) ?? bases.at(-1) ?? window.copies[0];
  const changes: Changes[] = [];
  let reached = copy.position;
  for (const segment of branch) {
    if (!isBefore(reached, last) || !isBefore(reached, segment.end)) continue;
    changes.push(segment);
    reached = segment.end;
  }
  return { copy, changes };
}

/** Whether a base backup is certainly not a clone's. The users of a polled cluster are only in its newest one. */
export function isOnBranch(branch: readonly Changes[], base: Copy): boolean {
  return branch.at(-1)?.kind === 'polled' || hasWritten(branch, writerOfBase(base), base.position);
}

/** Whether a writer has stored a position in a branch. */
export function hasWritten(branch: readonly Changes[], writer: string, position: Position): boolean {
  return branch.some(
    (each) => each.writer === writer && !isBefore(position, each.start) && !isBefore(each.end, position),
  );
}
